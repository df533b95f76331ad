package selaras.job.redis;

import static selaras.queue.redis.PartitionCalls.nameOf;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import selaras.job.Job;
import selaras.job.JobName;
import selaras.job.JobState;
import selaras.job.JobStatus;
import selaras.job.JoinProgress;
import selaras.job.RerunLinks;
import selaras.queue.Partition;

/** Reads what {@code job/jobs.lua} tells of a job. */
public final class StoredJobs {
  private StoredJobs() {}

  /** Returns the job in a reply, or empty if that is an empty list. */
  public static Optional<Job> parse(Partition partition, Object reply) {
    List<?> values = (List<?>) reply;
    return values.isEmpty() ? Optional.empty() : Optional.of(job(partition, values));
  }

  /** Returns the jobs in a list of such replies. */
  public static List<Job> parseAll(Partition partition, Object replies) {
    return ((List<?>) replies).stream().map(it -> job(partition, (List<?>) it)).toList();
  }

  /** Returns the job that a link or the name of a part stands for. Both begin with the queue. */
  public static JobName nameIn(String stored) {
    return new JobName(
        nameOf(stored.substring(0, stored.indexOf(':'))),
        nameOf(stored.substring(stored.lastIndexOf(':') + 1)));
  }

  /** Returns the joins in the links of a job. */
  public static List<JobName> namesIn(String links) {
    return Stream.of(links.split(";")).filter(it -> !it.isEmpty()).map(StoredJobs::nameIn).toList();
  }

  private static Job job(Partition partition, List<?> it) {
    List<?> ofJoin = (List<?>) it.get(13);
    Optional<JoinProgress> join = ofJoin.isEmpty() ? Optional.empty() : Optional.of(join(ofJoin));
    String reason = text(it, 2);
    String value =
        join.filter(any -> text(it, 3).isEmpty())
            .map(its -> errorOf(its, reason, text(ofJoin, 9)))
            .orElse(reason.equals(JobStatus.DUPLICATE) ? nameOf(text(it, 3)) : text(it, 3));
    String message = join.isPresent() ? text(ofJoin, 11) : text(it, 5);
    boolean hasMessage = !message.isEmpty() && Character.isDigit(message.charAt(0));
    return new Job(
        new JobName(partition.queue(), nameOf(text(it, 0))),
        new JobStatus(JobState.of(text(it, 1)), reason, value),
        new Job.Run(
            hasMessage ? partition.index() + "-" + message : "",
            (int) number(it, 11),
            text(it, 4),
            number(it, 12) == 1),
        new Job.Times(number(it, 8), number(it, 9), number(it, 15), number(it, 10)),
        text(it, 6),
        namesIn(text(it, 7)),
        join,
        links(partition, it.get(14)));
  }

  /** Parses what {@code links.describe} returns. */
  static RerunLinks links(Partition partition, Object reply) {
    List<?> it = (List<?>) reply;
    return it.isEmpty()
        ? RerunLinks.NONE
        : new RerunLinks(
            nameOf(text(it, 0)),
            nameOf(text(it, 1)),
            nameOf(text(it, 2)),
            firstRun(partition, text(it, 3)));
  }

  private static Optional<RerunLinks.FirstRun> firstRun(Partition partition, String origin) {
    String[] it = origin.split(":", 4);
    return origin.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new RerunLinks.FirstRun(
                nameOf(it[0]),
                partition.index() + "-" + it[1],
                Long.parseLong(it[2]),
                namesIn(it[3])));
  }

  private static JoinProgress join(List<?> it) {
    return new JoinProgress(
        new JoinProgress.Counts(
            number(it, 0), number(it, 1), number(it, 2), number(it, 3), number(it, 4)),
        number(it, 7) == 1,
        number(it, 8) == 1,
        number(it, 5),
        number(it, 6),
        Optional.of(nameOf(text(it, 10))).filter(id -> !id.isEmpty()));
  }

  /** Explains the outcome of a join whose record has no error, like all that 0.7 has stored. */
  private static String errorOf(JoinProgress join, String reason, String culprit) {
    return switch (reason) {
      case "part_failed" -> "the part " + nameIn(culprit) + " did not succeed";
      case "deadline" -> "the part " + nameIn(culprit) + " was still open at the deadline";
      case "never_sealed" -> "the join was not sealed before its deadline";
      case "results_dropped" ->
          ("all %d parts succeeded, but the queue's Redis memory quota had no room for"
                  + " some of their results")
              .formatted(join.counts().parts());
      default -> "";
    };
  }

  private static String text(List<?> values, int place) {
    return (String) values.get(place);
  }

  private static long number(List<?> values, int place) {
    return (Long) values.get(place);
  }
}
