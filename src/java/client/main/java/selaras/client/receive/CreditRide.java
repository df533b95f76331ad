package selaras.client.receive;

import com.google.gson.JsonObject;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Lets an acknowledgement carry the grant that it makes possible, so that the node settles one
 * message and leases the next in a single round trip to Redis. A grant that its pool makes while
 * the ride is open waits here. If no acknowledgement takes it, it goes in a note when the ride is
 * closed.
 */
public final class CreditRide implements AutoCloseable {
  private static final int MAX_WAIT_MILLIS = 5;

  private final CreditPool pool;
  private final AtomicReference<Waiting> waiting = new AtomicReference<>();

  /**
   * A grant for the {@code credit} field of an acknowledgement.
   *
   * @param sendAsNote does nothing if the grant already has its result
   */
  public record Waiting(JsonObject json, Runnable sendAsNote) {
    /** Makes sure that the grant arrives, even if the call has gone to another node. */
    public void follow(CompletableFuture<?> acknowledgement) {
      acknowledgement.whenComplete((response, failure) -> sendAsNote.run());
    }
  }

  CreditRide(CreditPool pool) {
    this.pool = pool;
    pool.subscription.steps.execute(() -> pool.ride = this);
  }

  /**
   * Blocks briefly until the steps before have run. A quick handler is often done while the thread
   * that started it is still among them, and its grant would miss the acknowledgement.
   */
  public void awaitEarlierSteps() {
    CountDownLatch reached = new CountDownLatch(1);
    pool.subscription.steps.execute(reached::countDown);
    try {
      reached.await(MAX_WAIT_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  boolean offer(Waiting grant) {
    return waiting.compareAndSet(null, grant);
  }

  public Optional<Waiting> take() {
    return Optional.ofNullable(waiting.getAndSet(null));
  }

  @Override
  public void close() {
    pool.subscription.steps.execute(() -> {
      pool.ride = equals(pool.ride) ? null : pool.ride;
      take().ifPresent(it -> it.sendAsNote().run());
    });
  }
}
