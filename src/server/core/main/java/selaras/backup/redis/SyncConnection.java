package selaras.backup.redis;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.PushConsumerChainImpl;
import redis.clients.jedis.RedisCredentials;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.util.IOUtils;
import redis.clients.jedis.util.RedisInputStream;
import redis.clients.jedis.util.RedisOutputStream;
import selaras.backup.KeyChunk;
import selaras.backup.SnapshotRefusedException;
import selaras.backup.StoreSnapshot;
import selaras.failover.redis.CopyGuard;
import selaras.store.redis.RedisMode;
import selaras.store.redis.RedisSettings;
import selaras.store.redis.sockets.RedisSockets;

/**
 * A connection on which a server sends its snapshot. It uses the socket and the protocol of Jedis,
 * whose connections could read the snapshot only as one array.
 */
final class SyncConnection implements StoreSnapshot {
  /** A server sends a line end each second while it prepares a snapshot. */
  private static final Duration MAX_SILENCE = Duration.ofSeconds(30);

  private static final Duration MAX_PREPARATION = Duration.ofSeconds(50);
  private static final Pattern REFUSAL =
      Pattern.compile("NOPERM|ERR (?!max number|BGSAVE|Can't SYNC)");

  private final HostAndPort server;
  private final RedisSettings settings;
  private final int database;
  private final Socket socket;
  private final RedisInputStream in;
  private final RedisOutputStream out;

  /** Connects and logs in. */
  SyncConnection(HostAndPort server, RedisSettings settings) throws IOException {
    JedisClientConfig config =
        settings.clientConfig(settings.login(), settings.timeout(), MAX_SILENCE);
    this.server = server;
    this.settings = settings;
    this.database = config.getDatabase();
    this.socket = new RedisSockets(server, config).createSocket();
    try {
      this.in = new RedisInputStream(socket.getInputStream());
      this.out = new RedisOutputStream(socket.getOutputStream());
      logIn(settings.login());
    } catch (IOException | RuntimeException e) {
      socket.close();
      throw e;
    }
  }

  private void logIn(RedisCredentials login) throws IOException {
    if (login.getPassword() != null) {
      String password = new String(login.getPassword());
      if (login.getUser() == null) {
        call("AUTH", password);
      } else {
        call("AUTH", login.getUser(), password);
      }
    }
  }

  Object call(String command, String... arguments) throws IOException {
    send(command, arguments);
    return Protocol.read(in, PushConsumerChainImpl.of());
  }

  private void send(String command, String... arguments) throws IOException {
    var words = new CommandArguments(() -> command.getBytes(US_ASCII));
    Protocol.sendCommand(out, words.addObjects(List.of(arguments)));
    out.flush();
  }

  /** Asks for a snapshot that is not written to the disk, and that no later changes follow. */
  void request() throws IOException {
    if (settings.form() instanceof RedisMode.Raft) {
      passGuard();
    }
    try {
      call("REPLCONF", "capa", "eof", "rdb-only", "1");
      call("REPLCONF", "version", "9.0.0"); // or Valkey fails at keys that its old format lacks
    } catch (JedisDataException notAllowed) {
      // Redis does not know the second; without the first, SYNC works by way of the server's disk
    }
    socket.setSoTimeout((int) MAX_SILENCE.toMillis());
    send("SYNC");
  }

  /** After a recovery, only the user of the replicas gets a snapshot. */
  private void passGuard() throws IOException {
    String user =
        BuilderFactory.STRING_LIST.build(call("CONFIG", "GET", CopyGuard.SETTING)).getLast();
    if (CopyGuard.idOf(user) > 0) {
      call("AUTH", user, new CopyGuard(settings.login()).password());
    }
  }

  /** Blocks until the server has fixed the moment of the snapshot. */
  void awaitStart() throws IOException {
    long end = System.nanoTime() + MAX_PREPARATION.toNanos();
    byte first = in.readByte();
    for (; first == '\n'; first = in.readByte()) {
      if (System.nanoTime() - end > 0) {
        throw new IOException(
            "it has not begun a snapshot within " + MAX_PREPARATION.toSeconds() + " s");
      }
    }
    String line = in.readLine();
    if (first == '-' && REFUSAL.matcher(line).lookingAt()) {
      throw new SnapshotRefusedException("Redis at " + server + " refuses SYNC: " + line.strip());
    } else if (first != '$') {
      throw new IOException(line);
    }
  }

  @Override
  public void copyTo(KeyChunk.Sink sink) throws IOException {
    try {
      new RdbReader(in, database, sink).read();
    } catch (JedisException | EOFException e) {
      throw new IOException(
          "Redis at " + server + " has broken off its snapshot: " + e.getMessage(), e);
    }
  }

  @Override
  public void close() {
    IOUtils.closeQuietly(socket);
  }
}
