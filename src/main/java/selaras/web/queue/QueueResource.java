package selaras.web.queue;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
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
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import selaras.access.Role;
import selaras.queue.Consume;
import selaras.queue.Delivery;
import selaras.queue.LeaseCommand;
import selaras.queue.NewMessage;
import selaras.queue.Produce;
import selaras.queue.WorkQueue;
import selaras.queue.consumer.ConsumeOutcome;
import selaras.queue.consumer.LongPolls;
import selaras.web.access.RequiresRole;
import selaras.web.http.Body;
import selaras.web.http.FastPath;
import selaras.web.http.Hangups;
import selaras.web.http.LargeResponses;
import selaras.web.http.Query;
import selaras.web.http.RequestTarget;

/** The operations that produce, consume and settle messages of one queue. */
@Path("/queue")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
public class QueueResource {
  /** The value in place of a refused receipt. No node issues a receipt with this text. */
  private static final String REFUSED = "none";

  @Inject private WorkQueue queues;
  @Inject private LongPolls longPolls;
  @Inject private LargeResponses largeResponses;
  @Inject private Hangups hangups;
  @Inject private QueueRequests requests;

  /** Stores one {@code message}, or several {@code messages}. */
  @POST
  @Path("/produce/{queue}")
  @FastPath
  @RequiresRole(Role.CLIENT)
  public CompletionStage<Record> produce(@Context RequestTarget target, Body body) {
    String queue = requests.queue(target, "/queue/produce/");
    if (body.isList("messages", "message")) {
      return produceAll(queue, body);
    }
    NewMessage message = requests.message(body);
    return queues
        .produce(queue, requests.produce(List.of(message), body))
        .thenApply(outcomes -> QueueAnswers.produced(queue, message, outcomes.getFirst()));
  }

  private CompletionStage<Record> produceAll(String queue, Body body) {
    BatchEntries<NewMessage> messages = requests.messages(body);
    Produce command = requests.produce(messages.values(NewMessage.REFUSED), body);
    return unlessRefused(messages, () -> queues.produce(queue, command))
        .thenApply(outcomes -> QueueAnswers.produced(queue, messages, outcomes));
  }

  /**
   * Makes the call and returns its outcomes. If all entries are refused, makes no call and returns
   * an empty list.
   */
  private static <T> CompletableFuture<List<T>> unlessRefused(
      BatchEntries<?> batch, Supplier<CompletableFuture<List<T>>> call) {
    return batch.isRefused() ? CompletableFuture.completedFuture(List.of()) : call.get();
  }

  @GET
  @Path("/consume/{queue}")
  @FastPath
  @RequiresRole(Role.CLIENT)
  public CompletionStage<Record> consume(
      @Context HttpServletRequest request, @Context RequestTarget target) {
    String queue = requests.queue(target, "/queue/consume/");
    Query query = requests.query(target);
    Consume command = requests.consume(query);
    Duration wait = requests.wait(query);
    boolean batch = command.max() > 1;
    return wait.isZero()
        ? largeResponses
            .ofMessages(queues.consume(queue, command), Delivery::chars)
            .thenApply(deliveries -> QueueAnswers.consumed(queue, batch, deliveries))
        : largeResponses
            .ofMessages(consumeOrWait(request, queue, command, wait), ConsumeOutcome::chars)
            .thenApply(outcome -> QueueAnswers.consumed(queue, batch, outcome));
  }

  /**
   * Answers HEAD without consuming. JAX-RS would otherwise call the GET method and lease a message
   * that no client receives.
   */
  @HEAD
  @Path("/consume/{queue}")
  @RequiresRole(Role.CLIENT)
  public Response head() {
    return Response.ok().build();
  }

  private CompletableFuture<ConsumeOutcome> consumeOrWait(
      HttpServletRequest request, String queue, Consume command, Duration wait) {
    CompletableFuture<ConsumeOutcome> outcome =
        longPolls.consume(queue, command, wait, hangups.isConnected(request));
    hangups.cancelOnHangup(request, outcome);
    return outcome;
  }

  /** Acknowledges one {@code receipt}, or several {@code receipts}. */
  @POST
  @Path("/ack/{queue}")
  @FastPath
  @RequiresRole(Role.CLIENT)
  public CompletionStage<Record> ack(@Context RequestTarget target, Body body) {
    String queue = requests.queue(target, "/queue/ack/");
    if (!body.isList("receipts", "receipt")) {
      return settle(queue, requests.ack(body));
    }
    BatchEntries<String> receipts = requests.receipts(body);
    Optional<String> requestId = requests.id(body);
    return unlessRefused(receipts, () -> queues.ackAll(queue, receipts.values(REFUSED), requestId))
        .thenApply(outcomes -> QueueAnswers.settled(queue, receipts, outcomes));
  }

  @POST
  @Path("/nack/{queue}")
  @RequiresRole(Role.CLIENT)
  public CompletionStage<Record> nack(@Context RequestTarget target, Body body) {
    return settle(requests.queue(target, "/queue/nack/"), requests.nack(body));
  }

  @POST
  @Path("/extend/{queue}")
  @RequiresRole(Role.CLIENT)
  public CompletionStage<Record> extend(@Context RequestTarget target, Body body) {
    return settle(requests.queue(target, "/queue/extend/"), requests.extend(body));
  }

  private CompletionStage<Record> settle(String queue, LeaseCommand command) {
    return queues
        .settle(queue, command)
        .thenApply(outcome -> QueueAnswers.settled(queue, command.receipt(), outcome));
  }
}
