package selaras.web.queue;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HEAD;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.AsyncResponse;
import jakarta.ws.rs.container.Suspended;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import selaras.access.Role;
import selaras.access.rules.NameKind;
import selaras.access.rules.Right;
import selaras.queue.Delivery;
import selaras.queue.QueueCatalog;
import selaras.queue.QueueDefinition;
import selaras.queue.QueueLimits;
import selaras.queue.consumer.ConsumeOutcome;
import selaras.queue.consumer.ConsumerLimits;
import selaras.queue.consumer.RecentConsumers;
import selaras.queue.consumer.Settlements;
import selaras.queue.consumer.Subscriber;
import selaras.queue.dispatch.Dispatcher;
import selaras.store.StoreUnavailableException;
import selaras.web.http.Call;
import selaras.web.http.EventStream;
import selaras.web.http.JsonAnswer;
import selaras.web.http.Reads;
import selaras.web.http.RequiresRight;
import selaras.web.http.RequiresRole;
import selaras.web.http.Streams;

/**
 * The operation that sends the messages of a queue as Server-Sent Events, as fast as the client
 * acknowledges them.
 */
@Path("/queue")
@ApplicationScoped
@Produces(MediaType.SERVER_SENT_EVENTS)
public class QueueSubscriptionsResource {
  private static final System.Logger LOG =
      System.getLogger(QueueSubscriptionsResource.class.getName());
  private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

  @Inject private QueueCatalog catalog;
  @Inject private Dispatcher dispatcher;
  @Inject private Settlements settlements;
  @Inject private Streams streams;
  @Inject private QueueLimits limits;
  @Inject private ConsumerLimits consumers;
  @Inject private QueueRequests requests;
  @Inject private RecentConsumers recent;
  @Inject private ConsumerNotes notes;

  @GET
  @Path("/subscribe/{queue}")
  @RequiresRole(Role.CLIENT)
  @RequiresRight(to = Right.CONSUME, on = NameKind.QUEUE)
  @Reads(query = "credit visibility_ms")
  @SuppressWarnings("ReturnValueIgnored") // only the call matters
  public void subscribe(@Context Call call, @Suspended AsyncResponse answer) throws IOException {
    String queue = call.unlessForeign(call.name());
    var consumer = notes.caller(call, "subscribe", "");
    // without Redis, the request is answered with a 503 instead of a stream without messages
    QueueDefinition definition = catalog.latest(queue).orElse(limits.defaults());
    Subscriber.Options options =
        requests.options(queue, call.query(), consumer.mark(), definition::visibility);
    BooleanSupplier isConnected = call.connection()::isConnected;
    Streams.EventSender sender =
        stream ->
            serve(
                new Subscriber(dispatcher, settlements, options, isConnected),
                queue,
                consumer,
                stream);
    streams.open(call, answer, "subscribers", consumers.subscribersMax(), sender);
  }

  /** Sends messages until the stream has to end, so that the client reconnects to another node. */
  private void serve(
      Subscriber subscriber, String queue, RecentConsumers.Identity consumer, EventStream stream)
      throws IOException, InterruptedException {
    try (subscriber) {
      recent.note(queue, consumer);
      stream.comment("subscribed").end().send();
      while (next(subscriber, stream) instanceof ConsumeOutcome.Delivered it) {
        recent.note(queue, consumer);
        send(it.deliveries(), subscriber, queue, stream);
        if (stream.untilHeartbeat().isZero()) {
          stream.comment("still here").end().send();
        }
      }
    }
  }

  /** Returns the next messages, or none while Redis does not respond. */
  private static ConsumeOutcome next(Subscriber subscriber, EventStream stream)
      throws InterruptedException {
    try {
      return subscriber.next(stream.untilHeartbeat());
    } catch (StoreUnavailableException e) {
      LOG.log(Level.DEBUG, "a subscriber waits", e);
      Thread.sleep(RETRY_PAUSE);
      return ConsumeOutcome.Delivered.NOTHING;
    }
  }

  /**
   * Sends messages, but stops at a message whose lease has expired because the client reads slowly.
   */
  private static void send(
      List<Delivery> deliveries, Subscriber subscriber, String queue, EventStream stream)
      throws IOException {
    int sent = 0;
    try {
      for (Delivery delivery : deliveries) {
        if (!subscriber.isHeld(delivery)) {
          break;
        }
        JsonAnswer json = QueueAnswers.delivery(new JsonAnswer().with("queue", queue), delivery);
        stream.event("message").data(json.text()).end().send();
        sent++;
      }
    } finally {
      if (sent < deliveries.size()) {
        subscriber.unsent(deliveries.subList(sent, deliveries.size()));
      }
    }
  }

  /**
   * Answers HEAD without a stream. JAX-RS would otherwise call the GET method, whose stream would
   * not end.
   */
  @HEAD
  @Path("/subscribe/{queue}")
  @RequiresRole(Role.CLIENT)
  @RequiresRight(to = Right.CONSUME, on = NameKind.QUEUE)
  public Response head() {
    return Response.ok().build();
  }
}
