package selaras.web.queue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import selaras.link.PushedMessage;
import selaras.queue.Consume;
import selaras.queue.Delivery;
import selaras.queue.LeaseOutcome;
import selaras.queue.Message;
import selaras.queue.MessageTerms;
import selaras.queue.ProduceOutcome;
import selaras.queue.ProduceOutcome.Duplicate;
import selaras.queue.ProduceOutcome.NoSuchQueue;
import selaras.queue.ProduceOutcome.Produced;
import selaras.queue.ProduceOutcome.QueueFull;
import selaras.queue.ProduceOutcome.StaleFence;
import selaras.queue.ProduceOutcome.TooLarge;
import selaras.queue.TraceContext;
import selaras.queue.policy.ConsumerHeartbeats;
import selaras.queue.policy.ConsumerName;
import selaras.queue.policy.StandbyException;
import selaras.web.http.JsonAnswer;
import selaras.web.http.Problem;

/**
 * Turns the outcomes of producing, consuming and settling messages into responses, and refusals
 * into problems.
 */
final class QueueAnswers {
  private QueueAnswers() {}

  static JsonAnswer success(String queue) {
    return JsonAnswer.success().with("queue", queue);
  }

  /** Adds the id of a stored message, or throws the problem if the message was refused. */
  static JsonAnswer stored(JsonAnswer answer, ProduceOutcome outcome) {
    return switch (outcome) {
      case Produced it -> answer.with("message_id", it.messageId());
      case Duplicate it -> answer.with("message_id", it.messageId()).with("duplicate", true);
      default -> throw problem(outcome);
    };
  }

  /**
   * Returns the outcomes of a batch. If the caller may create no more queues, throws that problem:
   * it answers the whole request, even if some entries are invalid.
   */
  static List<ProduceOutcome> unlessOverShareOfQueues(List<ProduceOutcome> outcomes) {
    if (outcomes.getFirst() instanceof ProduceOutcome.OverLimit over
        && over.limit().what().equals("queues")
        && over.limit().principal().isPresent()) {
      throw problem(over);
    }
    return outcomes;
  }

  static Problem problem(ProduceOutcome refusal) {
    return switch (refusal) {
      case QueueFull it -> LimitAnswers.queueFull(it);
      case NoSuchQueue it -> Problem.notFound("no such queue");
      case ProduceOutcome.OverLimit it -> Problem.tooMany(it.limit());
      case TooLarge it -> Problem.tooLarge("message", it.bytes(), it.limit());
      case StaleFence it -> Problem.staleFence(it.fence(), it.newestToken());
      case ProduceOutcome.JobRefused it -> ofJob(it);
      case ProduceOutcome.AlreadyRefused it -> throw unexpected(it);
      case Produced it -> throw unexpected(it);
      case Duplicate it -> throw unexpected(it);
    };
  }

  private static Problem ofJob(ProduceOutcome.JobRefused refusal) {
    return switch (refusal) {
      case MISPLACED ->
          Problem.badMember(
              "job_id",
              "chooses the partition in this queue, so it must begin with the key or the name of the message in braces, as in {alice}17. The id of a join and that of its message need the same braces");
      case UNKNOWN -> Problem.notFound("no such job");
      case FOREIGN ->
          Problem.of(403, "not yours", "job_id: belongs to a job of another principal")
              .with("member", "job_id");
      case TOO_MANY_JOINS -> Problem.badMember("job_id", "is a part of 100 open joins already");
    };
  }

  private static IllegalArgumentException unexpected(ProduceOutcome outcome) {
    return new IllegalArgumentException("no refusal of the queue: " + outcome);
  }

  /**
   * Returns the response to a consume call.
   *
   * @param arePushed whether the link carries the messages before it
   */
  static JsonAnswer delivered(
      String queue,
      Consume command,
      List<Delivery> all,
      boolean arePushed,
      ConsumerHeartbeats heartbeats) {
    boolean isActive =
        command.caller().consumer().isPresent() && heartbeats.hasSingleConsumer(queue);
    JsonAnswer answer =
        arePushed && !all.isEmpty()
            ? afterPushes(queue, command, all)
            : consumed(queue, command, all);
    return answer
        .withFlag("active", isActive)
        .withPositive("time_limit_ms", all.isEmpty() ? 0 : all.getFirst().timeLimit().millis());
  }

  private static JsonAnswer consumed(String queue, Consume command, List<Delivery> deliveries) {
    return withHeartbeat(consumed(queue, command.max() > 1, deliveries), command);
  }

  private static JsonAnswer afterPushes(String queue, Consume command, List<Delivery> pushed) {
    List<JsonAnswer> checkpoints =
        pushed.stream()
            .filter(it -> !it.checkpoint().isEmpty())
            .map(
                it -> withCheckpoint(new JsonAnswer().with("receipt", it.receipt().toString()), it))
            .toList();
    return withHeartbeat(success(queue), command)
        .with("checkpoints", checkpoints.isEmpty() ? null : checkpoints);
  }

  private static JsonAnswer withCheckpoint(JsonAnswer answer, Delivery delivery) {
    return delivery.checkpoint().isEmpty()
        ? answer
        : answer.withJson("checkpoint", delivery.checkpoint());
  }

  private static JsonAnswer withHeartbeat(JsonAnswer answer, Consume command) {
    return answer.with(
        "heartbeat_ms",
        command.caller().consumer().isPresent() ? ConsumerName.HEARTBEAT.toMillis() : null);
  }

  /** Returns the response to a consumer whose turn it is not. */
  static JsonAnswer standby(String queue, Consume command, StandbyException standby) {
    return consumed(queue, command, List.of())
        .with("standby", standby.awaitsHeartbeat() ? "unconfirmed" : "inactive");
  }

  /** Returns the first message, and also a list of all if the request was for a batch. */
  static JsonAnswer consumed(String queue, boolean batch, List<Delivery> deliveries) {
    JsonAnswer first =
        deliveries.isEmpty()
            ? success(queue).withJson("message", "null").with("status", "empty")
            : delivery(success(queue), deliveries.getFirst());
    return batch
        ? first.with(
            "messages", deliveries.stream().map(it -> delivery(new JsonAnswer(), it)).toList())
        : first;
  }

  static JsonAnswer delivery(JsonAnswer answer, Delivery delivery) {
    withMessage(answer, delivery.message())
        .with("receipt", delivery.receipt().toString())
        .with("deliveries", delivery.deliveries());
    return withTrace(withCheckpoint(answer, delivery), delivery.message());
  }

  static PushedMessage pushed(Delivery delivery) {
    Message message = delivery.message();
    List<PushedMessage.Property> properties = new ArrayList<>(message.properties().size());
    message
        .properties()
        .forEach((name, it) ->
            properties.add(new PushedMessage.Property(name, it.type().word(), it.text())));
    return new PushedMessage(
        message.id(),
        delivery.receipt().toString(),
        delivery.deliveries(),
        message.key().orElse(""),
        message.terms().priority(),
        message.terms().expiresMillis(),
        message.trace().map(TraceContext::traceparent).orElse(""),
        message.trace().map(TraceContext::tracestate).orElse(""),
        properties,
        message.content(),
        message.terms().name().orElse(""),
        message.terms().jobId().orElse(""));
  }

  static JsonAnswer withMessage(JsonAnswer answer, Message message) {
    MessageTerms terms = message.terms();
    return answer
        .withJson("message", message.body())
        .with("message_id", message.id())
        .with("key", message.key().orElse(null))
        .with("name", terms.name().orElse(null))
        .with("job_id", terms.jobId().orElse(null))
        .with("priority", terms.hasDefaultPriority() ? null : terms.priority())
        .with("expires_at", terms.expiresMillis() == 0 ? null : terms.expiresMillis())
        .with("properties", PropertiesJson.write(message.properties()));
  }

  static JsonAnswer withTrace(JsonAnswer answer, Message message) {
    Optional<TraceContext> trace = message.trace();
    return answer
        .with("traceparent", trace.map(TraceContext::traceparent).orElse(null))
        .with(
            "tracestate",
            trace.map(TraceContext::tracestate).filter(it -> !it.isEmpty()).orElse(null));
  }

  /** Adds a receipt that was used, or throws the problem if it was refused. */
  static JsonAnswer settled(JsonAnswer answer, String receipt, LeaseOutcome outcome) {
    return switch (outcome) {
      case DONE -> answer.with("receipt", receipt);
      case CANCEL_REQUESTED -> answer.with("receipt", receipt).with("cancel_requested", true);
      case NOT_LATEST -> throw notLatest();
    };
  }

  static Problem notLatest() {
    return Problem.of(
        409,
        "receipt not the latest",
        "the message was delivered again, settled, or is not in this queue");
  }
}
