package selaras.failover.node;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import selaras.failover.Position;
import selaras.failover.rules.ClockVote;
import selaras.failover.rules.MasterRecord;
import selaras.failover.rules.Sighting;

/** Keeps the latest sighting of each server, and lets threads wait for news. Thread-safe. */
final class Lookout implements AutoCloseable {
  private final ServerAccess access;
  private final Duration silence;
  private final long origin = System.nanoTime();
  private final Map<String, ServerWatch> watches = new ConcurrentHashMap<>();
  private final Map<String, Sighting> sightings = new ConcurrentHashMap<>();
  private final ClockVote clock = new ClockVote(this::now);
  private volatile MasterRecord watched = MasterRecord.EMPTY;
  private final LongAdder roundTrips = new LongAdder();
  private volatile boolean isCalm;
  private volatile boolean steers;
  private long news;
  private boolean isClosed;

  Lookout(ServerAccess access, Duration silence) {
    this.access = access;
    this.silence = silence;
  }

  /** Returns the nanoseconds since this object was made. */
  long now() {
    return System.nanoTime() - origin;
  }

  ClockVote clock() {
    return clock;
  }

  /** Watches the servers of a record, and no others. */
  synchronized void watch(MasterRecord record) {
    watched = record;
    Set<String> servers = new HashSet<>(record.servers().values());
    servers.addAll(record.voters().keySet());
    for (String server : Set.copyOf(watches.keySet())) {
      if (!servers.remove(server)) {
        watches.remove(server).close();
        sightings.remove(server);
      }
    }
    if (!isClosed) {
      servers.forEach(this::startWatch);
    }
  }

  private void startWatch(String server) {
    var watch = new ServerWatch(server, access, silence, this);
    watches.put(server, watch);
    watch.start();
  }

  /** Sets whether this node has seen nothing that needs steering, and whether it would steer. */
  void setCalm(boolean isCalm, boolean steers) {
    this.steers = steers;
    this.isCalm = isCalm;
  }

  boolean steers() {
    return steers;
  }

  boolean isCalm() {
    return isCalm;
  }

  /** Counts a round trip that relies on the sightings. */
  void countRoundTrip() {
    roundTrips.increment();
  }

  long roundTrips() {
    return roundTrips.sum();
  }

  Position floorOf(String server) {
    return watched.floorOf(server);
  }

  synchronized void sighted(String server, Sighting sighting) {
    if (watches.containsKey(server)) {
      sightings.put(server, sighting);
      announce();
    }
  }

  /**
   * Returns the latest sightings. If two addresses lead to one process, only one of them counts,
   * the master's if it is one of them.
   */
  Map<String, Sighting> sightings(MasterRecord record) {
    Map<String, Sighting> all = new HashMap<>(sightings);
    all.replaceAll((server, sighting) ->
        sighting instanceof Sighting.Answered answer ? current(server, answer) : sighting);
    Set<String> runs = new HashSet<>();
    Comparator<String> byRank =
        Comparator.<String, Boolean>comparing(server -> !server.equals(record.master()))
            .thenComparing(server -> !record.voters().containsKey(server))
            .thenComparing(Comparator.naturalOrder());
    for (String server : all.keySet().stream().sorted(byRank).toList()) {
      if (all.get(server) instanceof Sighting.Answered answer && !runs.add(answer.state().run())) {
        all.put(
            server,
            new Sighting.Failed(
                "its address leads to another node's Redis", Sighting.Absence.LOST));
      }
    }
    return all;
  }

  private Sighting current(String server, Sighting.Answered answer) {
    ServerWatch watch = watches.get(server);
    return watch != null && watch.isOverdue()
        ? new Sighting.Failed("it does not answer", Sighting.Absence.BRIEF)
        : answer.withClockAhead(clock.aheadMillis(server));
  }

  boolean isAnyLinkSilent() {
    return watches.values().stream().anyMatch(ServerWatch::isLinkSilent);
  }

  boolean isRefusedBy(String server) {
    return Optional.ofNullable(watches.get(server)).filter(ServerWatch::isRefused).isPresent();
  }

  void probeSoon() {
    watches.values().forEach(ServerWatch::probeSoon);
  }

  void probeSoon(String server) {
    Optional.ofNullable(watches.get(server)).ifPresent(ServerWatch::probeSoon);
  }

  /**
   * Has the next probe use a new connection. A leader that cannot open one would otherwise seem to
   * reach the server, and no follower would relieve it.
   */
  void reconnect(String server) {
    Optional.ofNullable(watches.get(server)).ifPresent(ServerWatch::reconnect);
  }

  /** Has those servers probed soon that answer, and have not been seen to reach a position. */
  void probeBehind(Position position) {
    sightings.forEach((server, sighting) -> {
      if (sighting instanceof Sighting.Answered answer
          && answer.state().position().isBefore(position)) {
        probeSoon(server);
      }
    });
  }

  /** Wakes the threads that wait for news. */
  synchronized void announce() {
    news++;
    notifyAll();
  }

  /** Returns a number that rises with each sighting and each {@link #announce}. */
  synchronized long news() {
    return news;
  }

  /** Blocks until {@link #news} is no longer the given number, or until the deadline. */
  synchronized void awaitNews(long known, long deadline) throws InterruptedException {
    while (news == known && now() < deadline) {
      TimeUnit.NANOSECONDS.timedWait(this, deadline - now());
    }
  }

  /** Blocks until the condition holds or the deadline has passed, and returns whether it holds. */
  boolean await(BooleanSupplier condition, long deadline) {
    try {
      for (long known = news(); !condition.getAsBoolean(); known = news()) {
        if (now() >= deadline) {
          return false;
        }
        awaitNews(known, deadline);
      }
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    watches.values().forEach(ServerWatch::close);
  }
}
