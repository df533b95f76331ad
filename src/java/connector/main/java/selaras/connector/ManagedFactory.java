package selaras.connector;

import jakarta.resource.ResourceException;
import jakarta.resource.spi.ConfigProperty;
import jakarta.resource.spi.ConnectionRequestInfo;
import jakarta.resource.spi.ManagedConnection;
import jakarta.resource.spi.ManagedConnectionFactory;
import jakarta.resource.spi.ResourceAdapter;
import jakarta.resource.spi.ResourceAdapterAssociation;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import javax.security.auth.Subject;
import selaras.client.Selaras;
import selaras.client.xa.Branch;
import selaras.client.xa.TransactedCalls;

/**
 * What the pools of the native API and of JMS have in common: their properties and their
 * connections. Properties that are not set on the pool have the values of the resource adapter. The
 * container sets the properties before the first use; from then on the factory is safe for use by
 * many threads.
 */
public abstract class ManagedFactory
    implements ManagedConnectionFactory, ResourceAdapterAssociation {
  private static final long serialVersionUID = 1;
  private static final int MINUTE = 60_000;

  /** How many different tokens applications may pass to one pool. Each has its own sockets. */
  private static final int MAX_ACCOUNTS = 100;

  private transient ResourceAdapter resourceAdapter;
  private transient PrintWriter log;
  private transient Map<Optional<String>, Account> accounts;

  // The setters have the annotations. For one on a field, Payara would try to create an instance of
  // this abstract class, and log the failure at each deployment.
  private String nodes;
  private String token;
  private String authority;
  private String requestTimeout = "3000";

  private record Calls(ClusterConnections connections, TransactedCalls calls) {}

  /** The request for a connection with another token than that of the pool. */
  record Login(String token) implements ConnectionRequestInfo {
    @Override
    public String toString() {
      return "a token"; // containers log their requests
    }
  }

  protected ManagedFactory() {}

  /**
   * Returns a factory for use without a container. It needs no pool, since connections are cheap.
   */
  @Override
  public Object createConnectionFactory() throws ResourceException {
    adapter();
    return createConnectionFactory((factory, request) ->
        factory.createManagedConnection(null, request).getConnection(null, request));
  }

  @Override
  public ManagedConnection createManagedConnection(Subject subject, ConnectionRequestInfo request)
      throws ResourceException {
    Account account = account(loginOf(request));
    account.calls();
    return new ManagedQueueConnection(account.branches, account::latestCalls, adapter().caller());
  }

  private static Optional<String> loginOf(ConnectionRequestInfo request) {
    return request instanceof Login login ? Optional.of(login.token()) : Optional.empty();
  }

  private synchronized Account account(Optional<String> login) throws ResourceException {
    if (accounts == null) {
      accounts = new HashMap<>();
    }
    if (accounts.size() >= MAX_ACCOUNTS && !accounts.containsKey(login)) {
      throw new ResourceException("a pool takes at most " + MAX_ACCOUNTS + " different passwords");
    }
    return accounts.computeIfAbsent(login, Account::new);
  }

  private synchronized Account knownAccount(Optional<String> login) {
    return accounts == null ? null : accounts.get(login);
  }

  /** The connections of the pool that have the same token. They are one resource manager. */
  private final class Account {
    private final Optional<String> login;
    private final ConcurrentMap<String, Branch> branches = new ConcurrentHashMap<>();
    private volatile Calls calls;

    Account(Optional<String> login) {
      this.login = login;
    }

    /** Returns the calls of an open connection. They fail if no adapter runs any more. */
    TransactedCalls latestCalls() {
      try {
        return calls();
      } catch (ResourceException e) {
        return calls.calls();
      }
    }

    /**
     * Returns the calls to the nodes. They go through the instance of the adapter that runs now,
     * also for a connection that was opened before the adapter was restarted.
     */
    TransactedCalls calls() throws ResourceException {
      ClusterConnections connections = adapter().connections();
      Calls latest = calls;
      if (latest == null || latest.connections() != connections) {
        Duration timeout = Property.millis("requestTimeout", requestTimeout, 100, MINUTE);
        Optional<String> signer = authorityOrDefault();
        if (signer.isPresent()) {
          Property.authority("authority", signer.get());
        }
        TransactedCalls made =
            connections.transactions(addresses(), bearer(), signer.map(Path::of), timeout);
        latest = new Calls(connections, made);
        calls = latest;
      }
      return latest.calls();
    }

    Optional<String> bearer() throws ResourceException {
      return login.isPresent() ? login : tokenOrDefault();
    }
  }

  /**
   * Returns the client of the pool, which the adapter closes when it stops.
   *
   * @param login the token to use instead of that of the pool
   * @hidden
   */
  @SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
  protected final Selaras client(Optional<String> login) throws ResourceException {
    Account account = account(login);
    account.calls(); // validates the properties
    return adapter()
        .connections()
        .client(addresses(), account.bearer(), authorityOrDefault().map(Path::of));
  }

  private List<URI> addresses() throws ResourceException {
    return Property.addresses("nodes", nodesOrDefault());
  }

  private String nodesOrDefault() throws ResourceException {
    return nodes == null || nodes.isBlank() ? adapter().nodesOrDefault() : nodes;
  }

  /** Returns the token that is set on the pool itself, or null. */
  protected String ownToken() {
    return token;
  }

  private Optional<String> tokenOrDefault() throws ResourceException {
    return optional("token", ownToken(), adapter().tokenFor(nodesOrDefault()));
  }

  private Optional<String> authorityOrDefault() throws ResourceException {
    return optional("authority", authority, adapter().authorityFor(nodesOrDefault()));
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
    throw new ResourceException("the pool does not belong to the Selaras adapter");
  }

  /** Returns the transaction of the calling thread. */
  ThreadTransaction caller() {
    return ((QueueResourceAdapter) resourceAdapter).caller();
  }

  private static Optional<String> optional(String name, String own, String ofAdapter)
      throws ResourceException {
    String value = own == null || own.isBlank() ? ofAdapter : own;
    return value == null || value.isBlank()
        ? Optional.empty()
        : Optional.of(Property.text(name, value));
  }

  /** Returns a connection with the token of the request. */
  @Override
  @SuppressWarnings("rawtypes")
  public ManagedConnection matchManagedConnections(
      Set connections, Subject subject, ConnectionRequestInfo request) {
    Account account = knownAccount(loginOf(request));
    for (Object connection : connections) {
      if (connection instanceof ManagedQueueConnection ours
          && account != null
          && ours.shares(account.branches)) {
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
  @ConfigProperty(description = "Addresses of the HTTP API; by default those of the adapter")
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
  @ConfigProperty(description = "Bearer token for nodes that require one", confidential = true)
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
  @ConfigProperty(description = "PEM file with the CA certificate for the nodes")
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
  @ConfigProperty(
      defaultValue = "3000",
      description =
          "Milliseconds to wait for the response of one node before the next one is called")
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
    return other instanceof ManagedFactory that
        && getClass().isInstance(that)
        && that.getClass().isInstance(this)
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
