package selaras.queue.dispatch;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.Consumer;
import selaras.queue.dispatch.ByteWindow.Account;

/**
 * Reserves the bytes of leases, in their connection's window and in that of the node. Whoever does
 * not fit waits at the account that is full, and nobody passes those who wait there. Otherwise a
 * stream of smaller reservations would starve the largest. Deterministic; not thread-safe.
 */
final class ByteBudget {
  private final ByteWindow node;
  private final Map<Member, Account> awaited = new HashMap<>();

  /** The accounts whose first waiter may fit now. */
  private final SequencedSet<Account> freed = new LinkedHashSet<>();

  /** The member whose wait has just ended, and the account at which it has waited. */
  private Member retried;

  private Account retriedAt;

  /** The bytes of one lease. */
  static final class Claim {
    private final ByteWindow window;
    private long bytes;

    private Claim(ByteWindow window) {
      this.window = window;
    }

    long bytes() {
      return bytes;
    }
  }

  ByteBudget(long nodeBytes) {
    this.node = new ByteWindow(nodeBytes);
  }

  /**
   * Reserves the wished bytes if they are free, and else the needed ones. If even those are not,
   * the member waits.
   */
  Optional<Claim> reserve(Member member, long needed, long wished) {
    long least = Math.max(needed, ByteWindow.SMALL);
    long bytes = wished > least && obstacle(member, wished) == null ? wished : least;
    Account full = obstacle(member, bytes);
    if (full != null) {
      full.waiting.put(member, bytes);
      awaited.put(member, full);
      return Optional.empty();
    }
    Claim claim = new Claim(member.pool.window);
    resize(claim, bytes);
    return Optional.of(claim);
  }

  /** Returns the account that does not admit these bytes now, or null. */
  private Account obstacle(Member member, long bytes) {
    for (ByteWindow window : List.of(member.pool.window, node)) {
      Account account = window.accountOf(bytes);
      boolean isFirst = account.waiting.isEmpty() || (member == retried && account == retriedAt);
      if (!isFirst || !account.fits(bytes)) {
        return account;
      }
    }
    return null;
  }

  /** Keeps only what the messages of a lease really take. */
  void shrink(Claim claim, long bytes) {
    boolean becomesSmall = bytes > 0 && bytes <= ByteWindow.SMALL && claim.bytes > ByteWindow.SMALL;
    boolean staysLarge =
        becomesSmall
            && !(claim.window.accountOf(bytes).fits(bytes) && node.accountOf(bytes).fits(bytes));
    resize(claim, staysLarge ? ByteWindow.SMALL + 1 : Math.min(bytes, claim.bytes));
  }

  void release(Claim claim) {
    resize(claim, 0);
  }

  private void resize(Claim claim, long bytes) {
    for (ByteWindow window : List.of(claim.window, node)) {
      Account before = window.accountOf(claim.bytes);
      before.add(-claim.bytes);
      window.accountOf(bytes).add(bytes);
      if (claim.bytes > 0 && !before.waiting.isEmpty()) {
        freed.add(before);
      }
    }
    claim.bytes = bytes;
  }

  boolean isAwaitedBy(Member member) {
    return awaited.containsKey(member);
  }

  void forget(Member member) {
    Account account = awaited.remove(member);
    if (account != null) {
      account.waiting.remove(member);
      freed.add(account);
    }
  }

  /** Ends the wait of one member that fits now. Returns false if there is none. */
  boolean retryNext(Consumer<Member> retry) {
    for (; !freed.isEmpty(); freed.removeFirst()) {
      retriedAt = freed.getFirst();
      Map.Entry<Member, Long> first = retriedAt.waiting.firstEntry();
      if (first != null && retriedAt.fits(first.getValue())) {
        retried = first.getKey();
        forget(retried);
        retry.accept(retried);
        retried = null;
        return true;
      }
    }
    return false;
  }

  long used() {
    return node.used();
  }
}
