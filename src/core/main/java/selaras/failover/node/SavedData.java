package selaras.failover.node;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import selaras.failover.rules.Step;

/**
 * The files with the data that servers had before a recovery. Each is written on a thread of its
 * own, so that the leader goes on steering. Only the operator deletes a complete one. Thread-safe.
 */
final class SavedData implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(SavedData.class.getName());
  private static final Duration RETRY_PAUSE = Duration.ofSeconds(10);
  private static final int BUFFER_BYTES = 1 << 20;

  /** The log of Raft is on the same disk, and must not run out of room. */
  private static final long RESERVE_BYTES = 256L << 20;

  private final ServerAccess access;
  private final Path directory;
  private final Map<String, Thread> writers = new HashMap<>();

  SavedData(ServerAccess access, Path directory) {
    this.access = access;
    this.directory = directory;
  }

  /** Returns whether the file is complete, and otherwise has it written. Does not wait for that. */
  synchronized boolean save(Step.Save step) {
    String name = "redis-%s-at-%s-before-epoch-%d.resp";
    String server = step.server().replaceAll("[^A-Za-z0-9.-]", "-");
    Path file = directory.resolve(name.formatted(server, step.position(), step.recoveredEpoch()));
    writers.values().removeIf(writer -> !writer.isAlive());
    if (writers.containsKey(step.server())) {
      return false;
    }
    if (Files.exists(file)) {
      return true;
    }
    Thread.Builder thread = Thread.ofPlatform().daemon().name("redis-save-" + step.server());
    writers.put(step.server(), thread.start(() -> writeOrPause(step, file)));
    return false;
  }

  private void writeOrPause(Step.Save step, Path file) {
    try {
      write(step, file);
      LOG.log(
          Level.WARNING, "the former data of Redis at {0} are saved in {1}", step.server(), file);
    } catch (IOException | RuntimeException e) {
      LOG.log(
          Level.WARNING,
          "Redis at {0} is not filled, since its data could not be saved in {1}: {2}."
              + " Fix that, or stop this server, move its directory away and start it again.",
          step.server(),
          file,
          e);
      pause();
    }
  }

  private static void pause() {
    try {
      Thread.sleep(RETRY_PAUSE);
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  private void write(Step.Save step, Path file) throws IOException {
    Path part = file.resolveSibling(file.getFileName() + ".part");
    var forOwner =
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
    Files.deleteIfExists(part);
    try (FileChannel channel = FileChannel.open(part, Set.of(CREATE_NEW, WRITE), forOwner)) {
      var out =
          new BufferedOutputStream(
              new RoomKeeper(channel, Files.getFileStore(directory)), BUFFER_BYTES);
      access.export(step.server(), step.position(), out);
      out.flush();
      channel.force(true);
      Files.move(part, file, ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(part);
    }
    try (FileChannel entries = FileChannel.open(directory)) {
      entries.force(true);
    }
  }

  /** Writes to a file for as long as its disk has the reserve. */
  private static final class RoomKeeper extends OutputStream {
    private final FileChannel channel;
    private final FileStore disk;

    RoomKeeper(FileChannel channel, FileStore disk) {
      this.channel = channel;
      this.disk = disk;
    }

    @Override
    public void write(int value) throws IOException {
      write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      if (disk.getUsableSpace() - length < RESERVE_BYTES) {
        throw new IOException(
            "the disk would have less than " + (RESERVE_BYTES >> 20) + " MB free");
      }
      for (ByteBuffer rest = ByteBuffer.wrap(bytes, offset, length); rest.hasRemaining(); ) {
        channel.write(rest);
      }
    }
  }

  @Override
  public synchronized void close() {
    writers.values().forEach(Thread::interrupt);
  }
}
