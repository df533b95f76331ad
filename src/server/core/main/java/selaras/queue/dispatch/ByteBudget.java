package selaras.queue.dispatch;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.Consumer;

/**
 * Reserves the bytes of leases, in their connection's window and in that of the node. Whoever does
 * not fit waits, and tries again in the <i>round</i> that follows each release. Large reservations
 * keep their order, or a stream of smaller ones would starve the largest. Deterministic; not
 * thread-safe.
 */
final class ByteBudget {
  private final ByteWindow node;
  private final SequencedSet<Member> waiting = new LinkedHashSet<>();
  private long round;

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
    ByteWindow window = member.pool.window;
    long least = Math.max(needed, ByteWindow.SMALL);
    long bytes = wished > least && admits(window, wished) && admits(node, wished) ? wished : least;
    ByteWindow full = !admits(window, bytes) ? window : !admits(node, bytes) ? node : null;
    if (full == null) {
      Claim claim = new Claim(window);
      resize(claim, bytes);
      return Optional.of(claim);
    }
    if (bytes > ByteWindow.SMALL) {
      full.awaitedInRound = round;
    }
    waiting.add(member);
    return Optional.empty();
  }

  private boolean admits(ByteWindow window, long bytes) {
    return window.fits(bytes) && (bytes <= ByteWindow.SMALL || window.awaitedInRound != round);
  }

  /** Keeps only what the messages of a lease really take. */
  void shrink(Claim claim, long bytes) {
    boolean becomesSmall = bytes > 0 && bytes <= ByteWindow.SMALL && claim.bytes > ByteWindow.SMALL;
    boolean staysLarge = becomesSmall && !(claim.window.fits(bytes) && node.fits(bytes));
    resize(claim, staysLarge ? ByteWindow.SMALL + 1 : Math.min(bytes, claim.bytes));
  }

  void release(Claim claim) {
    resize(claim, 0);
  }

  private void resize(Claim claim, long bytes) {
    for (ByteWindow window : List.of(claim.window, node)) {
      window.remove(claim.bytes);
      window.add(bytes);
    }
    claim.bytes = bytes;
  }

  boolean isAwaitedBy(Member member) {
    return waiting.contains(member);
  }

  void forget(Member member) {
    waiting.remove(member);
  }

  /** Lets those who wait try again in their order, for as long as the node has any room. */
  void beginRound(Consumer<Member> retry) {
    round++;
    for (Member member : waiting.isEmpty() ? List.<Member>of() : new ArrayList<>(waiting)) {
      if (!node.fits(ByteWindow.SMALL) && !node.fits(ByteWindow.SMALL + 1)) {
        return;
      } else if (waiting.remove(member)) {
        retry.accept(member);
      }
    }
  }

  long used() {
    return node.used();
  }
}
