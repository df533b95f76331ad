package selaras.client.memory;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import selaras.client.memory.InMemoryParts.Part;
import selaras.client.memory.JobRecord.Status;

/**
 * A join. The end of a part only counts; {@link #settle} then ends the join and stores its message,
 * both or neither. Not thread-safe.
 */
final class InMemoryJoin {
  /** The number of the properties that tell its outcome. */
  static final int OUTCOME_PROPERTIES = 8;

  /** What its creator has asked for. */
  record Terms(
      Optional<MessageContent> message, long deadline, boolean failsFast, boolean onlyOnSuccess) {}

  final JobKey name;
  final Terms terms;
  final JobRecord job;
  final InMemoryParts parts = new InMemoryParts();

  private final InMemoryQueue queue;

  /** The job that its message will be. */
  private final Optional<JobRecord> held;

  /** Its outcome once that is decided, which waits for room for the message. */
  private Optional<Status> verdict = Optional.empty();

  private Optional<StoredMessage> sent = Optional.empty();
  private boolean isSealed;
  private boolean cancelsParts;
  private boolean isStepCancelled;
  private long changed;

  InMemoryJoin(JobKey name, Terms terms, InMemoryQueue queue, long now) {
    this.name = name;
    this.terms = terms;
    this.queue = queue;
    this.changed = now;
    this.job = queue.jobs().open(name.id(), now);
    this.held =
        terms.message().flatMap(MessageContent::jobId).map(it -> queue.jobs().open(it, now));
  }

  boolean isSealed() {
    return isSealed;
  }

  boolean isDecided() {
    return verdict.isPresent();
  }

  long changed() {
    return changed;
  }

  Optional<StoredMessage> sent() {
    return sent;
  }

  static boolean isStep(MessageContent message) {
    return message.properties().containsKey("selaras_join_id");
  }

  /** Returns its message, unless that is not a job and was cancelled. */
  Optional<MessageContent> message() {
    return terms.message().filter(any -> !isStepCancelled);
  }

  void noteCancelled(MessageContent step) {
    isStepCancelled |=
        held.isEmpty() && message().filter(it -> it.lineage.equals(step.lineage)).isPresent();
  }

  /** Returns the job that its message is, while that has a record. */
  Optional<JobRecord> ownStep() {
    return held.filter(it -> job.book.find(it.id).equals(held));
  }

  /** Returns the latest run of its last step, if that is a job and has a record. */
  Optional<JobRecord> lastStep() {
    return held.flatMap(step ->
        job.book.latestRunOf(
            step,
            rerun ->
                sent.isPresent()
                    && rerun
                        .sent()
                        .filter(it -> it.content.lineage.equals(sent.get().content.lineage))
                        .isPresent()));
  }

  String messageId() {
    return sent.map(it -> it.id).orElse("");
  }

  /** Returns whether its record has to stay, for the handler of its message. */
  boolean isNeeded() {
    return sent.filter(StoredMessage::mayStillRun).isPresent();
  }

  /** Returns whether a job is this join or its message, for which it would wait for ever. */
  boolean isItself(JobKey other) {
    return other.queue().equals(name.queue())
        && (other.id().equals(name.id())
            || held.filter(it -> it.id.equals(other.id())).isPresent());
  }

  /** Returns its status while it has not ended. */
  Status openStatus() {
    return verdict.isPresent()
        ? new Status("waiting", "target_full", "", "", 0, 0)
        : new Status("running", "", "", "", 0, 0);
  }

  /** Adds a job that is no part yet. It may have ended. */
  void add(JobKey partName, JobRecord part, long now) {
    if (part.hasEnded()) {
      parts.count(part);
    } else {
      part.addTo(this);
    }
    parts.add(partName, part);
    changed = now;
  }

  void partEnded(JobRecord part, long now) {
    parts.count(part);
    changed = now;
  }

  void seal(long now) {
    if (!isSealed && !isDecided()) {
      isSealed = true;
      changed = now;
      settle(now);
    }
  }

  void cancel(EndCause cause, long now) {
    if (!job.hasEnded() && job.cancelMark().isEmpty()) {
      job.markForCancelling(cause);
      verdict = Optional.of(Status.undelivered(cause, ""));
      cancelsParts = true;
      settle(now);
    }
  }

  /**
   * Cancels its open parts if that is due, and returns whether there were any. If that frees space
   * for its message, the message does not count them yet: a cluster reports their outcomes later.
   */
  boolean cancelParts(Consumer<Part> cancel, long now) {
    List<Part> open =
        cancelsParts
            ? parts.after(0).stream()
                .filter(it -> it.isOpen() && it.job().isCancelledWith(this))
                .toList()
            : List.of();
    cancelsParts = false;
    if (open.isEmpty()) {
      return false;
    }
    JsonObject counts = parts.counts();
    open.forEach(cancel);
    settle(counts, now);
    return true;
  }

  /** Ends it if it can, and returns whether it has done so now. */
  boolean settle(long now) {
    return settle(parts.counts(), now);
  }

  /** Does the same, and gives its message these counts. */
  boolean settle(JsonObject counts, long now) {
    if (!isDecided()) {
      verdict = decide(now);
      cancelsParts = isDecided() && terms.failsFast();
    }
    if (!isDecided() || job.hasEnded()) {
      return false;
    }
    Status outcome = verdict.orElseThrow();
    boolean isWanted =
        message().isPresent()
            && held.filter(JobRecord::hasEnded).isEmpty()
            && (outcome.hasSucceeded() || !terms.onlyOnSuccess());
    if (isWanted && queue.room() == 0) {
      return false;
    } else if (isWanted) {
      sent = terms.message().map(it -> queue.add(it.sentAt(now, properties(outcome, counts)), now));
    }
    end(outcome, EndCause.JOIN_FAILED, now);
    return true;
  }

  /** Ends it without its message, and lets its parts go on. */
  void endWithQueue(long now) {
    verdict = Optional.of(Status.undelivered(EndCause.QUEUE_DELETED, ""));
    end(verdict.orElseThrow(), EndCause.QUEUE_DELETED, now);
  }

  private void end(Status outcome, EndCause ofUnsent, long now) {
    job.end(outcome, now);
    held.filter(it -> sent.isEmpty() && !it.hasEnded())
        .ifPresent(it -> it.end(Status.undelivered(ofUnsent, errorOfLastStep(outcome)), now));
  }

  private String errorOfLastStep(Status outcome) {
    return Set.of("part_failed", "deadline").contains(outcome.reason())
        ? outcome.value()
        : "the join " + name.id() + " " + didNotSucceed(outcome);
  }

  private static String didNotSucceed(Status outcome) {
    return "did not succeed (" + outcome.state() + ", " + outcome.reason() + ")";
  }

  /** An error that already names an earlier step is passed on unchanged. */
  private static Optional<Status> blameFailed(Part part) {
    Status its = part.job().status();
    if (Set.of("join_failed", "part_failed").contains(its.reason())) {
      return Optional.of(Status.undelivered(EndCause.PART_FAILED, its.value()));
    }
    String error = its.value().isEmpty() ? "" : ": " + its.value();
    return blame(EndCause.PART_FAILED, part, didNotSucceed(its) + error);
  }

  private Optional<Status> decide(long now) {
    boolean isComplete = isSealed && parts.open() == 0;
    if (parts.hasFailure() && (terms.failsFast() || isComplete)) {
      return blameFailed(parts.first(Part::hasFailed));
    } else if (isComplete) {
      return Optional.of(Status.undelivered(EndCause.DONE, ""));
    } else if (now < terms.deadline()) {
      return Optional.empty();
    } else if (isSealed) {
      return blame(EndCause.DEADLINE, parts.first(Part::isOpen), "was still open at the deadline");
    }
    return Optional.of(
        Status.undelivered(EndCause.NEVER_SEALED, "the join was not sealed before its deadline"));
  }

  private static Optional<Status> blame(EndCause cause, Part part, String what) {
    return Optional.of(Status.undelivered(cause, "the part " + part.name() + " " + what));
  }

  private JsonObject properties(Status outcome, JsonObject counts) {
    JsonObject all = new JsonObject();
    all.addProperty("selaras_join_id", name.id());
    all.addProperty("selaras_join_state", outcome.state());
    if (!outcome.reason().isEmpty()) {
      all.addProperty("selaras_join_reason", outcome.reason());
    }
    counts.asMap().forEach((count, number) -> all.add("selaras_join_" + count, number));
    return all;
  }
}
