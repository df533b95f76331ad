package selaras.client.memory.lock;

import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import selaras.client.memory.call.Refusal;
import selaras.client.memory.call.Reply;
import selaras.client.memory.lock.LockRequest.Part;

/**
 * The held locks and the queue of requests for locks. First come, first served: no request is
 * granted before an earlier one for the same resource, except that shared locks can be granted
 * together. A request for several resources holds none of them while it waits. Not thread-safe.
 */
public final class LockBook {
  private final LockEvents events;
  private final Map<String, LockRequest> held = new LinkedHashMap<>();
  private final Map<String, List<LockRequest>> holders = new HashMap<>();

  /** No lease ends before this time, so that not every call has to look at all locks. */
  private long noEndBefore = Long.MAX_VALUE;

  private final List<LockRequest> waiting = new ArrayList<>();

  /** The times until which resources stay locked after a lease has expired. */
  private final Map<String, Long> delays = new HashMap<>();

  private long lastToken;

  public LockBook(LockEvents events) {
    this.events = events;
  }

  void ask(LockRequest request, long now) {
    request.parts.forEach(this::checkPermits);
    waiting.add(request);
    serve(now);
    if (request.token == 0 && request.waitsUntil <= now) {
      waiting.remove(request);
      request.answer.complete(lockedByAnother(request));
    } else if (request.token == 0) {
      events.happened("queued", request, "");
    }
  }

  private void checkPermits(Part wanted) {
    Stream.concat(holdersOf(wanted.resource()).stream(), waiting.stream())
        .flatMap(other -> other.parts.stream())
        .filter(part -> part.resource().equals(wanted.resource()))
        .filter(part -> part.permits() != wanted.permits())
        .findFirst()
        .ifPresent(part -> {
          String use = part.type().equals("semaphore") ? "a semaphore" : "a lock";
          throw new Refusal(409, "permits differ", wanted.resource() + ": in use as " + use);
        });
  }

  private List<LockRequest> holdersOf(String resource) {
    return holders.getOrDefault(resource, List.of());
  }

  private static Reply lockedByAnother(LockRequest request) {
    String names = String.join(", ", request.parts.stream().map(Part::resource).toList());
    String detail = names + ": held or waited for by others";
    return new Refusal(409, "locked by another holder", detail).reply();
  }

  /** Ends expired leases, delays and waits, then grants the requests that can be granted now. */
  public void advance(long now) {
    if (noEndBefore < now) {
      endExpired(now);
    }
    delays.values().removeIf(until -> until < now);
    for (LockRequest waiter : List.copyOf(waiting)) {
      if (waiter.answer.isDone() || waiter.waitsUntil < now) {
        waiting.remove(waiter);
        events.happened("left", waiter, "gave_up");
        waiter.answer.complete(lockedByAnother(waiter));
      }
    }
    serve(now);
  }

  private void endExpired(long now) {
    for (LockRequest lock : List.copyOf(held.values())) {
      if (lock.end < now) {
        lock.parts.forEach(part -> delays.put(part.resource(), lock.end + lock.delay));
        free(lock, "expired", "");
      }
    }
    noEndBefore = held.values().stream().mapToLong(lock -> lock.end).min().orElse(Long.MAX_VALUE);
  }

  /** Returns the earliest time at which a lease, a delay or a wait may end. */
  public long nextDue() {
    Stream<Long> ends = Stream.of(noEndBefore);
    Stream<Long> waits = waiting.stream().map(waiter -> waiter.waitsUntil);
    return Stream.of(ends, waits, delays.values().stream())
        .flatMap(times -> times)
        .reduce(Long.MAX_VALUE, Math::min);
  }

  private void serve(long now) {
    // for each resource that earlier requests wait for: whether all of those are shared
    Map<String, Boolean> ahead = new HashMap<>();
    for (LockRequest waiter : List.copyOf(waiting)) {
      if (waiter.parts.stream().allMatch(part -> isOpen(part, ahead) && hasRoom(part))) {
        waiting.remove(waiter);
        grant(waiter, now);
      } else {
        waiter.parts.forEach(
            part -> ahead.merge(part.resource(), part.isShared(), (a, b) -> a && b));
      }
    }
  }

  private static boolean isOpen(Part part, Map<String, Boolean> ahead) {
    return !ahead.containsKey(part.resource()) || (part.isShared() && ahead.get(part.resource()));
  }

  private boolean hasRoom(Part wanted) {
    long taken =
        holdersOf(wanted.resource()).stream()
            .flatMap(lock -> lock.parts.stream())
            .filter(part -> part.resource().equals(wanted.resource()))
            .mapToLong(Part::count)
            .sum();
    return taken + wanted.count() <= wanted.permits() && !delays.containsKey(wanted.resource());
  }

  private void grant(LockRequest request, long now) {
    request.grant(now, ++lastToken);
    held.put(request.lockId, request);
    noEndBefore = Math.min(noEndBefore, request.end);
    for (Part part : request.parts) {
      holders.computeIfAbsent(part.resource(), name -> new ArrayList<>()).add(request);
    }
    events.happened("granted", request, "");
    JsonObject granted = new JsonObject();
    granted.addProperty("lock_id", request.lockId);
    granted.addProperty("holder_id", request.holderId);
    granted.addProperty("fencing_token", request.token);
    request.answer.complete(Reply.success(granted));
  }

  /** Makes the lease of a lock end after the given time from now. */
  void renew(String lockId, long millis, long now) {
    LockRequest lock = found(Optional.ofNullable(held.get(lockId)));
    lock.setLease(now, millis);
    noEndBefore = Math.min(noEndBefore, lock.end);
  }

  void release(String lockId) {
    free(found(Optional.ofNullable(held.get(lockId))), "released", "");
  }

  void release(String resource, String holderId) {
    free(
        found(
            holdersOf(resource).stream().filter(its -> its.holderId.equals(holderId)).findFirst()),
        "released",
        "");
  }

  private static LockRequest found(Optional<LockRequest> lock) {
    return lock.orElseThrow(
        () -> new Refusal(409, "not held", "the lock does not exist or has ended"));
  }

  /** Removes all locks on a resource, like an operator does. */
  void force(String resource) {
    boolean wasDelayed = delays.remove(resource) != null;
    List<LockRequest> lost = List.copyOf(holdersOf(resource));
    if (lost.isEmpty() && !wasDelayed) {
      throw new Refusal(409, "not held", "the lock does not exist or has ended");
    }
    lost.forEach(lock -> free(lock, "lost", "forced"));
  }

  /** Returns the locked resources, each with the ids of its holders. */
  public Map<String, List<String>> holders() {
    Map<String, List<String>> ids = new TreeMap<>();
    holders.forEach(
        (resource, locks) -> ids.put(resource, locks.stream().map(its -> its.holderId).toList()));
    return ids;
  }

  private void free(LockRequest lock, String event, String cause) {
    held.remove(lock.lockId);
    for (Part part : lock.parts) {
      List<LockRequest> others = holders.get(part.resource());
      others.remove(lock);
      if (others.isEmpty()) {
        holders.remove(part.resource());
      }
    }
    events.happened(event, lock, cause);
  }
}
