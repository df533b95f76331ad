package selaras.web.lock;

import java.util.List;
import java.util.stream.Collectors;
import selaras.access.Owner;
import selaras.access.rules.NameKind;
import selaras.lock.table.Claim;
import selaras.lock.table.Holder;
import selaras.lock.table.LockOutcome;
import selaras.web.http.JsonAnswer;
import selaras.web.http.NameChecks;
import selaras.web.http.Problem;

/** Turns the outcomes of lock commands into responses and problems. */
final class LockAnswers {
  private LockAnswers() {}

  /**
   * Returns the response to a request that acquires a lock.
   *
   * @param list whether the request has a list of resources, even a list with only one
   */
  static JsonAnswer acquired(
      LockOutcome outcome, List<Claim> wants, boolean list, NameChecks rights) {
    return switch (outcome) {
      case LockOutcome.Deadlock deadlock -> throw deadlock(deadlock, rights);
      case LockOutcome.Held held -> throw locked(held, wants);
      case LockOutcome.Granted granted -> granted(granted, list);
      default -> of(outcome);
    };
  }

  static JsonAnswer of(LockOutcome outcome) {
    return switch (outcome) {
      case LockOutcome.Renewed renewed ->
          JsonAnswer.success()
              .with("lock_id", renewed.lockId())
              .with("fencing_token", renewed.fencingToken())
              .with("expires_in_ms", renewed.leaseMillis());
      case LockOutcome.Released released ->
          JsonAnswer.success()
              .with("lock_id", released.lockId())
              .withPositive("holds_left", released.holds());
      case LockOutcome.Forced forced ->
          JsonAnswer.success()
              .with("released", forced.holders().stream().map(LockViewAnswers::holder).toList());
      case LockOutcome.SessionAlive alive ->
          JsonAnswer.success()
              .with("session_id", alive.sessionId())
              .with("holder_id", Owner.wordOf(alive.holderId()))
              .with("expires_in_ms", alive.leaseMillis());
      case LockOutcome.SessionClosed closed ->
          JsonAnswer.success()
              .with("session_id", closed.sessionId())
              .with("released", closed.locks());

      case LockOutcome.PermitsDiffer differ -> throw permitsDiffer(differ);
      case LockOutcome.NotHeld notHeld ->
          throw Problem.of(409, "not held", "the lock does not exist or has ended");
      case LockOutcome.LivesWithSession lives ->
          throw Problem.of(
                  409, "lives with its session", "a heartbeat of the session renews the lock")
              .with("session_id", lives.sessionId());
      case LockOutcome.NoSession none -> throw noSession(none.sessionId());
      case LockOutcome.SessionOfOtherHolder of ->
          throw Problem.of(409, "session of another holder", "holder_id is not that of the session")
              .with("session_id", of.sessionId());
      case LockOutcome.OverLimit over ->
          throw Problem.tooMany(over.what(), "at most " + over.limit() + " " + over.what());
      case LockOutcome.OverShare over -> throw Problem.tooMany(over.limit());
      case LockOutcome.Reused reused ->
          throw Problem.of(
                  409,
                  "request id reused",
                  "this request_id belongs to a different earlier request")
              .with("member", "request_id");
      case LockOutcome.Superseded superseded -> throw Problem.superseded();
      case LockOutcome.Granted granted -> throw unexpected(granted);
      case LockOutcome.Held held -> throw unexpected(held);
      case LockOutcome.Deadlock deadlock -> throw unexpected(deadlock);
      case LockOutcome.Queued queued -> throw unexpected(queued);
      case LockOutcome.Done done -> throw unexpected(done);
    };
  }

  private static IllegalStateException unexpected(LockOutcome outcome) {
    return new IllegalStateException("not an answer for a client: " + outcome);
  }

  /** Returns the result for one of several locks. */
  static JsonAnswer renewal(String lockId, LockOutcome outcome) {
    try {
      of(outcome);
      return JsonAnswer.success().with("lock_id", lockId);
    } catch (Problem refusal) {
      return refusal.asResult("lock_id", lockId);
    }
  }

  private static JsonAnswer granted(LockOutcome.Granted granted, boolean list) {
    JsonAnswer answer = JsonAnswer.success().with("lock_id", granted.lockId());
    Claim first = granted.wants().getFirst();
    if (list) {
      answer.with("resources", parts(granted.wants()));
    } else {
      answer.with("lock_type", first.mode().word()).with("resource_id", first.resource());
    }
    return answer
        .with("holder_id", Owner.wordOf(granted.holderId()))
        .with("fencing_token", granted.fencingToken())
        .with("expires_in_ms", granted.leaseMillis())
        .with("count", first.mode().ofSemaphore(first.count()))
        .with("permits", first.mode().ofSemaphore(first.permits()))
        .with("holds", granted.holds() > 1 ? granted.holds() : null)
        .withFlag("already_held", granted.heldBefore());
  }

  /** Returns the resources of a lock, each with how it is locked. */
  static List<JsonAnswer> parts(List<Claim> wants) {
    return wants.stream()
        .map(want ->
            new JsonAnswer()
                .with("resource_id", want.resource())
                .with("lock_type", want.mode().word()))
        .toList();
  }

  private static Problem permitsDiffer(LockOutcome.PermitsDiffer differ) {
    String use = differ.isLock() ? "a lock" : "a semaphore with " + differ.permits() + " permits";
    return Problem.of(409, "permits differ", "in use as " + use)
        .with("resource_id", differ.resource())
        .with("permits", differ.isLock() ? null : differ.permits());
  }

  static Problem noSession(String sessionId) {
    return Problem.of(404, "no such session", "the session does not exist or has ended")
        .with("session_id", sessionId);
  }

  private static Problem locked(LockOutcome.Held held, List<Claim> wants) {
    String names = wants.stream().map(Claim::resource).collect(Collectors.joining(", "));
    return Problem.of(409, "locked by another holder", names + ": held or waited for by others")
        .with("holders", held.holders().stream().map(LockAnswers::holder).toList())
        .with("resource_id", wants.size() == 1 ? names : null)
        .with("delayed_for_ms", held.delayMillis() > 0 ? held.delayMillis() : null);
  }

  /** Adds the holder, and its principal if callers are authenticated. */
  static JsonAnswer withHolder(JsonAnswer answer, String holderId) {
    return answer
        .with("holder_id", Owner.wordOf(holderId))
        .with("principal", Owner.principalOf(holderId));
  }

  private static JsonAnswer holder(Holder holder) {
    return withHolder(new JsonAnswer().with("resource_id", holder.resource()), holder.holderId())
        .with("lock_type", holder.mode().word())
        .with("fencing_token", holder.fencingToken())
        .with("expires_in_ms", holder.remainingMillis());
  }

  private static Problem deadlock(LockOutcome.Deadlock deadlock, NameChecks rights) {
    return Problem.of(409, "deadlock", "waiting would close a cycle of holders")
        .with(
            "cycle",
            deadlock.cycle().stream()
                .filter(it -> rights.sees(NameKind.LOCK, it.resource()))
                .map(LockAnswers::link)
                .toList());
  }

  private static JsonAnswer link(LockOutcome.Link link) {
    return withHolder(new JsonAnswer(), link.holderId()).with("waits_for", link.resource());
  }
}
