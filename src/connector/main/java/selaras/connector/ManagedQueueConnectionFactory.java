package selaras.connector;

import jakarta.resource.ResourceException;
import jakarta.resource.spi.ConfigProperty;
import jakarta.resource.spi.ConnectionDefinition;
import jakarta.resource.spi.ConnectionManager;
import jakarta.resource.spi.ConnectionRequestInfo;
import jakarta.resource.spi.ManagedConnection;
import jakarta.resource.spi.ManagedConnectionFactory;
import jakarta.resource.spi.ResourceAdapter;
import jakarta.resource.spi.ResourceAdapterAssociation;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Function;
import javax.security.auth.Subject;
import selaras.client.xa.Branch;
import selaras.client.xa.TransactedCalls;

/**
 * A factory for the connections of a pool. Properties that are not set on the pool have the values
 * of the resource adapter. The container sets the properties before the first use; from then on the
 * factory is safe for use by many threads.
 */
@ConnectionDefinition(
    connectionFactory = QueueConnectionFactory.class,
    connectionFactoryImpl = PooledConnectionFactory.class,
    connection = QueueConnection.class,
    connectionImpl = ConnectionHandle.class)
public final class ManagedQueueConnectionFactory
    implements ManagedConnectionFactory, ResourceAdapterAssociation {
  private static final long serialVersionUID = 1;
  private static final int MINUTE = 60_000;

  private transient ResourceAdapter resourceAdapter;
  private transient PrintWriter log;
  private transient volatile Calls calls;
  private transient ConcurrentMap<String, Branch> branches;

  @ConfigProperty(description = "Addresses of the HTTP API; by default those of the adapter")
  private String nodes;

  @ConfigProperty(description = "Bearer token for nodes that require one", confidential = true)
  private String token;

  @ConfigProperty(description = "PEM file with the certificate authority of the nodes")
  private String authority;

  @ConfigProperty(
      defaultValue = "3000",
      description =
          "Milliseconds to wait for the response of one node before the next one is called")
  private String requestTimeout = "3000";

  private record Calls(ClusterConnections connections, TransactedCalls calls) {}

  @Override
  public Object createConnectionFactory(ConnectionManager pool) {
    return new PooledConnectionFactory(this, pool);
  }

  /**
   * Returns a factory for use without a container. It needs no pool, since connections are cheap.
   */
  @Override
  public Object createConnectionFactory() throws ResourceException {
    adapter();
    return createConnectionFactory(
        (factory, request) ->
            factory.createManagedConnection(null, request).getConnection(null, request));
  }

  @Override
  public ManagedConnection createManagedConnection(Subject subject, ConnectionRequestInfo request)
      throws ResourceException {
    calls();
    return new ManagedQueueConnection(branches(), this::latestCalls, adapter().caller());
  }

  private synchronized ConcurrentMap<String, Branch> branches() {
    if (branches == null) {
      branches = new ConcurrentHashMap<>();
    }
    return branches;
  }

  /** Returns the calls of an open connection. They fail if no adapter runs any more. */
  private TransactedCalls latestCalls() {
    try {
      return calls();
    } catch (ResourceException e) {
      return calls.calls();
    }
  }

  /**
   * Returns the calls to the nodes. They go through the instance of the adapter that runs now, also
   * for a connection that was opened before the adapter was restarted.
   */
  private TransactedCalls calls() throws ResourceException {
    ClusterConnections connections = adapter().connections();
    Calls latest = calls;
    if (latest == null || latest.connections() != connections) {
      latest = new Calls(connections, calls(connections));
      calls = latest;
    }
    return latest.calls();
  }

  private TransactedCalls calls(ClusterConnections connections) throws ResourceException {
    List<URI> addresses = Property.addresses("nodes", orDefault(nodes, adapter().getNodes()));
    Duration timeout = Property.millis("requestTimeout", requestTimeout, 100, MINUTE);
    Optional<String> bearer = optional("token", token, QueueResourceAdapter::getToken);
    Optional<String> signer = optional("authority", authority, QueueResourceAdapter::getAuthority);
    if (signer.isPresent()) {
      Property.authority("authority", signer.get());
    }
    return connections.transactions(addresses, bearer, signer.map(Path::of), timeout);
  }

  /**
   * Returns the instance of the adapter that runs now.
   *
   * @throws ResourceException if there is none for this factory
   */
  QueueResourceAdapter adapter() throws ResourceException {
    if (resourceAdapter instanceof QueueResourceAdapter adapter) {
      return adapter.running();
    }
    throw new ResourceException("the pool does not belong to the adapter of Selaras");
  }

  /** Returns the transaction of the calling thread. */
  ThreadTransaction caller() {
    return ((QueueResourceAdapter) resourceAdapter).caller();
  }

  private static String orDefault(String own, String ofAdapter) {
    return own == null || own.isBlank() ? ofAdapter : own;
  }

  private Optional<String> optional(
      String name, String own, Function<QueueResourceAdapter, String> ofAdapter)
      throws ResourceException {
    String value = orDefault(own, ofAdapter.apply(adapter()));
    return value == null || value.isBlank()
        ? Optional.empty()
        : Optional.of(Property.text(name, value));
  }

  /**
   * Returns any of the connections, since the container only passes connections of this factory.
   */
  @Override
  @SuppressWarnings("rawtypes")
  public ManagedConnection matchManagedConnections(
      Set connections, Subject subject, ConnectionRequestInfo request) {
    for (Object connection : connections) {
      if (connection instanceof ManagedQueueConnection ours) {
        return ours;
      }
    }
    return null;
  }

  @Override
  public ResourceAdapter getResourceAdapter() {
    return resourceAdapter;
  }

  @Override
  public void setResourceAdapter(ResourceAdapter adapter) {
    resourceAdapter = adapter;
  }

  public String getNodes() {
    return nodes;
  }

  /**
   * Sets the addresses of the HTTP API, as {@code http://host:port,...}. The default is the value
   * of the adapter.
   */
  public void setNodes(String value) {
    nodes = value;
  }

  public String getToken() {
    return token;
  }

  /**
   * Sets the bearer token for nodes that require one. Its principal needs the role {@code client}.
   * The default is the value of the adapter.
   */
  public void setToken(String value) {
    token = value;
  }

  public String getAuthority() {
    return authority;
  }

  /**
   * Sets the PEM file with the certificate authority of the nodes. The default is the value of the
   * adapter.
   */
  public void setAuthority(String value) {
    authority = value;
  }

  public String getRequestTimeout() {
    return requestTimeout;
  }

  /**
   * Sets how long a node may take to respond, before the next one is called too; 100 to 60000
   * milliseconds.
   */
  public void setRequestTimeout(String value) {
    requestTimeout = value;
  }

  @Override
  public void setLogWriter(PrintWriter out) {
    log = out;
  }

  @Override
  public PrintWriter getLogWriter() {
    return log;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ManagedQueueConnectionFactory that
        && Objects.equals(nodes, that.nodes)
        && Objects.equals(token, that.token)
        && Objects.equals(authority, that.authority)
        && Objects.equals(requestTimeout, that.requestTimeout);
  }

  @Override
  public int hashCode() {
    return Objects.hash(nodes, token, authority, requestTimeout);
  }
}
