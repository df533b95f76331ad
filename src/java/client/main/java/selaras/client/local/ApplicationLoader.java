package selaras.client.local;

import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The context class loader with which an application has registered a handler or a listener. The
 * threads of the client serve all applications that share it, so they have that loader only while
 * they run the application's code.
 */
public final class ApplicationLoader {
  private final ClassLoader loader = Thread.currentThread().getContextClassLoader();

  /** Restores the class loader that the thread had before. */
  public interface Scope extends AutoCloseable {
    @Override
    void close();
  }

  private ApplicationLoader() {}

  /** Returns the context class loader of the calling thread. */
  public static ApplicationLoader ofCaller() {
    return new ApplicationLoader();
  }

  /** Makes it the context class loader of the calling thread, until the scope is closed. */
  public Scope enter() {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    if (before != loader) {
      thread.setContextClassLoader(loader);
    }
    return () -> {
      if (thread.getContextClassLoader() != before) {
        thread.setContextClassLoader(before);
      }
    };
  }

  /** Returns a listener that runs the given one with this class loader. */
  public <T> Consumer<T> listener(Consumer<T> listener) {
    return what -> {
      Scope scope = enter();
      try (scope) {
        listener.accept(what);
      }
    };
  }

  /** Returns a supplier that runs the given one with this class loader. */
  public <T> Supplier<T> supplier(Supplier<T> supplier) {
    return () -> {
      Scope scope = enter();
      try (scope) {
        return supplier.get();
      }
    };
  }
}
