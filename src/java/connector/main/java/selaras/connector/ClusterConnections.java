package selaras.connector;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import selaras.client.Options;
import selaras.client.Selaras;
import selaras.client.handler.ConsumerLabel;
import selaras.client.http.Authority;
import selaras.client.http.DelayedTasks;
import selaras.client.http.HttpTransport;
import selaras.client.http.ServiceNodes;
import selaras.client.http.Transport;
import selaras.client.lease.SleepAwareClock;
import selaras.client.messaging.MessageSource;
import selaras.client.messaging.TransactionalQueues;
import selaras.client.receive.SharedSubscription;
import selaras.client.xa.TransactedCalls;
import selaras.client.xa.UnansweredCalls;
import selaras.connector.recovery.PayaraRecovery;

/**
 * The connections of this application server to Selaras clusters. Beans and pools that name the
 * same nodes, token and authority share connections. These stay open when the last bean or pool is
 * gone, since a bean may still be handling a message that has to be acknowledged. Safe for use by
 * many threads.
 */
final class ClusterConnections implements AutoCloseable {
  private static final Duration LONGEST_CLOSE = Duration.ofSeconds(1);

  private final LongSupplier clock = new SleepAwareClock();
  private final DelayedTasks delayedTasks = new DelayedTasks(Optional.empty());
  private final Map<Cluster, HttpTransport> transports = new ConcurrentHashMap<>();
  private final Map<Transport, SharedSubscription> subscriptions = new ConcurrentHashMap<>();

  private final Map<Cluster, Selaras> clients = new ConcurrentHashMap<>();

  /** Those whose transactions the container completes after a crash. */
  private final Set<Cluster> recovered = ConcurrentHashMap.newKeySet();

  private final UnansweredCalls unanswered = new UnansweredCalls(delayedTasks, () -> !isClosed());

  private volatile boolean closed;

  private record Cluster(List<URI> nodes, Optional<String> token, Optional<Path> authority) {
    /** Returns whether both see the same transactions. A pool may name fewer nodes than a bean. */
    boolean sharesTransactions(Cluster other) {
      return token.equals(other.token) && !Collections.disjoint(nodes, other.nodes);
    }
  }

  /** Returns the clock of the leases, in nanoseconds. */
  LongSupplier clock() {
    return clock;
  }

  /**
   * Returns the queue that a bean consumes.
   *
   * @param token the bearer token for the nodes
   * @param authority the file with the certificate authority of the nodes
   */
  MessageSource queue(
      ActivationSettings settings,
      ConsumerLabel bean,
      Optional<String> token,
      Optional<Path> authority) {
    Transport transport = to(settings.nodes(), token, authority);
    SharedSubscription subscription =
        subscriptions.computeIfAbsent(
            transport, it -> new SharedSubscription(it, delayedTasks, clock));
    return new MessageSource(
            subscription, settings.queue(), settings.visibility(), settings.requestTimeout())
        .named(bean);
  }

  /**
   * Returns the calls of transactions to the cluster with these nodes.
   *
   * @param timeout how long a node may take to respond, before another node is called too
   */
  TransactedCalls transactions(
      List<URI> nodes, Optional<String> token, Optional<Path> authority, Duration timeout) {
    Cluster cluster = new Cluster(nodes, token, authority);
    return new TransactedCalls(
        new TransactionalQueues(to(nodes, token, authority), delayedTasks, timeout),
        () -> !isClosed() && PayaraRecovery.isPayara(),
        unanswered,
        () -> recovered.add(cluster),
        () -> recovered.stream().anyMatch(cluster::sharesTransactions));
  }

  /** Returns the client of a cluster, on which the provider of JMS is built. */
  Selaras client(List<URI> nodes, Optional<String> token, Optional<Path> authority) {
    return shared(clients, new Cluster(nodes, token, authority), this::newClient, Selaras::close);
  }

  private Selaras newClient(Cluster cluster) {
    Options options = Options.defaults();
    options = cluster.token().map(options::withToken).orElse(options);
    options = cluster.authority().map(options::withAuthority).orElse(options);
    String nodes = cluster.nodes().stream().map(URI::toString).collect(Collectors.joining(","));
    return Selaras.connect(nodes, options);
  }

  /** Takes over from the connections of an instance that the same container has stopped. */
  void replace(ClusterConnections stopped) {
    recovered.addAll(stopped.recovered);
  }

  /** Returns the transport to the cluster with these nodes, which are called in this order. */
  private Transport to(List<URI> nodes, Optional<String> token, Optional<Path> authority) {
    return shared(
        transports, new Cluster(nodes, token, authority), this::connect, HttpTransport::close);
  }

  private <T> T shared(
      Map<Cluster, T> known, Cluster cluster, Function<Cluster, T> open, Consumer<T> close) {
    T shared = known.get(cluster);
    if (shared == null) {
      // not in computeIfAbsent, where reading the authority would pin a virtual thread
      T made = open.apply(cluster);
      shared = known.merge(cluster, made, (first, second) -> first);
      if (shared != made || closed) {
        close.accept(made);
      }
    }
    return shared;
  }

  private HttpTransport connect(Cluster cluster) {
    return new HttpTransport(
        ServiceNodes.inOrder(cluster.nodes()),
        delayedTasks,
        clock,
        cluster::token,
        cluster.authority().map(Authority::read));
  }

  /** Runs a task after a pause, unless the adapter is stopped before. */
  void after(Duration pause, Runnable task) {
    delayedTasks.after(pause, task);
  }

  boolean isClosed() {
    return closed;
  }

  @Override
  public void close() {
    closed = true;
    clients.values().forEach(Selaras::close);
    transports.values().forEach(HttpTransport::close);
    delayedTasks.close();
    delayedTasks.threads().awaitEnd(LONGEST_CLOSE);
  }
}
