package selaras.client.memory;

import java.util.Optional;
import selaras.client.memory.call.CallArguments;
import selaras.client.memory.call.Refusal;

/**
 * The definition of a queue. A queue that is used without a definition has the defaults. Partitions
 * only multiply the limits.
 *
 * @param retentionMillis zero if messages wait for ever
 */
record QueueTerms(
    boolean byKey,
    int deliveries,
    long dedupMillis,
    long messageBytes,
    long leaseMillis,
    long retentionMillis,
    TimeLimit timeLimit,
    Limits limits,
    Optional<String> deadLetterQueue,
    RetryDelays retry,
    boolean keepsGroups,
    boolean hasSingleConsumer,
    Jobs jobs) {
  private static final long HALF_A_DAY = 43_200_000;
  private static final long MOST_BYTES = 1_048_576;
  private static final long MOST_QUEUE_BYTES = 1L << 50;
  private static final int LARGE_BYTES = 16 << 20;
  static final QueueTerms DEFAULTS =
      new QueueTerms(
          false,
          5,
          300_000,
          MOST_BYTES,
          30_000,
          0,
          new TimeLimit(0),
          new Limits(2_000_000, 100_000, Long.MAX_VALUE),
          Optional.empty(),
          RetryDelays.DEFAULTS,
          true,
          false,
          new Jobs(86_400_000, 64 << 10, false));

  /** The limits of all messages with the dead letters, of the leased ones, and of all bytes. */
  record Limits(long depth, long inFlight, long bytes) {}

  /** How long a record outlasts its job, the largest result, and whether an id has a partition. */
  record Jobs(long retentionMillis, long resultBytes, boolean isPartitioned) {}

  /** How long an attempt may take, or zero for no limit. */
  record TimeLimit(long millis) {
    private static final long MIN_MILLIS = 100;
    private static final long GRACE_MILLIS = 500;

    static TimeLimit of(CallArguments call) {
      long millis = call.number("time_limit_ms", 0, 0, MessageContent.LONGEST_DELAY);
      if (millis > 0 && millis < MIN_MILLIS) {
        throw Refusal.badMember(
            "time_limit_ms", "must be at least " + MIN_MILLIS + ", or 0 for no limit");
      }
      return new TimeLimit(millis);
    }

    /** Returns when so many attempts, one after another, must have ended. */
    long deadline(long start, int attempts) {
      return millis == 0 ? Long.MAX_VALUE : start + attempts * millis + GRACE_MILLIS;
    }

    String error() {
      return "the time limit of " + millis + " ms was exceeded; the handler may still be running";
    }
  }

  static QueueTerms of(String queue, CallArguments call) {
    String ordering = call.optionalName("ordering").orElse("fifo");
    if (!ordering.equals("fifo") && !ordering.equals("key")) {
      throw Refusal.badMember("ordering", "must be one of [fifo, key]");
    }
    Optional<String> deadLetterQueue = call.optionalName("dead_letter_queue");
    if (deadLetterQueue.equals(Optional.of(queue))) {
      throw Refusal.badMember("dead_letter_queue", "must be another queue");
    }
    long partitions = count(call, "partitions", 1);
    if (call.flag("single_active_consumer") && partitions > 1) {
      throw Refusal.badMember("single_active_consumer", "needs a queue with one partition");
    }
    long bytes = call.number("depth_max_bytes", 0, 0, MOST_QUEUE_BYTES);
    return new QueueTerms(
        ordering.equals("key"),
        (int) count(call, "max_deliveries", DEFAULTS.deliveries),
        call.number("dedup_window_ms", DEFAULTS.dedupMillis, 1, HALF_A_DAY),
        call.number("message_max_bytes", MOST_BYTES, 1, LARGE_BYTES),
        call.number("visibility_ms", DEFAULTS.leaseMillis, 1, HALF_A_DAY),
        call.number("retention_ms", 0, 0, MessageContent.LONGEST_LIFE),
        TimeLimit.of(call),
        new Limits(
            partitions * count(call, "depth_max", DEFAULTS.limits.depth),
            partitions * count(call, "in_flight_max", DEFAULTS.limits.inFlight),
            bytes == 0 ? Long.MAX_VALUE : (long) ((double) partitions * bytes)),
        deadLetterQueue,
        RetryDelays.of(call),
        call.members().has("group_order")
            ? call.flag("group_order")
            : !call.members().has("ordering"),
        call.flag("single_active_consumer"),
        new Jobs(
            call.number(
                "job_retention_ms",
                DEFAULTS.jobs.retentionMillis,
                5_000,
                MessageContent.LONGEST_DELAY),
            call.number("result_max_bytes", DEFAULTS.jobs.resultBytes, 1, MOST_BYTES),
            partitions > 1));
  }

  boolean ordersOnlyGroups() {
    return keepsGroups && !byKey;
  }

  private static long count(CallArguments call, String member, long byDefault) {
    return call.number(member, byDefault, 1, Integer.MAX_VALUE);
  }
}
