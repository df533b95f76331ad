package selaras.client.memory;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import selaras.client.memory.StoredMessage.State;
import selaras.client.memory.call.Refusal;

/** The record of a job or a join. A text that it does not have is empty. Not thread-safe. */
final class JobRecord {
  private static final int MOST_JOINS = 100;
  private static final Set<String> THROWN_AWAY =
      Set.of("purged", "deleted", "dropped", "join_ended");

  /**
   * What is known of a job at one moment.
   *
   * @param value the result as JSON if it has succeeded, and else its latest error
   * @param started the time of its first delivery, if it has any
   */
  record Status(
      String state, String reason, String value, String progress, int deliveries, long started) {
    static Status undelivered(EndCause cause, String error) {
      return new Status(cause.state(), cause.reason(), error, "", 0, 0);
    }

    /** Returns whether the job has joined another one, whose ID is then its value. */
    boolean isDuplicate() {
      return reason.equals(EndCause.DUPLICATE.reason());
    }

    boolean hasSucceeded() {
      return state.equals(EndCause.DONE.state());
    }
  }

  final JobBook book;
  final String id;
  final long created;

  /** Whether a user has cancelled this join or final step after it had ended. */
  boolean isWithdrawn;

  private final Consumer<JobRecord> onEnd;
  private final List<InMemoryJoin> partOf = new ArrayList<>();
  private Optional<InMemoryJoin> join = Optional.empty();
  private Optional<StoredMessage> message = Optional.empty();
  private Optional<InMemoryJoin> adoptedBy = Optional.empty();
  private Optional<StoredMessage> sent = Optional.empty();
  private Optional<Status> outcome = Optional.empty();
  private long ended;
  private String progress = "";
  private Optional<String> checkpoint = Optional.empty();
  private Optional<EndCause> cancelMark = Optional.empty();

  JobRecord(JobBook book, String id, long now, Consumer<JobRecord> onEnd) {
    this.book = book;
    this.id = id;
    this.created = now;
    this.onEnd = onEnd;
  }

  /** Makes this the record of a join. */
  void standFor(InMemoryJoin its) {
    join = Optional.of(its);
  }

  Optional<InMemoryJoin> join() {
    return join;
  }

  /** Makes an open job tell a join of its end. */
  void addTo(InMemoryJoin waiting) {
    if (partOf.size() >= MOST_JOINS) {
      throw Refusal.badMember("job_id", "is a part of " + MOST_JOINS + " open joins already");
    }
    partOf.add(waiting);
  }

  /** Protects a part that a join has submitted again from the cancellation of its earlier joins. */
  void adopt(InMemoryJoin later) {
    adoptedBy = Optional.of(later);
    if (cancelMark.equals(Optional.of(EndCause.JOIN_ENDED)) && message.isPresent()) {
      cancelMark = Optional.empty();
      message.get().excused++;
    }
  }

  boolean isCancelledWith(InMemoryJoin ending) {
    return adoptedBy.orElse(ending).equals(ending);
  }

  /** Returns whether it was removed unfinished, although nobody cancelled the job itself. */
  boolean wasThrownAway() {
    return join.isEmpty() && THROWN_AWAY.contains(status().reason());
  }

  /** Returns the joins that wait for it. */
  List<InMemoryJoin> partOf() {
    return partOf;
  }

  void attach(StoredMessage its) {
    message = Optional.of(its);
    sent = message;
    its.job = Optional.of(this);
  }

  /** Returns its message, from when that is stored until the job ends. */
  Optional<StoredMessage> message() {
    return message;
  }

  String messageId() {
    return sent.map(it -> it.id).orElse("");
  }

  /** Returns its message even after the job has ended. */
  Optional<StoredMessage> sent() {
    return sent;
  }

  /** Returns whether it is a final step that was not sent because its join did not succeed. */
  boolean wasWithheld() {
    return status().reason().equals("join_failed");
  }

  /** Returns whether it was cancelled for any other reason than the failure of its join. */
  boolean isCancelled() {
    return isWithdrawn
        || cancelMark.isPresent()
        || (status().state().equals("cancelled") && !wasWithheld());
  }

  boolean hasFailedOrExpired() {
    return isUnsuccessful() && !status().state().equals("cancelled");
  }

  boolean isUnsuccessful() {
    return hasEnded() && !status().hasSucceeded();
  }

  boolean hasEnded() {
    return outcome.isPresent();
  }

  long ended() {
    return ended;
  }

  /** Returns why a running job is to be cancelled when it leaves its consumer. */
  Optional<EndCause> cancelMark() {
    return cancelMark;
  }

  void markForCancelling(EndCause cause) {
    cancelMark = cancelMark.or(() -> Optional.of(cause));
  }

  void setProgress(String json) {
    progress = json;
  }

  void setCheckpoint(String json) {
    checkpoint = Optional.of(json);
  }

  Optional<String> checkpoint() {
    return checkpoint;
  }

  Status status() {
    boolean isLeased = message.filter(it -> it.state == State.LEASED).isPresent();
    return outcome
        .or(() -> join.map(InMemoryJoin::openStatus))
        .orElseGet(() -> status(isLeased ? "running" : "waiting", "", error()));
  }

  private Status status(String state, String reason, String value) {
    int deliveries = message.map(it -> it.deliveries).orElse(0);
    long started = deliveries > 0 ? message.orElseThrow().firstDelivered : 0;
    return new Status(state, reason, value, progress, deliveries, started);
  }

  private String error() {
    return message.map(it -> it.error).orElse("");
  }

  void succeed(String result, long now) {
    end(status(EndCause.DONE.state(), "", result), now);
  }

  /** A job that ends with all others of its queue keeps nothing of its deliveries. */
  void end(EndCause cause, long now) {
    end(
        switch (cause) {
          case PURGED, QUEUE_DELETED -> Status.undelivered(cause, "");
          case DONE, AUTO_ACK -> status(cause.state(), cause.reason(), "");
          default -> status(cause.state(), cause.reason(), error());
        },
        now);
  }

  /** Writes the outcome. The message, which may live on as a dead letter, is then no job. */
  void end(Status last, long now) {
    outcome = Optional.of(last);
    ended = now;
    cancelMark = Optional.empty();
    message.ifPresent(it -> it.job = Optional.empty());
    message = Optional.empty();
    onEnd.accept(this);
    partOf.forEach(it -> it.partEnded(this, now));
    partOf.clear();
  }
}
