package selaras.lock;

import java.util.Optional;
import selaras.access.Capacity;
import selaras.access.LimitReached;
import selaras.access.Owner;
import selaras.access.PrincipalShare;
import selaras.lock.ReplicatedLocks.Usage;
import selaras.lock.table.LockCommand;
import selaras.lock.table.LockLimits;
import selaras.lock.table.LockOutcome;
import selaras.lock.table.LockViews;

/**
 * Refuses commands that take more room in the lock table than there is, for all callers together or
 * for one principal.
 *
 * <p>The memory of the table is limited. When the limit is reached, commands that make the table
 * larger are refused before they are logged. Once logged, they would take as much memory on every
 * node: all nodes would fail at the same time, and again whenever they read their logs. Commands
 * that free memory are still accepted. So are repeated requests, since their outcomes are
 * remembered already.
 *
 * <p>{@link LockLimits} apply to all nodes alike, but this is the decision of one node. Commands
 * that are in flight at the same time may therefore exceed the memory or the share. Thread-safe. A
 * call costs one lookup in a hash table unless its principal is at a limit.
 */
public final class TableRoom {
  private final ReplicatedLocks copy;
  private final PrincipalShare share;
  private final LockLimits limits;
  private final long mostBytes;

  /**
   * @param copy this node's copy of the lock table
   * @param share the share of the table that one principal may take
   * @param limits the limits of the table
   * @param mostBytes how many bytes the table may take
   */
  public TableRoom(ReplicatedLocks copy, PrincipalShare share, LockLimits limits, long mostBytes) {
    this.copy = copy;
    this.share = share;
    this.limits = limits;
    this.mostBytes = mostBytes;
  }

  /**
   * Returns the command as it may be logged; empty if the table is full. A command with a request
   * id that frees no memory is refused as well, since its outcome would have to be remembered. A
   * renewal may be applied twice without harm, so it is logged without its request id instead, also
   * if only its principal has no room for another remembered outcome.
   */
  Optional<LockCommand> admit(LockCommand command) {
    boolean isFull =
        copy.footprint() > mostBytes && !copy.look(views -> views.needsNoRoom(command));
    return switch (command) {
      case LockCommand.Renew renew ->
          isFull || isOverShare(renew.requestId()) ? withoutRequestId(renew) : Optional.of(renew);
      case LockCommand.Heartbeat heartbeat ->
          isFull || isOverShare(heartbeat.requestId())
              ? withoutRequestId(heartbeat)
              : Optional.of(heartbeat);
      case LockCommand.Acquire acquire -> isFull ? Optional.empty() : Optional.of(acquire);
      case LockCommand.OpenSession open -> isFull ? Optional.empty() : Optional.of(open);
      default -> isFull && !command.requestId().isEmpty() ? Optional.empty() : Optional.of(command);
    };
  }

  /**
   * Returns the command without its request id, if it keeps or frees a lock and does no harm when
   * it is applied twice. A second release by holder, or of a lock that is held twice, could end a
   * hold that the caller still needs.
   */
  Optional<LockCommand> withoutRequestId(LockCommand command) {
    return Optional.ofNullable(
        switch (command) {
          case LockCommand.Renew it -> new LockCommand.Renew("", it.lockId(), it.leaseMillis());
          case LockCommand.Heartbeat it -> new LockCommand.Heartbeat("", it.sessionId());
          case LockCommand.CloseSession it -> new LockCommand.CloseSession("", it.sessionId());
          case LockCommand.Release it ->
              isHeldOnce(it.lockId()) ? new LockCommand.Release("", it.lockId()) : null;
          default -> null;
        });
  }

  private boolean isHeldOnce(String lockId) {
    return copy.look(views -> views.grant(lockId)).filter(lock -> lock.holds() == 1).isPresent();
  }

  private boolean isOverShare(String requestId) {
    String principal = Owner.principalOf(requestId);
    if (principal == null) {
      return false;
    }
    Owner owner = new Owner(principal);
    return share.limits(owner) && overMemory(owner, copy.usageOf(principal), requestId).isPresent();
  }

  /** Returns the outcome of a command that {@link #admit} refuses. */
  LockOutcome refusal() {
    return new LockOutcome.OverLimit("bytes in the lock table", mostBytes);
  }

  /**
   * Returns why a command is refused to its owner; empty if the owner may have the room.
   *
   * @param command requests a lock or opens a session
   */
  Optional<LimitReached> overShare(Owner owner, LockCommand command) {
    if (!share.limits(owner)) {
      return Optional.empty();
    }
    Usage has = copy.usageOf(owner.principal());
    return overMemory(owner, has, command.requestId())
        .or(() ->
            switch (command) {
              case LockCommand.Acquire acquire -> overLocks(owner, has, acquire);
              case LockCommand.OpenSession open ->
                  over(owner, "sessions", has.sessions(), limits.sessions());
              default -> Optional.empty();
            })
        .filter(any -> copy.look(views -> takesRoom(views, command)));
  }

  private static boolean takesRoom(LockViews views, LockCommand command) {
    boolean isHeld = command instanceof LockCommand.Acquire acquire && views.isHeld(acquire);
    return !isHeld && !views.needsNoRoom(command);
  }

  private Optional<LimitReached> overLocks(Owner owner, Usage has, LockCommand.Acquire command) {
    return over(owner, "locks", has.locks(), limits.locks())
        .or(() ->
            command.terms().waitMillis() == 0
                ? Optional.empty()
                : over(owner, "waiters", has.waiters(), limits.waitersPerResource())
                    .filter(any -> !copy.look(views -> views.areFree(command.wants()))));
  }

  /** Checks the bytes in the table, and the remembered requests if this one adds to them. */
  private Optional<LimitReached> overMemory(Owner owner, Usage has, String requestId) {
    return over(owner, "bytes in the lock table", has.bytes(), mostBytes)
        .or(() ->
            requestId.isEmpty()
                ? Optional.empty()
                : over(owner, LockOutcome.OverLimit.REQUESTS, has.requests(), limits.requests())
                    .filter(any -> !copy.look(views -> views.hasEntryFor(requestId))));
  }

  private Optional<LimitReached> over(Owner owner, String what, long has, long room) {
    Capacity capacity = Capacity.ofCluster(what, room, share);
    return has < capacity.of(owner) ? Optional.empty() : Optional.of(capacity.overShare(owner));
  }
}
