package selaras.store.redis.window;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.util.SafeEncoder;
import selaras.store.SyncOverlap;

/**
 * The one connection on which the master's own node opens {@linkplain FsyncWindow windows}. One
 * round trip at a time borrows it. One that finds it taken syncs in the ordinary way.
 *
 * <p>Thread-safe. One object serves one epoch. After any failure, the connection is replaced in the
 * background.
 */
public final class WindowOpener implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(WindowOpener.class.getName());

  /** The releases on which {@code SyncWindowCases} pass. Redis 7.0.10 does not sync on closing. */
  private static final Pattern TESTED_REDIS =
      Pattern.compile(
          "(?m)^redis_version:(7\\.0\\.(1[5-9]|[2-9]\\d)|(7\\.[24]|8\\.[68])\\.\\d{1,2})$");

  private static final Pattern TESTED_VALKEY =
      Pattern.compile("(?m)^valkey_version:9\\.[01]\\.\\d{1,2}$");

  private static final long PAUSE_NANOS = Duration.ofSeconds(1).toNanos();
  private static final CommandArguments READ_REWRITE_SIZE =
      command(List.of("CONFIG", "GET", FsyncWindow.REWRITE_SIZE));
  private static final CommandArguments ONLY_ON_A_MASTER = command(FsyncWindow.ONLY_ON_A_MASTER);

  private final Predicate<ControlChannel> hasEpoch;
  private final Supplier<Connection> connect;
  private final Supplier<SyncOverlap> permission;
  private final Semaphore turn = new Semaphore(1);
  private volatile SyncOverlap state = SyncOverlap.PENDING;
  private volatile boolean isClosed;

  // only the holder of the turn uses these
  private Connection connection;
  private long rewriteSize;
  private long usedAt = System.nanoTime() - PAUSE_NANOS;

  /**
   * @param hasEpoch asks whether the data are still of the epoch that this object serves
   * @param connect opens a connection that never reconnects by itself
   * @param permission returns {@code ON}, or why the cluster allows no windows now; never blocks
   */
  public WindowOpener(
      Predicate<ControlChannel> hasEpoch,
      Supplier<Connection> connect,
      Supplier<SyncOverlap> permission) {
    this.hasEpoch = hasEpoch;
    this.connect = connect;
    this.permission = permission;
  }

  public static CommandArguments command(List<String> words) {
    return new CommandArguments(Command.valueOf(words.getFirst()))
        .addObjects(words.subList(1, words.size()));
  }

  /** Never blocks. */
  public SyncOverlap state() {
    SyncOverlap allowed = permission.get();
    if (allowed == SyncOverlap.ON && state == SyncOverlap.PENDING && turn.tryAcquire()) {
      prepareIfDue();
    }
    return allowed == SyncOverlap.ON ? state : allowed;
  }

  /** Makes a round trip on the connection, or returns empty at once if that is not free. */
  public Optional<List<Object>> lend(Function<Connection, List<Object>> trip) {
    if (state() != SyncOverlap.ON || !turn.tryAcquire()) {
      return Optional.empty();
    }
    try {
      return connection != null && isAlive()
          ? Optional.of(trip.apply(connection))
          : Optional.empty();
    } catch (RuntimeException | Error e) {
      disconnect();
      throw e;
    } finally {
      endTurn();
    }
  }

  /** Redis may have closed an idle connection, which must not leave a call's outcome unknown. */
  private boolean isAlive() {
    try {
      return System.nanoTime() - usedAt < PAUSE_NANOS || connection.ping();
    } catch (JedisException e) {
      if (e.getCause() instanceof SocketTimeoutException) {
        throw e; // the call would otherwise wait for a second timeout
      }
      disconnect();
      return false;
    }
  }

  /**
   * Runs scripts in a window, closes it, and sends the remaining commands. Only for a round trip on
   * the {@linkplain #lend lent} connection.
   *
   * @param scripts the number of leading commands that are scripts
   * @return the reply to each command
   */
  public List<Object> overlap(
      List<CommandArguments> all,
      int scripts,
      Function<List<CommandArguments>, List<Object>> exchange) {
    List<CommandArguments> opening = new ArrayList<>();
    opening.add(new CommandArguments(Command.MULTI));
    opening.addAll(List.of(READ_REWRITE_SIZE, ONLY_ON_A_MASTER));
    opening.add(command(FsyncWindow.open(rewriteSize)));
    opening.addAll(all.subList(0, scripts));
    opening.add(new CommandArguments(Command.EXEC));
    List<Object> queued = exchange.apply(opening);
    requireDone(queued.getFirst());
    if (!(queued.getLast() instanceof List<?> results)) {
      return exchange.apply(all); // a full or sealed Redis has run nothing
    }
    rewriteSize = number(results.getFirst());
    List<CommandArguments> closing = new ArrayList<>(all.subList(scripts, all.size()));
    closing.addFirst(command(FsyncWindow.closeAndResume(rewriteSize)));
    List<Object> closed = exchange.apply(closing);
    requireDone(closed.getFirst());
    List<Object> replies =
        new ArrayList<>(results.subList(results.size() - scripts, results.size()));
    replies.addAll(closed.subList(1, closed.size()));
    return replies;
  }

  /** A window may have stayed open, so this ends like a broken connection. */
  private static void requireDone(Object reply) {
    if (reply instanceof JedisException error) {
      throw new JedisConnectionException("Redis has refused to change appendfsync", error);
    }
  }

  private static long number(Object setting) {
    requireDone(setting);
    return Long.parseLong((String) ((List<?>) SafeEncoder.encodeObject(setting)).getLast());
  }

  /** Takes over the caller's turn. */
  private void prepareIfDue() {
    if (connection != null || isClosed || System.nanoTime() - usedAt < PAUSE_NANOS) {
      release();
    } else {
      Thread.ofVirtual().name("redis-window").start(this::prepare);
    }
  }

  private void prepare() {
    SyncOverlap outcome = SyncOverlap.PENDING;
    try {
      connection = connect.get();
      outcome = take(ControlChannel.on(connection));
    } catch (RuntimeException e) {
      LOG.log(Level.DEBUG, "the Redis master was not prepared for overlapping syncs", e);
    } finally {
      if (outcome != SyncOverlap.ON) {
        disconnect();
      }
      state = outcome;
      endTurn();
    }
  }

  private SyncOverlap take(ControlChannel server) {
    if (!isTested((String) server.ask("INFO", "server"))
        || !server.setting("io-threads").equals("1")) {
      return SyncOverlap.UNTESTED_SERVER;
    }
    FsyncWindow.take(server);
    rewriteSize = Long.parseLong(server.setting(FsyncWindow.REWRITE_SIZE));
    String files = (String) server.ask("INFO", "persistence");
    boolean isFit =
        files.contains("\naof_enabled:1")
            && files.contains("\naof_rewrite_scheduled:0")
            && hasEpoch.test(server);
    return isFit ? SyncOverlap.ON : SyncOverlap.PENDING;
  }

  /** Valkey also names the version of Redis from which it has come. */
  static boolean isTested(String info) {
    return (info.contains("valkey_version:") ? TESTED_VALKEY : TESTED_REDIS).matcher(info).find();
  }

  private void disconnect() {
    if (connection != null) {
      try {
        connection.forceDisconnect();
      } catch (IOException | JedisException e) {
        LOG.log(Level.DEBUG, "a connection to Redis was not closed", e);
      }
      connection = null;
    }
    state = SyncOverlap.PENDING;
  }

  private void endTurn() {
    usedAt = System.nanoTime();
    release();
  }

  private void release() {
    turn.release();
    if (isClosed) {
      close();
    }
  }

  /** A round trip that is under way ends first. */
  @Override
  public void close() {
    isClosed = true;
    if (turn.tryAcquire()) {
      disconnect(); // the turn is never given back
    }
  }
}
