package selaras.client.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;
import selaras.client.memory.StoredMessage.State;
import selaras.job.JobName;
import selaras.queue.Partition;
import selaras.queue.redis.TestPages;

/**
 * Moves the bodies and finished jobs of all queues into pages of a few messages. The model knows
 * nothing of pages.
 *
 * @param budgetBytes that of a pager; 0 to move out all that may leave
 * @param hasOldIndexes whether some pages have the index that release 0.6 wrote
 */
record PageMoves(int budgetBytes, int pageMessages, boolean hasOldIndexes) implements Step {
  /** Returns the steps of a seed, with a move after each one that follows the definitions. */
  static List<Step> between(List<Step> steps, long seed) {
    var random = new Random(seed);
    Supplier<Step> move =
        () -> new PageMoves(500 * random.nextInt(3), 1 + random.nextInt(9), seed % 5 == 4);
    Stream<Step> mixed = steps.stream().skip(Trial.QUEUES).flatMap(it -> Stream.of(move.get(), it));
    return Stream.concat(steps.stream().limit(Trial.QUEUES), mixed).toList();
  }

  /** Returns whether a call stops at a paged message, until its node has prepared the page. */
  static boolean stopsAtPages(Trial trial, boolean removesAtOnce) {
    return trial.hasPages() && (removesAtOnce || trial.node().pages.hasOldIndexes);
  }

  /**
   * Returns whether a batch may end at a paged message. The model then gets a smaller batch too,
   * which is the same only if a call changes no message that it does not deliver.
   */
  static boolean mayCutBatch(Trial trial, int queue, boolean removesAtOnce) {
    return stopsAtPages(trial, removesAtOnce)
        && trial.model(queue).states().open().stream()
            .noneMatch(it ->
                it.isOfGroup()
                    || it.expires < Long.MAX_VALUE
                    || (it.deliveries > 0 && it.state != State.LEASED));
  }

  /** Brings in all texts before such a call for several messages, unless its batch may be cut. */
  static void prepareBatch(Trial trial, int queue, boolean removesAtOnce) {
    if (stopsAtPages(trial, removesAtOnce) && !mayCutBatch(trial, queue, removesAtOnce)) {
      trial.node().pages.bringInAll(trial.partition(queue));
    }
  }

  @Override
  public void run(Trial trial) {
    trial.nodes().forEach(it -> it.pages.hasOldIndexes = hasOldIndexes);
    TestPages pages = trial.node().pages;
    Partition[] all = trial.existing().mapToObj(trial::partition).toArray(Partition[]::new);
    if (!hasOldIndexes && pageMessages % 3 == 0) {
      Stream.of(all).forEach(pages::dissolveThinPages);
    }
    pages.keepWithin(budgetBytes, pageMessages, all);
    if (hasOldIndexes && pageMessages % 3 == 0) {
      Stream.of(all).forEach(pages::cutIndexesAsOfLastRelease);
    }
    if (pageMessages == 1) {
      trial.existing().forEach(queue -> compareFinishedJobs(trial, queue));
    }
    trial.putOffChecks();
  }

  /** The trial reads an outcome only once, which is before it has moved. */
  private static void compareFinishedJobs(Trial trial, int queue) {
    for (JobFacts it : JobFacts.allOf(trial.model(queue)).values()) {
      if (it.ended() > 0) {
        var name = new JobName(trial.partition(queue).queue(), it.id());
        assertThat(trial.node().jobs.read(name, false).join().map(JobFacts::of)).contains(it);
      }
    }
  }
}
