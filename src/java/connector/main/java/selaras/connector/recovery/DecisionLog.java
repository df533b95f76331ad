package selaras.connector.recovery;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Stream;
import selaras.client.http.ClientThreads;

/**
 * The transactions whose commit is decided but not finished. Each is an empty file that has its id
 * as the name, so a crash cannot leave a partial entry. Only a failed commit writes one.
 * Thread-safe.
 */
final class DecisionLog {
  private static final System.Logger LOG = System.getLogger(DecisionLog.class.getName());

  private final Supplier<Optional<Path>> directory;

  /** For each decision, a future that is complete when all other resources have committed. */
  private final Map<GlobalId, CompletableFuture<Void>> decisions = new HashMap<>();

  private final Executor threads = ClientThreads.executor();
  private boolean isLoaded;

  /**
   * @param directory returns where the files are; empty as long as the server does not know it
   */
  DecisionLog(Supplier<Optional<Path>> directory) {
    this.directory = directory;
  }

  /**
   * Records a decision, and returns when it is on the disk. The result is complete when the
   * resources other than the queues have committed.
   */
  synchronized CompletionStage<Void> add(GlobalId id) {
    if (!decisions.containsKey(id)) {
      decisions.put(id, new CompletableFuture<>());
      directory.get().ifPresent(folder -> write(folder, id));
    }
    return decisions.get(id).minimalCompletionStage();
  }

  private static void write(Path folder, GlobalId id) {
    boolean wasInterrupted = Thread.interrupted(); // an interrupt would close the channel
    try {
      Files.createDirectories(folder);
      Files.write(
          folder.resolve(id.hex()),
          new byte[0],
          StandardOpenOption.CREATE,
          StandardOpenOption.SYNC);
      force(folder);
      force(folder.getParent());
    } catch (IOException e) {
      LOG.log(
          Level.ERROR,
          "the commit of " + id + " is lost if the server stops before it is finished",
          e);
    } finally {
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private static void force(Path folder) throws IOException {
    if (folder.getFileSystem().getSeparator().equals("/")) { // Windows cannot open a directory
      try (FileChannel entries = FileChannel.open(folder)) {
        entries.force(true);
      }
    }
  }

  /**
   * Returns whether a transaction has to be committed.
   *
   * @throws UncheckedIOException if the files cannot be read, so that nothing is rolled back
   */
  synchronized boolean contains(GlobalId id) {
    load();
    return decisions.containsKey(id);
  }

  synchronized Set<GlobalId> all() {
    load();
    return Set.copyOf(decisions.keySet());
  }

  private void load() {
    Optional<Path> folder = isLoaded ? Optional.empty() : directory.get();
    if (folder.isEmpty()) {
      return;
    }
    if (!Files.notExists(folder.get())) {
      try (Stream<Path> files = Files.list(folder.get())) {
        files.forEach(file ->
            decisions.putIfAbsent(
                new GlobalId(file.getFileName().toString()), new CompletableFuture<>()));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    isLoaded = true;
  }

  /** Tells those who wait that the other resources have committed. They run on another thread. */
  void othersCommitted(GlobalId id) {
    CompletableFuture<Void> committed;
    synchronized (this) {
      committed = decisions.get(id);
    }
    if (!committed.isDone()) {
      threads.execute(() -> committed.complete(null));
    }
  }

  /** Removes a decision whose branches are all committed. */
  synchronized void remove(GlobalId id) {
    decisions.remove(id);
    try {
      Optional<Path> folder = directory.get();
      if (folder.isPresent()) {
        Files.deleteIfExists(folder.get().resolve(id.hex()));
      }
    } catch (IOException e) {
      LOG.log(
          Level.WARNING, "the finished commit of " + id + " is checked again at the next start", e);
    }
  }
}
