package selaras.client.memory;

import java.util.LinkedHashMap;
import java.util.Map;
import selaras.job.Job;

/**
 * What both sides know of a job.
 *
 * @param sequence that of its message
 * @param ended zero while it is open
 */
record JobFacts(
    String id,
    long sequence,
    JobRecord.Status status,
    boolean isCancelRequested,
    long created,
    long ended) {
  static JobFacts of(JobRecord it) {
    return new JobFacts(
        it.id,
        Trial.sequenceOf(it.messageId()),
        it.status(),
        it.cancelMark().isPresent(),
        it.created,
        it.ended());
  }

  static JobFacts of(Job it) {
    return new JobFacts(
        it.name().id(),
        Trial.sequenceOf(it.run().messageId()),
        new JobRecord.Status(
            it.state().word(),
            it.status().reason(),
            it.status().value(),
            it.run().progress(),
            it.run().deliveries(),
            it.times().started()),
        it.run().isCancelRequested(),
        it.times().created(),
        it.times().ended());
  }

  /** Returns those of all jobs of a queue, by their ids. */
  static Map<String, JobFacts> allOf(InMemoryQueue model) {
    Map<String, JobFacts> all = new LinkedHashMap<>();
    model.jobs().all().forEach(it -> all.put(it.id, of(it)));
    return all;
  }
}
