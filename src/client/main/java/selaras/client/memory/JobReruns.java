package selaras.client.memory;

import com.google.gson.JsonObject;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import selaras.client.memory.InMemoryParts.Part;
import selaras.client.memory.StoredMessage.State;
import selaras.client.memory.call.Refusal;
import selaras.client.memory.call.Reply;
import selaras.content.RerunIds;

/**
 * Reruns jobs and repairs joins. Unlike a cluster, it builds a repair at once, even in full queues.
 * Not thread-safe.
 */
final class JobReruns {
  private final QueueCalls queues;
  private final JoinCalls joins;

  /** A failed job's input, and the queue that has it. */
  private record Letter(InMemoryQueue queue, StoredMessage message) {}

  JobReruns(QueueCalls queues, JoinCalls joins) {
    this.queues = queues;
    this.joins = joins;
  }

  JobKey latestRun(JobKey name) {
    return queues
        .find(name.queue())
        .map(it -> new JobKey(name.queue(), it.jobs().latestRun(name.id())))
        .orElse(name);
  }

  Reply rerun(JobKey name, long now) {
    JobRecord job = queues.job(name).orElseThrow(() -> Refusal.notFound("no such job"));
    boolean isDuplicate = job.book.nextRun(job.id).isPresent();
    if (isDuplicate) {
      discardLetter(name, now);
    } else if (!job.isUnsuccessful()) {
      throw new Refusal(409, "job not failed", "the job's state is " + job.status().state());
    } else {
      check(name, job);
      start(name, job, now);
    }
    JsonObject body = new JobKey(name.queue(), job.book.nextRun(job.id).orElseThrow()).json();
    body.addProperty("rerun_of", job.id);
    if (isDuplicate) {
      body.addProperty("duplicate", true);
    }
    return Reply.success(body);
  }

  private void check(JobKey name, JobRecord job) {
    Optional<JobKey> lost = withoutInput(name, new HashSet<>());
    if (lost.isPresent()) {
      throw new Refusal(
          409, "input gone", "the job " + lost.get() + " cannot be rerun: its input is gone");
    }
    InMemoryQueue queue = queues.named(name.queue());
    if (repairableJoinOf(job).isEmpty() && !letterOf(name).orElseThrow().queue().equals(queue)) {
      queue.requireRoom(1);
    }
  }

  /** Returns the job that keeps this one from being rerun, which may be itself. */
  private Optional<JobKey> withoutInput(JobKey asked, Set<JobKey> seen) {
    JobKey name = latestRun(asked);
    Optional<JobRecord> job = queues.find(name.queue()).flatMap(it -> it.jobs().find(name.id()));
    if (!seen.add(name)
        || job.filter(it -> !it.isUnsuccessful()).isPresent()
        || letterOf(name).isPresent()) {
      return Optional.empty();
    }
    return job.flatMap(JobReruns::failedJoinOf)
        .map(it -> partWithoutInput(it, seen))
        .orElse(Optional.of(name));
  }

  private Optional<JobKey> partWithoutInput(InMemoryJoin join, Set<JobKey> seen) {
    return join.parts.after(0).stream()
        .filter(it -> it.isOpen() || it.hasFailed())
        .flatMap(it -> withoutInput(it.name(), seen).stream())
        .findFirst();
  }

  /** Returns the sealed, unsuccessful join that a job is, or whose last step it is. */
  private static Optional<InMemoryJoin> failedJoinOf(JobRecord job) {
    return job.join()
        .or(
            () ->
                job.book.all().stream()
                    .flatMap(it -> it.join().stream())
                    .filter(it -> isLastStep(job, it))
                    .findFirst())
        .filter(it -> it.isSealed() && it.job.isUnsuccessful());
  }

  private static boolean isLastStep(JobRecord job, InMemoryJoin join) {
    boolean hasLetter =
        job.status().state().equals("failed")
            && job.sent().filter(StoredMessage::mayStillRun).isPresent();
    return (hasLetter || job.status().reason().equals("join_failed"))
        && job.book.nextRun(join.job.id).isEmpty()
        && lastStepOf(join).equals(Optional.of(job.id));
  }

  private static Optional<String> lastStepOf(InMemoryJoin join) {
    return join.terms.message().flatMap(MessageContent::jobId).map(join.job.book::latestRun);
  }

  private Optional<InMemoryJoin> repairableJoinOf(JobRecord job) {
    return failedJoinOf(job).filter(it -> partWithoutInput(it, new HashSet<>()).isEmpty());
  }

  private Optional<Letter> letterOf(JobKey name) {
    return queues
        .job(name)
        .filter(it -> it.status().state().equals("failed"))
        .flatMap(JobRecord::sent)
        .flatMap(
            it ->
                it.movedTo
                    .map(queue -> new Letter(queue, it.successor.orElseThrow()))
                    .or(() -> queues.find(name.queue()).map(queue -> new Letter(queue, it))))
        .filter(
            it ->
                it.queue().states().withId(it.message().id).isPresent()
                    || it.queue().states().in(State.DEAD).contains(it.message()));
  }

  private void start(JobKey name, JobRecord job, long now) {
    Optional<InMemoryJoin> join = repairableJoinOf(job);
    if (join.isPresent()) {
      repair(join.get(), now);
      return;
    }
    Letter letter = letterOf(name).orElseThrow();
    InMemoryQueue queue = queues.named(name.queue());
    if (letter.queue().equals(queue)) {
      queue.redrive(letter.message()::equals, now);
    } else {
      letter.message().successor =
          queue.takeBack(letter.message().content.revivedAtOrigin(), Optional.of(job.id), now);
      discardLetter(name, now);
    }
  }

  private void discardLetter(JobKey name, long now) {
    letterOf(name)
        .ifPresent(
            it -> {
              if (it.message().state == State.DEAD) {
                it.queue().states().remove(it.message(), EndCause.DELETED, now);
              } else if (it.message().state != State.LEASED) {
                it.queue().cancel(it.message(), EndCause.REQUESTED, now);
              }
            });
  }

  private void repair(InMemoryJoin failed, long now) {
    JobBook book = failed.job.book;
    String queue = failed.name.queue();
    var name = new JobKey(queue, book.addRun(failed.job.id, ""));
    Optional<String> lastStep = lastStepOf(failed);
    lastStep.ifPresent(id -> discardLetter(new JobKey(queue, id), now));
    InMemoryJoin.Terms terms = failed.terms;
    Optional<MessageContent> message =
        terms
            .message()
            .map(it -> lastStep.map(id -> it.asJob(book.addRun(id, it.lineage))).orElse(it));
    long deadline = now + terms.deadline() - failed.job.created;
    InMemoryJoin join =
        joins.open(
            name,
            new InMemoryJoin.Terms(message, deadline, terms.failsFast(), terms.onlyOnSuccess()),
            now);
    failed.parts.after(0).forEach(it -> takeOver(it, join, now));
    for (Part part : failed.parts.after(0)) {
      JobKey its = part.name();
      join.parts.addFormerName(new JobKey(its.queue(), RerunIds.stem(its.id())), its);
    }
    join.seal(now);
  }

  private void takeOver(Part part, InMemoryJoin join, long now) {
    boolean isKept = part.job().status().hasSucceeded();
    JobKey latest = latestRun(part.name());
    queues
        .job(latest)
        .filter(it -> !isKept && it.isUnsuccessful())
        .ifPresent(it -> start(latest, it, now));
    JobKey name = isKept ? part.name() : latestRun(latest);
    if (join.parts.find(name).isEmpty()) {
      join.add(name, isKept ? part.job() : queues.job(name).orElseThrow(), now);
    }
    join.parts.addFormerName(part.name(), name);
  }
}
