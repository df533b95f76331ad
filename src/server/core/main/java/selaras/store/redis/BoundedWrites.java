package selaras.store.redis;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.args.Rawable;
import selaras.async.Background;

/**
 * Writes commands in a bounded time. A socket has no timeout for writes: when a host disappears
 * while more data is sent to it than the buffers of the operating system hold, TCP gives up only
 * after minutes. Therefore a timer closes a connection when a write takes too long.
 *
 * <p>Thread-safe.
 */
final class BoundedWrites implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(BoundedWrites.class.getName());

  /** The bytes that Redis gets one timeout to store and replicate. */
  private static final int PART_BYTES = 1 << 20;

  /**
   * The bytes that Redis gets one timeout to read. It takes 16 KB at a time, and runs and syncs the
   * scripts of all other clients in between.
   */
  private static final int TRANSFER_BYTES = 128 << 10;

  private final Background timer = Background.parallel();

  static long bytesOf(CommandArguments command) {
    long bytes = 0;
    for (Rawable argument : command) {
      bytes += argument.getRaw().length;
    }
    return bytes;
  }

  /**
   * Returns the time for the replies to some commands, given the usual timeout. Redis copies a long
   * text several times before it replies, writes it to its disk, and sends it to its replicas.
   */
  static Duration timeForReplies(List<CommandArguments> commands, Duration timeout) {
    long sent = 0;
    long stored = 0;
    for (CommandArguments command : commands) {
      sent += bytesOf(command);
      stored = Math.max(stored, ScriptCommand.storedBytes(command));
    }
    long parts = Math.ceilDiv(Math.max(sent, stored), PART_BYTES);
    return parts <= 1 ? timeout : timeout.multipliedBy(parts);
  }

  /** Returns the extra time that a busy Redis gets to read so many bytes. */
  static Duration timeForTransfer(long bytes, Duration timeout) {
    return bytes < TRANSFER_BYTES ? Duration.ZERO : timeout.multipliedBy(bytes / TRANSFER_BYTES);
  }

  /** Writes the commands and flushes them, or else closes the connection after the given time. */
  void write(Connection connection, List<CommandArguments> commands, Duration time) {
    Future<?> end = timer.after(time, () -> close(connection));
    try {
      commands.forEach(connection::sendCommand);
      connection.getMany(0);
    } finally {
      end.cancel(false);
    }
  }

  static void close(Connection connection) {
    try {
      connection.forceDisconnect();
    } catch (IOException | RuntimeException e) {
      LOG.log(Level.DEBUG, "a connection to Redis was not closed", e);
    }
  }

  @Override
  public void close() {
    timer.close();
  }
}
