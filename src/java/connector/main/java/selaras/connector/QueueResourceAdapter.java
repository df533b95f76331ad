package selaras.connector;

import jakarta.resource.ResourceException;
import jakarta.resource.spi.ActivationSpec;
import jakarta.resource.spi.BootstrapContext;
import jakarta.resource.spi.ConfigProperty;
import jakarta.resource.spi.Connector;
import jakarta.resource.spi.ResourceAdapter;
import jakarta.resource.spi.TransactionSupport.TransactionSupportLevel;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.io.Serializable;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import javax.transaction.xa.XAResource;
import selaras.client.xa.TransactedCalls;
import selaras.connector.config.ServerConfig;
import selaras.connector.payara.PayaraLifecycle;
import selaras.connector.payara.PayaraMessaging;
import selaras.connector.recovery.PayaraRecovery;

/**
 * The resource adapter that the container starts. It has one {@link ActiveBean} for each
 * message-driven bean, and all of them share the same {@link ClusterConnections}. Safe for use by
 * many threads.
 */
@Connector(
    displayName = "Selaras queue",
    eisType = "Selaras",
    transactionSupport = TransactionSupportLevel.XATransaction)
public final class QueueResourceAdapter implements ResourceAdapter, Serializable {
  /** How often the start looks for beans of an instance that it replaces: for a minute. */
  private static final int RESTART_ATTEMPTS = 600;

  private static final Duration RESTART_PAUSE = Duration.ofMillis(100);

  @ConfigProperty(
      description =
          "Addresses of the HTTP API, for beans and pools without their own; by default those of"
              + " selaras.nodes in the server's MicroProfile Config")
  private String nodes;

  @ConfigProperty(description = "Bearer token for nodes that require one", confidential = true)
  private String token;

  @ConfigProperty(description = "PEM file with the CA certificate for the nodes")
  private String authority;

  @ConfigProperty(
      description = "Classes that an ObjectMessage may contain besides the application's own")
  private String allowedClasses;

  @ConfigProperty(
      description = "Whether Selaras replaces the built-in broker of Payara Server or GlassFish")
  private Boolean replaceBroker;

  private transient ServerConfig config;
  private transient BootstrapContext context;
  private transient ClusterConnections connections;
  private transient ThreadTransaction caller;
  private transient Map<MessageEndpointFactory, ActiveBean> beans;
  private transient Optional<PayaraMessaging> payara;
  private transient Optional<PayaraLifecycle> lifecycle;

  /** The instance that the container has started after it had stopped this one. */
  private transient volatile QueueResourceAdapter successor;

  public String getNodes() {
    return nodes;
  }

  /**
   * Sets the addresses of the HTTP API for beans and pools without addresses of their own, as
   * {@code http://host:port,...}.
   */
  public void setNodes(String value) {
    nodes = value;
  }

  public String getToken() {
    return token;
  }

  /** Sets the bearer token for beans and pools without a token of their own. */
  public void setToken(String value) {
    token = value;
  }

  public String getAuthority() {
    return authority;
  }

  /**
   * Sets the PEM file with the certificate authority of the nodes, for beans and pools without a
   * file of their own.
   */
  public void setAuthority(String value) {
    authority = value;
  }

  public String getAllowedClasses() {
    return allowedClasses;
  }

  /** Sets the classes that an {@code ObjectMessage} may contain besides the application's own. */
  public void setAllowedClasses(String value) {
    allowedClasses = value;
  }

  public Boolean getReplaceBroker() {
    return replaceBroker;
  }

  /** The same as {@link #getReplaceBroker}, under the name that GlassFish looks for. */
  public Boolean isReplaceBroker() {
    return replaceBroker;
  }

  /**
   * Sets whether the adapter serves the beans and definitions that are meant for the built-in
   * broker of Payara Server or GlassFish. On Payara Micro, it always does.
   */
  public void setReplaceBroker(Boolean value) {
    replaceBroker = value;
  }

  String nodesOrDefault() {
    return isSet(nodes) ? nodes : config().nodes();
  }

  /** Returns the token for a bean or a pool that uses these nodes, or null. */
  String tokenFor(String addresses) {
    return isSet(token) ? token : config().tokenFor(addresses, ownNodes()).orElse(null);
  }

  /** See {@link #tokenFor}. */
  String authorityFor(String addresses) {
    return isSet(authority) ? authority : config().authorityFor(addresses, ownNodes()).orElse(null);
  }

  private Optional<String> ownNodes() {
    return Optional.ofNullable(nodes).filter(QueueResourceAdapter::isSet);
  }

  private static boolean isSet(String property) {
    return property != null && !property.isBlank();
  }

  private synchronized ServerConfig config() {
    if (config == null) {
      config = ServerConfig.read();
    }
    return config;
  }

  @Override
  public void start(BootstrapContext bootstrap) {
    config(); // on an application's thread, a server might return that application's values
    context = bootstrap;
    beans = new ConcurrentHashMap<>();
    connections = new ClusterConnections();
    caller = new ThreadTransaction(bootstrap, PayaraRecovery.isPayara());
    PayaraRecovery.start(connections::after, () -> !connections.isClosed());
    payara =
        PayaraRecovery.isPayara()
            ? PayaraMessaging.start(this, Boolean.TRUE.equals(replaceBroker))
            : Optional.empty();
    lifecycle =
        PayaraRecovery.isPayara() ? PayaraLifecycle.start(this::stopBeans) : Optional.empty();
    if (PayaraRestart.started(this)) {
      moveBeans(RESTART_ATTEMPTS);
    }
  }

  private void moveBeans(int attempts) {
    if (attempts > 0 && !connections.isClosed() && !PayaraRestart.moveBeans(this)) {
      connections.after(RESTART_PAUSE, () -> moveBeans(attempts - 1));
    }
  }

  /** Returns what the container has told this instance about itself. */
  BootstrapContext context() {
    return context;
  }

  void replaceBy(QueueResourceAdapter other) {
    other.connections.replace(connections);
    successor = other;
  }

  /**
   * Returns the instance that runs now in place of this one.
   *
   * @throws ResourceException if the adapter was stopped or deployed again, which creates new
   *     classes that the caller does not use
   */
  QueueResourceAdapter running() throws ResourceException {
    QueueResourceAdapter last = this;
    while (last.successor != null) {
      last = last.successor;
    }
    if (last.connections == null || last.connections.isClosed()) {
      throw new ResourceException(
          "the resource adapter was stopped or deployed again after this application: deploy the"
              + " application again");
    }
    return last;
  }

  /** Returns the transaction of the calling thread. */
  ThreadTransaction caller() {
    return caller;
  }

  /** Returns the connections that beans and pools share while the adapter runs. */
  ClusterConnections connections() {
    return connections;
  }

  /** Starts to consume a queue. Validates the properties, since some containers do not. */
  @Override
  public void endpointActivation(MessageEndpointFactory factory, ActivationSpec spec)
      throws ResourceException {
    ActiveBean bean = new ActiveBean(this, factory, (BeanProperties) spec);
    bean.start();
    beans.put(factory, bean);
  }

  @Override
  public void endpointDeactivation(MessageEndpointFactory factory, ActivationSpec spec) {
    ActiveBean bean = beans.remove(factory);
    if (bean != null) {
      bean.stop();
    }
  }

  /** Stops beans in parallel, so that their {@code stopTimeout}s do not add up. */
  private void stopBeans(Predicate<MessageEndpointFactory> which) {
    Executor threads = task -> new Thread(task, "selaras-bean-stop").start();
    CompletableFuture.allOf(
            beans.entrySet().stream()
                .filter(bean -> which.test(bean.getKey()))
                .map(bean -> CompletableFuture.runAsync(bean.getValue()::stop, threads))
                .toArray(CompletableFuture<?>[]::new))
        .join();
  }

  @Override
  public void stop() {
    try {
      PayaraRestart.stopped(this);
      beans.values().forEach(ActiveBean::stop);
      beans.clear();
      payara.ifPresent(PayaraMessaging::close);
      lifecycle.ifPresent(PayaraLifecycle::close);
    } finally {
      connections.close(); // the container ignores an exception, and does not call again
    }
  }

  /**
   * Returns for each cluster of the beans a resource that completes their transactions after a
   * crash. The properties of a bean may lack those of its annotation, such as the queue.
   */
  @Override
  public XAResource[] getXAResources(ActivationSpec[] specs) throws ResourceException {
    Map<List<?>, XAResource> byCluster = new LinkedHashMap<>();
    for (ActivationSpec spec : specs) {
      BeanProperties bean = (BeanProperties) spec;
      byCluster.putIfAbsent(
          List.of(
              Property.addresses("nodes", bean.nodesOrDefault()),
              bean.tokenOrDefault(),
              bean.authorityOrDefault()),
          new DeliveryTransaction(transactions(bean), caller));
    }
    return byCluster.values().toArray(XAResource[]::new);
  }

  /** Returns the calls of transactions to the nodes of a bean. */
  TransactedCalls transactions(BeanProperties bean) throws ResourceException {
    return running()
        .connections
        .transactions(
            Property.addresses("nodes", bean.nodesOrDefault()),
            bean.tokenOrDefault(),
            bean.authorityOrDefault().map(Path::of),
            Property.millis("requestTimeout", bean.getRequestTimeout(), 100, 60_000));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof QueueResourceAdapter that
        && Objects.equals(nodes, that.nodes)
        && Objects.equals(token, that.token)
        && Objects.equals(authority, that.authority)
        && Objects.equals(allowedClasses, that.allowedClasses)
        && Objects.equals(replaceBroker, that.replaceBroker);
  }

  @Override
  public int hashCode() {
    return Objects.hashCode(nodes);
  }
}
