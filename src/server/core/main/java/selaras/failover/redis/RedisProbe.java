package selaras.failover.redis;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import selaras.failover.Position;
import selaras.failover.node.ServerAccess;
import selaras.failover.rules.ServerState;
import selaras.failover.rules.ServerState.Link;
import selaras.failover.rules.ServerState.Persistence;
import selaras.failover.rules.ServerVersion;
import selaras.failover.rules.ServerVersion.Product;
import selaras.store.ClusterClock;
import selaras.store.redis.RedisStore;
import selaras.store.redis.ServerInfo;
import selaras.store.redis.window.FsyncWindow;

/**
 * Reads the state of a server.
 *
 * <p>After a full copy, a replica has no append-only file until it has rewritten it. {@code INFO}
 * shows that rewrite like an ordinary one, during which all data are on disk. To tell them apart,
 * the connection watches a key that never changes: only a full copy then marks it as dirty.
 */
final class RedisProbe implements ServerAccess.Probe {
  /** The key that never changes. The first master writes it. */
  static final String MARKER = RedisStore.POSITION_KEY + ":marker";

  private static final Pattern DIRTY = Pattern.compile(" flags=[a-zA-Z]*d");
  private static final Pattern VERSION = Pattern.compile("(\\d{1,6})\\.(\\d{1,6})\\.(\\d{1,6})");

  /** For so many whole seconds after the one of a slow sync, a disk counts as slow. */
  private static final int SLOW_SYNC_SECONDS = 2;

  /** Redis subtracts whole seconds, so 1 may be an instant. */
  private static final int SILENT_LINK_SECONDS = 2;

  /** The settings with which a server syncs each change before it confirms it. */
  private static final List<Map.Entry<String, String>> SETTINGS =
      List.of(
          Map.entry("appendonly", "yes"),
          Map.entry("appendfsync", "always"),
          Map.entry("no-appendfsync-on-rewrite", "no"));

  /** The position is read before {@code INFO}, so it is on disk if {@code INFO} says so. */
  private static final List<List<String>> QUESTIONS =
      List.of(
          List.of("WATCH", MARKER),
          List.of("EXISTS", MARKER),
          List.of(
              "HMGET",
              RedisStore.POSITION_KEY,
              "epoch",
              "counter",
              "lineage",
              "recovered",
              "history",
              "confirmed"),
          List.of("DBSIZE"),
          List.of("INFO", "server", "persistence", "stats", "replication"),
          List.of(
              "CONFIG",
              "GET",
              "appendonly",
              "appendfsync",
              "no-appendfsync-on-rewrite",
              FsyncWindow.REWRITE_SIZE,
              CopyGuard.SETTING,
              Origins.VERDICT_SETTING),
          List.of("CLIENT", "INFO"),
          List.of("LATENCY", "LATEST"));

  private static final List<List<String>> GLANCE =
      List.of(
          List.of("INFO", "server", "replication"),
          List.of("HMGET", RedisStore.POSITION_KEY, "epoch", "counter"));

  private final ControlConnection connection;
  private final HostNames names;
  private final CopyGuard copyGuard;

  /** Whether the data were on disk at an earlier reading, since which the marker is watched. */
  private boolean wasOnDisk;

  private ServerInfo lastRead;
  private Position lastPosition;
  private long lastReadAt;

  RedisProbe(ControlConnection connection, HostNames names, CopyGuard copyGuard) {
    this.connection = connection;
    this.names = names;
    this.copyGuard = copyGuard;
  }

  @Override
  public ServerAccess.Reading read() {
    List<Object> replies = connection.send(QUESTIONS);
    ServerInfo info = ServerInfo.parse((String) replies.get(4));
    lastRead = info;
    lastReadAt = System.nanoTime();
    Map<Object, Object> settings = pairs((List<?>) replies.get(5));
    closeWindow(info, settings);
    Optional<String> wrongSetting = wrongSetting(settings);
    boolean isDirty = DIRTY.matcher((String) replies.get(6)).find();
    boolean isRewriting =
        !info.is("aof_rewrite_in_progress", "0") || !info.is("aof_rewrite_scheduled", "0");
    boolean isOnDisk =
        wrongSetting.isEmpty()
            && info.is("aof_enabled", "1")
            && (!isRewriting || (wasOnDisk && !isDirty));
    boolean hasMarker = replies.get(1).equals(1L);
    wasOnDisk = isOnDisk && !isDirty && hasMarker;
    if (isDirty) {
      connection.send(List.of(List.of("UNWATCH")));
    }
    List<?> stored = (List<?>) replies.get(2);
    lastPosition = position(stored);
    var state =
        new ServerState(
            info.text("run_id").orElseThrow(),
            version(info),
            Objects.toString(stored.get(2), ""),
            position(stored),
            (Long) replies.get(3),
            new ServerState.Disk(
                isOnDisk ? Persistence.CURRENT : whyNotOnDisk(info, settings),
                syncMillis(info, (List<?>) replies.get(7)),
                info.is("aof_last_bgrewrite_status", "err")
                    && info.is("aof_rewrite_in_progress", "0")),
            wrongSetting,
            replication(info, ServerInfo.linksIn((String) replies.get(4))),
            new ServerState.Recovery(
                number(stored.get(3)),
                copyGuard.check(connection, Objects.toString(settings.get(CopyGuard.SETTING), ""))),
            origin(info, settings, stored, hasMarker));
    return new ServerAccess.Reading(
        state,
        info.number("server_time_usec") / 1000,
        info.number("master_last_io_seconds_ago") >= SILENT_LINK_SECONDS);
  }

  /**
   * Syncs the position that was read, and corrects the settings that were read during a {@link
   * FsyncWindow}. A master that showed none may have opened one later in the same pass.
   */
  private void closeWindow(ServerInfo info, Map<Object, Object> settings) {
    long rewriteSize = number(settings.get(FsyncWindow.REWRITE_SIZE));
    if (FsyncWindow.isSuspended(rewriteSize)) {
      connection.send(List.of(FsyncWindow.closeAndResume(rewriteSize)));
      settings.put("appendfsync", "always");
    } else if (info.is("role", "master") && "always".equals(settings.get("appendfsync"))) {
      connection.send(List.of(FsyncWindow.CLOSE));
    }
  }

  @Override
  public void ping() {
    connection.send(List.of(List.of("PING")));
  }

  @Override
  public boolean isUnchanged() {
    List<Object> replies = connection.send(GLANCE);
    ServerInfo info = ServerInfo.parse((String) replies.getFirst());
    long micros = info.number("server_time_usec") - lastRead.number("server_time_usec");
    long jumpMillis = (micros - (System.nanoTime() - lastReadAt) / 1000) / 1000;
    return Math.abs(jumpMillis) <= ClusterClock.SYNCHRONIZED_MILLIS
        && position((List<?>) replies.getLast()).equals(lastPosition)
        && Stream.of("role", "connected_slaves", "master_link_status")
            .allMatch(field -> info.text(field).equals(lastRead.text(field)));
  }

  private static ServerState.Origin origin(
      ServerInfo info, Map<Object, Object> settings, List<?> stored, boolean hasMarker) {
    String verdict = Objects.toString(settings.get(Origins.VERDICT_SETTING), "");
    Position position = position(stored);
    return new ServerState.Origin(
        Origins.trust(info, verdict, position.epoch() > 0 && !hasMarker),
        Origins.isVerdict(verdict),
        Origins.history(
            position, Objects.toString(stored.get(4), ""), Objects.toString(stored.get(5), "")));
  }

  /** Redis turns its append-only file off before it loads a copy, and on only after a success. */
  private static Persistence whyNotOnDisk(ServerInfo info, Map<Object, Object> settings) {
    boolean isOff = info.is("aof_enabled", "0") && "yes".equals(settings.get("appendonly"));
    boolean isLoading = info.is("loading", "1") || info.is("async_loading", "1");
    return isOff && !isLoading ? Persistence.STOPPED : Persistence.BEHIND;
  }

  /** An event has its name, the second in which it last occurred, and its longest time in that. */
  private static long syncMillis(ServerInfo info, List<?> events) {
    long since = info.number("server_time_usec") / 1_000_000 - SLOW_SYNC_SECONDS;
    return events.stream()
        .map(event -> (List<?>) event)
        .filter(
            event -> event.getFirst().equals("aof-fsync-always") && (Long) event.get(1) >= since)
        // an event from the future was recorded before the clock was set back
        .filter(event -> (Long) event.get(1) <= since + 2 * SLOW_SYNC_SECONDS)
        .mapToLong(event -> (Long) event.get(2))
        .max()
        .orElse(0);
  }

  /** Valkey also names the version of Redis from which it has come. */
  private static ServerVersion version(ServerInfo info) {
    Optional<String> valkey = info.text("valkey_version");
    Matcher parts = VERSION.matcher(valkey.or(() -> info.text("redis_version")).orElse(""));
    int[] numbers = new int[3];
    if (parts.lookingAt()) {
      Arrays.setAll(numbers, place -> Integer.parseInt(parts.group(place + 1)));
    }
    Product product = valkey.isPresent() ? Product.VALKEY : Product.REDIS;
    return new ServerVersion(product, numbers[0], numbers[1], numbers[2]);
  }

  /** Reads the fields {@code epoch} and {@code counter} at the beginning of a reply. */
  static Position position(List<?> fields) {
    return new Position(number(fields.get(0)), number(fields.get(1)));
  }

  private static long number(Object field) {
    return field == null ? 0 : Long.parseLong((String) field);
  }

  static Map<Object, Object> pairs(List<?> pairs) {
    Map<Object, Object> values = new HashMap<>();
    for (int i = 0; i < pairs.size(); i += 2) {
      values.put(pairs.get(i), pairs.get(i + 1));
    }
    return values;
  }

  private static Optional<String> wrongSetting(Map<Object, Object> values) {
    return SETTINGS.stream()
        .filter(setting -> !setting.getValue().equals(values.get(setting.getKey())))
        .map(setting -> "its setting " + setting.getKey() + " must be " + setting.getValue())
        .findFirst();
  }

  private ServerState.Replication replication(ServerInfo info, long links) {
    if (info.is("role", "master")) {
      List<ServerInfo> replicas = info.listedReplicas();
      return new ServerState.Master(
          links,
          replicas.stream().map(it -> address(it, "ip", "port")).toList(),
          replicas.stream()
              .filter(it -> !it.is("state", "online"))
              .map(it -> address(it, "ip", "port"))
              .toList());
    }
    if (info.is("master_port", RedisHold.NO_PORT)) {
      return new ServerState.Sealed();
    }
    Link link =
        info.is("master_link_status", "up")
            ? Link.UP
            : info.is("master_sync_in_progress", "1") ? Link.COPYING : Link.DOWN;
    return new ServerState.Replica(
        names.serverAt(address(info, "master_host", "master_port")), link);
  }

  private static String address(ServerInfo info, String host, String port) {
    return info.text(host).orElse("") + ":" + info.number(port);
  }

  @Override
  public void close() {
    connection.close();
  }
}
