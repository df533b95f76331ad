package selaras.cache;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import selaras.cache.ReadOutcome.Absent;
import selaras.cache.ReadOutcome.Found;
import selaras.cache.ReadOutcome.Source;

/**
 * The loads of keys from the origin after misses. Concurrent reads of one key share the call that
 * the first of them made, until the node learns something that could make the response outdated. A
 * later read then makes its own call. Without a valid proof, no call is shared.
 *
 * <p>Thread-safe; no thread is blocked. A read that shares a call takes as long as that call, which
 * the origin bounds, and fails if it fails. Reads that share a call are completed on another
 * executor, so the callbacks of the first read do not delay them.
 */
final class Fills {
  private static final class Fill {
    final Ticket ticket;
    final CompletableFuture<ReadOutcome> own = new CompletableFuture<>();
    final CompletableFuture<ReadOutcome> shared = new CompletableFuture<>();
    final boolean isWatched;
    volatile boolean isShared;

    Fill(Ticket ticket, boolean isWatched) {
      this.isWatched = isWatched;
      this.ticket = ticket;
    }

    Origin.Reading reading() {
      return new Origin.Reading(ticket.key, ticket.holder());
    }
  }

  private final LocalCopies copies;
  private final Origin origin;
  private final Executor callbacks;
  private final ConcurrentHashMap<String, Fill> inFlight = new ConcurrentHashMap<>();

  /**
   * @param callbacks the executor on which reads that share another read's call are completed
   */
  Fills(LocalCopies copies, Origin origin, Executor callbacks) {
    this.copies = copies;
    this.origin = origin;
    this.callbacks = callbacks;
  }

  /** Returns the outcomes in the order of the keys. Shares calls in flight where possible. */
  List<CompletableFuture<ReadOutcome>> read(List<String> keys) {
    List<Fill> mine = new ArrayList<>();
    List<CompletableFuture<ReadOutcome>> reads =
        keys.stream().map(key -> shareOrBegin(key, mine)).toList();
    load(mine);
    return reads;
  }

  private CompletableFuture<ReadOutcome> shareOrBegin(String key, List<Fill> mine) {
    int begun = mine.size();
    Fill fill =
        inFlight.compute(
            key,
            (k, present) -> {
              if (present != null && copies.mayShare(present.ticket)) {
                present.isShared = true;
                return present;
              }
              mine.add(new Fill(copies.begin(k), false));
              return mine.get(begun);
            });
    return mine.size() > begun ? fill.own : fill.shared;
  }

  /**
   * Returns the outcomes in the order of the keys. Makes new calls and never shares one.
   *
   * @param isWatched whether the reading program may keep copies
   */
  List<CompletableFuture<ReadOutcome>> readAlone(List<String> keys, boolean isWatched) {
    List<Fill> all = keys.stream().map(key -> new Fill(copies.begin(key), isWatched)).toList();
    load(all);
    return all.stream().map(fill -> fill.own).toList();
  }

  private void load(List<Fill> fills) {
    if (fills.isEmpty()) {
      return;
    }
    try {
      var loads = origin.read(fills.stream().map(Fill::reading).toList()).iterator();
      fills.forEach(fill ->
          copies
              .rest()
              .endBefore(loads.next())
              .thenApply(loaded -> outcome(fill, loaded))
              .whenComplete((outcome, failure) -> end(fill, outcome, failure)));
    } catch (RuntimeException | Error e) {
      fills.forEach(fill -> end(fill, null, e));
    }
  }

  private ReadOutcome outcome(Fill fill, Origin.Loaded loaded) {
    Mesi state = copies.loaded(fill.ticket, loaded);
    long keepMillis =
        fill.isWatched ? Proof.millisOnOtherClock(copies.lifeNanos(loaded.remainingMillis())) : 0;
    return loaded.isAbsent()
        ? new Absent(loaded.version())
        : new Found(loaded.value(), loaded.version(), state, Source.REDIS, keepMillis);
  }

  private void end(Fill fill, ReadOutcome outcome, Throwable failure) {
    inFlight.remove(fill.ticket.key, fill); // no further read can share it
    if (failure != null) {
      copies.ended(fill.ticket);
    }
    if (fill.isShared) {
      callbacks.execute(() -> complete(fill.shared, outcome, failure));
    }
    complete(fill.own, outcome, failure);
  }

  private static void complete(
      CompletableFuture<ReadOutcome> answer, ReadOutcome outcome, Throwable failure) {
    if (failure == null) {
      answer.complete(outcome);
    } else {
      answer.completeExceptionally(failure);
    }
  }
}
