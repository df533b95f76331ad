package selaras.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import selaras.consensus.Backup;

/** Makes backups of the whole cluster, one at a time. Thread-safe. */
public final class ClusterBackups {
  private static final System.Logger LOG = System.getLogger(ClusterBackups.class.getName());

  private final Supplier<Backup> locks;
  private final StoreSnapshot.Source store;
  private final Semaphore turn = new Semaphore(1);

  /**
   * @param locks makes a backup of the locks
   */
  public ClusterBackups(Supplier<Backup> locks, StoreSnapshot.Source store) {
    this.locks = locks;
    this.store = store;
  }

  /**
   * Writes a backup. A failure is thrown while nothing is written, and later ends the file.
   *
   * <p>The locks are saved after Redis has begun its snapshot. So their next token is above every
   * token that the fences in the file have seen.
   *
   * @return false, without any output, if this node is making another backup
   */
  public boolean writeTo(OutputStream file) throws IOException {
    if (!turn.tryAcquire()) {
      return false;
    }
    List<StoreSnapshot> snapshots = List.of();
    try {
      snapshots = store.begin();
      var writer = new BackupWriter(file, Instant.now(), locks.get());
      Optional<Throwable> failure = copy(snapshots, writer);
      if (failure.isPresent()) {
        LOG.log(Level.WARNING, "a backup has failed: {0}", failure.get().toString());
        writer.fail(String.valueOf(failure.get().getMessage()));
      } else {
        writer.finish(snapshots.size());
      }
      return true;
    } finally {
      snapshots.forEach(StoreSnapshot::close);
      turn.release();
    }
  }

  /** Reads all snapshots side by side, since a server ends one that nobody reads for a minute. */
  private static Optional<Throwable> copy(List<StoreSnapshot> snapshots, BackupWriter writer) {
    AtomicReference<Throwable> failure = new AtomicReference<>();
    try (ExecutorService readers =
        Executors.newThreadPerTaskExecutor(
            Thread.ofPlatform().daemon().name("backup-", 1).factory())) {
      for (StoreSnapshot snapshot : snapshots) {
        readers.execute(() -> {
          try {
            snapshot.copyTo(writer);
          } catch (IOException | RuntimeException | Error e) {
            failure.compareAndSet(null, e);
            snapshots.forEach(StoreSnapshot::close);
          }
        });
      }
    }
    return Optional.ofNullable(failure.get());
  }
}
