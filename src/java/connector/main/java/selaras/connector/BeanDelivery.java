package selaras.connector;

import jakarta.resource.spi.work.Work;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import selaras.client.handler.DeliveryOutcome;
import selaras.client.handler.DeliveryOutcome.Delayed;
import selaras.client.handler.DeliveryOutcome.Done;
import selaras.client.handler.DeliveryOutcome.Failed;
import selaras.client.handler.DeliveryOutcome.Held;
import selaras.client.handler.DeliveryOutcome.Rejected;
import selaras.client.handler.DeliveryOutcome.Untried;
import selaras.client.handler.RunningHandlers;
import selaras.client.messaging.CurrentTrace;
import selaras.client.messaging.HandlerRun;
import selaras.client.messaging.Handover;
import selaras.client.messaging.MessageLease;
import selaras.client.messaging.MessageSource;
import selaras.connector.health.RetryOutlook;

/** Passes one message to one endpoint on a thread of the container, and settles it. */
final class BeanDelivery implements Work {
  private static final System.Logger LOG = System.getLogger(BeanDelivery.class.getName());

  /** The pause if the container is stopping or not ready, since the message comes back at once. */
  private static final Duration NOT_READY_PAUSE = Duration.ofMillis(100);

  private final Bean bean;
  private final ActivationSettings settings;
  private final Endpoint endpoint;
  private final Handover handover;

  /** Whether the bean was told to stop for a lost lease, and may have returned half done. */
  private volatile boolean hasSeenLoss;

  /** What all deliveries to one bean share. */
  record Bean(
      MessageSource source,
      ActivationSettings settings,
      RunningHandlers running,
      BooleanSupplier isStopping) {}

  BeanDelivery(Bean bean, Endpoint endpoint, Handover handover) {
    this.bean = bean;
    this.settings = bean.settings();
    this.endpoint = endpoint;
    this.handover = handover;
  }

  @Override
  public void run() {
    handover.run(this::deliver);
  }

  private void deliver(MessageLease message) {
    if (message.deliveries() > settings.maxDeliveries()) {
      settle(message, DeliveryOutcome.failed("too many deliveries"));
      return;
    }
    HandlerRun run = HandlerRun.ofListener(message, bean.running());
    BooleanSupplier shouldStop = () -> run.wasStopped(true) || seesLoss(message);
    boolean hasSucceeded;
    try {
      hasSucceeded = endpoint.deliver(() -> delivered(message), message, shouldStop, run::end);
    } finally {
      run.end();
    }
    boolean isDone = (hasSucceeded || message.isResultRefused()) && !run.isAborted();
    if (isDone && hasSucceeded && hasSeenLoss) { // its receipt may still be valid
      settle(
          message, run.end(DeliveryOutcome.failed("the bean stopped because its lease was lost")));
    } else if (isDone) {
      message.settle(new Done()); // which fails the job if its result was refused
    } else if (endpoint.isLeftToTransaction()) {
      message.abandon();
    } else if (run.wasStopped(true) && run.timeLimitError().isEmpty()) {
      message.settle(run.end(endpoint.outcome()));
    } else {
      settle(message, run.end(failure(message)));
    }
  }

  private boolean seesLoss(MessageLease message) {
    hasSeenLoss = !message.lease().isHeld();
    return hasSeenLoss;
  }

  private DeliveryOutcome failure(MessageLease message) {
    if (bean.isStopping().getAsBoolean()) {
      return new Untried(); // an undeployment also rolls back beans that were not interrupted
    } else if (endpoint.hasCalled()) {
      return endpoint.outcome();
    }
    LOG.log(Level.WARNING, () -> message + " was not delivered: " + endpoint.failure());
    LockSupport.parkNanos(NOT_READY_PAUSE.toNanos());
    return new Untried();
  }

  private QueueMessage delivered(MessageLease message) {
    return new QueueMessage(
        settings.queue(),
        message.id(),
        message.key(),
        message.json(),
        message.deliveries(),
        message.trace(),
        message.properties());
  }

  /** Applies the bean's retry settings, and logs a failure and whether it makes a dead letter. */
  private void settle(MessageLease message, DeliveryOutcome outcome) {
    int deliveries = message.deliveries();
    boolean counts = outcome instanceof Failed || outcome instanceof Delayed;
    boolean isLast =
        outcome instanceof Rejected || (counts && deliveries >= settings.maxDeliveries());
    if (isLast) {
      message.settle(new Rejected(outcome.cause()));
    } else if (outcome instanceof Failed && settings.redeliveryDelay().isPresent()) {
      message.settle(new Delayed(outcome.cause(), settings.redeliveryDelay().get()));
    } else {
      message.settle(outcome);
    }
    if (outcome instanceof Untried || outcome instanceof Held) {
      return;
    }
    String why = (outcome.cause().error() + "\n" + outcome.cause().stackTrace()).strip();
    bean.source()
        .maxDeliveries()
        .thenAccept(ofQueue -> {
          boolean isDead = isLast || (counts && deliveries >= ofQueue);
          String next =
              isDead ? "is a dead letter now" : RetryOutlook.of(message.expiresAt(), Instant.now());
          String line = "%s %s (%s): %s".formatted(message, next, message.describeDelivery(), why);
          // this may be another thread, if the queue's settings had to be read first
          CurrentTrace.run(message.trace(), () -> LOG.log(Level.WARNING, line));
        });
  }

  /**
   * Called when the container needs its threads back. The bean is not interrupted, but the lease is
   * not extended any more.
   */
  @Override
  public void release() {
    handover.message().stopExtending();
  }
}
