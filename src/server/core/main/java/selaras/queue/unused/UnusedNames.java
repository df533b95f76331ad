package selaras.queue.unused;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import selaras.async.Background;
import selaras.async.Task;
import selaras.queue.QueueBusyException;

/**
 * Removes unused queues or topics: after a set time, or when their places are needed. Thread-safe.
 */
public final class UnusedNames {
  private static final System.Logger LOG = System.getLogger(UnusedNames.class.getName());

  /** How many are removed to make room, so that not each new name needs a search. */
  private static final int AT_ONCE = 20;

  /** How long the result of a search for room holds, if it has found none. */
  private static final Duration NO_ROOM_KNOWN = Duration.ofSeconds(1);

  private static final Duration LONGEST_WAIT = Duration.ofSeconds(5);

  private final ImplicitNames names;
  private final Duration keep;
  private final LongSupplier nanos;
  private final Lock searching = new ReentrantLock();

  /**
   * When a search for the names of a principal, or of all, has last failed. Guarded by the lock.
   */
  private final Map<Optional<String>, Long> failed = new HashMap<>();

  /** How many searches have made room. */
  private final AtomicLong successes = new AtomicLong();

  /**
   * @param keep how long an unused one stays; zero if none is ever removed
   */
  public UnusedNames(ImplicitNames names, Duration keep, LongSupplier nanos) {
    this.names = names;
    this.keep = keep;
    this.nanos = nanos;
  }

  /**
   * @param isOwnTask whether this node is the one that sweeps
   */
  public void start(BooleanSupplier isOwnTask, Background background) {
    if (!keep.isZero()) {
      Duration interval = Collections.min(List.of(keep, Task.UNUSED_NAMES.pause()));
      Runnable round =
          () -> {
            if (isOwnTask.getAsBoolean()) {
              sweep();
            }
          };
      background.repeat(Task.UNUSED_NAMES, interval, round);
    }
  }

  /** Removes those that have been unused for the set time. */
  public void sweep() {
    unused(Optional.empty())
        .forEach((name, time) -> {
          if (time.compareTo(keep) >= 0) {
            remove(name);
          }
        });
  }

  private Map<String, Duration> unused(Optional<String> principal) {
    return keep.isZero() ? Map.of() : names.unused(principal);
  }

  private boolean remove(String name) {
    boolean isRemoved = names.remove(name);
    if (isRemoved) {
      LOG.log(System.Logger.Level.INFO, "{0} was never defined, is unused, and is removed", name);
    }
    return isRemoved;
  }

  /**
   * Removes some that have been unused for longest, unless another call does so meanwhile. Returns
   * whether there may be room now. Others may take it first, so a caller asks until it gets false.
   *
   * @param principal their creator; empty for all
   * @throws QueueBusyException if the search of another call takes long
   */
  public boolean makeRoom(Optional<String> principal) {
    long seen = successes.get();
    if (!awaitTurn()) {
      throw new QueueBusyException("unused queues or topics are being removed to make room");
    }
    try {
      if (successes.get() != seen) {
        return true;
      }
      failed.values().removeIf(at -> nanos.getAsLong() - at >= NO_ROOM_KNOWN.toNanos());
      boolean hasRoom = !failed.containsKey(principal) && removeOldest(principal);
      if (hasRoom) {
        successes.incrementAndGet();
      } else {
        failed.putIfAbsent(principal, nanos.getAsLong());
      }
      return hasRoom;
    } finally {
      searching.unlock();
    }
  }

  private boolean awaitTurn() {
    try {
      return searching.tryLock(LONGEST_WAIT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private boolean removeOldest(Optional<String> principal) {
    List<String> oldest =
        unused(principal).entrySet().stream()
            .sorted(Map.Entry.<String, Duration>comparingByValue().reversed())
            .limit(AT_ONCE)
            .map(Map.Entry::getKey)
            .toList();
    boolean hasRoom = false;
    for (String name : oldest) {
      hasRoom |= remove(name);
    }
    return hasRoom;
  }
}
