package selaras.client.lease;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import selaras.client.local.Listeners;

/**
 * The local state of a lease that the cluster has granted. It is held until it is either lost or
 * given back, and this end is final: a response that arrives later has no effect.
 *
 * <p>Its time counts from the moment at which the request was sent that got or renewed it, and ends
 * a little early, so that the lease expires here before it expires in the cluster. The first thread
 * that notices the expiry, a timer or a caller, notifies the listeners before it does anything
 * else. Safe for use by many threads.
 *
 * @hidden This class is internal.
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
public final class Lease {
  /** The divisor of the lease time that gives the unused part at its end. */
  private static final int MARGIN = 20;

  private final Duration length;
  private final LongSupplier nanos;
  private final ReentrantLock lock = new ReentrantLock();
  private final List<Consumer<LossReason>> listeners = new ArrayList<>();
  private volatile long end;
  private volatile boolean over;
  private LossReason loss;

  /**
   * Creates a lease that is held.
   *
   * @param nanos the clock, in nanoseconds
   * @param sent the time at which the request for the lease was sent
   */
  public Lease(Duration length, LongSupplier nanos, long sent) {
    this.length = length;
    this.nanos = nanos;
    this.end = endIfSent(sent);
  }

  private long endIfSent(long sent) {
    return sent + length.toNanos() - length.toNanos() / MARGIN;
  }

  /** Returns the full time of the lease, from one renewal to its expiry in the cluster. */
  public Duration length() {
    return length;
  }

  /** Returns how long the lease is certain to last; zero if it has ended. */
  public Duration left() {
    return over ? Duration.ZERO : Duration.ofNanos(Math.max(0, end - nanos.getAsLong()));
  }

  /** Returns whether the lease is held. If its time is over, marks it as lost first. */
  public boolean isHeld() {
    if (!over && end - nanos.getAsLong() <= 0) {
      lose(LossReason.LEASE_EXPIRED);
    }
    return !over;
  }

  /**
   * Records that the cluster has renewed the lease. This is valid even if its time was over on this
   * clock, since the cluster does not renew an expired lease.
   *
   * @param sent the time at which the renewal was sent
   */
  public void renewed(long sent) {
    lock.lock();
    try {
      long proven = endIfSent(sent);
      if (!over && proven - end > 0) {
        end = proven;
      }
    } finally {
      lock.unlock();
    }
  }

  /**
   * Marks the lease as lost and notifies the listeners. Returns false, without an effect, if the
   * lease has ended before.
   */
  public boolean lose(LossReason why) {
    List<Consumer<LossReason>> told;
    lock.lock();
    try {
      if (over || (why == LossReason.LEASE_EXPIRED && end - nanos.getAsLong() > 0)) {
        return false; // given back, or renewed just now
      }
      loss = why;
      over = true;
      told = List.copyOf(listeners);
    } finally {
      lock.unlock();
    }
    told.forEach(listener -> Listeners.tell(listener, why));
    return true;
  }

  /**
   * Ends the lease because its holder does not need it any more. Returns false if its time was
   * already over.
   */
  public boolean giveBack() {
    lock.lock();
    try {
      boolean wasHeld = !over && end - nanos.getAsLong() > 0;
      over = true;
      return wasHeld;
    } finally {
      lock.unlock();
    }
  }

  /** Returns why the lease was lost. Empty while it is held and after it was given back. */
  public Optional<LossReason> loss() {
    lock.lock();
    try {
      return Optional.ofNullable(loss);
    } finally {
      lock.unlock();
    }
  }

  /**
   * Registers a listener for the loss of the lease. It is called at once if the lease is already
   * lost.
   */
  public void onLost(Consumer<LossReason> listener) {
    lock.lock();
    try {
      if (!over) {
        listeners.add(listener);
        return;
      }
    } finally {
      lock.unlock();
    }
    loss().ifPresent(why -> Listeners.tell(listener, why));
  }
}
