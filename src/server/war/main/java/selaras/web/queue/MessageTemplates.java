package selaras.web.queue;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.Optional;
import selaras.queue.MessageTerms;
import selaras.queue.NewMessage;
import selaras.queue.ProduceOutcome;
import selaras.web.http.Body;
import selaras.web.http.JsonAnswer;
import selaras.web.http.Problem;

/** Reads and writes a message that is sent for its caller, by a schedule or a join. Thread-safe. */
@Singleton
public class MessageTemplates {
  /** The members of such a message. */
  public static final String MEMBERS = "message key priority ttl_ms properties";

  /** The members of a message that is sent once, to a queue. */
  public static final String OF_JOB =
      "message key name delay_ms priority ttl_ms traceparent tracestate properties job_id";

  @Inject private QueueRequests requests;

  /** Reads a message with those members, or returns empty if the request has none. */
  public Optional<NewMessage> readFor(String queue, Body body) {
    if (body.has("dedup_id")) {
      throw Problem.badMember(
          body.pathOf("dedup_id"), "is not read here; job_id keeps duplicates out");
    } else if (body.isObject("name")) {
      throw Problem.badMember(
          body.pathOf("name"),
          "a join cannot submit a unique job; submit it first, and add it as a part");
    } else if (body.hasAny("message")) {
      return Optional.of(requests.message(body, Optional.of(queue)));
    }
    for (String member : OF_JOB.split(" ")) {
      if (body.has(member) && !member.equals("job_id")) {
        throw Problem.badMember(body.pathOf(member), "needs a message");
      }
    }
    return Optional.empty();
  }

  /** Returns the problem for a message that a queue has refused. */
  public static Problem refusal(ProduceOutcome outcome) {
    return QueueAnswers.problem(outcome);
  }

  /** Reads the message. The caller has to refuse the other members of a message before. */
  public NewMessage read(Body body) {
    return requests.message(body, Optional.empty());
  }

  public static JsonAnswer write(JsonAnswer answer, NewMessage message) {
    MessageTerms terms = message.terms();
    return answer
        .withJson("message", message.body())
        .with("key", message.key().orElse(null))
        .with("priority", terms.hasDefaultPriority() ? null : terms.priority())
        .withPositive("ttl_ms", terms.timeToLive().toMillis())
        .with("properties", PropertiesJson.write(message.properties()));
  }

  /** Adds the id of a message that was sent, or throws the problem if it was refused. */
  public static JsonAnswer sent(JsonAnswer answer, ProduceOutcome outcome) {
    return QueueAnswers.stored(answer, outcome);
  }
}
