package selaras.store.redis.disk;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.exceptions.JedisException;
import selaras.async.Background;
import selaras.async.Task;
import selaras.store.StoreWarning;
import selaras.store.redis.RedisSettings;
import selaras.store.redis.ServerInfo;
import selaras.store.redis.sockets.RedisSockets;
import selaras.store.redis.window.FsyncWindow;

/**
 * Warns while the disk of this node's server is too small, and runs the {@link KeeperLink}. The
 * node must see the directory of the server under the same name, as it does in one service or
 * container.
 *
 * <p>Thread-safe. A server that does not answer, or has no append-only file during a full copy, is
 * judged by its latest figures, since a full disk may be the cause.
 */
public final class OwnDiskWatch implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(OwnDiskWatch.class.getName());

  private final String own;
  private final KeeperLink keeper;
  private final JedisClientConfig config;
  private final Background background = Background.serial();
  private volatile List<StoreWarning> warnings = List.of();
  private volatile Optional<Path> directory = Optional.empty();

  // only the task uses these
  private Jedis connection;
  private Figures latest;

  private record Figures(
      Path files, long fileBytes, long dataBytes, long maxBytes, long minRewriteBytes) {}

  /**
   * @param own the address of this node's server
   */
  public OwnDiskWatch(RedisSettings settings, String own, KeeperLink keeper) {
    this.keeper = keeper;
    this.own = own;
    this.config = settings.clientConfig(settings.login(), settings.timeout(), settings.timeout());
  }

  public void start() {
    background.start(Task.REDIS_DISK, this::check);
  }

  public List<StoreWarning> warnings() {
    return warnings;
  }

  /** Returns the directory of the server, once this node has seen its files there. */
  public Optional<Path> directory() {
    return directory;
  }

  void check() {
    try {
      readFigures();
    } catch (JedisException e) {
      LOG.log(Level.DEBUG, "Redis at " + own + " has not reported the size of its data", e);
      disconnect();
    }
    warnings =
        Optional.ofNullable(latest)
            .flatMap(OwnDiskWatch::room)
            .flatMap(DiskRoom::shortage)
            .map(detail -> new StoreWarning(StoreWarning.Setting.DISK_SPACE, own, detail, false))
            .stream()
            .toList();
  }

  private void readFigures() {
    if (connection == null) {
      connection = new Jedis(new RedisSockets(HostAndPort.from(own), config), config);
    }
    Map<String, String> settings =
        connection.configGet("dir", "appenddirname", FsyncWindow.REWRITE_SIZE);
    ServerInfo info = ServerInfo.parse(connection.info());
    if (info.is("aof_enabled", "1") && info.is("loading", "0")) {
      latest =
          new Figures(
              Path.of(settings.get("dir"), settings.get("appenddirname")),
              info.number("aof_current_size"),
              info.number("used_memory")
                  - info.number("used_memory_startup")
                  - info.number("mem_total_replication_buffers"),
              info.number("maxmemory"),
              FsyncWindow.configured(Long.parseLong(settings.get(FsyncWindow.REWRITE_SIZE))));
      directory = Optional.of(latest.files()).filter(Files::isDirectory).map(Path::getParent);
      keeper.serve(Path.of(settings.get("dir")), info, connection);
    }
  }

  private static Optional<DiskRoom> room(Figures it) {
    try {
      long free = Files.getFileStore(it.files()).getUsableSpace();
      return Optional.of(
          new DiskRoom(free, it.fileBytes(), it.dataBytes(), it.maxBytes(), it.minRewriteBytes()));
    } catch (IOException e) {
      LOG.log(Level.DEBUG, "this node does not see the directory of its Redis", e);
      return Optional.empty();
    }
  }

  private void disconnect() {
    try {
      if (connection != null) {
        connection.close();
      }
    } catch (JedisException e) {
      LOG.log(Level.DEBUG, "a connection to Redis was not closed", e);
    }
    connection = null;
  }

  @Override
  public void close() {
    background.closeWith(this::disconnect);
  }
}
