package selaras.connector;

import jakarta.resource.spi.work.Work;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import selaras.client.handler.RunningHandlers;
import selaras.client.messaging.HandlerRun;
import selaras.client.messaging.Handover;
import selaras.client.messaging.MessageLease;
import selaras.client.messaging.MessageSource;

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
      failed(message, "too many deliveries");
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
    if (hasSucceeded && hasSeenLoss && !run.isAborted()) { // its receipt may still be valid
      failed(message, "the bean stopped because its lease was lost");
    } else if ((hasSucceeded || message.isResultRefused()) && !run.isAborted()) {
      message.acknowledge(); // which fails the job if its result was refused
    } else if (endpoint.isLeftToTransaction()) {
      message.abandon();
    } else {
      returnToQueue(message, run);
    }
  }

  private boolean seesLoss(MessageLease message) {
    hasSeenLoss = !message.lease().isHeld();
    return hasSeenLoss;
  }

  private void returnToQueue(MessageLease message, HandlerRun run) {
    endpoint.exception().ifPresent(message::noteFailure);
    if (run.timeLimitError().isPresent()) {
      failed(message, run.timeLimitError().get());
    } else if (run.wasStopped(true) || bean.isStopping().getAsBoolean()) {
      run.settleAsStopped(); // an undeployment also rolls back beans that were not interrupted
    } else if (endpoint.hasCalled()) {
      if (!message.holdIfAskedBy(endpoint.thrown())) {
        failed(message, endpoint.failure());
      }
    } else {
      LOG.log(Level.WARNING, () -> message + " was not delivered: " + endpoint.failure());
      LockSupport.parkNanos(NOT_READY_PAUSE.toNanos());
      message.giveBackUntried();
    }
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

  /** Returns a message or gives it up, and logs why and whether it becomes a dead letter. */
  private void failed(MessageLease message, String why) {
    int deliveries = message.deliveries();
    boolean isExcused = message.isExcused();
    boolean isLast = !isExcused && deliveries >= settings.maxDeliveries();
    if (isLast) {
      message.giveUp(why);
    } else if (isExcused || settings.redeliveryDelay().isEmpty()) {
      message.fail(why);
    } else {
      message.giveBack(settings.redeliveryDelay().get(), why);
    }
    bean.source()
        .maxDeliveries()
        .thenAccept(
            ofQueue -> {
              boolean isDead = isLast || (!isExcused && deliveries >= ofQueue);
              String next = isDead ? "is a dead letter now" : "will be redelivered";
              LOG.log(
                  Level.WARNING,
                  () -> "%s %s, after delivery %d: %s".formatted(message, next, deliveries, why));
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
