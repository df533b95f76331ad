package selaras.lock;

import selaras.async.Background;
import selaras.async.Task;
import selaras.consensus.Consensus;
import selaras.lock.table.LockCodec;
import selaras.lock.table.LockCommand;

/**
 * Writes {@link LockCommand.StartSeries} to the log while this node leads, after the first numbered
 * request id. A log of an earlier release has no such command, and must be applied as it was. The
 * command may be logged twice without harm.
 */
public final class SeriesStarter implements AutoCloseable {

  private final Consensus consensus;
  private final ReplicatedLocks locks;
  private final Background background = Background.serial();

  public SeriesStarter(Consensus consensus, ReplicatedLocks locks) {
    this.consensus = consensus;
    this.locks = locks;
  }

  public void start() {
    background.repeat(Task.NUMBERED_IDS, this::check);
  }

  void check() {
    if (locks.missesSeries() && consensus.leaderMillis().isPresent()) {
      consensus.submit(LockCodec.encode(new LockCommand.StartSeries()));
    }
  }

  @Override
  public void close() {
    background.close();
  }
}
