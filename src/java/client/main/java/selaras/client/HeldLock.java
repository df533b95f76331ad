package selaras.client;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import selaras.client.exceptions.LockLostException;
import selaras.client.lease.InterruptGuard;
import selaras.client.lease.LockFence;
import selaras.client.lease.LossReason;
import selaras.client.local.ApplicationLoader;

/**
 * A lock that this process holds until it is closed or lost. The client renews its lease
 * automatically. Any thread may use it and release it. If a thread ends without closing its lock,
 * the client keeps the lock and logs that once.
 *
 * <p>A process that is paused for longer than the lease can lose the lock without noticing it
 * before its next write. Therefore call {@link #check} before each write, and pass the fencing
 * {@link #token} to the storage if it can reject older tokens.
 */
public final class HeldLock implements AutoCloseable {
  private static final Duration LONGEST_CLOSE = Duration.ofSeconds(1);

  private final Grant grant;

  HeldLock(Grant grant) {
    this.grant = grant;
  }

  /**
   * Returns the fencing token. It is greater than the token of every lock that was granted before.
   */
  public long token() {
    grant.used();
    return grant.token();
  }

  /**
   * Returns the fence of this lock, for {@link CacheValues#fencedBy} and {@link
   * SendOptions#withFence}.
   *
   * @throws IllegalStateException unless the lock has exactly one exclusive resource. For another
   *     lock, create a {@link LockFence} from a resource and the {@link #token}
   */
  public LockFence fence() {
    List<String> resources = grant.spec().exclusives().toList();
    if (resources.size() != 1) {
      throw new IllegalStateException(grant.spec() + " has not exactly one exclusive resource");
    }
    return new LockFence(resources.get(0), token());
  }

  /**
   * Returns the id by which the cluster shows the holder of this lock: the {@linkplain
   * Options#withName name of the process} and a random part.
   */
  public String holderId() {
    return grant.holderId();
  }

  /**
   * Returns whether the lock is still held. Compares the end of the lease with the clock and calls
   * no node, so it can be called often. Once it has returned false, it always does. If an operator
   * removes the lock, the method returns true until the client is notified, at the latest by its
   * next renewal.
   */
  public boolean isHeld() {
    grant.used();
    return grant.lease().isHeld();
  }

  /**
   * Returns how long the lock is certain to last without another renewal, unless an operator
   * removes it. Zero means that it is lost or released. Calls no node, like {@link #isHeld}.
   */
  public Duration timeLeft() {
    return grant.lease().left();
  }

  /**
   * Throws an exception unless the lock is still held. Calls no node, like {@link #isHeld}.
   *
   * @throws LockLostException if the lock was lost
   * @throws IllegalStateException if the lock was released
   */
  public void check() {
    grant.used();
    if (!grant.lease().isHeld()) {
      throwIfLost(null);
      throw new IllegalStateException(grant.spec() + " was released");
    }
  }

  /**
   * Registers a listener for the loss of this lock. If the lock is already lost, the listener is
   * called at once. If the lease cannot be renewed, the listener is called before another holder
   * can get the lock. The listener is not called when the lock is released.
   *
   * @param listener must not block, since it runs on the thread that detects the loss
   */
  public void onLost(Consumer<LossReason> listener) {
    grant.used();
    grant.lease().onLost(ApplicationLoader.ofCaller().listener(listener));
  }

  /**
   * Runs a function on the calling thread, which is interrupted if this lock is lost. The lock
   * remains held afterwards.
   *
   * @throws LockLostException if the lock was lost before the function ended, whether it returned
   *     or threw
   */
  public <T, E extends Exception> T call(LockedCall<T, E> work) throws E {
    InterruptGuard guard = new InterruptGuard();
    grant.isAtWork(true);
    onLost(why -> guard.interrupt());
    T result;
    try {
      result = work.call(this);
    } catch (Exception e) {
      guard.end();
      throwIfLost(e);
      throw e;
    } finally {
      guard.end();
      grant.isAtWork(false);
    }
    throwIfLost(null);
    return result;
  }

  /**
   * Says that this lock is meant to outlive the thread that has acquired it, so that the end of
   * that thread is not logged.
   */
  public void detach() {
    grant.detach();
  }

  /**
   * Throws a {@link LockLostException} if the lock was lost, even if it was released afterwards.
   *
   * @param cause the failure that the loss has caused; may be null
   */
  private void throwIfLost(Throwable cause) {
    grant
        .lease()
        .loss()
        .ifPresent(why -> {
          throw new LockLostException(grant.spec().toString(), why, cause);
        });
  }

  /**
   * Releases the lock. Blocks for one second at most: if no node has responded by then, the client
   * continues in the background, and the lock ends with its lease at the latest. Further calls have
   * no effect.
   */
  @Override
  public void close() {
    close(LONGEST_CLOSE);
  }

  /**
   * Releases the lock like {@link #close()}, but gives a slow node more time to confirm that.
   *
   * @param atMost how long this method blocks at most
   */
  public void close(Duration atMost) {
    ServiceCalls.awaitEnd(grant.release(), atMost);
  }

  @Override
  public String toString() {
    return grant.spec() + " held as " + holderId() + " with token " + token();
  }
}
