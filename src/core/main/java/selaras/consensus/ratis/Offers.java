package selaras.consensus.ratis;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.ratis.protocol.Message;
import selaras.cluster.NodeId;

/** Sends this node's offers to lead as a line of text, and answers those of others. */
final class Offers {
  /** No id of a {@link ChangeRequest} is this word. */
  private static final String PREFIX = "offer ";

  private final NodeId self;
  private final LeaderCalls leader;
  private final Function<Optional<NodeId>, CompletableFuture<Boolean>> transfer;
  private final AtomicBoolean isTransferring = new AtomicBoolean();
  private volatile Predicate<NodeId> condition = node -> false;

  Offers(
      NodeId self,
      LeaderCalls leader,
      Function<Optional<NodeId>, CompletableFuture<Boolean>> transfer) {
    this.self = self;
    this.leader = leader;
    this.transfer = transfer;
  }

  void send() {
    leader.ask(
        () -> CompletableFuture.completedFuture(null),
        Message.valueOf(PREFIX + self),
        reply -> null);
  }

  void acceptIf(Predicate<NodeId> condition) {
    this.condition = condition;
  }

  static boolean isOffer(String text) {
    return text.startsWith(PREFIX);
  }

  /** Takes the offer of another node. Never blocks. */
  void receive(String text) {
    var successor = new NodeId(text.substring(PREFIX.length()));
    if (!isTransferring.get() && condition.test(successor) && !isTransferring.getAndSet(true)) {
      transfer
          .apply(Optional.of(successor))
          .whenComplete((wasTried, failure) -> isTransferring.set(false));
    }
  }
}
