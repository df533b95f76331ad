package selaras.connector.payara;

import jakarta.resource.spi.UnavailableException;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Stops message-driven beans while the rest of their application still works. Payara itself stops
 * an application's beans in no particular order, so a running delivery would fail when it calls
 * another bean. Thread-safe.
 */
public final class PayaraLifecycle implements AutoCloseable {
  private static final Logger LOG = System.getLogger(PayaraLifecycle.class.getName());
  private static final String INTERCEPTORS = "alcInterceptors";

  private final Consumer<Predicate<MessageEndpointFactory>> stopBeans;
  private final PayaraObject events = PayaraObject.service("org.glassfish.api.event.Events");
  private final PayaraObject shutdown =
      PayaraObject.statics("org.glassfish.api.event.EventTypes").get("PREPARE_SHUTDOWN");
  private final Object listener =
      PayaraObject.implement("org.glassfish.api.event.EventListener", this::onEvent);
  private final PayaraObject deployment =
      PayaraObject.service("org.glassfish.internal.deployment.Deployment");

  /** Payara has no event that it waits for before it disables one application. */
  private final Object interceptor =
      PayaraObject.implementAll(
          "org.glassfish.internal.deployment.ApplicationLifecycleInterceptor", this::onPhase);

  private PayaraLifecycle(Consumer<Predicate<MessageEndpointFactory>> stopBeans) {
    this.stopBeans = stopBeans;
  }

  /**
   * Begins to watch the server and its applications.
   *
   * @param stopBeans stops the matching beans, and waits for them
   */
  public static Optional<PayaraLifecycle> start(
      Consumer<Predicate<MessageEndpointFactory>> stopBeans) {
    try {
      PayaraLifecycle lifecycle = new PayaraLifecycle(stopBeans);
      lifecycle.changeInterceptors(all -> all.add(lifecycle.interceptor));
      lifecycle.events.call("register", lifecycle.listener);
      return Optional.of(lifecycle);
    } catch (RuntimeException e) {
      LOG.log(Level.WARNING, "stopping this server may use up attempts of running messages", e);
      return Optional.empty();
    }
  }

  /** Changes a copy, since Payara may be iterating over the list. */
  private void changeInterceptors(Consumer<List<Object>> change) {
    List<Object> all = new ArrayList<>((Collection<?>) deployment.get(INTERCEPTORS).value());
    change.accept(all);
    deployment.set(INTERCEPTORS, all);
  }

  private Object onEvent(PayaraObject event) {
    if (event.call("is", shutdown.value()).isTrue()) {
      stopBeans.accept(any -> true);
    }
    return null;
  }

  private Object onPhase(String method, Object[] arguments) {
    try {
      if (method.equals("before") && arguments[0].toString().equals("STOP")) {
        Class<?> type = PayaraObject.type("org.glassfish.api.deployment.OpsParams");
        String name =
            new PayaraObject(arguments[1]).call("getCommandParameters", type).call("name").text();
        stopBeans.accept(bean -> applicationOf(bean).equals(name));
      }
    } catch (RuntimeException e) { // it would abort the undeployment
      LOG.log(Level.WARNING, "could not stop the beans before their application", e);
    }
    return null;
  }

  private static String applicationOf(MessageEndpointFactory bean) {
    return new PayaraObject(bean)
        .get("descriptor")
        .call("getApplication")
        .call("getRegistrationName")
        .text();
  }

  /**
   * Waits for a bean's application to start. Until then, Payara logs a warning for each endpoint
   * that is requested.
   *
   * @throws UnavailableException if it has not started in time
   */
  public static void awaitStart(MessageEndpointFactory bean, long millis)
      throws UnavailableException {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    try {
      synchronized (bean) { // Payara notifies it at the start
        while (!new PayaraObject(bean).get("started").isTrue()) {
          if (end - System.nanoTime() <= 0) {
            throw new UnavailableException("the application has not started");
          }
          TimeUnit.NANOSECONDS.timedWait(bean, end - System.nanoTime());
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UnavailableException(e);
    } catch (IllegalStateException e) {
      LOG.log(Level.DEBUG, "this server does not tell whether a bean has started", e);
    }
  }

  @Override
  public void close() {
    changeInterceptors(all -> all.remove(interceptor));
    events.call("unregister", listener);
  }
}
