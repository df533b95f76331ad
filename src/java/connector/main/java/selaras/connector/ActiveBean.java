package selaras.connector;

import jakarta.resource.ResourceException;
import jakarta.resource.spi.RetryableUnavailableException;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import selaras.client.Selaras;
import selaras.client.handler.ConsumerLabel;
import selaras.client.messaging.MessageSource;
import selaras.connector.health.BeanLabel;

/**
 * A message-driven bean from its activation to its deactivation. It keeps the feed of the bean
 * open: if the cluster is down at the start, or ends a subscription during an outage, the feed is
 * opened as soon as that is possible. Safe for use by many threads.
 */
final class ActiveBean {
  private static final System.Logger LOG = System.getLogger(ActiveBean.class.getName());
  private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

  private final QueueResourceAdapter adapter;
  private final MessageEndpointFactory factory;
  private final BeanProperties properties;
  private final Feed feed;
  private final ConsumerLabel label;

  /** Not a monitor, since it is held during calls, and the container may have virtual threads. */
  private final Lock lock = new ReentrantLock();

  private Feed.Open open;
  private QueueConsumer consumer;
  private String loggedFailure;
  private boolean isStopped;

  /** Counts the attempts to open the feed, so that a late report of a loss has no effect. */
  private long attempt;

  ActiveBean(
      QueueResourceAdapter adapter, MessageEndpointFactory factory, BeanProperties properties)
      throws ResourceException {
    this.adapter = adapter;
    this.factory = factory;
    this.properties = properties;
    this.feed = properties.feed(factory);
    this.label = BeanLabel.of(factory.getEndpointClass());
    properties.validate();
  }

  /**
   * Starts to consume, now or when the cluster is available.
   *
   * @throws ResourceException if the cluster refuses the subscription
   */
  void start() throws ResourceException {
    lock.lock();
    try {
      open();
    } catch (RetryableUnavailableException e) {
      retry(e);
    } catch (ResourceException | RuntimeException e) {
      stop(); // the container does not deactivate a bean whose activation has failed
      throw e;
    } finally {
      lock.unlock();
    }
  }

  private void open() throws ResourceException {
    long current = ++attempt;
    ClusterConnections connections = adapter.connections();
    Optional<String> token = properties.tokenOrDefault();
    Optional<Path> authority = properties.authorityOrDefault().map(Path::of);
    var nodes = Property.addresses("nodes", properties.nodesOrDefault());
    Supplier<Selaras> client = () -> connections.client(nodes, token, authority);
    open = feed.open(client, () -> connections.after(Duration.ZERO, () -> reopen(current)));
    BeanDeclarations declared = BeanDeclarations.of(properties);
    (open.method().returnsResult() ? declared.forJobs() : declared).declare(client, open.queue());
    ActivationSettings settings = ActivationSettings.of(properties, open.queue());
    MessageSource queue = connections.queue(settings, label, token, authority);
    consumer =
        new QueueConsumer(
            adapter.context(),
            factory,
            open.method(),
            open.selector() == null ? queue : queue.withSelector(open.selector()),
            adapter.transactions(properties),
            settings);
    consumer.start();
    loggedFailure = null;
  }

  private void retry(Throwable failure) {
    if (!failure.toString().equals(loggedFailure)) {
      loggedFailure = failure.toString();
      LOG.log(
          Level.WARNING,
          "{0} cannot consume yet, and keeps trying: {1}",
          factory.getActivationName(),
          failure.getMessage());
    }
    long failed = attempt;
    adapter.connections().after(RETRY_PAUSE, () -> reopen(failed));
  }

  private void reopen(long ended) {
    lock.lock();
    try {
      if (isStopped || ended != attempt) {
        return;
      }
      if (consumer != null) {
        LOG.log(
            Level.WARNING,
            "{0} has lost its subscription, and subscribes again",
            factory.getActivationName());
      }
      close();
      open();
    } catch (ResourceException | RuntimeException | Error e) {
      retry(e);
    } finally {
      lock.unlock();
    }
  }

  /** Blocks until the running beans have ended, at most for {@code stopTimeout}. */
  void stop() {
    lock.lock();
    try {
      isStopped = true;
      close();
    } finally {
      lock.unlock();
    }
  }

  private void close() {
    if (consumer != null) {
      consumer.stop();
      consumer = null;
    }
    if (open != null) {
      open.close().run();
      open = null;
    }
  }
}
