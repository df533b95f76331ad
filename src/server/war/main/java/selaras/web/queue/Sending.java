package selaras.web.queue;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import selaras.access.Capacity;
import selaras.access.Places;
import selaras.access.PrincipalShare;
import selaras.async.Futures;
import selaras.queue.NewMessage;
import selaras.queue.Produce;
import selaras.queue.ProduceOutcome;
import selaras.web.http.Body;
import selaras.web.http.Call;
import selaras.web.http.JsonAnswer;
import selaras.web.http.Problem;
import selaras.web.http.Reads;

/** Serves a request that sends one message or several, to a queue or a topic. Thread-safe. */
@Singleton
public class Sending {
  /** The members that {@link #send} reads for a queue. */
  static final String OF_QUEUE =
      QueueRequests.MESSAGE_OR_JOB
          + " messages("
          + QueueRequests.MESSAGE_OR_JOB
          + ") wait_ms request_id"
          + Reads.FENCE;

  /** The same for a topic. */
  public static final String MEMBERS =
      QueueRequests.MESSAGE
          + " messages("
          + QueueRequests.MESSAGE
          + ") wait_ms request_id"
          + Reads.FENCE;

  private static final Duration LOOK_AGAIN = Duration.ofMillis(100);

  /** Limits the requests that wait for room, since each keeps its messages in memory. */
  private static final int MAX_WAITING = 64;

  private final Places waits;
  private final QueueRequests requests;

  @Inject
  Sending(QueueRequests requests, PrincipalShare share) {
    this.requests = requests;
    this.waits = new Places(Capacity.ofNode("waiters", MAX_WAITING, share));
  }

  /**
   * Reads the messages, has them stored, and returns the response.
   *
   * @param answer the beginning of the response, which names the queue or the topic
   */
  public CompletableFuture<JsonAnswer> send(
      Body body,
      JsonAnswer answer,
      boolean isTopic,
      Function<Produce, CompletableFuture<List<ProduceOutcome>>> store) {
    Optional<String> queue = isTopic ? Optional.empty() : Optional.of(body.call().name());
    if (!body.isList("messages", "message")) {
      NewMessage message = requests.message(body, queue);
      answer.withJson("message", message.body());
      return store(body, QueueRequests.produce(List.of(message), body), store)
          .thenApply(outcomes -> stored(answer, message, outcomes.getFirst(), isTopic));
    }
    BatchEntries<NewMessage> messages = requests.messages(body, queue);
    Produce command = QueueRequests.produce(messages.values(NewMessage.REFUSED), body);
    return messages
        .run(
            () -> store(body, command, store).thenApply(QueueAnswers::unlessOverShareOfQueues),
            (message, outcome) -> stored(JsonAnswer.success(), message, outcome, isTopic),
            (message, problem) -> refused(problem))
        .thenApply(answer::withResults);
  }

  /** Names the limit, since clients combine single sends into batches. */
  private static JsonAnswer refused(Problem why) {
    return why.copyTo(why.asResult("message_id", null), "limit", "limit_kind", "limit_setting");
  }

  private CompletableFuture<List<ProduceOutcome>> store(
      Body body,
      Produce command,
      Function<Produce, CompletableFuture<List<ProduceOutcome>>> store) {
    Duration wait = requests.wait(body);
    long end = System.nanoTime() + wait.toNanos();
    CompletableFuture<List<ProduceOutcome>> first =
        store.apply(command).whenComplete((any, failure) -> body.call().endSend());
    return wait.isZero()
        ? first
        : first.thenCompose(outcomes ->
            isFull(outcomes) && waits.take(command.owner()).isEmpty()
                ? awaitRoom(body.call(), () -> store.apply(command), outcomes, end)
                    .whenComplete((any, failure) -> waits.giveBack(command.owner()))
                : first);
  }

  /** Only a call that has stored nothing can be repeated, since its answer is not remembered. */
  private static boolean isFull(List<ProduceOutcome> outcomes) {
    return outcomes.stream().allMatch(ProduceOutcome.QueueFull.class::isInstance);
  }

  /**
   * Repeats a call until it finds room, its time is over, or its caller has gone or has lost its
   * rights.
   */
  private CompletableFuture<List<ProduceOutcome>> awaitRoom(
      Call call,
      Supplier<CompletableFuture<List<ProduceOutcome>>> store,
      List<ProduceOutcome> refused,
      long end) {
    CompletableFuture<Void> over = new CompletableFuture<>();
    CompletableFuture<Void> allowed = call.whileAllowed(over);
    Supplier<List<ProduceOutcome>> repetitions =
        () -> {
          List<ProduceOutcome> outcomes = refused;
          while (isFull(outcomes) && System.nanoTime() - end < 0) {
            LockSupport.parkNanos(Math.min(LOOK_AGAIN.toNanos(), end - System.nanoTime()));
            if (over.isCancelled() || !call.connection().isConnected()) {
              break;
            }
            outcomes = Futures.await(store.get());
          }
          return outcomes;
        };
    return CompletableFuture.supplyAsync(repetitions, Thread::startVirtualThread)
        .whenComplete((outcomes, failure) -> over.complete(null))
        .thenCompose(outcomes ->
            isFull(outcomes)
                ? allowed.thenApply(any -> outcomes)
                : CompletableFuture.completedFuture(outcomes));
  }

  private static JsonAnswer stored(
      JsonAnswer answer, NewMessage message, ProduceOutcome outcome, boolean isTopic) {
    if (isTopic && outcome instanceof ProduceOutcome.QueueFull full) {
      throw LimitAnswers.topicFull(full);
    }
    Optional<String> joined =
        outcome instanceof ProduceOutcome.Duplicate it ? it.joinedJobId() : Optional.empty();
    return QueueAnswers.stored(answer, outcome)
        .with("job_id", joined.or(message.terms()::jobId).orElse(null));
  }
}
