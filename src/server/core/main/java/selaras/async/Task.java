package selaras.async;

import static selaras.async.Cadence.every;
import static selaras.async.Cadence.setBy;
import static selaras.async.Cadence.wokenBy;

import java.time.Duration;
import java.util.Locale;

/**
 * The table of a node's periodic work, with pauses in milliseconds. {@link Background} runs it, and
 * {@code docs/internals/background.md} describes it.
 */
public enum Task {
  // Raft and Redis failover
  LEADER_WATCH(every(400), "watching the leader's heartbeats"),
  LEADER_CHECK(wokenBy("silence or a write", 50), "deciding on elections and handovers"),
  VOTE_CONNECTIONS(every(1000), "keeping connections open for votes"),
  COMMAND_TIMEOUTS(wokenBy("a command", 50), "timing out Raft commands"),
  SYNC_MARK(wokenBy("a log entry", 25), "writing the sync mark"),
  LOG_WATCH(every(2000), "noticing a Raft log that stays behind"),
  LOG_AUDIT(wokenBy("a doubt", 50), "comparing the Raft logs"),
  SCRUB_SCHEDULE(every(30_000), "scheduling the check of the Raft files"),
  RAFT_SCRUB(wokenBy("its schedule or a follower", 500), "checking the Raft files"),

  // locks
  LEASE_EXPIRY(wokenBy("a deadline", 25), "ending lock leases and waits"),

  // queues and topics
  QUEUE_SWEEP(setBy("queue.sweep_ms"), "housekeeping of queues"),

  // the node
  EVENT_JOURNAL(every(1000), "recording cluster events");

  private final long millis;
  private final String cadence;
  private final String purpose;

  Task(Cadence cadence, String purpose) {
    this.millis = cadence.millis();
    this.cadence = cadence.text();
    this.purpose = purpose;
  }

  /** Returns the pause between two rounds, unless a setting determines it. */
  public Duration pause() {
    if (millis == 0) {
      throw new IllegalStateException(this + " needs its pause from " + cadence);
    }
    return Duration.ofMillis(millis);
  }

  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  public String cadence() {
    return cadence;
  }

  public String purpose() {
    return purpose;
  }
}
