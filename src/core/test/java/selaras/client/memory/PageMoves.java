package selaras.client.memory;

import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import selaras.client.memory.StoredMessage.State;
import selaras.queue.redis.TestPages;

/**
 * Moves the texts of all queues into pages of a few messages. The model knows nothing of pages.
 *
 * @param budgetBytes that of a pager; 0 to move out all that may leave
 */
record PageMoves(int budgetBytes, int pageMessages) implements Step {
  /** Returns the steps of a seed, with a move after each one that follows the definitions. */
  static List<Step> between(List<Step> steps, long seed) {
    var random = new Random(seed);
    Stream<Step> mixed =
        steps.stream()
            .skip(Trial.QUEUES)
            .flatMap(
                step ->
                    Stream.of(new PageMoves(500 * random.nextInt(3), 1 + random.nextInt(9)), step));
    return Stream.concat(steps.stream().limit(Trial.QUEUES), mixed).toList();
  }

  /**
   * Returns whether a batch may end at a paged message. The model then gets a smaller batch too,
   * which is the same only if a call changes no message that it does not deliver.
   */
  static boolean mayCutBatch(Trial trial, int queue) {
    return trial.hasPages()
        && trial.model(queue).states().open().stream()
            .noneMatch(
                it ->
                    it.isOfGroup()
                        || it.expires < Long.MAX_VALUE
                        || (it.deliveries > 0 && it.state != State.LEASED));
  }

  /** Brings in all texts before a call for several messages, unless its batch may be cut. */
  static void prepareBatch(Trial trial, int queue) {
    if (trial.hasPages() && !mayCutBatch(trial, queue)) {
      trial.node().pages.bringInAll(trial.partition(queue));
    }
  }

  @Override
  public void run(Trial trial) {
    TestPages pages = trial.node().pages;
    for (int queue : trial.existing().toArray()) {
      if (budgetBytes == 0) {
        pages.pageOutAll(trial.partition(queue), pageMessages);
      } else {
        pages.pager(trial.partition(queue), budgetBytes, pageMessages).step(true);
      }
    }
    trial.putOffChecks();
  }
}
