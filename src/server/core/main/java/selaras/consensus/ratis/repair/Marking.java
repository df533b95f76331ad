package selaras.consensus.ratis.repair;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import selaras.async.Background;
import selaras.async.Rounds;
import selaras.async.Task;
import selaras.consensus.ratis.storage.MarkFile;
import selaras.consensus.ratis.storage.StoredMembers;
import selaras.consensus.ratis.storage.SyncMark;
import selaras.consensus.trust.Commits;

/**
 * Keeps the sync mark close behind the log, in the background so that no commit waits for it. An
 * idle node writes nothing.
 */
final class Marking implements AutoCloseable {

  private static final Duration SYNC_INTERVAL = Duration.ofMillis(250);
  private static final Duration CLOSE_BOUND = Duration.ofSeconds(1);

  private final Background timer = Background.serial();
  private final Rounds task = timer.standby(Task.SYNC_MARK, this::round);
  private final MarkFile file;
  private final LiveLog log;
  private final BooleanSupplier isUncertain;
  private final Consumer<IOException> failed;

  private volatile StoredMembers members;
  private volatile boolean isRunning;
  private long snapshotIndex = -1;
  private boolean isDirty;
  private long syncedAt = System.nanoTime();

  Marking(MarkFile file, LiveLog log, BooleanSupplier isUncertain, Consumer<IOException> failed) {
    this.file = file;
    this.log = log;
    this.isUncertain = isUncertain;
    this.failed = failed;
    this.members = file.current().members();
  }

  void start() {
    isRunning = true;
    wake();
  }

  void wake() {
    task.wake();
  }

  void membersStored(StoredMembers stored) {
    members = stored;
    wake();
  }

  /** Vouches for nothing further, because the disk has failed. */
  void freeze() {
    isRunning = false;
  }

  private boolean round() {
    try {
      update(System.nanoTime() - syncedAt >= SYNC_INTERVAL.toNanos());
    } catch (IOException e) {
      failed.accept(e);
    }
    return isRunning && isDirty;
  }

  private void update(boolean syncs) throws IOException {
    if (!isRunning) {
      return;
    }
    SyncMark before = file.current();
    // in this order, each value is covered by those that are read after it
    boolean uncertain = isUncertain.getAsBoolean();
    Commits commits = log.commits();
    long flushed = log.flushed();
    var next = new SyncMark(flushed, commits, log.vote(), members, before.disk(), uncertain);
    if (!next.equals(before)) {
      long snapshot = log.snapshotIndex();
      boolean followsRename =
          snapshot != snapshotIndex
              || !next.vote().equals(before.vote())
              || !next.members().equals(before.members());
      file.write(next, followsRename);
      snapshotIndex = snapshot;
      isDirty = true;
    }
    if (isDirty && syncs) {
      file.sync();
      syncedAt = System.nanoTime();
      isDirty = false;
    }
  }

  /** Writes the exact end of a stopped server's log, unless the disk hangs. */
  @Override
  public synchronized void close() {
    if (!timer.isClosed()) {
      CompletableFuture.runAsync(this::finish, timer::closeWith)
          .completeOnTimeout(null, CLOSE_BOUND.toMillis(), TimeUnit.MILLISECONDS)
          .join();
      freeze();
    }
  }

  private void finish() {
    try (file) {
      update(true);
    } catch (IOException e) {
      failed.accept(e);
    } finally {
      freeze();
    }
  }
}
