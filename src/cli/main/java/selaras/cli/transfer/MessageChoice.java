package selaras.cli.transfer;

import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import selaras.cli.connection.ClusterCalls;
import selaras.cli.queue.QueueCommands;
import selaras.cli.queue.SelectorOption;
import selaras.cli.terminal.CommandFailure;
import selaras.cli.terminal.Counts;
import selaras.cli.terminal.JsonFields;
import selaras.cli.terminal.Terminal;
import selaras.cli.transfer.ListedMessages.State;

/** The options that say which messages of a queue a command takes. */
final class MessageChoice {
  @Option(names = "--dead", description = "Takes the dead letters instead.")
  boolean dead;

  @Option(names = "--count", paramLabel = "N", description = "Ends after N messages.")
  long count = Long.MAX_VALUE;

  @Mixin SelectorOption selector;

  /** Returns the chosen messages. Ends the command if there is no such queue. */
  MessageSupply supply(ClusterCalls cluster, String queue, boolean removes) {
    String condition = selector.checked();
    if (count < 1) {
      throw CommandFailure.usage("--count must be at least 1");
    }
    QueueCommands.existing(cluster, queue);
    MoveConditions.require(cluster);
    Predicate<JsonObject> matches = ListedMessages.matching(condition);
    if (dead) {
      return new ListedMessages(cluster, queue, matches, State.DEAD);
    }
    return removes
        ? new LiveMessages(cluster, queue, condition)
        : new ListedMessages(cluster, queue, matches, State.READY, State.DELAYED, State.WAITING);
  }

  /** Returns how many messages the next batch may have. */
  int next(long done, int batchMax) {
    return (int) Math.min(count - done, batchMax);
  }

  String counted(long number) {
    return Counts.of(number, dead ? "dead letter" : "message");
  }

  /**
   * Says which messages the command could not reach.
   *
   * @param hasRemoved false after a copy, which lacks only leased and dead messages
   */
  void noteLeft(Terminal terminal, ClusterCalls cluster, String queue, boolean hasRemoved) {
    if (dead || count != Long.MAX_VALUE) {
      return;
    }
    JsonObject stats = cluster.get(QueueCommands.path("stats", queue));
    List<String> left = new ArrayList<>();
    BiConsumer<String, String> add =
        (member, state) -> {
          if (JsonFields.number(stats, member) > 0) {
            left.add(JsonFields.number(stats, member) + " " + state);
          }
        };
    if (hasRemoved && selector.checked().isEmpty()) {
      add.accept("depth", "ready");
    }
    add.accept("in_flight", "leased");
    if (hasRemoved) {
      add.accept("delayed", "delayed");
      add.accept("waiting", "behind another with their key");
    }
    add.accept("dead", "dead");
    if (!left.isEmpty()) {
      terminal.note(
          "These messages of "
              + queue
              + " were not taken: "
              + String.join(", ", left)
              + ". See docs/moving.md#what-is-not-taken");
    }
  }
}
