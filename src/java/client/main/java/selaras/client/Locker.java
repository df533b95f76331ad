package selaras.client;

import static selaras.client.http.CallTimeouts.shorter;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import selaras.client.exceptions.CallInterruptedException;
import selaras.client.exceptions.UnknownOutcomeException;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.http.Backoff;
import selaras.client.http.CallTimeouts;
import selaras.client.http.Names;
import selaras.client.lease.LossReason;
import selaras.client.local.LocalWaitQueues;

/**
 * Acquires locks. Each acquisition has a holder id of its own. So neither another thread nor a
 * delayed request can get the lock of another caller by asking for the same resource again, and a
 * lock whose response got lost can be released by its holder id. Safe for use by many threads.
 */
final class Locker {
  /**
   * Extra time for the response after a wait has ended, in case a new leader is elected just then.
   */
  private static final Duration SLACK = Duration.ofSeconds(2);

  /** The longest wait that the service accepts. After it the caller is queued again. */
  private static final Duration LONGEST_WAIT = Duration.ofHours(1);

  /** Stands for a wait without limit, and still fits into a {@code long} of nanoseconds. */
  private static final Duration LONGEST = Duration.ofDays(36_500);

  private static final Duration PAUSE_IF_TOO_MANY = Duration.ofMillis(500);

  /** The pauses between the attempts of a caller that cannot wait at a node. */
  private static final Duration FIRST_PAUSE = Duration.ofMillis(200);

  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(3);

  private final ClientParts parts;
  private final Unlocks unlocks;
  private final LocalWaitQueues lines = new LocalWaitQueues();
  private final LockOwners owners = new LockOwners();
  private final Set<Grant> grants = ConcurrentHashMap.newKeySet();

  /** The open requests for locks, by their random holder ids. */
  private final Map<String, OpenRequest> openRequests = new ConcurrentHashMap<>();

  private volatile boolean closed;

  private record OpenRequest(String resource, CompletableFuture<Answer> answer) {}

  Locker(ClientParts parts) {
    this.parts = parts;
    this.unlocks = new Unlocks(parts);
  }

  boolean isClosed() {
    return closed;
  }

  /**
   * Checks that the client can still be used.
   *
   * @throws IllegalStateException if it is closed
   */
  void checkOpen() {
    if (closed) {
      throw new IllegalStateException("the client is closed");
    }
  }

  /** Acquires a lock. Returns empty if other holders kept it for the whole wait time. */
  Optional<HeldLock> acquire(LockSpec spec, Duration wait) {
    Objects.requireNonNull(spec, "spec");
    Objects.requireNonNull(wait, "wait");
    checkOpen();
    long nanos = shorter(wait, LONGEST).toNanos();
    long end = parts.clock().getAsLong() + nanos;
    if (wait.isZero()) {
      return acquireNow(spec, end);
    }
    owners.warnIfHeldByThisThread(spec);
    try {
      if (!lines.enter(spec.first(), nanos)) {
        // the callers ahead may only be many, and not hold anything that this one needs
        return spec.exclusives().anyMatch(spec.first()::equals)
            ? Optional.empty()
            : acquireNow(spec, end);
      }
      try {
        return acquireInTurn(spec, end);
      } finally {
        lines.leave(spec.first());
      }
    } catch (InterruptedException e) {
      throw interrupted(spec, e);
    }
  }

  /**
   * Waits at a node. While too many others do so, asks for the lock again and again instead, since
   * it may be free and their waits may last for hours.
   */
  private Optional<HeldLock> acquireInTurn(LockSpec spec, long end) throws InterruptedException {
    Backoff pauses = new Backoff(FIRST_PAUSE, LONGEST_PAUSE);
    long pause = 0;
    while (!lines.beginWait(pause)) {
      checkOpen();
      Optional<HeldLock> lock = acquireNow(spec, end);
      if (lock.isPresent() || isOver(end)) {
        return lock;
      }
      pause = shorter(pauses.next(), until(end)).toNanos();
    }
    try {
      return acquireUntil(spec, end, LONGEST_WAIT);
    } finally {
      lines.endWait();
    }
  }

  /**
   * Acquires a lock if it is free.
   *
   * @param end until when the request is repeated if the service has too many
   */
  private Optional<HeldLock> acquireNow(LockSpec spec, long end) {
    return acquireUntil(spec, end, Duration.ZERO);
  }

  private static CallInterruptedException interrupted(LockSpec spec, InterruptedException e) {
    Thread.currentThread().interrupt();
    return new CallInterruptedException("interrupted while waiting for " + spec, e);
  }

  /** Locks a resource for a fixed time if it is free now. */
  Optional<Reservation> reserve(String resource, Duration time) {
    checkOpen();
    LockSpec spec = LockSpec.exclusive(resource);
    Answer answer = sendRequest(spec, newHolderId(), time, Duration.ZERO);
    if (answer.isProblem("locked-by-another-holder")) {
      return Optional.empty();
    }
    Reservation taken =
        new Reservation(parts, unlocks, spec, time, ServiceCalls.successful(answer));
    return taken.releaseIfExpired() ? Optional.empty() : Optional.of(taken);
  }

  private String newHolderId() {
    return parts.options().name() + "/" + Names.random();
  }

  private Duration until(long end) {
    return Duration.ofNanos(Math.max(0, end - parts.clock().getAsLong()));
  }

  /** Returns whether the time is over, in the milliseconds that the service counts in. */
  private boolean isOver(long end) {
    return until(end).toMillis() == 0;
  }

  private Optional<HeldLock> acquireUntil(LockSpec spec, long end, Duration longestWait) {
    while (true) {
      String holderId = newHolderId();
      Duration lease = parts.options().lease();
      Answer answer = sendRequest(spec, holderId, lease, shorter(until(end), longestWait));
      if (answer.isSuccess()) {
        Optional<HeldLock> lock = start(spec, holderId, answer);
        if (lock.isPresent() || isOver(end)) {
          return lock;
        }
      } else if (answer.isProblem("locked-by-another-holder")) {
        if (isOver(end) || longestWait.isZero()) {
          return Optional.empty();
        }
        // the node at which the request was queued has stopped, and the place in the queue is lost
      } else if (answer.status() == 429 && until(end).compareTo(PAUSE_IF_TOO_MANY) > 0) {
        pause(spec);
      } else {
        ServiceCalls.successful(answer);
      }
    }
  }

  private static void pause(LockSpec spec) {
    try {
      TimeUnit.NANOSECONDS.sleep(PAUSE_IF_TOO_MANY.toNanos());
    } catch (InterruptedException e) {
      throw interrupted(spec, e);
    }
  }

  private Answer sendRequest(LockSpec spec, String holderId, Duration lease, Duration wait) {
    Duration timeout = parts.options().timeout();
    ApiCall call = spec.call(holderId, lease, wait).withRequestId();
    CallTimeouts timeouts =
        wait.isZero()
            ? CallTimeouts.of(timeout)
            : CallTimeouts.ofWait(CallTimeouts.longer(wait, timeout).plus(SLACK));
    CompletableFuture<Answer> answer = parts.calls().send(call, timeouts);
    openRequests.put(holderId, new OpenRequest(spec.first(), answer));
    if (closed) {
      answer.cancel(true);
    }
    try {
      return ServiceCalls.await(answer);
    } catch (UnknownOutcomeException | CallInterruptedException e) {
      unlocks.abandon(spec.first(), holderId);
      throw e;
    } finally {
      openRequests.remove(holderId);
    }
  }

  /**
   * Starts the renewal of a granted lock. Returns empty if its lease ended before the response
   * arrived.
   */
  private Optional<HeldLock> start(LockSpec spec, String holderId, Answer answer) {
    Grant grant = new Grant(parts, unlocks, spec, holderId, answer);
    if (!grant.begin()) {
      return Optional.empty();
    }
    grants.add(grant);
    Runnable forget = owners.add(spec, grant.lease());
    grant.lease().onLost(why -> lost(grant, why));
    grant
        .end()
        .thenRun(() -> {
          grants.remove(grant);
          forget.run();
        });
    if (closed) {
      grant.release();
      throw new IllegalStateException("the client is closed");
    }
    return Optional.of(new HeldLock(grant));
  }

  private void lost(Grant grant, LossReason why) {
    grants.remove(grant);
    parts.options().onLost().accept(new LostLock(grant.spec().toString(), why));
  }

  /**
   * Releases all locks, and blocks until that is done or the time is over. Work that runs under a
   * lock is interrupted and then releases the lock itself. If the work does not end, the lock ends
   * with its lease.
   */
  void close(Duration atMost) {
    closed = true;
    List<CompletableFuture<?>> ends = new ArrayList<>();
    // cancel open requests first, or they would be granted the locks that are released here
    openRequests.forEach((holderId, call) -> {
      call.answer().cancel(true);
      ends.add(unlocks.unlockCancelled(call.resource(), holderId));
    });
    ends.addAll(unlocks.underWay());
    for (Grant grant : List.copyOf(grants)) {
      ends.add(grant.end());
      grant.lease().lose(LossReason.CLIENT_CLOSED);
      if (!grant.isAtWork()) {
        grant.release();
      }
    }
    ServiceCalls.awaitEnd(CompletableFuture.allOf(ends.toArray(CompletableFuture[]::new)), atMost);
  }
}
