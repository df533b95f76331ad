package selaras.client.job;

import com.google.gson.JsonObject;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import selaras.client.exceptions.CallInterruptedException;
import selaras.client.exceptions.JobFailedException;
import selaras.client.exceptions.JobTimeoutException;
import selaras.client.exceptions.RefusedException;
import selaras.client.exceptions.UnavailableException;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.http.Backoff;
import selaras.client.http.Route;
import selaras.client.http.Target;
import selaras.client.local.ApplicationLoader;

/**
 * A job by its queue and its id, to await, read or cancel it. The handle has no state of the job:
 * each method asks the cluster. If that has no such job, or no longer has its record, they throw a
 * {@link RefusedException} with the status 404. Safe for use by many threads.
 *
 * <pre>{@code
 * Report report = selaras.submit("reports", july).result(Report.class, Duration.ofMinutes(1));
 * }</pre>
 */
public sealed class JobHandle permits JoinHandle {
  static final Submission BY_OUTBOX =
      () -> {
        throw new IllegalStateException("the outbox does not report duplicates");
      };

  final JobClient calls;
  private final String queue;
  private final String id;
  private final Submission submission;

  /** The sending of a job. */
  interface Submission {
    boolean isDuplicate();

    /** Returns whether the handle's ID may belong to a unique job that has joined another. */
    default boolean mayHaveJoined() {
      return this == BY_OUTBOX;
    }

    /** Sends the job now if it still waits in this process. */
    default void finish() {}
  }

  JobHandle(JobClient calls, String queue, String id, Submission submission) {
    this.calls = calls;
    this.queue = queue;
    this.id = id;
    this.submission = submission;
  }

  /** Returns the queue of the job. */
  public String queue() {
    return queue;
  }

  /** Returns the id by which {@code Selaras.job} finds the job in any process. */
  public String id() {
    return id;
  }

  /**
   * Returns whether the call that made this handle stored nothing, since the queue had a job with
   * this id or unique name. The handle is then that of the earlier job.
   *
   * @throws IllegalStateException if the job is in a transaction that is not known to be committed,
   *     or was submitted through an outbox
   */
  public boolean isDuplicate() {
    finishSubmission();
    return submission.isDuplicate();
  }

  /**
   * Looks up the job that does this one's work. That is the job itself, unless it is unique, was
   * submitted in a transaction or through an outbox, and has joined another. Such a handle keeps
   * its own {@link #id}, but otherwise acts on the other job. Blocks while the job is in an outbox.
   */
  public JobHandle joined() {
    return joinedHandle(callOnceStored(ApiCall.get(Route.JOB.of(queue, id)))).orElse(this);
  }

  static Optional<String> joinedIn(Answer answer) {
    return JobInfo.text(answer.body(), "duplicate_of");
  }

  private Optional<JobHandle> joinedHandle(Answer answer) {
    return joinedIn(answer).map(other -> calls.job(queue, other, () -> true));
  }

  /** Returns the present state of the job. */
  public JobInfo status() {
    return JobInfo.of(read());
  }

  /**
   * Blocks until the job has succeeded, and returns its result. The wait goes on at another node if
   * one fails, and ends when the client is closed.
   *
   * @param timeout the maximum time to wait; up to three seconds more if no node responds
   * @return null if the handler has returned nothing
   * @throws JobFailedException if the job has failed, was cancelled or has expired
   * @throws JobTimeoutException if the job has not ended in time
   */
  public <T> T result(Class<T> type, Duration timeout) {
    return result((Type) type, timeout);
  }

  /**
   * Returns a result of a generic type; see {@link #result(Class, Duration)}.
   *
   * @param type for example {@code new GenericType<List<Order>>() {}}
   */
  @SuppressWarnings("TypeParameterUnusedInFormals") // the caller names the type
  public <T> T result(Type type, Duration timeout) {
    Objects.requireNonNull(type, "type");
    return calls.result(toString(), awaitEnd(timeout), type);
  }

  /**
   * Does the same as {@link #result(Class, Duration)} without blocking. The future fails with what
   * that method throws. Cancelling it ends the wait, and not the job.
   */
  public <T> CompletableFuture<T> resultAsync(Class<T> type, Duration timeout) {
    return resultAsync((Type) type, timeout);
  }

  /** Does the same as {@link #resultAsync(Class, Duration)} for a result of a generic type. */
  public <T> CompletableFuture<T> resultAsync(Type type, Duration timeout) {
    Objects.requireNonNull(type, "type");
    CompletableFuture<Answer> wait = beginWait(timeout);
    Supplier<T> value =
        ApplicationLoader.ofCaller()
            .supplier(() -> calls.<T>result(toString(), ended(wait, timeout), type));
    CompletableFuture<T> result = new CompletableFuture<>();
    // not on the thread that reads all responses, since the callbacks of a program may block
    wait.whenComplete((answer, failure) ->
        result.completeAsync(value, calls.messaging.delayedTasks().executor()));
    result.whenComplete((any, failure) -> wait.cancel(true));
    return result;
  }

  /**
   * Blocks like {@link #result(Class, Duration)} until the job has ended, and returns its outcome,
   * whichever it is.
   *
   * @throws JobTimeoutException if the job has not ended in time
   */
  public JobInfo await(Duration timeout) {
    return JobInfo.of(awaitEnd(timeout));
  }

  /**
   * Cancels the job. One that waits ends now. The handler of one that runs is told within about a
   * second; the job is not delivered again, but still succeeds if its handler returns. Cancelling a
   * join cancels its open parts.
   *
   * @return the state of the job afterwards
   */
  public JobInfo.State cancel() {
    Answer answer = callOnceStored(ApiCall.post(Target.of("/job/{}/{}/cancel", queue, id)));
    return joinedHandle(answer)
        .map(JobHandle::cancel)
        .orElseGet(() -> JobInfo.State.of(answer.string("state")));
  }

  /**
   * Runs a failed job again, as a new job with the same input. Repeating the call returns the same
   * rerun, as a {@linkplain #isDuplicate duplicate}. For a join, this {@linkplain JoinHandle#rerun
   * repairs} it. Requires 0.8 nodes.
   *
   * @throws RefusedException with status 409 if the job has not failed, or its input is gone
   */
  public JobHandle rerun() {
    return otherRun(ApiCall.post(Target.of("/job/{}/{}/rerun", queue, storedId())));
  }

  /**
   * Looks up the newest {@linkplain #rerun rerun} of this job. Without one, that is the job itself.
   */
  public JobHandle latest() {
    return otherRun(ApiCall.get(Route.JOB.of(queue, id).with("latest", true)));
  }

  private JobHandle otherRun(ApiCall call) {
    Answer answer = callOnceStored(call);
    return joinedHandle(answer)
        .map(JobHandle::latest)
        .orElseGet(() -> calls.stored(queue, answer.string("job_id"), answer));
  }

  /** Looks in the outboxes only if the cluster does not know the job. */
  private Answer callOnceStored(ApiCall call) {
    finishSubmission();
    calls.unsent().checkMayBlock(queue, id);
    Answer answer = calls.await(calls.send(call));
    if (answer.isNotFound() && calls.unsent().isPossible()) {
      awaitRelay();
      return calls.call(call);
    }
    return calls.successful(answer);
  }

  /**
   * Blocks until the cluster has the job that was submitted with this handle, or has joined it to
   * another, and returns the ID of the stored job.
   */
  String storedId() {
    finishSubmission();
    return submission.mayHaveJoined() ? joined().id : id;
  }

  void finishSubmission() {
    calls.container().beforeAccess(queue, id);
    submission.finish();
  }

  JsonObject read() {
    finishSubmission();
    Answer answer = calls.successful(lookUp());
    return joinedHandle(answer).map(JobHandle::read).orElse(answer.body());
  }

  private Answer lookUp() {
    Target job = Route.JOB.of(queue, id);
    return calls.await(calls.unsent().resolve(job, calls.await(calls.send(ApiCall.get(job)))));
  }

  /** Blocks while the job is in an outbox, for at most the client's timeout. */
  private void awaitRelay() {
    calls.unsent().checkMayBlock(queue, id);
    long end = System.nanoTime() + calls.messaging.timeout().toNanos();
    Backoff pauses = new Backoff(Duration.ofMillis(10), Duration.ofMillis(500));
    while (calls.unsent().isPossible() && UnsentJobs.isUnsent(lookUp())) {
      long left = end - System.nanoTime();
      if (left <= 0) {
        throw new UnavailableException(this + " is still in the outbox", null);
      }
      try {
        TimeUnit.NANOSECONDS.sleep(Math.min(left, pauses.next().toNanos()));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new CallInterruptedException("interrupted while " + this + " is in the outbox", e);
      }
    }
  }

  private JsonObject awaitEnd(Duration timeout) {
    calls.unsent().checkMayBlock(queue, id);
    return ended(beginWait(timeout), timeout);
  }

  private CompletableFuture<Answer> beginWait(Duration timeout) {
    if (timeout.isNegative()) {
      throw new IllegalArgumentException("timeout: " + timeout + "; must not be negative");
    }
    finishSubmission();
    return new OutcomeWait(calls, Route.JOB.of(queue, id), timeout).begin();
  }

  private JsonObject ended(CompletableFuture<Answer> wait, Duration timeout) {
    Answer answer = calls.successful(calls.await(wait));
    if (!OutcomeWait.showsOutcome(answer)) {
      throw new JobTimeoutException(toString(), answer.string("state"), timeout);
    }
    return answer.body();
  }

  static String nameOf(String queue, String id) {
    return "job " + id + " of " + queue;
  }

  @Override
  public String toString() {
    return nameOf(queue, id);
  }
}
