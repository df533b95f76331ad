package selaras.client.job;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import selaras.client.exceptions.JobFailedException;
import selaras.client.exceptions.ResultDroppedException;
import selaras.client.handler.HostContainer;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.http.CallTimeouts;
import selaras.client.http.Target;
import selaras.client.json.PlainJson;
import selaras.client.json.StrictJson;
import selaras.client.messaging.MessageOptions;
import selaras.client.messaging.Messaging;

/**
 * The calls of one client about jobs and joins. Safe for use by many threads.
 *
 * @hidden This class is internal.
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
public final class JobClient {
  final Messaging messaging;
  final WaitSlots waits;
  final Conversions conversions;
  private final Responses responses;
  private final UnsentJobs unsent;
  private final Interceptors interceptors = new Interceptors();
  private volatile HostContainer container = HostContainer.NONE;

  /** How the client converts between the objects of a program and JSON. */
  public record Conversions(
      Function<Object, JsonElement> json, BiFunction<String, Type, Object> value) {}

  /**
   * How the client turns responses into exceptions.
   *
   * @param await blocks until there is a response
   * @param successful throws if the response is a refusal
   */
  public record Responses(
      Function<CompletableFuture<Answer>, Answer> await, UnaryOperator<Answer> successful) {}

  public JobClient(Messaging messaging, Conversions conversions, Responses responses) {
    this.messaging = messaging;
    this.waits = new WaitSlots(messaging.delayedTasks().executor());
    this.conversions = conversions;
    this.responses = responses;
    this.unsent = new UnsentJobs(messaging);
  }

  /** Throws unless the cluster supports jobs. */
  public void requireJobs() {
    call(ApiCall.get(Target.of("/jobs")));
  }

  /** Returns calls over the same connections that have their own converter. */
  public JobClient with(StrictJson json) {
    var other = new Conversions(value -> JsonParser.parseString(json.write(value)), json::read);
    return new JobClient(messaging, other, responses);
  }

  public Interceptors interceptors() {
    return interceptors;
  }

  public UnsentJobs unsent() {
    return unsent;
  }

  public JsonElement json(Object value) {
    return conversions.json().apply(value);
  }

  public void runIn(HostContainer host) {
    container = host;
  }

  public HostContainer container() {
    return container;
  }

  /** Returns the handle of a job, given the successful response for its message. */
  public JobHandle stored(String queue, String id, Answer answer) {
    boolean isDuplicate = answer.body().has("duplicate");
    return job(queue, JobInfo.text(answer.body(), "job_id").orElse(id), () -> isDuplicate);
  }

  public JobHandle job(String queue, String id, BooleanSupplier isDuplicate) {
    return new JobHandle(this, queue, id, isDuplicate::getAsBoolean);
  }

  public JobHandle inTransaction(String queue, MessageOptions job, BooleanSupplier isDuplicate) {
    var submission = new Transacted(isDuplicate, job.uniqueness().isPresent());
    return new JobHandle(this, queue, job.jobId().orElseThrow(), submission);
  }

  private record Transacted(BooleanSupplier duplicate, boolean mayHaveJoined)
      implements JobHandle.Submission {
    @Override
    public boolean isDuplicate() {
      return duplicate.getAsBoolean();
    }
  }

  public JobHandle inOutbox(String queue, String id) {
    return new JobHandle(this, queue, id, JobHandle.BY_OUTBOX);
  }

  public JoinHandle join(String queue, String id) {
    return new JoinHandle(this, queue, id, false, Optional.empty());
  }

  /** Creates a join, lets the block add its parts, and seals it. Cancels it after a failure. */
  public <E extends Exception> JoinHandle join(JoinOptions options, JoinParts.Block<E> block)
      throws E {
    Objects.requireNonNull(block, "block");
    container.beforeSend();
    return new JoinCreation(this, options).run(block);
  }

  /** Makes a join of existing jobs, and returns its last step. A failure leaves them alone. */
  public JobHandle after(JoinOptions options, List<? extends JobHandle> earlier) {
    container.beforeSend();
    return new JoinCreation(this, options).runAfter(earlier);
  }

  CompletableFuture<Answer> send(ApiCall call) {
    return messaging.transport().send(call, CallTimeouts.of(messaging.timeout()));
  }

  /** Blocks until there is a response, and throws unless it is a success. */
  Answer call(ApiCall call) {
    return successful(await(send(call)));
  }

  Answer await(CompletableFuture<Answer> answer) {
    return responses.await().apply(answer);
  }

  Answer successful(Answer answer) {
    return responses.successful().apply(answer);
  }

  /**
   * Returns the result in what the API shows of a job that has ended, or null if it has none.
   *
   * @param name names the job in an exception
   */
  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // the caller names the type
  <T> T result(String name, JsonObject job, Type type) {
    String state = PlainJson.member(job, "state");
    String reason = PlainJson.member(job, "reason");
    if (!state.equals("succeeded")) {
      throw new JobFailedException(name, state, reason, PlainJson.member(job, "error"));
    }
    if (reason.equals("result_dropped")) {
      throw new ResultDroppedException(name);
    }
    return job.has("result")
        ? (T) conversions.value().apply(PlainJson.textOf(job.get("result")), type)
        : null;
  }
}
