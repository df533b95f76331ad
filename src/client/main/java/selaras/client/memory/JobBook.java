package selaras.client.memory;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The records of the jobs and joins of one queue, which they outlast. Not thread-safe. */
final class JobBook {
  private static final long AFTER_DELETION_MILLIS = 300_000;

  /** A record, and the time from which its retention counts. */
  private record Ended(JobRecord job, long since) {}

  private final Map<String, JobRecord> records = new LinkedHashMap<>();
  private final Deque<Ended> ended = new ArrayDeque<>();
  private long deleted = Long.MIN_VALUE;

  Optional<JobRecord> find(String id) {
    return Optional.ofNullable(records.get(id));
  }

  Collection<JobRecord> all() {
    return records.values();
  }

  /** Returns the record that makes a new job with this id a duplicate. */
  Optional<JobRecord> twin(String id) {
    return find(id).filter(it -> !it.hasEnded() || !(it.wasThrownAway() || it.ended() <= deleted));
  }

  /** Returns the open record with an id. If there is none, a new one replaces any ended one. */
  JobRecord open(String id, long now) {
    find(id).filter(JobRecord::hasEnded).ifPresent(it -> records.remove(id));
    return records.computeIfAbsent(
        id, any -> new JobRecord(id, now, it -> ended.add(new Ended(it, it.ended()))));
  }

  /** Ends the joins of a queue that is deleted. All records then stay only for some minutes. */
  void noteDeletion(long now) {
    deleted = now;
    for (JobRecord job : List.copyOf(all())) {
      job.join().filter(any -> !job.hasEnded()).ifPresent(it -> it.endWithQueue(now));
    }
  }

  /** Removes the records whose time is over. */
  void forget(long retentionMillis, long now) {
    while (nextDue(retentionMillis) <= now) {
      JobRecord job = ended.remove().job();
      if (job.join().filter(InMemoryJoin::isNeeded).isPresent()) {
        ended.add(new Ended(job, now));
      } else {
        records.remove(job.id, job);
      }
    }
  }

  /** Returns the time at which the next record is to be removed. */
  long nextDue(long retentionMillis) {
    if (ended.isEmpty()) {
      return Long.MAX_VALUE;
    }
    long since = ended.element().since();
    return Math.min(
        since + retentionMillis,
        since <= deleted ? deleted + AFTER_DELETION_MILLIS : Long.MAX_VALUE);
  }
}
