package selaras.web.queue;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.Optional;
import selaras.queue.MessageTerms;
import selaras.queue.NewMessage;
import selaras.queue.ProduceOutcome;
import selaras.web.http.Body;
import selaras.web.http.JsonAnswer;

/** Reads and writes a message that is kept in order to be sent many times. Thread-safe. */
@Singleton
public class MessageTemplates {
  /** The members of such a message. */
  public static final String MEMBERS = "message key priority ttl_ms properties";

  @Inject private QueueRequests requests;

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
