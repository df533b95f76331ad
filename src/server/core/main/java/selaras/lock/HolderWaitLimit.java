package selaras.lock;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import selaras.lock.table.Claim;
import selaras.lock.table.LockOutcome;

/**
 * Limits how many calls of one holder may wait on this node, in total and for the same resource.
 * Each grant checks the other waits of the holder for a deadlock. The cost is quadratic, and every
 * node pays it while it applies the log.
 *
 * <p>Thread-safe. A holder without waits takes no memory.
 */
final class HolderWaitLimit {
  static final int MOST = 500;
  static final int MOST_ALIKE = 50;

  private final Map<String, Integer> waits = new ConcurrentHashMap<>();

  /**
   * Makes the call, unless its holder has too many waits.
   *
   * @param isQueued whether the call is already in a queue and was only sent again
   */
  CompletableFuture<LockOutcome> admit(
      String holderId,
      List<Claim> wants,
      BooleanSupplier isQueued,
      Supplier<CompletableFuture<LockOutcome>> call) {
    // One resource represents all: if two waits of a holder have one in common, they have all in
    // common, since otherwise the second one is refused as a deadlock.
    String alike = holderId + '\n' + Collections.min(Claim.resources(wants));
    int all = begin(holderId);
    int allAlike = begin(alike);
    CompletableFuture<LockOutcome> outcome =
        (all <= MOST && allAlike <= MOST_ALIKE) || isQueued.getAsBoolean()
            ? call.get()
            : CompletableFuture.completedFuture(
                all > MOST
                    ? new LockOutcome.OverLimit("waits of one holder", MOST)
                    : new LockOutcome.OverLimit(
                        "waits of one holder for one resource", MOST_ALIKE));
    outcome.whenComplete((any, failure) -> {
      end(holderId);
      end(alike);
    });
    return outcome;
  }

  private int begin(String what) {
    return waits.merge(what, 1, Integer::sum);
  }

  private void end(String what) {
    waits.computeIfPresent(what, (any, count) -> count == 1 ? null : count - 1);
  }
}
