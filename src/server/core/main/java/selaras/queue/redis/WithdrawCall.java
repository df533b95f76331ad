package selaras.queue.redis;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import selaras.queue.Consume;
import selaras.queue.MessageId;
import selaras.queue.Partition;
import selaras.queue.policy.ConsumerName;
import selaras.queue.policy.PollTokens;
import selaras.store.redis.ScriptCall;

/**
 * One withdrawal of a poll. It searches the delivered messages of each partition page by page, so
 * that no script delays other calls.
 */
final class WithdrawCall {
  private static final String FIRST_PAGE = "0";

  private final String queue;
  private final Consume.Withdrawal command;
  private final PartitionScripts partitions;
  private final ScriptCall call;
  private int returned;

  WithdrawCall(String queue, Consume.Withdrawal command, PartitionScripts partitions) {
    this.queue = queue;
    this.command = command;
    this.partitions = partitions;
    // the consumer need not have named itself in the poll
    List<PollTokens> tokens =
        Stream.concat(Stream.of(""), command.consumer().map(ConsumerName::mark).stream())
            .map(mark -> new PollTokens(command.pollId(), command.owner(), mark))
            .toList();
    this.call =
        QueueScripts.WITHDRAW
            .call()
            .with("from", command.from())
            .data("firsts", tokens, PollTokens::first)
            .data("prefixes", tokens, PollTokens::laterPrefix);
  }

  /** Returns how many messages were put back. */
  CompletableFuture<Integer> run(int partitionCount) {
    CompletableFuture<Void> all = CompletableFuture.completedFuture(null);
    for (int index = 0; index < partitionCount; index++) {
      Partition partition = new Partition(queue, index);
      all = all.thenCompose(done -> search(partition, FIRST_PAGE));
    }
    return all.thenApply(done -> returned);
  }

  /** Searches from a page on. A loop takes the pages that come at once, to keep the stack flat. */
  private CompletableFuture<Void> search(Partition partition, String cursor) {
    CompletableFuture<String> page = searchPage(partition, cursor);
    while (page.state() == Future.State.SUCCESS && !page.resultNow().equals(FIRST_PAGE)) {
      page = searchPage(partition, page.resultNow());
    }
    return page.thenCompose(next ->
        next.equals(FIRST_PAGE)
            ? CompletableFuture.completedFuture(null)
            : search(partition, next));
  }

  /** Searches one page, and returns the cursor of the next one. */
  private CompletableFuture<String> searchPage(Partition partition, String cursor) {
    var staying =
        command.except().stream().filter(id -> id.partition() == partition.index()).toList();
    return partitions
        .run(partition, call.data("cursor", cursor).data("staying", staying, MessageId::sequence))
        .thenApply(reply -> {
          List<?> parts = (List<?>) reply;
          returned += ((Long) parts.get(1)).intValue();
          return (String) parts.get(0);
        });
  }
}
