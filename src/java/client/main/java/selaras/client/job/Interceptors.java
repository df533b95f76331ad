package selaras.client.job;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import selaras.client.messaging.MessageLease;
import selaras.client.messaging.MessageOptions;
import selaras.client.messaging.TypedProperties;
import selaras.client.queue.MessageInterceptor;

/**
 * The interceptors of one client, outermost first. Thread-safe.
 *
 * @hidden This class is internal.
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
public final class Interceptors {
  private final List<Supplier<List<MessageInterceptor>>> sources = new CopyOnWriteArrayList<>();

  Interceptors() {}

  /** Takes a supplier, because interceptors that are beans may themselves depend on the client. */
  public void add(Supplier<List<MessageInterceptor>> source) {
    sources.add(source);
  }

  private List<MessageInterceptor> all() {
    List<MessageInterceptor> all = new ArrayList<>();
    sources.forEach(source -> all.addAll(source.get()));
    return all;
  }

  /** Returns the options with the context of the calling thread. */
  public MessageOptions onSend(String destination, MessageOptions options) {
    Map<String, Object> context = new LinkedHashMap<>();
    for (MessageInterceptor interceptor : all()) {
      Map<String, ?> added = interceptor.onSend(destination);
      if (added != null) {
        added.forEach(
            (name, value) -> context.compute(name, (any, old) -> value == null ? old : value));
      }
    }
    if (context.isEmpty()) {
      return options;
    }
    context.putAll(options.properties());
    return options.withProperties(TypedProperties.copyOf(context));
  }

  /**
   * Runs a handler inside the interceptors, and returns its result.
   *
   * @param onFailure gets an exception each time that it is about to reach an interceptor
   */
  public Object around(MessageLease message, Consumer<Throwable> onFailure, Callable<?> handler)
      throws Exception {
    List<MessageInterceptor> all = all();
    Callable<?> chain = handler;
    for (int i = all.size() - 1; i >= 0; i--) {
      chain = new InterceptedDelivery(message, all.get(i), chain, onFailure)::run;
    }
    return chain.call();
  }
}
