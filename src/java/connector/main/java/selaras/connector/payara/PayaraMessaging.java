package selaras.connector.payara;

import jakarta.resource.spi.ResourceAdapter;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Optional;

/**
 * Makes a running adapter the default provider of Jakarta Messaging in Payara or GlassFish.
 * Thread-safe.
 */
public final class PayaraMessaging implements AutoCloseable {
  /** The name of the adapter for the broker of Payara Server and GlassFish. */
  static final String BUILT_IN = "jmsra";

  private static final Logger LOG = System.getLogger(PayaraMessaging.class.getName());

  private final ResourceAdapter adapter;
  private final PayaraObject events = PayaraObject.service("org.glassfish.api.event.Events");
  private final Object listener =
      PayaraObject.implement("org.glassfish.api.event.EventListener", this::onEvent);
  private final PayaraObject descriptorsAreRead =
      PayaraObject.statics("org.glassfish.internal.deployment.Deployment")
          .get("AFTER_APPLICATION_CLASSLOADER_CREATION");

  /** Empty in a server with a broker, which serves the default connection factory itself. */
  private final Optional<DefaultConnectionFactory> defaultFactory;

  private PayaraMessaging(ResourceAdapter adapter, boolean hasBroker) {
    this.adapter = adapter;
    this.defaultFactory =
        hasBroker ? Optional.empty() : Optional.of(new DefaultConnectionFactory(this::name));
  }

  /**
   * Begins to serve the applications that are deployed from now on.
   *
   * @param replacesBroker whether to do that even if the server has a broker
   */
  public static Optional<PayaraMessaging> start(ResourceAdapter adapter, boolean replacesBroker) {
    try {
      boolean hasBroker =
          PayaraObject.statics("com.sun.appserv.connectors.internal.api.ConnectorsUtil")
              .call("belongsToSystemRA", BUILT_IN)
              .isTrue();
      if (hasBroker && !replacesBroker) {
        return Optional.empty();
      }
      PayaraMessaging messaging = new PayaraMessaging(adapter, hasBroker);
      messaging.defaultFactory.ifPresent(DefaultConnectionFactory::bind);
      messaging.events.call("register", messaging.listener);
      return Optional.of(messaging);
    } catch (IllegalStateException e) {
      LOG.log(Level.WARNING, "applications that use JMS have to name this adapter", e);
      return Optional.empty();
    }
  }

  private Object onEvent(PayaraObject event) {
    if (event.call("is", descriptorsAreRead.value()).isTrue()) {
      Class<?> type = PayaraObject.type("com.sun.enterprise.deployment.Application");
      PayaraObject application = event.call("hook").call("getModuleMetaData", type);
      if (application.value() != null) {
        new ApplicationDescriptors(application, this::name).complete();
      }
    }
    return null;
  }

  /** Returns the name under which the adapter is deployed. It is known only after its start. */
  private String name() {
    PayaraObject registry =
        PayaraObject.statics("com.sun.enterprise.connectors.ConnectorRegistry").call("getInstance");
    for (Object each : (Object[]) registry.call("getAllActiveResourceAdapters").value()) {
      PayaraObject active = new PayaraObject(each);
      if (active.call("getResourceAdapter").value() == adapter) {
        return active.call("getModuleName").text();
      }
    }
    throw new IllegalStateException("the Selaras resource adapter is not running");
  }

  @Override
  public void close() {
    try {
      events.call("unregister", listener);
      defaultFactory.ifPresent(DefaultConnectionFactory::unbind);
    } catch (IllegalStateException e) {
      LOG.log(Level.DEBUG, "the server has removed the default connection factory itself", e);
    }
  }
}
