package selaras.queue.search;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import selaras.async.Futures;
import selaras.queue.Partition;
import selaras.queue.search.Search.Candidate;
import selaras.selector.Selector;

/** The searches of this node in all partitions. Thread-safe. */
public final class Searches {
  /** The maximum number of searches that are kept between calls. */
  private static final int KEPT_MAX = 5_000;

  /** The same for a search with a long selector, which can take some megabytes. */
  private static final int LONG_KEPT_MAX = 20;

  /** How many more candidates than wanted are offered, since other consumers take some first. */
  private static final int SPARE = 16;

  private static final long SWEEP_NANOS = Duration.ofSeconds(1).toNanos();

  private final Executor threads;
  private final LongSupplier nanos;
  private final Map<Partition, PartitionSearch> partitions = new ConcurrentHashMap<>();
  private final AtomicInteger kept = new AtomicInteger();
  private final AtomicInteger longKept = new AtomicInteger();
  private final AtomicLong sweptNanos;

  /**
   * Candidates for the store, which count only while the epoch lasts in which they were found.
   *
   * @param hasWaiting whether further matches may wait in groups
   */
  public record Offer(String epoch, List<String> names, boolean hasWaiting) {}

  /**
   * The result of offering candidates to the store.
   *
   * @param gone how many of the first candidates were taken, or are not ready
   * @param isDone false if there were candidates, but all were gone, or their epoch has ended
   */
  public record Offered(int gone, boolean isDone) {}

  /**
   * What one consume call wants of a partition.
   *
   * @param wanted the number of messages
   * @param rounds how many rounds the call has left for all its partitions; each gets at least one
   * @param offer has the store lease the first ready ones of the candidates
   */
  public record Call(
      Selector selector,
      int wanted,
      AtomicInteger rounds,
      Round.Source source,
      Function<Offer, CompletableFuture<Offered>> offer) {}

  public Searches(Executor threads, LongSupplier nanos) {
    this.threads = threads;
    this.nanos = nanos;
    this.sweptNanos = new AtomicLong(nanos.getAsLong());
  }

  /**
   * Searches for matches and offers them; none if there are none.
   *
   * @return false if the rounds were used up before the search had an end
   */
  public CompletableFuture<Boolean> take(Partition partition, Call call) {
    sweepIfDue();
    Use use = new Use(call);
    partitions.compute(
        partition,
        (any, known) ->
            use.open(known == null ? new PartitionSearch(threads, nanos.getAsLong()) : known));
    return Futures.begun(() -> use.round(true))
        .whenComplete(
            (isComplete, failure) -> partitions.compute(partition, (any, known) -> use.close()));
  }

  private void sweepIfDue() {
    long now = nanos.getAsLong();
    long last = sweptNanos.get();
    if (now - last >= SWEEP_NANOS && sweptNanos.compareAndSet(last, now)) {
      boolean hasRoom = kept.get() < KEPT_MAX;
      for (Partition partition : partitions.keySet()) {
        partitions.computeIfPresent(
            partition, (any, its) -> change(its, () -> its.removeIdle(now, hasRoom)));
      }
    }
  }

  /** Adds or removes searches of a partition. Returns null if none is left. */
  private PartitionSearch change(PartitionSearch partition, Runnable change) {
    int before = partition.size();
    int longBefore = partition.longOnes();
    change.run();
    longKept.addAndGet(partition.longOnes() - longBefore);
    kept.addAndGet(partition.size() - before);
    return partition.size() == 0 ? null : partition;
  }

  /** The use of a search by one call. Its steps follow one another. */
  private final class Use {
    private final Call call;
    private PartitionSearch partition;
    private Search search;
    private boolean hasTaken;

    Use(Call call) {
      this.call = call;
    }

    PartitionSearch open(PartitionSearch in) {
      partition = in;
      return change(in, () -> search = in.open(call.selector()));
    }

    PartitionSearch close() {
      boolean hasRoom = search.isLong() ? longKept.get() <= LONG_KEPT_MAX : kept.get() <= KEPT_MAX;
      return change(
          partition, () -> partition.close(call.selector(), hasTaken, hasRoom, nanos.getAsLong()));
    }

    /** Makes a round. The first one looks for a whole batch, and later ones for any match. */
    CompletableFuture<Boolean> round(boolean isFirst) {
      call.rounds().decrementAndGet();
      return partition
          .round(search, isFirst ? call.wanted() : 1, call.source())
          .thenCompose(done -> proceed());
    }

    private CompletableFuture<Boolean> proceed() {
      boolean isIncomplete = partition.isIncomplete(search, 1);
      if (isIncomplete && call.rounds().get() > 0) {
        return round(false);
      }
      String epoch = partition.epoch(); // first, so that it is not newer than the candidates
      List<Candidate> candidates = partition.candidates(search, call.wanted() + SPARE);
      List<String> names = candidates.stream().map(Candidate::name).toList();
      return call.offer()
          .apply(new Offer(epoch, names, partition.hasWaiting()))
          .thenCompose(offered -> {
            partition.forget(search, candidates.subList(0, offered.gone()));
            hasTaken = offered.isDone() && offered.gone() > 0;
            if (offered.isDone() || call.rounds().decrementAndGet() < 0) {
              return completedFuture(offered.isDone() && !isIncomplete);
            }
            return round(offered.gone() == 0); // the offer may have made others ready or wait
          });
    }
  }
}
