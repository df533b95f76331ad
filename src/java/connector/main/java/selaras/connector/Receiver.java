package selaras.connector;

import jakarta.resource.spi.UnavailableException;
import jakarta.resource.spi.work.Work;
import jakarta.resource.spi.work.WorkException;
import jakarta.resource.spi.work.WorkManager;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import selaras.client.handler.RunningHandlers;
import selaras.client.http.Backoff;
import selaras.client.messaging.ConsumeLoop;
import selaras.client.messaging.Handover;
import selaras.client.messaging.LoopSettings;
import selaras.client.messaging.MessageSource;
import selaras.client.messaging.Recipient;

/**
 * Receives the messages of one bean from the client's loop. Each message has an endpoint before it
 * is requested. Endpoints are created, and beans are called, on threads of the container. Safe for
 * use by many threads.
 */
final class Receiver implements Recipient {
  /** The maximum number of messages of one response. */
  private static final int BATCH = 10;

  /** How soon the container is asked again for an endpoint that it has refused. */
  private static final Duration CREATION_PAUSE = Duration.ofSeconds(1);

  /** How long a container may refuse the first endpoint before that is logged as a failure. */
  private static final Duration DEPLOYMENT_GRACE = Duration.ofMinutes(2);

  private static final System.Logger LOG = System.getLogger(Receiver.class.getName());

  private final MessageSource source;
  private final BeanDelivery.Bean bean;
  private final Endpoints endpoints;
  private final WorkManager workManager;
  private final ConsumeLoop loop;

  /** Why the latest creation of endpoints has failed, until the loop has asked for room again. */
  private final AtomicReference<Throwable> creationFailure = new AtomicReference<>();

  private final long activated = System.nanoTime();
  private final Backoff whileDeploying = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(2));
  private volatile boolean hasDelivered;
  private volatile boolean isCreating;

  /**
   * @param name the name of the bean and its queue, for the log
   */
  Receiver(
      String name,
      MessageSource source,
      ActivationSettings settings,
      Endpoints endpoints,
      WorkManager workManager) {
    this.source = source;
    RunningHandlers running = new RunningHandlers(settings.queue(), endpoints::size);
    this.bean = new BeanDelivery.Bean(source, settings, running, endpoints::isClosed);
    this.endpoints = endpoints;
    this.workManager = workManager;
    this.loop = new ConsumeLoop(source, loopSettings(name, settings), this);
  }

  static LoopSettings loopSettings(String name, ActivationSettings bean) {
    return new LoopSettings(
        name, LOG, bean.maxConcurrency(), bean.pollWait(), bean.requestTimeout());
  }

  ConsumeLoop loop() {
    return loop;
  }

  RunningHandlers running() {
    return bean.running();
  }

  /**
   * Returns the number of idle endpoints, and has more of them created in the background. If the
   * pool of the container is smaller than the maximum concurrency, the bean works with the
   * endpoints that it gets.
   */
  @Override
  public int room(int unsettled) {
    if (!isCreating) {
      Throwable failure = creationFailure.getAndSet(null);
      if (failure == null && endpoints.wantsMore(BATCH)) {
        isCreating = true;
        source.executor().execute(this::scheduleCreation); // a container may block for a thread
      } else if (failure instanceof UnavailableException && mayBeDeploying()) {
        LOG.log(Level.DEBUG, "waiting for the application to start", failure);
        loop.wakeAfter(whileDeploying.next());
      } else if (failure != null && endpoints.isEmpty()) {
        throw new IllegalStateException("no endpoint: " + failure);
      } else if (failure != null) {
        loop.wakeAfter(CREATION_PAUSE); // the running beans may not end for a long time
      }
    }
    return Math.min(endpoints.room(unsettled), BATCH);
  }

  /**
   * Containers activate a bean before its application has started, and refuse endpoints until then.
   */
  private boolean mayBeDeploying() {
    return !hasDelivered
        && endpoints.isEmpty()
        && System.nanoTime() - activated < DEPLOYMENT_GRACE.toNanos();
  }

  private void scheduleCreation() {
    try {
      workManager.scheduleWork(new Creation());
    } catch (WorkException | RuntimeException | Error e) {
      creationEnded(e);
    }
  }

  private void creationEnded(Throwable failure) {
    creationFailure.set(failure);
    isCreating = false;
    loop.wake();
  }

  /** Creates endpoints, which blocks while the application is being deployed. */
  private final class Creation implements Work {
    @Override
    public void run() {
      Throwable failure = null;
      try {
        endpoints.fill(BATCH);
      } catch (UnavailableException | RuntimeException | Error e) {
        failure = e;
      }
      creationEnded(failure);
    }

    /** Does nothing: the adapter is stopped as well, and that ends the creation. */
    @Override
    public void release() {}
  }

  /** An idle endpoint stays until it gets a message, so the credit for it can stand. */
  @Override
  public boolean letsCreditStand() {
    return true;
  }

  @Override
  public void start(Handover handover) throws WorkException {
    hasDelivered = true;
    Endpoint endpoint = endpoints.take();
    handover.ended().thenRun(() -> putBack(endpoint));
    // startWork() of Payara waits forever for a thread, even if it is given a timeout
    workManager.scheduleWork(new BeanDelivery(bean, endpoint, handover));
  }

  private void putBack(Endpoint endpoint) {
    try {
      endpoints.putBack(endpoint);
    } finally {
      loop.wake();
    }
  }
}
