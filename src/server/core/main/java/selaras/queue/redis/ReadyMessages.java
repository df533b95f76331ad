package selaras.queue.redis;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import selaras.queue.Partition;
import selaras.queue.QueueDefinition;
import selaras.queue.search.ReadyMessage;
import selaras.queue.search.Round;
import selaras.store.redis.LuaScript;
import selaras.store.redis.ScriptCall;

/** Lists the ready messages of a partition without their texts, as {@code listing.lua} does. */
record ReadyMessages(PartitionScripts scripts, Partition partition, QueueDefinition definition)
    implements Round.Source {
  /** The size of the page with which searches start anew, if none of them has asked for one. */
  private static final int FIRST_PAGE = 128;

  /**
   * Ready messages in the order of delivery.
   *
   * @param end the rank up to which the page is complete; infinite if no message follows
   */
  record Page(List<ReadyMessage> messages, double end) {}

  /** Reads a page, and blocks until it is there. */
  Page page(Round.PageRequest request) {
    var call = call(QueueScripts.LIST_READY, Optional.of(request));
    List<?> reply = (List<?>) scripts.runAndWait(partition, call);
    return new Page(messages(reply.get(0)), end(reply.get(1)));
  }

  @Override
  public CompletableFuture<Round> next(Round.Position from, Optional<Round.PageRequest> page) {
    var call =
        call(QueueScripts.SEARCH, page)
            .with("epoch", from.epoch())
            .with("sequence", from.sequence())
            .with("index", from.index())
            .with("new_epoch", RequestId.random());

    return scripts
        .run(partition, call)
        .thenApply(reply -> (List<?>) reply)
        .thenCompose(reply -> withPages(reply.subList(6, 8), () -> round(reply)));
  }

  /** Pages are read on another thread, since this one may serve other calls. */
  private <T> CompletableFuture<T> withPages(List<?> listings, Supplier<T> parser) {
    return listings.stream().anyMatch(it -> PagedReplies.hasReference((List<?>) it))
        ? CompletableFuture.supplyAsync(parser, scripts::execute)
        : CompletableFuture.completedFuture(parser.get());
  }

  /** Lists the messages that wait in the groups which a consumer holds, or nobody. */
  CompletableFuture<List<List<ReadyMessage>>> waiting(String groups) {
    return scripts
        .run(partition, QueueScripts.LIST_WAITING.call().with("groups", groups))
        .thenApply(reply -> (List<?>) reply)
        .thenCompose(groupLists ->
            withPages(groupLists, () -> groupLists.stream().map(this::messages).toList()));
  }

  private ScriptCall call(LuaScript script, Optional<Round.PageRequest> page) {
    return QueueScripts.timed(script.call(), definition)
        .with("due_max", QueueScripts.DUE_AT_ONCE)
        .with("max_deliveries", definition.maxDeliveriesOnReturn())
        .with(
            "after",
            page.map(it -> Double.isInfinite(it.after()) ? "-inf" : "" + it.after()).orElse(""))
        .with("max", page.map(Round.PageRequest::size).orElse(FIRST_PAGE));
  }

  private Round round(List<?> reply) {
    return new Round(
        new Round.Position((String) reply.get(0), (Long) reply.get(1), (Long) reply.get(2)),
        reply.get(3).equals(1L),
        reply.get(4).equals(1L),
        (Long) reply.get(5),
        messages(reply.get(6)),
        messages(reply.get(7)),
        end(reply.get(8)),
        reply.get(9).equals(1L));
  }

  private static double end(Object score) {
    return score.equals("") ? Double.POSITIVE_INFINITY : Double.parseDouble((String) score);
  }

  private List<ReadyMessage> messages(Object reply) {
    List<?> words = (List<?>) reply;
    List<ReadyMessage> messages = new ArrayList<>();
    for (int i = 0; i < words.size(); i += 3) {
      double rank = Double.parseDouble((String) words.get(i + 1));
      String sequence = (String) words.get(i);
      String extras = scripts.paged().extras(sequence, (String) words.get(i + 2));
      messages.add(PackedMessage.ready(sequence, rank, extras));
    }
    return messages;
  }
}
