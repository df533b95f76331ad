package selaras.boot;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import selaras.backup.RestoreFile;
import selaras.backup.redis.RedisRestore;
import selaras.cluster.NodeId;
import selaras.cluster.Peer;

/**
 * The restore of Redis that a node must wait for before it serves. Once it has ended, a file in
 * {@code raft.dir} says so, and a node that still has the setting starts without Redis as usual.
 */
final class PendingRestore {
  private static final System.Logger LOG = System.getLogger(PendingRestore.class.getName());
  private static final Duration PAUSE = Duration.ofMillis(500);
  private static final Duration BETWEEN_REPORTS = Duration.ofSeconds(15);

  private final RedisRestore restore;
  private final NodeId writer;
  private final Path mark;

  private PendingRestore(Parts parts, RestoreFile file, Path mark) throws IOException {
    this.writer =
        parts.topology.peers().stream()
            .map(Peer::id)
            .min(Comparator.comparing(NodeId::value))
            .orElseThrow();
    this.restore = new RedisRestore(parts.store, file, writer.equals(parts.topology.self()));
    this.mark = mark;
  }

  /**
   * Returns empty if there is nothing to wait for.
   *
   * @throws IllegalArgumentException if the restore file is damaged
   */
  static Optional<PendingRestore> of(Parts parts) {
    Optional<Path> path = parts.settings.raft.restoreFile();
    try {
      Optional<RestoreFile> file = path.isEmpty() ? Optional.empty() : RestoreFile.at(path.get());
      if (file.isEmpty()) {
        return Optional.empty();
      }
      Path mark =
          parts.settings.raft.dir().resolve("restored-" + file.get().decided().getEpochSecond());
      return Files.exists(mark)
          ? Optional.empty()
          : Optional.of(new PendingRestore(parts, file.get(), mark));
    } catch (IOException e) {
      throw new IllegalArgumentException("raft.restore.file=" + path.orElseThrow() + ": " + e, e);
    }
  }

  /**
   * Blocks until Redis is filled. Like the founding of a cluster, that may wait for an operator.
   */
  void await() throws InterruptedException {
    long nextReport = System.nanoTime();
    for (Optional<String> obstacle = attempt(); obstacle.isPresent(); obstacle = attempt()) {
      if (System.nanoTime() - nextReport >= 0) {
        LOG.log(Level.WARNING, "this node waits for the restore of Redis: {0}", obstacle.get());
        nextReport = System.nanoTime() + BETWEEN_REPORTS.toNanos();
      }
      Thread.sleep(PAUSE);
    }
  }

  /** Returns why the restore has not ended. */
  private Optional<String> attempt() {
    try {
      if (!restore.attempt()) {
        return Optional.of(writer + " has not filled it yet");
      }
      Files.createDirectories(mark.getParent());
      Files.writeString(mark, "");
      return Optional.empty();
    } catch (IOException | RuntimeException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }
}
