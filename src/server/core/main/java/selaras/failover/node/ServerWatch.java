package selaras.failover.node;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import selaras.failover.Position;
import selaras.failover.rules.Sighting;
import selaras.failover.rules.Sighting.Absence;

/**
 * Probes one server at an interval and on request, on a daemon thread. An idle node that has seen
 * nothing wrong mostly just pings, which notices a dead or silent server as soon. The leader's ping
 * also notices a write, a new role and a clock that has jumped.
 */
final class ServerWatch implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(ServerWatch.class.getName());
  private static final long INTERVAL_MILLIS = 200;

  /** The readings are then still less than a second apart, as the rules need them. */
  private static final int PINGS_MAX = 3;

  /** The periodic tasks of a node make fewer round trips than this between two readings. */
  private static final int IDLE_TRIPS = 8;

  /** The pause after a failed probe, however many calls ask for the next one. */
  private static final long FAILURE_PAUSE_MILLIS = 10;

  /**
   * A server is silent only if so many probes have failed in a row. A pause of this node, however
   * long, fails one at most.
   */
  private static final int FAILURES_MIN = 2;

  private final String server;
  private final ServerAccess access;
  private final Duration silence;
  private final Lookout lookout;
  private final Semaphore requests = new Semaphore(0);
  private final Thread thread;
  private final AtomicBoolean mustReconnect = new AtomicBoolean();
  private volatile boolean isClosed;

  /** When the open question was asked; in the far future if there is none. */
  private volatile long waitingSince = Long.MAX_VALUE;

  private volatile boolean isLinkSilent;
  private volatile boolean isRefused;
  private ServerAccess.Probe probe;
  private int failures;
  private long failingSince;
  private int pings;
  private long tripsAtReading;

  ServerWatch(String server, ServerAccess access, Duration silence, Lookout lookout) {
    this.server = server;
    this.access = access;
    this.silence = silence;
    this.lookout = lookout;
    this.thread = Thread.ofPlatform().daemon().name("redis-probe-" + server).unstarted(this::run);
  }

  void start() {
    thread.start();
  }

  /** Has a probe begin after this call, as soon as possible. Never blocks. */
  void probeSoon() {
    if (requests.availablePermits() == 0) {
      requests.release();
    }
  }

  void reconnect() {
    mustReconnect.set(true);
    probeSoon();
  }

  /** Returns whether the server is late with a reply, so that its latest state is outdated. */
  boolean isOverdue() {
    return lookout.now() - waitingSince > ServerAccess.timeoutWithin(silence).toNanos();
  }

  boolean isLinkSilent() {
    return isLinkSilent;
  }

  /** Returns whether the server's process has ended, which silence alone does not show. */
  boolean isRefused() {
    return isRefused;
  }

  private void run() {
    try {
      boolean isRequested = false;
      while (!isClosed) {
        isRequested |= requests.drainPermits() > 0;
        waitingSince = lookout.now();
        Optional<Sighting> sighting = sight(isRequested);
        waitingSince = Long.MAX_VALUE;
        sighting.ifPresent(it -> lookout.sighted(server, it));
        if (failures > 0) {
          Thread.sleep(FAILURE_PAUSE_MILLIS);
        }
        if (failures != 1) { // after a first failure, a new connection tells what has happened
          isRequested = requests.tryAcquire(INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
        }
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    } finally {
      disconnect();
    }
  }

  /** Returns empty after a ping that was answered. */
  private Optional<Sighting> sight(boolean isRequested) {
    long askedAt = lookout.now();
    Position floor = lookout.floorOf(server);
    if (mustReconnect.getAndSet(false)) {
      disconnect();
    }
    try {
      if (probe == null) {
        probe = access.probe(server);
      } else if (!isRequested && isPingEnough() && ping()) {
        pings++;
        return Optional.empty();
      }
      pings = 0;
      tripsAtReading = lookout.roundTrips();
      long sentAt = lookout.now();
      ServerAccess.Reading reading = probe.read();
      if (lookout.clock().read(server, reading.clockMillis(), sentAt)) {
        lookout.probeSoon();
      }
      failures = 0;
      isRefused = false;
      isLinkSilent = reading.isLinkSilent();
      return Optional.of(new Sighting.Answered(reading.state(), floor, askedAt, lookout.now(), 0));
    } catch (ServerAccess.UnreachableException e) {
      return Optional.of(failed(e.getMessage(), e.absence(), askedAt));
    } catch (RuntimeException | Error e) {
      LOG.log(failures == 0 ? Level.WARNING : Level.DEBUG, "a probe of " + server + " failed", e);
      return Optional.of(failed("its answer cannot be read", Absence.BRIEF, askedAt));
    }
  }

  /** Returns false if the server has to be read. */
  private boolean ping() {
    if (lookout.steers()) {
      return probe.isUnchanged();
    }
    probe.ping();
    return true;
  }

  private boolean isPingEnough() {
    return pings < PINGS_MAX
        && lookout.isCalm()
        && lookout.roundTrips() - tripsAtReading < IDLE_TRIPS;
  }

  private Sighting failed(String problem, Absence absence, long askedAt) {
    disconnect();
    isLinkSilent = false;
    isRefused = absence == Absence.LOST;
    if (failures++ == 0) {
      failingSince = askedAt;
    }
    boolean isSilent =
        failures >= FAILURES_MIN && lookout.now() - failingSince >= silence.toNanos();
    return new Sighting.Failed(
        problem, isSilent && absence == Absence.BRIEF ? Absence.LOST : absence);
  }

  private void disconnect() {
    lookout.clock().forget(server);
    if (probe != null) {
      probe.close();
      probe = null;
    }
  }

  @Override
  public void close() {
    isClosed = true;
    thread.interrupt();
  }
}
