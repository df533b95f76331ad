package selaras.web.queue;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HEAD;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import selaras.access.Role;
import selaras.access.rules.NameKind;
import selaras.access.rules.Right;
import selaras.async.CallBatch;
import selaras.async.Futures;
import selaras.async.Piggyback;
import selaras.job.JobWaits;
import selaras.queue.Consume;
import selaras.queue.Delivery;
import selaras.queue.LeaseCommand;
import selaras.queue.LeaseOutcome;
import selaras.queue.Produce;
import selaras.queue.ProduceOutcome;
import selaras.queue.WorkQueue;
import selaras.queue.dispatch.Dispatcher;
import selaras.queue.policy.ConsumerHeartbeats;
import selaras.queue.policy.ConsumerName;
import selaras.queue.policy.ResultLimitLoweredException;
import selaras.queue.policy.StandbyException;
import selaras.web.http.Body;
import selaras.web.http.Call;
import selaras.web.http.FastPath;
import selaras.web.http.JsonAnswer;
import selaras.web.http.Problem;
import selaras.web.http.Reads;
import selaras.web.http.RequiresRight;
import selaras.web.http.RequiresRole;
import selaras.web.http.UnderOverload;
import selaras.web.http.UnderOverload.Priority;

/** The operations that produce, consume and settle messages of one queue. */
@Path("/queue")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
public class QueueResource {
  /** The value in place of a refused receipt. No node issues a receipt with this text. */
  private static final String REFUSED = "none";

  @Inject private WorkQueue queues;
  @Inject private Dispatcher dispatcher;
  @Inject private ConsumeCalls consumeCalls;
  @Inject private QueueRequests requests;
  @Inject private Sending sending;
  @Inject private Piggyback piggyback;
  @Inject private JobMembers jobs;
  @Inject private JobWaits jobWaits;
  @Inject private ForeignJobs foreignJobs;
  @Inject private ConsumerNotes consumers;
  @Inject private GrantRequests grants;
  @Inject private ConsumerHeartbeats heartbeats;

  /** Stores one {@code message}, or several {@code messages}. */
  @POST
  @Path("/produce/{queue}")
  @UnderOverload(Priority.SEND)
  @FastPath
  @RequiresRole(Role.CLIENT)
  @RequiresRight(to = Right.SEND, on = NameKind.QUEUE)
  @Reads(body = Sending.OF_QUEUE)
  public CompletionStage<JsonAnswer> produce(Body body) {
    String queue = body.call().name();
    return sending.send(
        body,
        QueueAnswers.success(queue),
        false,
        command ->
            jobWaits
                .submit(queue, command, it -> store(queue, it))
                .thenCompose(it -> foreignJobs.refuseAmong(body.call(), command.messages(), it)));
  }

  /** Stores messages, and fetches them for the consumers that wait on this node. */
  private CompletableFuture<List<ProduceOutcome>> store(String queue, Produce command) {
    return piggyback.carry(() -> {
      CompletableFuture<List<ProduceOutcome>> stored = queues.produce(queue, command);
      dispatcher.messagesComing(queue, command.messages().size());
      return stored;
    });
  }

  @GET
  @Path("/consume/{queue}")
  @FastPath
  @RequiresRole(Role.CLIENT)
  @RequiresRight(to = Right.CONSUME, on = NameKind.QUEUE)
  @Reads(query = QueueRequests.CONSUME + " selector")
  public CompletionStage<JsonAnswer> consume(@Context Call call) {
    return deliver(call, requests.consume(call.query()));
  }

  /** Consumes like the GET call, with what may be too long for a URL in the body. */
  @POST
  @Path("/consume/{queue}")
  @FastPath
  @RequiresRole(Role.CLIENT)
  @RequiresRight(to = Right.CONSUME, on = NameKind.QUEUE)
  @Reads(query = QueueRequests.CONSUME, body = "selector behind")
  public CompletionStage<JsonAnswer> consumeWithBody(Body body) {
    return deliver(body.call(), requests.consume(body));
  }

  private CompletionStage<JsonAnswer> deliver(Call call, Consume asked) {
    String queue = call.unlessForeign(call.name());
    Duration wait = requests.wait(call.query());
    Consume command = consumers.noted(queue, consumers.caller(call, "poll", ""), asked);
    return consumeCalls
        .consume(call, queue, command, wait, Problem::nodeStops)
        .thenApply(all -> delivered(call, queue, command, all))
        .exceptionallyCompose(failure ->
            Futures.causeOf(failure) instanceof StandbyException standby
                ? CompletableFuture.completedFuture(QueueAnswers.standby(queue, command, standby))
                : CompletableFuture.failedFuture(failure));
  }

  private JsonAnswer delivered(Call call, String queue, Consume command, List<Delivery> all) {
    call.attachments().ifPresent(it -> it.push(all.stream().map(QueueAnswers::pushed).toList()));
    return QueueAnswers.delivered(queue, command, all, call.attachments().isPresent(), heartbeats);
  }

  /** Takes the heartbeat of a consumer with a name, or notes that it has closed. */
  @POST
  @Path("/heartbeat/{queue}")
  @UnderOverload(Priority.FINISHING)
  @FastPath
  @RequiresRole(Role.CLIENT)
  @RequiresRight(to = Right.CONSUME, on = NameKind.QUEUE)
  @Reads(body = "consumer takeover closed poll_id")
  public CompletionStage<JsonAnswer> heartbeat(Body body) {
    String queue = body.call().name();
    ConsumerName consumer = QueueRequests.consumer(body);
    consumers.noteHeartbeat(body.call(), consumer);
    CompletableFuture<Void> noted =
        body.flag("closed")
            ? heartbeats.closed(queue, body.call().owner(), consumer, body.optionalName("poll_id"))
            : heartbeats.heartbeat(queue, consumer);
    return noted.thenApply(done -> QueueAnswers.success(queue));
  }

  /**
   * Answers HEAD without consuming. JAX-RS would otherwise call the GET method and lease a message
   * that no client receives.
   */
  @HEAD
  @Path("/consume/{queue}")
  @RequiresRole(Role.CLIENT)
  @RequiresRight(to = Right.CONSUME, on = NameKind.QUEUE)
  public Response head() {
    return Response.ok().build();
  }

  /**
   * Acknowledges one {@code receipt}, or several {@code receipts}, each perhaps with the result of
   * a job. With {@code brief}, a success of all has no results. With {@code background}, the call
   * may wait briefly for a send. Its {@code credit} is spent in the same round trip.
   */
  @POST
  @Path("/ack/{queue}")
  @FastPath
  @UnderOverload(Priority.ALWAYS_EXECUTE)
  @RequiresRole(Role.CLIENT)
  @RequiresRight(to = Right.CONSUME, on = NameKind.QUEUE)
  @Reads(body = "receipt result receipts results moved brief background credit request_id")
  public CompletionStage<JsonAnswer> ack(Body body) {
    Optional<Runnable> grant = body.optionalObject("credit").flatMap(grants::carried);
    if (grant.isEmpty()) {
      return ackWithinLimits(body);
    }
    return CallBatch.inOneRoundTrip(() -> {
      CompletionStage<JsonAnswer> acknowledged = ackWithinLimits(body);
      grant.get().run();
      return acknowledged;
    });
  }

  private CompletionStage<JsonAnswer> ackWithinLimits(Body body) {
    // the second attempt knows the new limit, and refuses each result that exceeds it
    return checkAndAck(body)
        .exceptionallyCompose(failure ->
            Futures.causeOf(failure) instanceof ResultLimitLoweredException
                ? checkAndAck(body)
                : CompletableFuture.failedFuture(failure));
  }

  private CompletionStage<JsonAnswer> checkAndAck(Body body) {
    String queue = body.call().name();
    if (!body.isList("receipts", "receipt")) {
      return ackOne(queue, body);
    }
    Map<String, String> values = new HashMap<>();
    BatchEntries<String> receipts = withResults(requests.receipts(body), body, values);
    Optional<String> requestId = body.requestId();
    boolean isBackground = body.flag("background");
    Supplier<CompletableFuture<List<LeaseOutcome>>> call =
        () -> ackAll(queue, receipts.values(REFUSED), values, requestId, isBackground);
    if (body.flag("brief") && !receipts.hasRefused()) {
      return call.get()
          .thenCompose(outcomes ->
              outcomes.contains(LeaseOutcome.NOT_LATEST)
                  ? results(queue, receipts, () -> CompletableFuture.completedFuture(outcomes))
                  : CompletableFuture.completedFuture(QueueAnswers.success(queue)));
    }
    return results(queue, receipts, call);
  }

  private CompletionStage<JsonAnswer> ackOne(String queue, Body body) {
    if (body.isList("results", "receipt")) {
      throw Problem.badMember("results", "needs receipts; one receipt has a result");
    }
    String receipt = requests.receipt(body);
    String result = jobs.result(body, queue, receipt);
    return ackAll(
            queue,
            List.of(receipt),
            result.isEmpty() ? Map.of() : Map.of(receipt, result),
            body.requestId(),
            body.flag("background"))
        .thenApply(
            all -> QueueAnswers.settled(QueueAnswers.success(queue), receipt, all.getFirst()));
  }

  /** Acknowledges messages, and reads the outcomes for the callers that wait on this node. */
  private CompletableFuture<List<LeaseOutcome>> ackAll(
      String queue,
      List<String> receipts,
      Map<String, String> results,
      Optional<String> requestId,
      boolean isBackground) {
    Supplier<CompletableFuture<List<LeaseOutcome>>> call =
        () ->
            CallBatch.inOneRoundTrip(() -> {
              var outcomes = queues.ackAll(queue, receipts, results, requestId);
              jobWaits.acknowledging(receipts);
              return outcomes;
            });
    // results can be large, and a caller may be waiting for them
    return isBackground && results.isEmpty() ? piggyback.ride(call) : call.get();
  }

  /**
   * Refuses the receipts whose results cannot be stored.
   *
   * @param values gets the other results, by their receipts
   */
  private BatchEntries<String> withResults(
      BatchEntries<String> receipts, Body body, Map<String, String> values) {
    if (body.has("result")) {
      throw Problem.badMember("result", "needs one receipt; several have results");
    } else if (!body.isList("results", "receipts") && !body.flag("moved")) {
      return receipts;
    }
    int count = receipts.values(REFUSED).size();
    List<String> all =
        body.isList("results", "receipts")
            ? body.jsonItems("results", count)
            : Collections.nCopies(count, "");
    String queue = body.call().name();
    return receipts.checked((receipt, i) ->
        values.putIfAbsent(
            receipt, jobs.result(body, "results[" + i + "]", all.get(i), queue, receipt)));
  }

  private static CompletionStage<JsonAnswer> results(
      String queue,
      BatchEntries<String> receipts,
      Supplier<CompletableFuture<List<LeaseOutcome>>> call) {
    return receipts
        .run(
            call,
            (receipt, outcome) -> QueueAnswers.settled(JsonAnswer.success(), receipt, outcome),
            (receipt, problem) -> problem.asResult("receipt", receipt))
        .thenApply(QueueAnswers.success(queue)::withResults);
  }

  /** Returns the messages of a {@code receipt}, of {@code receipts} or of a {@code poll_id}. */
  @POST
  @Path("/nack/{queue}")
  @UnderOverload(Priority.FINISHING)
  @FastPath
  @RequiresRole(Role.CLIENT)
  @RequiresRight(to = Right.CONSUME, on = NameKind.QUEUE)
  @Reads(
      body =
          "receipt receipts delay_ms dead error stack_trace worker untried excused"
              + " poll_id from_lease except consumer takeover request_id")
  public CompletionStage<JsonAnswer> nack(Body body) {
    String queue = body.call().name();
    if (body.has("receipt") || body.has("receipts") || !body.has("poll_id")) {
      return settleEach(body, (receipt, requestId) -> requests.nack(body, receipt, requestId));
    }
    return queues
        .withdraw(queue, requests.withdraw(body))
        .thenApply(returned -> QueueAnswers.success(queue).with("returned", returned));
  }

  @POST
  @Path("/extend/{queue}")
  @UnderOverload(Priority.FINISHING)
  @FastPath
  @RequiresRole(Role.CLIENT)
  @RequiresRight(to = Right.CONSUME, on = NameKind.QUEUE)
  @Reads(body = "receipt receipts visibility_ms progress checkpoint untried request_id")
  public CompletionStage<JsonAnswer> extend(Body body) {
    for (String field : List.of("progress", "checkpoint")) {
      if (body.has(field) && body.isList("receipts", "receipt")) {
        throw Problem.badMember(field, "needs one receipt");
      }
    }
    // the client libraries require this confirmation
    boolean hasCheckpoint = !body.optionalJson("checkpoint").isEmpty();
    return settleEach(body, (receipt, requestId) -> requests.extend(body, receipt, requestId))
        .thenApply(it -> it.withFlag("checkpoint_saved", hasCheckpoint));
  }

  /**
   * Carries out a command for one {@code receipt}, or for each of several {@code receipts}.
   *
   * @param command makes the command from a receipt and a request id
   */
  private CompletionStage<JsonAnswer> settleEach(
      Body body, BiFunction<String, Optional<String>, LeaseCommand> command) {
    String queue = body.call().name();
    if (!body.isList("receipts", "receipt")) {
      return settle(queue, command.apply(requests.receipt(body), body.requestId()));
    }
    BatchEntries<String> receipts = requests.receipts(body);
    Optional<String> requestId = body.requestId();
    List<LeaseCommand> commands =
        receipts.values(REFUSED).stream().map(it -> command.apply(it, requestId)).toList();
    return results(queue, receipts, () -> queues.settleAll(queue, commands));
  }

  private CompletionStage<JsonAnswer> settle(String queue, LeaseCommand command) {
    return queues
        .settle(queue, command)
        .thenApply(outcome ->
            QueueAnswers.settled(QueueAnswers.success(queue), command.receipt(), outcome));
  }
}
