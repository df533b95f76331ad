package selaras.lock.table;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import selaras.lock.table.TableUsage.Part;

/**
 * The data of the lock table and its indexes. A lock, a waiter or a session is in all indexes or in
 * none. This class makes no decisions. Mutable; belongs to one table.
 */
final class LockState {
  final TreeMap<String, Resource> resources = new TreeMap<>();

  /**
   * The locks by lock id. Nothing may depend on the iteration order of this map or of {@link
   * #waiters}, since it can differ between nodes.
   */
  final Map<String, LockEntry> locks = new HashMap<>();

  final Map<String, Waiter> waiters = new HashMap<>();
  final TreeMap<String, Session> sessions = new TreeMap<>();
  final Map<String, Participant> parties = new HashMap<>();
  final DeadlineQueue deadlines = new DeadlineQueue();
  final MemoryEstimate footprint;
  final RequestMemory requests;
  LockLimits limits = LockLimits.DEFAULT;
  long lastToken;
  long lastArrival;
  long now;

  LockState(TableUsage usage) {
    footprint = new MemoryEstimate(usage);
    requests = new RequestMemory(footprint);
  }

  /** Returns the lock by which a holder holds a resource; null if there is none. */
  LockEntry lock(String holderId, String resource) {
    Participant party = parties.get(holderId);
    return party == null ? null : party.locks.get(resource);
  }

  /**
   * Returns the lock by which the holder has exactly the wanted resources; null if there is none.
   */
  LockEntry existingLock(LockCommand.Acquire ask) {
    LockEntry lock = lock(ask.holderId(), ask.wants().get(0).resource());
    return lock != null && Claim.sameResources(lock.wants, ask.wants()) ? lock : null;
  }

  /**
   * Returns the requests of the lock's holder that wait for exactly the resources of the lock. They
   * would change this lock instead of adding another one.
   */
  List<Waiter> waitersForMore(LockEntry lock) {
    Participant party = parties.get(lock.holderId);
    return party == null
        ? List.of()
        : party.waits.stream()
            .filter(waiter -> Claim.sameResources(waiter.wants(), lock.wants))
            .toList();
  }

  /** Adds a lock. It does not expire until {@link #setExpiry} is called. */
  void add(LockEntry lock) {
    locks.put(lock.lockId, lock);
    footprint.add(Part.LOCK, lock.holderId, MemoryEstimate.of(lock));
    Participant party = party(lock.holderId);
    for (Claim want : lock.wants) {
      party.locks.put(want.resource(), lock);
      resource(want.resource()).addHolder(lock);
    }
  }

  /** Removes a lock. Its resources stay until {@link #dropIfFree}. */
  void remove(LockEntry lock) {
    unbind(lock);
    locks.remove(lock.lockId);
    footprint.add(Part.LOCK, lock.holderId, -MemoryEstimate.of(lock));
    Participant party = parties.get(lock.holderId);
    for (Claim want : lock.wants) {
      party.locks.remove(want.resource());
      resources.get(want.resource()).removeHolder(lock);
    }
    dropIfGone(lock.holderId);
  }

  /** Replaces the claims of a lock by others on the same resources, and its token. */
  void changeClaims(LockEntry lock, List<Claim> wants, long token) {
    lock.wants.forEach(want -> resources.get(want.resource()).removeHolder(lock));
    lock.wants = wants;
    lock.token = token;
    wants.forEach(want -> resources.get(want.resource()).addHolder(lock));
  }

  /** Makes the lock end with a session. */
  void setExpiry(LockEntry lock, Session session) {
    unbind(lock);
    lock.session = session;
    session.lockIds.add(lock.lockId);
  }

  /** Gives the lock its own lease, which ends at a log time. */
  void setExpiry(LockEntry lock, long deadline) {
    unbind(lock);
    lock.deadline = deadline;
    deadlines.add(deadline, DeadlineQueue.Kind.LEASE, lock.lockId);
  }

  private void unbind(LockEntry lock) {
    if (lock.session == null) {
      deadlines.remove(lock.deadline, DeadlineQueue.Kind.LEASE, lock.lockId);
    } else {
      lock.session.lockIds.remove(lock.lockId);
      lock.session = null;
    }
  }

  void add(Waiter waiter) {
    waiters.put(waiter.lockId(), waiter);
    footprint.add(Part.WAITER, waiter.holderId(), MemoryEstimate.of(waiter));
    party(waiter.holderId()).waits.add(waiter);
    deadlines.add(waiter.deadline, DeadlineQueue.Kind.WAIT, waiter.lockId());
    if (waiter.ask.terms().hasSession()) {
      sessions.get(waiter.ask.terms().sessionId()).lockIds.add(waiter.lockId());
    }
    waiter.wants().forEach(want -> resource(want.resource()).add(waiter));
  }

  /** Removes a waiter. Its resources stay until {@link #dropIfFree}. */
  void remove(Waiter waiter) {
    waiters.remove(waiter.lockId());
    footprint.add(Part.WAITER, waiter.holderId(), -MemoryEstimate.of(waiter));
    parties.get(waiter.holderId()).waits.remove(waiter);
    dropIfGone(waiter.holderId());
    deadlines.remove(waiter.deadline, DeadlineQueue.Kind.WAIT, waiter.lockId());
    Session session = sessions.get(waiter.ask.terms().sessionId());
    if (session != null) {
      session.lockIds.remove(waiter.lockId());
    }
    waiter.wants().forEach(want -> resources.get(want.resource()).remove(waiter));
  }

  /** Moves a waiter ahead of all waiters that do not hold what they wait for. */
  void moveAhead(Waiter waiter) {
    waiter.wants().forEach(want -> resources.get(want.resource()).remove(waiter));
    waiter.ahead = true;
    waiter.wants().forEach(want -> resources.get(want.resource()).add(waiter));
  }

  void add(Session session) {
    sessions.put(session.sessionId, session);
    footprint.add(Part.SESSION, session.holderId, MemoryEstimate.of(session));
    deadlines.add(session.deadline, DeadlineQueue.Kind.SESSION, session.sessionId);
  }

  /** Removes a session. The caller has to end its locks and waiters. */
  void remove(Session session) {
    sessions.remove(session.sessionId);
    footprint.add(Part.SESSION, session.holderId, -MemoryEstimate.of(session));
    deadlines.remove(session.deadline, DeadlineQueue.Kind.SESSION, session.sessionId);
  }

  /**
   * Keeps a resource from all but one holder until a log time. If it is already kept for that
   * holder, the later end counts.
   */
  void delay(String name, String holderId, long untilMillis) {
    Resource resource = resource(name);
    Long before = resource.delays.get(holderId);
    if (before == null) {
      footprint.add(Part.DELAY, holderId, MemoryEstimate.ofDelay(name, holderId));
    } else if (before >= untilMillis) {
      return;
    }
    resource.delays.put(holderId, untilMillis);
    deadlines.add(untilMillis, DeadlineQueue.Kind.DELAY, name);
    if (before != null) {
      forgetEndOfDelay(resource, before);
    }
  }

  /** Removes the delays that end by a log time. The resource stays until {@link #dropIfFree}. */
  void endDelays(Resource resource, long millis) {
    resource
        .endDelays(millis)
        .forEach((holderId, until) -> {
          footprint.add(Part.DELAY, holderId, -MemoryEstimate.ofDelay(resource.name, holderId));
          forgetEndOfDelay(resource, until);
        });
  }

  /**
   * Removes a deadline that no delay of the resource has any more. A table that was restored from a
   * snapshot does not have this deadline, and all nodes have to decide alike.
   */
  private void forgetEndOfDelay(Resource resource, long millis) {
    if (!resource.delays.containsValue(millis)) {
      deadlines.remove(millis, DeadlineQueue.Kind.DELAY, resource.name);
    }
  }

  private Resource resource(String name) {
    return resources.computeIfAbsent(name, Resource::new);
  }

  void dropIfFree(String name) {
    Resource resource = resources.get(name);
    if (resource != null && resource.isFree()) {
      resources.remove(name);
    }
  }

  private Participant party(String holderId) {
    return parties.computeIfAbsent(holderId, id -> new Participant());
  }

  private void dropIfGone(String holderId) {
    if (parties.get(holderId).isGone()) {
      parties.remove(holderId);
    }
  }
}
