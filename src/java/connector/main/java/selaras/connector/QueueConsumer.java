package selaras.connector;

import jakarta.resource.spi.BootstrapContext;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.lang.System.Logger.Level;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import selaras.client.handler.RunningHandlers;
import selaras.client.messaging.ConsumeLoop;
import selaras.client.messaging.MessageLease;
import selaras.client.messaging.MessageSource;
import selaras.client.xa.TransactedCalls;
import selaras.connector.health.ActiveBeans;

/**
 * The consumption of one queue by one message-driven bean, from its activation to its deactivation.
 * Safe for use by many threads.
 */
final class QueueConsumer {
  private static final System.Logger LOG = System.getLogger(QueueConsumer.class.getName());

  private final String name;
  private final ActivationSettings settings;
  private final Endpoints endpoints;
  private final ConsumeLoop loop;
  private final RunningHandlers running;

  /**
   * @param calls makes the calls of transactions that acknowledge a message
   */
  QueueConsumer(
      BootstrapContext context,
      MessageEndpointFactory factory,
      BeanMethod method,
      MessageSource queue,
      TransactedCalls calls,
      ActivationSettings settings) {
    this.name = factory.getActivationName() + " on " + settings.queue();
    this.settings = settings;
    ThreadTransaction caller = new ThreadTransaction(context, false);
    this.endpoints =
        new Endpoints(
            factory,
            method,
            settings.maxConcurrency(),
            () -> new DeliveryTransaction(calls, caller));
    Receiver receiver = new Receiver(name, queue, settings, endpoints, context.getWorkManager());
    this.loop = receiver.loop();
    this.running = receiver.running();
  }

  void start() {
    LOG.log(Level.INFO, () -> name + ": consumes with " + settings);
    ActiveBeans.add(running, name);
    loop.wake();
  }

  /**
   * Stops receiving messages, and blocks until the running beans have ended, at most for {@code
   * stopTimeout}. A bean that takes longer is interrupted, and its attempt does not count.
   */
  void stop() {
    loop.stop();
    ActiveBeans.remove(running);
    if (!endpoints.close(settings.stopTimeout()) && !interrupt()) {
      LOG.log(
          Level.WARNING,
          () ->
              name
                  + ": some beans are still running; their messages return to the queue when the"
                  + " leases end");
    }
    awaitSettled();
    loop.forEachUnsettled(MessageLease::stopExtending);
  }

  /** Returns whether all beans have stopped in time. */
  private boolean interrupt() {
    running.interrupt();
    return endpoints.close(RunningHandlers.INTERRUPT_WAIT);
  }

  private void awaitSettled() {
    try {
      loop.handledSettled().get(settings.requestTimeout().toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      LOG.log(Level.WARNING, () -> name + ": some messages are not settled yet");
    }
  }
}
