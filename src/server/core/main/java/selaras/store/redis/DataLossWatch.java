package selaras.store.redis;

import static java.util.stream.Collectors.groupingBy;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import selaras.async.Background;
import selaras.async.Lull;
import selaras.async.Task;
import selaras.store.AcknowledgedTrips;
import selaras.store.AcknowledgedTrips.Count;
import selaras.store.DataLoss;
import selaras.store.LostMessages;
import selaras.store.Polling;
import selaras.store.StoreUnavailableException;
import selaras.store.StoreWarning;
import selaras.store.StoreWarning.Setting;
import selaras.store.TripsFile;

/**
 * Notices that Redis has gone back behind what it had acknowledged to this node. At an interval, it
 * compares the counters that {@link TripCounter} raises with what the node knows of them.
 *
 * <p>A node logs its own losses and reports them to Redis. All nodes make one warning of all
 * reports, so the warning outlasts their restarts, and an operator can end it in one place. That
 * includes the reports of {@link LostMessages}.
 *
 * <p>Thread-safe.
 */
final class DataLossWatch implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(DataLossWatch.class.getName());
  private static final LuaScript CHECK =
      LuaScript.load("store/check-trips").alsoWhenFull().expendable();

  /** The trip of a report is counted, so that the loss of the report is noticed in turn. */
  private static final LuaScript REPORT = LuaScript.load("store/losses").alsoWhenFull();

  private static final LuaScript READ_REPORTS = REPORT.expendable();
  private static final String REPORTS = "selaras:losses";
  private static final Duration SHOWN = Duration.ofHours(24);

  /** The three numbers of a {@link DataLoss}, the server, and what makes the report unique. */
  private static final Pattern REPORT_TEXT =
      Pattern.compile("(\\d{1,15}) (\\d{1,15}) (\\d{1,15}) (\\S+) .*");

  private final Optional<TripsFile> file;
  private final String node;
  private final AcknowledgedTrips trips;
  private final LongAdder lostTrips = new LongAdder();
  private final LongAdder lostMessages = new LongAdder();
  private final Background background = Background.serial();

  /** The losses that Redis has not been told yet, by server. Only the task changes this. */
  private volatile Map<String, DataLoss> unreported = Map.of();

  /** What makes those reports unique. It stays the same while they are sent again. */
  private UUID reportId = UUID.randomUUID();

  private long nextLogNanos = System.nanoTime();
  private List<Count> checked = List.of();
  private List<String> reported = List.of();
  private String reportsServer = "";
  private volatile List<StoreWarning> warnings = List.of();

  /**
   * @param file empty if the counts need not outlast this object
   */
  DataLossWatch(Optional<TripsFile> file) {
    this.file = file;
    this.node = file.map(it -> it.owner().value()).orElseGet(() -> UUID.randomUUID().toString());
    this.trips = new AcknowledgedTrips(file.map(TripsFile::read).orElse(List.of()));
  }

  /** Returns the rule for one server that counts the trips which {@code replicas} accepts. */
  Acknowledgement counting(boolean isPartitioned, Acknowledgement replicas) {
    return new TripCounter(node, trips, isPartitioned, replicas);
  }

  /**
   * An elected master loses no trips, so then only the reports are read.
   *
   * @param mayRest whether to save the write of a check that follows no new trip. The warning about
   *     a later loss then names a longer period
   */
  void start(
      Servers servers,
      RedisScripts scripts,
      Lull lull,
      Duration interval,
      BooleanSupplier mayRest) {
    BooleanSupplier check =
        () -> {
          if (!servers.isElected()) {
            checkTrips(servers, scripts, mayRest.getAsBoolean());
          }
          updateWarning(servers, scripts);
          return !unreported.isEmpty();
        };
    lull.repeat(background, Task.DATA_LOSS, Duration.ZERO, interval, check);
  }

  CompletableFuture<Void> report(RedisScripts scripts, LostMessages loss) {
    var call = withReports(REPORT, List.of(loss.text())).with("only_count", true);
    return scripts
        .runWithRetries(call)
        .thenAccept(added -> {
          if (added.equals(1L)) {
            countAndLog(loss);
          }
        });
  }

  private synchronized void countAndLog(LostMessages loss) {
    lostMessages.add(loss.count());
    if (System.nanoTime() - nextLogNanos >= 0) {
      nextLogNanos = System.nanoTime() + Duration.ofMinutes(1).toNanos();
      LOG.log(
          Level.ERROR,
          "{0} Further losses within a minute are only shown by selaras doctor.",
          LostMessages.describe(List.of(loss)));
    }
  }

  long lostMessages() {
    return lostMessages.sum();
  }

  private static ScriptCall withReports(LuaScript script, List<String> reports) {
    return script.call().key("LOSSES", REPORTS).with("keep_ms", SHOWN).data("reports", reports);
  }

  List<StoreWarning> warnings() {
    return warnings;
  }

  long lostTrips() {
    return lostTrips.sum();
  }

  private void checkTrips(Servers servers, RedisScripts scripts, boolean mayRest) {
    save();
    List<Count> all = trips.counts();
    boolean onlyReads = mayRest && all.equals(checked);
    checked = all;
    Map<String, List<Count>> newest = new HashMap<>();
    all.stream()
        .collect(groupingBy(Count::shard))
        .forEach((shard, counts) ->
            unlessUnavailable(
                () -> keepNewest(newest, checkShard(servers, scripts, counts, onlyReads), counts)));
  }

  private void updateWarning(Servers servers, RedisScripts scripts) {
    boolean hasNews = !unreported.isEmpty();
    unlessUnavailable(() -> Polling.run(() -> exchangeReports(servers, scripts)));
    if (hasNews) {
      save();
    }
    List<String> all = new ArrayList<>(reported);
    all.addAll(newReports());
    warnings = warningOf(all).stream().toList();
  }

  /** Returns the address of the master that has the shard. */
  private String checkShard(
      Servers servers, RedisScripts scripts, List<Count> counts, boolean onlyReads) {
    ScriptCall check =
        TripCounter.withKeys(CHECK, counts.getFirst().shard())
            .with("intact", node + "/intact")
            .with("only_reads", onlyReads)
            .data("now", System.currentTimeMillis())
            .data("counters", counts, count -> TripCounter.nameOf(node, count))
            .data("acknowledged", counts, Count::number);
    Object reply =
        onlyReads ? Polling.get(() -> scripts.runAndWait(check)) : scripts.runAndWait(check);
    List<Long> found = ((List<?>) reply).stream().map(Long.class::cast).toList();
    String server = servers.serverFor(check.keys()).address().toString();
    trips
        .compare(counts, found.subList(1, found.size()), found.getFirst())
        .ifPresent(loss -> noticed(server, loss));
    return server;
  }

  private void noticed(String server, DataLoss loss) {
    LOG.log(Level.ERROR, "Redis at {0}: {1}", server, loss.describe());
    lostTrips.add(loss.trips());
    Map<String, DataLoss> all = new LinkedHashMap<>(unreported);
    all.merge(server, loss, DataLoss::plus);
    unreported = all;
  }

  /**
   * Forgets the older of two checked shards on one master, which cannot lose that one without the
   * other. Otherwise each start of the node could add a slot of a Redis Cluster to check.
   */
  private void keepNewest(Map<String, List<Count>> newest, String server, List<Count> counts) {
    newest.merge(
        server,
        counts,
        (one, other) -> {
          boolean isOneNewer = latestMillis(one) > latestMillis(other);
          trips.forget(isOneNewer ? other : one);
          return isOneNewer ? one : other;
        });
  }

  private static long latestMillis(List<Count> counts) {
    return counts.stream().mapToLong(Count::atMillis).max().orElseThrow();
  }

  private void exchangeReports(Servers servers, RedisScripts scripts) {
    LuaScript script = unreported.isEmpty() ? READ_REPORTS : REPORT;
    ScriptCall call = withReports(script, newReports());
    reportsServer = servers.serverFor(call.keys()).address().toString();
    List<?> all = (List<?>) scripts.runAndWait(call);
    reported = all.stream().map(String.class::cast).toList();
    unreported = Map.of();
    reportId = UUID.randomUUID();
  }

  private List<String> newReports() {
    List<String> reports = new ArrayList<>();
    unreported.forEach((server, loss) ->
        reports.add(
            loss.trips()
                + " "
                + loss.fromMillis()
                + " "
                + loss.untilMillis()
                + " "
                + server
                + " "
                + reportId));
    return reports;
  }

  /**
   * Returns the warning about all reports. It names the server of the latest lost trips, if any.
   */
  private Optional<StoreWarning> warningOf(List<String> texts) {
    List<Matcher> reports =
        texts.stream().map(REPORT_TEXT::matcher).filter(Matcher::matches).toList();
    List<LostMessages> messages =
        texts.stream().flatMap(it -> LostMessages.parse(it).stream()).toList();
    if (reports.isEmpty() && messages.isEmpty()) {
      return Optional.empty();
    }
    var text = new StringJoiner(" ");
    reports.stream()
        .map(DataLossWatch::lossIn)
        .reduce(DataLoss::plus)
        .ifPresent(loss -> text.add(loss.describe()));
    if (!messages.isEmpty()) {
      text.add(LostMessages.describe(messages));
    }
    text.add(
        "This warning ends after %d hours, or when you delete the key %s."
            .formatted(SHOWN.toHours(), REPORTS));
    String server = reports.isEmpty() ? reportsServer : reports.getLast().group(4);
    return Optional.of(new StoreWarning(Setting.DATA_LOSS, server, text.toString(), false));
  }

  private static DataLoss lossIn(Matcher report) {
    return new DataLoss(
        Long.parseLong(report.group(1)),
        Long.parseLong(report.group(2)),
        Long.parseLong(report.group(3)));
  }

  private static void unlessUnavailable(Runnable calls) {
    try {
      calls.run();
    } catch (StoreUnavailableException e) {
      LOG.log(Level.DEBUG, "Redis could not be checked for lost data", e);
    }
  }

  /** While a loss is unreported, the file keeps its higher counts, so a restart finds it again. */
  private void save() {
    List<Count> counts = trips.counts();
    if (unreported.isEmpty()) {
      file.ifPresent(it -> it.write(counts));
    }
  }

  @Override
  public void close() {
    background.close();
    save();
  }
}
