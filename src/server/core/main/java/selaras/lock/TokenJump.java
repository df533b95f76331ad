package selaras.lock;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import selaras.consensus.Consensus;
import selaras.consensus.Restore;
import selaras.damage.Damage;
import selaras.damage.Damages;
import selaras.lock.table.LockCodec;
import selaras.lock.table.LockCommand;

/**
 * Moves the fencing tokens past all that the cluster has forgotten, once a rollback is reported on
 * this machine. As in a {@link Restore}, the bound follows from the time, since even the saved copy
 * may lack the last tokens. A restart with an open report repeats the jump, which does no harm.
 *
 * <p>To be run regularly, by one thread at a time.
 */
public final class TokenJump implements Runnable {
  private final Damages damages;
  private final Consensus consensus;
  private final LongSupplier passedMillis;

  private List<Damage> seen = List.of();
  private boolean isDue;
  private CompletableFuture<?> attempt = CompletableFuture.completedFuture(null);

  /**
   * @param passedMillis the cluster's time, or 0 while it is unknown
   */
  public TokenJump(Damages damages, Consensus consensus, LongSupplier passedMillis) {
    this.damages = damages;
    this.consensus = consensus;
    this.passedMillis = passedMillis;
  }

  @Override
  public void run() {
    List<Damage> open =
        damages.all().stream().filter(it -> it.kind() == Damage.Kind.ROLLBACK).toList();
    isDue |= !seen.containsAll(open) || attempt.isCompletedExceptionally();
    seen = open;
    long now = passedMillis.getAsLong();
    if (isDue && attempt.isDone() && now > 0) {
      long highest = Restore.highestNumberAt(now);
      attempt = consensus.submitUrgent(LockCodec.encode(new LockCommand.SkipTokens(highest)));
      isDue = false;
    }
  }
}
