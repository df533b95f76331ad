package selaras.web.queue;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import selaras.access.Role;
import selaras.queue.consumer.RecentConsumers;
import selaras.web.http.Call;
import selaras.web.http.JsonAnswer;
import selaras.web.http.RequiresRole;

/** The operation that tells who consumes a queue. */
@Path("/queues/{queue}/consumers")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
public class ConsumersResource {
  @Inject private RecentConsumers consumers;

  /** Returns the caller of a request for messages. */
  public static RecentConsumers.Identity identity(Call call, String protocol) {
    return new RecentConsumers.Identity(call.principal(), call.request().getRemoteAddr(), protocol);
  }

  @GET
  @RequiresRole(Role.READER)
  public JsonAnswer list(@Context Call call) {
    String queue = call.name();
    return QueueAnswers.success(queue)
        .with("consumers", consumers.of(queue).stream().map(ConsumersResource::describe).toList());
  }

  private static JsonAnswer describe(RecentConsumers.Sighting sighting) {
    RecentConsumers.Identity consumer = sighting.consumer();
    return new JsonAnswer()
        .with("principal", consumer.principal().isEmpty() ? null : consumer.principal())
        .with("address", consumer.address())
        .with("protocol", consumer.protocol())
        .with("seen_ago_ms", sighting.ago().toMillis());
  }
}
