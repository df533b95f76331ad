package selaras.queue.transaction;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import selaras.async.Background;
import selaras.async.Futures;
import selaras.async.Lull;
import selaras.async.Task;
import selaras.store.Polling;
import selaras.store.outage.Sweep;

/**
 * A periodic task that finishes commits whose callers have gone, so that no transaction stays half
 * sent, and settles the receipts of ended transactions. Transactions that are only prepared are
 * left to their coordinators, unless these do not recover.
 */
public final class TransactionKeeper {
  /** The time that a caller has to finish the commit that it began. */
  private static final Duration COMMIT = Duration.ofSeconds(5);

  /**
   * The time that a coordinator has to finish a commit whose messages stay hidden. It is long,
   * since a server that was killed commits the other resources when it is back.
   */
  private static final Duration HIDDEN = Duration.ofMinutes(10);

  /** The time that a {@linkplain Coordinator#LOCAL local} caller has to commit. */
  private static final Duration LOCAL = Duration.ofMinutes(2);

  private final Transactions transactions;

  public TransactionKeeper(Transactions transactions) {
    this.transactions = transactions;
  }

  public void start(Background background, Lull lull) {
    Task task = Task.TRANSACTIONS;
    lull.repeat(background, task, task.pause(), () -> Polling.get(this::sweep));
  }

  /**
   * Settles receipts, and ends each transaction that its caller should have finished by now. A step
   * that fails does not hold up the others. Returns whether there were any transactions.
   */
  boolean sweep() {
    List<Runnable> steps = new ArrayList<>();
    steps.add(transactions::settleReceipts);
    List<PreparedTransaction> all = transactions.list(Optional.empty());
    all.stream()
        .filter(TransactionKeeper::isOverdue)
        .forEach(overdue -> steps.add(() -> end(overdue)));
    Sweep.each(steps, Runnable::run);
    return !all.isEmpty();
  }

  private void end(PreparedTransaction overdue) {
    if (overdue.phase() == PreparedTransaction.Phase.PREPARED) {
      Futures.await(transactions.rollBack(overdue.id()));
    } else {
      Futures.await(transactions.commit(overdue.id()));
    }
  }

  private static boolean isOverdue(PreparedTransaction each) {
    return switch (each.phase()) {
      case PREPARED -> each.coordinator() == Coordinator.LOCAL && each.age().compareTo(LOCAL) > 0;
      case DECIDED -> each.idle().compareTo(HIDDEN) > 0;
      case COMMITTING -> each.age().compareTo(COMMIT) > 0;
    };
  }
}
