package selaras.client.http;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import selaras.client.http.routing.CallSituation;

/**
 * The open attempts of a {@link RetriedCall}, and what the others have left. Guarded by its lock.
 */
final class OpenAttempts {
  /** A call that has this many open attempts sends no more just to test a connection. */
  private static final int ENOUGH = 3;

  private final ApiCall call;
  private final boolean waits;
  private final List<Attempt> open = new ArrayList<>();
  private final Set<ServiceNode> tried = new HashSet<>();
  private final Set<ServiceNode> broken = new HashSet<>();

  /** Whether an attempt that is no longer open may have been carried out. */
  private boolean mayHaveBeenApplied;

  OpenAttempts(ApiCall call, boolean waits) {
    this.call = call;
    this.waits = waits;
  }

  void add(Attempt attempt) {
    if (tried.contains(attempt.node)) {
      tried.clear();
    }
    tried.add(attempt.node);
    open.add(attempt);
  }

  /** Ends an attempt. Returns false if it had been given up already. */
  boolean remove(Attempt attempt, boolean perhapsApplied) {
    boolean wasOpen = open.remove(attempt);
    mayHaveBeenApplied |= wasOpen && perhapsApplied;
    return wasOpen;
  }

  /**
   * Returns whether a node gets one more try in this round, which it does after its first break.
   */
  boolean forgivesBreak(ServiceNode node) {
    return broken.add(node) && tried.remove(node);
  }

  Optional<Attempt> latest() {
    return open.isEmpty() ? Optional.empty() : Optional.of(open.get(open.size() - 1));
  }

  boolean hasOneAt(ServiceNode node) {
    return open.stream().anyMatch(attempt -> attempt.node == node);
  }

  /** Returns whether more of any response has arrived since the last look. */
  boolean isArriving(long now) {
    return open.stream().filter(attempt -> attempt.isArriving(now)).count() > 0;
  }

  /** Returns whether an attempt has had, or may still have, an effect. */
  boolean mayHaveBeenApplied() {
    return mayHaveBeenApplied || !open.isEmpty();
  }

  CallSituation.Node viewOf(ServiceNode node, long now) {
    boolean mayTest = call.isIdempotent() && open.size() < ENOUGH;
    boolean isOpen = false;
    for (Attempt it : open) {
      isOpen |=
          it.node == node && !it.isLost(now) && !(mayTest && it.mayBeOnDeadConnection(waits, now));
    }
    return node.view(now, tried.contains(node), isOpen);
  }

  /** Cancels the attempts at a node that were lost when their replacement was sent. */
  void cancelLostBefore(Attempt replacement) {
    for (Attempt it : List.copyOf(open)) {
      if (it.node == replacement.node && it.isLost(replacement.sent)) {
        remove(it, true);
        it.cancel();
      }
    }
  }

  void cancelAll() {
    open.forEach(Attempt::cancel);
  }
}
