package selaras.client.local;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.function.Consumer;

/**
 * Calls listeners of the application. Their exceptions are logged, so that they cannot stop the
 * client.
 */
public final class Listeners {
  private static final Logger LOG = System.getLogger("selaras.client");

  private Listeners() {}

  public static <T> void tell(Consumer<? super T> listener, T what) {
    try {
      listener.accept(what);
    } catch (Exception | Error e) { // other languages throw checked exceptions too
      LOG.log(Level.WARNING, "a listener failed at " + what, e);
    }
  }
}
