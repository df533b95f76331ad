package selaras.client.memory;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The records of the jobs and joins of one queue, which they outlast. Not thread-safe. */
final class JobBook {
  private static final Pattern RERUN_ID = Pattern.compile("(\\{.+}.*)~rerun-(\\d{1,13})");
  private static final long AFTER_DELETION_MILLIS = 300_000;

  /** A record, and the time from which its retention counts. */
  private record Ended(JobRecord job, long since) {}

  private final Map<String, JobRecord> records = new LinkedHashMap<>();
  private final Deque<Ended> ended = new ArrayDeque<>();
  private long deleted = Long.MIN_VALUE;

  /** The rerun of a job, and the lineage of the message that it was made of. */
  private record NextRun(String id, String lineage) {}

  /** Both are kept as long as the record of the job or of its latest run. */
  private final Map<String, NextRun> nextRuns = new HashMap<>();

  private final Map<String, String> previousRuns = new HashMap<>();

  /** The first earlier run that had a message, by the id of a rerun. */
  private final Map<String, JobRecord> firstRuns = new HashMap<>();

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
    if (!records.containsKey(id)) {
      nextRuns.remove(id);
    }
    return records.computeIfAbsent(
        id, any -> new JobRecord(this, id, now, it -> ended.add(new Ended(it, it.ended()))));
  }

  Optional<String> previousRun(String id) {
    return Optional.ofNullable(previousRuns.get(id));
  }

  Optional<JobRecord> firstRun(String id) {
    return Optional.ofNullable(firstRuns.get(id));
  }

  Optional<String> nextRun(String id) {
    return Optional.ofNullable(nextRuns.get(id)).map(NextRun::id);
  }

  String latestRun(String id) {
    return nextRun(id).map(this::latestRun).orElse(id);
  }

  /**
   * Returns the latest run of one particular job, or empty if its id has gone to another.
   *
   * @param isItsRerun decides if the id has no record
   */
  Optional<JobRecord> latestRunOf(JobRecord job, Predicate<JobRecord> isItsRerun) {
    return find(latestRun(job.id))
        .filter(latest -> find(job.id).map(job::equals).orElseGet(() -> isItsRerun.test(latest)));
  }

  /** A cancelled final step counts too, since its dead letter must not run either. */
  boolean wasRerun(String id, MessageContent letter) {
    return nextRuns.containsKey(id)
        ? nextRuns.get(id).lineage().equals(letter.lineage)
        : find(id)
            .filter(it -> it.isWithdrawn && InMemoryJoin.isStep(letter))
            .flatMap(JobRecord::sent)
            .filter(it -> it.content.lineage.equals(letter.lineage))
            .isPresent();
  }

  /**
   * Returns the id for the rerun of a dead letter, linked unless its id has gone to another job.
   */
  String rerun(String id, MessageContent letter) {
    boolean isSameJob =
        find(id)
            .map(it ->
                it.sent().filter(its -> its.content.lineage.equals(letter.lineage)).isPresent())
            .orElse(true);
    return isSameJob && !nextRuns.containsKey(id) ? addRun(id, letter.lineage) : rerunId(id);
  }

  /** Links a job to a new id, which it returns. */
  String addRun(String id, String lineage) {
    String next = rerunId(id);
    nextRuns.put(id, new NextRun(next, lineage));
    previousRuns.put(next, id);
    firstRun(id)
        .or(() -> find(id).filter(it -> it.sent().isPresent()))
        .ifPresent(it -> firstRuns.put(next, it));
    return next;
  }

  /** Returns the id for the next run of a final step that has no record. */
  String renew(String id, String lineage) {
    return records.containsKey(id) || nextRuns.containsKey(id) ? rerunId(id) : addRun(id, lineage);
  }

  private String rerunId(String id) {
    Matcher rerun = RERUN_ID.matcher(id);
    String stem = rerun.matches() ? rerun.group(1) : id.matches("\\{.+}.*") ? id : "{" + id + "}";
    return LongStream.iterate(
            rerun.matches() ? Long.parseLong(rerun.group(2)) + 1 : 1, it -> it + 1)
        .mapToObj(it -> stem + "~rerun-" + it)
        .filter(it ->
            !records.containsKey(it) && !nextRuns.containsKey(it) && !previousRuns.containsKey(it))
        .findFirst()
        .orElseThrow();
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
    if (nextDue(retentionMillis) > now) {
      return;
    }
    while (nextDue(retentionMillis) <= now) {
      JobRecord job = ended.remove().job();
      if (job.join().filter(InMemoryJoin::isNeeded).isPresent()) {
        ended.add(new Ended(job, now));
      } else {
        records.remove(job.id, job);
      }
    }
    Stream.concat(nextRuns.keySet().stream(), previousRuns.keySet().stream())
        .filter(id -> find(id).or(() -> find(latestRun(id))).isEmpty())
        .toList()
        .forEach(id -> {
          nextRuns.remove(id);
          previousRuns.remove(id);
          firstRuns.remove(id);
        });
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
