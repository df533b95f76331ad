package selaras.failover.node;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import selaras.cluster.NodeId;
import selaras.consensus.Consensus;
import selaras.consensus.roles.RedisView;
import selaras.failover.rules.MasterRecord;
import selaras.failover.rules.MasterRegister;

/**
 * The Raft log, as far as the choice of the master needs it. Thread-safe.
 *
 * @param probed passes this node's view of Redis to the rule for the leader
 * @param members returns the members of Raft
 */
public record MasterLog(
    Consensus consensus,
    Consumer<Supplier<RedisView>> probed,
    MasterRegister register,
    Supplier<List<NodeId>> members) {

  MasterRecord record() {
    return register.record();
  }

  boolean leads() {
    return consensus.leaderMillis().isPresent();
  }

  boolean hasLeader() {
    return consensus.view().hasLeader();
  }

  /**
   * Writes the next revision of the record. The future says whether it was written, or another one
   * came first. It completes when this node has applied either.
   */
  CompletableFuture<Boolean> write(MasterRecord next) {
    return consensus
        .submit(MasterRegister.command(next))
        .thenCompose(response -> {
          consensus.announceCommitted();
          boolean isWritten = MasterRegister.isWritten(response);
          return record().revision() >= next.revision()
              ? CompletableFuture.completedFuture(isWritten)
              : consensus.barrier().thenApply(applied -> isWritten);
        });
  }
}
