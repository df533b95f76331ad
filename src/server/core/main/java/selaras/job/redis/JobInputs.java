package selaras.job.redis;

import static selaras.queue.redis.PartitionCalls.nameOf;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import selaras.job.Job;
import selaras.queue.Message;
import selaras.queue.MessageId;
import selaras.queue.Partition;
import selaras.queue.inspection.InspectedMessage;
import selaras.queue.inspection.MessageState;
import selaras.queue.move.redis.JobHead;
import selaras.queue.redis.Described;
import selaras.queue.redis.PartitionCalls;
import selaras.store.redis.ScriptCall;

/**
 * Finds the input of a job: its message, its dead letter, or the copy in a dead-letter queue.
 * Thread-safe; calls block.
 */
public final class JobInputs {
  private static final int BYTES_AT_ONCE = 256 << 10;

  private final PartitionCalls calls;

  /** A job's message, and the partition that has it now. */
  public record Input(Partition partition, Message message, InspectedMessage inspected) {
    public MessageId id() {
      return MessageId.parse(message.id()).orElseThrow();
    }

    public boolean isDeadLetter() {
      return inspected.state() == MessageState.DEAD;
    }
  }

  /** A job and its input, which is empty if it is gone or the job is a join. */
  public record Found(Job job, JobHead head, Optional<Input> input) {}

  /** Where a message may be. */
  public record Location(String queue, MessageId id) {
    /** Parses {@code <queue>:<message id>}, or an empty text. */
    public static Optional<Location> parse(String stored) {
      String[] words = stored.split(":", 2);
      return MessageId.parse(words[words.length - 1]).map(id -> new Location(nameOf(words[0]), id));
    }

    Partition partition() {
      return new Partition(queue, id.partition());
    }
  }

  public JobInputs(PartitionCalls calls) {
    this.calls = calls;
  }

  /** Returns empty if the input is gone or the job is a join. A rerun takes the input with it. */
  public Optional<Input> find(Job job) {
    return originalOf(job).flatMap(it -> findFirst(it.partition(), List.of(job)).getFirst().input);
  }

  public Optional<Input> read(Location location) {
    return readSome(Stream.of(location)).get(location);
  }

  /**
   * Looks up the first of some jobs of a partition, and as many further ones as fit into a batch.
   */
  public List<Found> findFirst(Partition home, List<Job> all) {
    var originals = readSome(all.stream().flatMap(it -> originalOf(it).stream()));
    List<Job> jobs =
        all.stream()
            .takeWhile(it -> originalOf(it).map(originals::containsKey).orElse(true))
            .toList();
    // only now, since a move notes the copy before it removes the original
    List<JobHead> heads = calls.jobHeads(home, jobs.stream().map(it -> it.name().id()).toList());
    List<Found> found =
        IntStream.range(0, jobs.size())
            .mapToObj(i ->
                new Found(
                    jobs.get(i), heads.get(i), originalOf(jobs.get(i)).flatMap(originals::get)))
            .toList();
    var copies = readSome(found.stream().flatMap(it -> copyOf(it).stream()));
    return found.stream()
        .takeWhile(it -> copyOf(it).map(copies::containsKey).orElse(true))
        .map(it -> copyOf(it).map(copy -> new Found(it.job, it.head, copies.get(copy))).orElse(it))
        .toList();
  }

  private static Optional<Location> originalOf(Job job) {
    return MessageId.parse(job.run().messageId())
        .filter(any -> job.join().isEmpty())
        .map(id -> new Location(job.name().queue(), id));
  }

  private static Optional<Location> copyOf(Found it) {
    return Location.parse(it.head.notes().moved())
        .filter(copy -> it.input.isEmpty() && it.job.hasMessage(copy.id.toString()));
  }

  /** The map lacks the locations that did not fit into the batch of their partition. */
  private Map<Location, Optional<Input>> readSome(Stream<Location> locations) {
    Map<Location, Optional<Input>> read = new HashMap<>();
    locations
        .collect(Collectors.groupingBy(Location::partition))
        .forEach((partition, its) -> {
          ScriptCall call =
              Described.call(its.size(), BYTES_AT_ONCE).data("seqs", its, it -> it.id.sequence());
          Described reply = calls.describe(partition, call);
          its.subList(0, reply.looked()).forEach(it -> read.put(it, Optional.empty()));
          for (Described.Row row : reply.rows()) {
            var input = new Input(partition, row.shown().message(), row.inspected());
            read.replace(new Location(partition.queue(), input.id()), Optional.of(input));
          }
        });
    return read;
  }
}
