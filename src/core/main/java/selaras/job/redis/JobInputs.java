package selaras.job.redis;

import static selaras.queue.redis.PartitionCalls.nameOf;
import static selaras.queue.redis.PartitionCalls.storedName;

import java.util.List;
import java.util.Optional;
import selaras.job.Job;
import selaras.job.JobName;
import selaras.queue.Message;
import selaras.queue.MessageId;
import selaras.queue.MessageOrigin;
import selaras.queue.Partition;
import selaras.queue.inspection.InspectedMessage;
import selaras.queue.inspection.MessageState;
import selaras.queue.redis.Described;
import selaras.queue.redis.PartitionCalls;
import selaras.store.redis.ScriptCall;

/**
 * Finds the input of a job: its message, its dead letter, or the copy in a dead-letter queue.
 * Thread-safe; calls block.
 */
public final class JobInputs {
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

  public JobInputs(PartitionCalls calls) {
    this.calls = calls;
  }

  /** Returns empty if the input is gone or the job is a join. A rerun takes the input with it. */
  public Optional<Input> find(Job job) {
    return MessageId.parse(job.run().messageId())
        .filter(any -> job.join().isEmpty())
        .flatMap(id -> read(job.name().queue(), id).or(() -> findCopy(job.name(), id)));
  }

  private Optional<Input> findCopy(JobName job, MessageId original) {
    ScriptCall call = RedisJobs.READ_LINKS.call().data("ids", List.of(storedName(job.id())));
    List<?> reply = (List<?>) calls.run(new Partition(job.queue(), original.partition()), call);
    List<?> links = (List<?>) reply.getFirst();
    String[] queueAndId = (links.isEmpty() ? "" : (String) links.get(3)).split(":", 2);
    return MessageId.parse(queueAndId[queueAndId.length - 1])
        .filter(id -> MessageOrigin.randomOf(id.random()).equals(original.random()))
        .flatMap(id -> read(nameOf(queueAndId[0]), id));
  }

  private Optional<Input> read(String queue, MessageId id) {
    var partition = new Partition(queue, id.partition());
    ScriptCall call = Described.call(1, 1).data("seqs", List.of(id.sequence()));
    return calls.describe(partition, call).rows().stream()
        .map(row -> new Input(partition, row.shown().message(), row.inspected()))
        .filter(it -> it.id().equals(id))
        .findFirst();
  }
}
