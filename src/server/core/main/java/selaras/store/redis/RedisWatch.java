package selaras.store.redis;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.util.SafeEncoder;
import selaras.async.Background;
import selaras.async.Lull;
import selaras.async.Task;
import selaras.store.MasterUsage;
import selaras.store.StoreWarning;
import selaras.store.StoreWarning.Setting;
import selaras.store.redis.outage.OutageTracker;

/**
 * Checks the settings and the state of every master at an interval, so that it also notices a
 * fail-over and a {@code CONFIG SET}. It logs when a warning begins and when it ends. It reads
 * {@code INFO}, since managed services forbid {@code CONFIG}. This is also the probe of the node's
 * {@link Lull}, because every change makes the append-only file grow.
 *
 * <p>Thread-safe. A master that does not answer keeps the warnings that it had.
 */
final class RedisWatch implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(RedisWatch.class.getName());

  /** Bounds how often the usage is read out of turn. */
  private static final Duration REFRESH_AFTER = Duration.ofMillis(20);

  private final Servers servers;
  private final OutageTracker outages;
  private final RedisSettings settings;
  private final Lull lull;
  private final Background background = Background.serial();
  private final AtomicBoolean isRefreshDue = new AtomicBoolean();
  private volatile List<StoreWarning> warnings = List.of();
  private volatile List<MasterUsage> usage = List.of();
  private volatile Supplier<List<StoreWarning>> others = List::of;

  private volatile BooleanSupplier mayRest = () -> false;
  private volatile Runnable usageListener = () -> {};
  private List<StoreWarning> logged = List.of();

  RedisWatch(Servers servers, OutageTracker outages, RedisSettings settings, Lull lull) {
    this.lull = lull;
    this.outages = outages;
    this.servers = servers;
    this.settings = settings;
  }

  void start(BooleanSupplier mayRest) {
    this.mayRest = mayRest;
    background.repeat(Task.REDIS_CHECK, Duration.ZERO, settings.refresh(), this::check);
  }

  void start(UnusedLibraries libraries) {
    background.repeat(Task.OLD_LIBRARIES, libraries::recordOwnAndDeleteOthers);
  }

  synchronized void include(Supplier<List<StoreWarning>> more) {
    Supplier<List<StoreWarning>> earlier = others;
    others = () -> Stream.concat(earlier.get().stream(), more.get().stream()).toList();
  }

  List<StoreWarning> warnings() {
    return warnings;
  }

  List<MasterUsage> usage() {
    return usage;
  }

  void onUsageRefreshed(Runnable listener) {
    usageListener = listener;
  }

  void refreshUsage() {
    if (isRefreshDue.compareAndSet(false, true)) {
      background.after(REFRESH_AFTER, this::readUsage);
    }
  }

  private void readUsage() {
    isRefreshDue.set(false);
    try {
      usage =
          servers.masters().stream()
              .filter(it -> !outages.isDown(it.address()))
              .map(it -> info(it).usage("" + it.address(), isCluster()))
              .toList();
      usageListener.run();
    } catch (RuntimeException e) { // the next check deals with it
      LOG.log(Level.DEBUG, "the memory of Redis could not be read", e);
    }
  }

  private void check() {
    long askedAt = System.nanoTime();
    Map<String, ServerInfo> replies = new LinkedHashMap<>();
    List<RedisServer> masters = servers.masters();
    List<StoreWarning> found = new ArrayList<>(servers.warnings());
    found.addAll(others.get());
    try {
      masters.forEach(master -> found.addAll(check(master, replies)));
    } finally {
      observe(replies.values(), masters.size(), askedAt);
    }
    usage =
        replies.entrySet().stream()
            .map(it -> it.getValue().usage(it.getKey(), isCluster()))
            .toList();
    found.addAll(
        outages.warnings(servers.masters().stream().map(it -> "" + it.address()).toList()));
    found.sort(Comparator.comparing(StoreWarning::setting).thenComparing(StoreWarning::server));
    List<StoreWarning> toLog = found.stream().filter(it -> !isPartOfStart(it)).toList();
    logChanges(logged, toLog);
    logged = toLog;
    warnings = List.copyOf(found);
  }

  private void observe(Collection<ServerInfo> replies, int masters, long askedAt) {
    List<String> marks = replies.stream().flatMap(it -> it.changeMark().stream()).toList();
    if (marks.isEmpty() || marks.size() < masters || !mayRest.getAsBoolean()) {
      lull.end();
    } else {
      lull.observe(marks, askedAt);
    }
  }

  private List<StoreWarning> check(RedisServer master, Map<String, ServerInfo> replies) {
    String address = master.address().toString();
    try {
      ServerInfo info = info(master);
      replies.put(address, info);
      List<StoreWarning> found =
          new ServerCheck(address, info, settings).warnings(() -> confirmingReplicas(master));
      outages.checked(
          master.address(),
          !info.is("loading", "1") && found.stream().noneMatch(StoreWarning::stopsCalls));
      return found;
    } catch (JedisException e) {
      outages.checked(master.address(), false);
      LOG.log(Level.DEBUG, "Redis at " + address + " could not be checked", e);
      return warnings.stream().filter(it -> it.server().equals(address) && isOfMaster(it)).toList();
    }
  }

  /** The other warnings are known without an answer of the master. */
  private static boolean isOfMaster(StoreWarning warning) {
    return !Set.of(
            Setting.OWN_SERVERS,
            Setting.CLOCK,
            Setting.DISK_SPACE,
            Setting.UNCHECKED_FILES,
            Setting.UNAVAILABLE_MASTER,
            Setting.MIGRATING_SLOT)
        .contains(warning.setting());
  }

  private boolean isCluster() {
    return settings.form() instanceof RedisMode.Cluster;
  }

  private ServerInfo info(RedisServer master) {
    Object reply = master.send(List.of(new CommandArguments(Command.INFO))).getFirst();
    return reply instanceof JedisDataException error && !FailureTranslator.isTransient(error)
        ? ServerInfo.REFUSED
        : ServerInfo.parse(SafeEncoder.encode((byte[]) RedisServer.requireSuccess(reply)))
            .withDefaultLimit(settings.maxMemoryBytes());
  }

  private long confirmingReplicas(RedisServer master) {
    long millis = Math.max(1, settings.timeout().toMillis() / 2);
    var wait = new CommandArguments(Command.WAIT).add(settings.waitReplicas()).add(millis);
    Object reply = master.send(List.of(wait)).getFirst();
    return reply instanceof JedisDataException error && !FailureTranslator.isTransient(error)
        ? 0
        : (Long) RedisServer.requireSuccess(reply);
  }

  private boolean isPartOfStart(StoreWarning warning) {
    return warning.setting() == Setting.OWN_SERVERS && outages.isStarting();
  }

  /** An outage has one warning in the log, to which these only add the cause. */
  private static Level levelOf(StoreWarning warning) {
    return warning.stopsCalls() || warning.setting() == Setting.UNAVAILABLE_MASTER
        ? Level.INFO
        : Level.WARNING;
  }

  private static void logChanges(List<StoreWarning> before, List<StoreWarning> now) {
    for (StoreWarning warning : now) {
      if (before.stream()
          .noneMatch(
              it -> isAboutTheSame(it, warning) && it.stopsCalls() == warning.stopsCalls())) {
        LOG.log(levelOf(warning), "{0}: {1}", warning.subject(), warning.detail());
      }
    }
    for (StoreWarning warning : before) {
      if (now.stream().noneMatch(it -> isAboutTheSame(it, warning))) {
        LOG.log(
            Level.INFO,
            "{0}: the warning about {1} has ended",
            warning.subject(),
            warning.setting());
      }
    }
  }

  private static boolean isAboutTheSame(StoreWarning one, StoreWarning other) {
    return one.setting() == other.setting() && one.server().equals(other.server());
  }

  @Override
  public void close() {
    background.close();
  }
}
