package selaras.async;

import static selaras.async.Cadence.REFRESH;
import static selaras.async.Cadence.SWEEP;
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
  LEASE_EXPIRY(wokenBy("a near deadline", 25), "ending lock leases and waits"),
  LEASE_LOOKAHEAD(wokenBy("a lock change", 250), "finding near lock deadlines"),
  ABANDONED_WAITS(every(1000), "removing lock waits without a caller"),
  NUMBERED_IDS(every(1000), "enabling numbered request IDs"),
  LOCK_MIRROR(setBy("lock.mirror.interval_ms"), "mirroring the locks in Redis"),

  // queues, topics and jobs
  NODE_HEARTBEAT(SWEEP, "announcing that this node is alive"),
  QUEUE_SWEEP(SWEEP.orChange(), "housekeeping of queues"),
  WAITING_CONSUMERS(setBy("queue.wait.poll_ms"), "polling for waiting consumers"),
  AWAITED_JOBS(wokenBy("a wait", 250), "polling for awaited jobs"),
  SCHEDULES(every(900).orChange(), "sending by schedule"),
  TOPIC_SWEEP(SWEEP.orChange(), "finding messages in topics"),
  DEAD_LETTERS(SWEEP.orChange(), "moving dead letters"),
  MESSAGE_MOVES(SWEEP.orChange(), "continuing message moves"),
  TRANSACTIONS(every(5000).orChange(), "completing abandoned transactions"),
  WEBHOOKS(SWEEP.orChange(), "following webhook changes"),
  WEBHOOK_LEASES(setBy("queue.webhook.lease_ms"), "extending leases during webhook calls"),
  TEMPORARIES(SWEEP.orChange(), "removing temporary queues and topics"),
  DELETED_QUEUES(SWEEP.orChange(), "expiring the jobs of deleted queues"),
  UNUSED_NAMES(every(60_000), "removing unused queues and topics"),
  RETIRED_QUEUES(SWEEP.orChange(), "restoring removed queues that are in use"),
  QUEUE_HISTORY(setBy("queue.history.interval_ms"), "sampling queues for charts"),

  // memory and pages
  MEMORY_CENSUS(every(1000), "measuring the memory accounts"),
  MESSAGE_COUNT(SWEEP, "counting all messages"),
  PRINCIPAL_SHARES(SWEEP, "counting the shares of principals"),
  CACHE_EVICTION(every(1000).orChange(), "evicting cached values"),
  OLD_FENCES(every(1000), "merging old fences"),
  KEY_EXPIRY(every(2000), "deleting expired keys"),
  DEEP_QUEUES(SWEEP.orChange(), "finding deep queues"),
  PAGING(wokenBy("a queue's growth", 5), "paging"),
  THIN_PAGES(SWEEP, "merging thin pages"),
  PAGE_UPKEEP(SWEEP, "copying, checking and deleting pages"),

  // Redis and disks
  CHANNEL_HEARTBEAT(setBy("cache.beat_ms", "queue.channel.beat_ms"), "checking subscriptions"),
  REDIS_CHECK(REFRESH, "checking Redis, and whether its data have changed"),
  DATA_LOSS(REFRESH.orChange(), "checking for lost data"),
  MASTER_REFRESH(REFRESH, "following Sentinel or Redis Cluster"),
  MASTER_SEARCH(wokenBy("a failed call", 50), "finding a new Sentinel or Cluster master"),
  OLD_LIBRARIES(every(60_000), "deleting old Lua libraries"),
  REDIS_DISK(every(5000), "checking the free space of Redis"),
  DISK_PROBE(every(250), "probing a disk"),
  DISK_PEAKS(every(250), "reading the sync peaks of Redis"),
  DISK_COMPARISON(every(1000), "comparing the members' disks"),
  DAMAGE_REPORTS(every(1000), "reading damage reports"),
  ROLLBACK_PAGES(every(1000), "keeping the pages of rolled-back data"),
  ROLLBACK_TOKENS(every(1000), "skipping rolled-back fencing tokens"),

  // the server
  FIRST_REQUEST(wokenBy("startup", 50), "warming up the API"),
  HTTPS_PORT(wokenBy("startup", 100), "opening the HTTPS port"),
  TLS_FILES(setBy("api.tls.reload_ms"), "reloading TLS files"),
  TOKENS(every(1000).orChange(), "exchanging token revocations"),
  TOKEN_FILE(every(1000), "noticing changed tokens and revocations"),
  WAITING_RIGHTS(every(500), "rechecking the rights of waiting calls"),
  HANGUPS(wokenBy("a waiting call", 50), "finding clients that have hung up"),
  BLOCKED_BATCHES(wokenBy("a batch", 50), "relieving blocked batches"),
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
