package selaras.client.memory;

import com.google.gson.JsonObject;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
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
      job.join()
          .map(this::letterOfLastStep)
          .orElseGet(() -> letterOf(name))
          .ifPresent(it -> discard(it, now));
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

  /**
   * Cancels a job for a user, and returns it. It takes its latest run with it, which is then
   * returned.
   */
  JobRecord cancel(String queue, JobRecord job, long now) {
    queues.cancelJob(queue, job, EndCause.REQUESTED, now);
    if (job.join().isEmpty()) {
      withdraw(queue, job, now);
    } else if (job.hasEnded() && job.join().get().isSealed()) {
      withdraw(job.join().get(), now);
    }
    return job.book
        .find(job.book.latestRun(job.id))
        .filter(latest -> !latest.equals(job))
        .map(latest -> cancel(queue, latest, now))
        .orElse(job);
  }

  private void withdraw(String queue, JobRecord job, long now) {
    Optional<Letter> letter = letterOf(new JobKey(queue, job.id));
    if (letter.map(it -> InMemoryJoin.isStep(it.message().content)).orElse(true)) {
      job.isWithdrawn = job.wasWithheld() || job.hasFailedOrExpired();
      letter.ifPresent(it -> discard(it, now));
    }
  }

  private void withdraw(InMemoryJoin join, long now) {
    join.ownStep()
        .filter(JobRecord::hasFailedOrExpired)
        .ifPresent(it -> cancel(join.name.queue(), it, now));
    letterOfLastStep(join).ifPresent(it -> discard(it, now));
    join.job.isWithdrawn = join.job.hasFailedOrExpired();
  }

  /** Returns whether rerunning this job means repairing a join. */
  boolean isRepair(JobKey name) {
    return queues.job(name).flatMap(this::failedJoinOf).isPresent();
  }

  private void check(JobKey name, JobRecord job) {
    Optional<JobKey> lost = withoutInput(name, job, new HashSet<>());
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
  private Optional<JobKey> withoutInput(JobKey name, JobRecord job, Set<JobKey> seen) {
    if (!seen.add(name)
        || !job.isUnsuccessful()
        || (letterOf(name).isPresent() && !job.isWithdrawn)) {
      return Optional.empty();
    }
    return failedJoinOf(job).map(it -> partWithoutInput(it, seen)).orElse(Optional.of(name));
  }

  private Optional<JobKey> partWithoutInput(InMemoryJoin join, Set<JobKey> seen) {
    return join.parts.after(0).stream()
        .filter(it -> it.isOpen() || it.hasFailed())
        .flatMap(part ->
            latestRunOf(part, join)
                .map(it -> withoutInput(new JobKey(part.name().queue(), it.id), it, seen))
                .orElse(Optional.of(part.name()))
                .stream())
        .findFirst();
  }

  /** Like a cluster, this recognizes the rerun of an expired part only by its first run. */
  private Optional<JobRecord> latestRunOf(Part part, InMemoryJoin join) {
    Predicate<JobRecord> isItsFirst = it -> it.equals(part.job()) || it.created < join.job.created;
    return queues
        .find(part.name().queue())
        .map(InMemoryQueue::jobs)
        .flatMap(book ->
            book.latestRunOf(
                part.job(), rerun -> book.firstRun(rerun.id).filter(isItsFirst).isPresent()));
  }

  /**
   * Returns the sealed, unsuccessful join that a job is, or whose last step it is. Leaves out one
   * that was cancelled, or whose step may have been.
   */
  private Optional<InMemoryJoin> failedJoinOf(JobRecord job) {
    return job.join()
        .or(() ->
            job.book.all().stream()
                .flatMap(it -> it.join().stream())
                .filter(it -> isLastStep(job, it))
                .findFirst())
        .filter(it -> it.isSealed() && it.job.isUnsuccessful() && !it.job.isCancelled())
        .filter(it ->
            it.terms.message().flatMap(MessageContent::jobId).isEmpty()
                || it.lastStep().isPresent()
                || letterOfLastStep(it).isPresent());
  }

  private static boolean isLastStep(JobRecord job, InMemoryJoin join) {
    boolean hasLetter =
        job.status().state().equals("failed")
            && job.sent().filter(StoredMessage::mayStillRun).isPresent();
    return (hasLetter || job.wasWithheld())
        && !job.isCancelled()
        && job.book.nextRun(join.job.id).isEmpty()
        && join.lastStep().equals(Optional.of(job));
  }

  private Optional<InMemoryJoin> repairableJoinOf(JobRecord job) {
    return failedJoinOf(job).filter(it -> partWithoutInput(it, new HashSet<>()).isEmpty());
  }

  private Optional<Letter> letterOf(JobKey name) {
    return queues
        .job(name)
        .filter(it -> it.status().state().equals("failed"))
        .flatMap(JobRecord::sent)
        .flatMap(it -> letterOf(name.queue(), it));
  }

  private Optional<Letter> letterOfLastStep(InMemoryJoin join) {
    return join.sent()
        .map(JobReruns::afterRedrives)
        .filter(it -> it.state == State.DEAD || it.movedTo.isPresent())
        .flatMap(it -> letterOf(join.name.queue(), it));
  }

  private static StoredMessage afterRedrives(StoredMessage message) {
    return message
        .successor
        .filter(any -> message.movedTo.isEmpty())
        .map(JobReruns::afterRedrives)
        .orElse(message);
  }

  private Optional<Letter> letterOf(String origin, StoredMessage failed) {
    return failed
        .movedTo
        .map(queue -> new Letter(queue, failed.successor.orElseThrow()))
        .or(() -> queues.find(origin).map(queue -> new Letter(queue, failed)))
        .filter(it ->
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
      discard(letter, now);
    }
  }

  private static void discard(Letter it, long now) {
    if (it.message().state == State.DEAD) {
      it.queue().states().remove(it.message(), EndCause.DELETED, now);
    } else if (it.message().state != State.LEASED) {
      it.queue().cancel(it.message(), EndCause.REQUESTED, now);
    }
  }

  /** Returns the message for the repair of a join, unless its last step was cancelled. */
  private Optional<MessageContent> renewLastStep(InMemoryJoin failed, long now) {
    JobBook book = failed.job.book;
    Optional<JobRecord> step = failed.lastStep();
    step.flatMap(it -> letterOf(new JobKey(failed.name.queue(), it.id)))
        .or(() -> letterOfLastStep(failed))
        .ifPresent(it -> discard(it, now));
    return failed
        .message()
        .filter(any -> step.filter(JobRecord::isCancelled).isEmpty())
        .map(it ->
            step.map(latest -> book.addRun(latest.id, it.lineage))
                .or(() -> it.jobId().map(id -> book.renew(id, it.lineage)))
                .map(it::asJob)
                .orElse(it));
  }

  private void repair(InMemoryJoin failed, long now) {
    var name = new JobKey(failed.name.queue(), failed.job.book.addRun(failed.job.id, ""));
    Optional<MessageContent> message = renewLastStep(failed, now);
    InMemoryJoin.Terms terms = failed.terms;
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
