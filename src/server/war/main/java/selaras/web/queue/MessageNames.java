package selaras.web.queue;

import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import selaras.queue.MessageTerms;
import selaras.queue.MessageTerms.Uniqueness;
import selaras.web.http.Body;
import selaras.web.http.Problem;

/** Reads the {@code name} of a new message: a string, or an object for a unique job. */
@Singleton
class MessageNames {
  private static final String NAME = "name";
  private static final List<String> FIELDS = List.of("unique", "until", "record");

  MessageTerms addTo(MessageTerms terms, Body message) {
    if (message.isObject(NAME)) {
      return unique(terms, message);
    }
    Optional<String> name = message.optionalName(NAME);
    if (name.isPresent() && message.has("dedup_id")) {
      throw Problem.badMember(
          NAME, "cannot be combined with dedup_id, which keeps the earlier message");
    }
    return terms.named(name);
  }

  private MessageTerms unique(MessageTerms terms, Body message) {
    if (!message.has("job_id")) {
      throw Problem.badMember(
          message.pathOf(NAME), "only a job can be unique, so it needs a job_id");
    }
    Body options = message.optionalObject(NAME).orElseThrow();
    if (!FIELDS.containsAll(message.map(NAME, FIELDS.size(), (path, value) -> value).keySet())) {
      throw Problem.badMember(message.pathOf(NAME), "takes only the fields " + FIELDS);
    }
    Optional<String> name = Optional.of(options.name("unique"));
    boolean endsAtStart = options.choice("until", "finished", "started").equals("started");
    var rule = new Uniqueness(endsAtStart, options.flag("record"));
    return terms.named(name).unique(Optional.of(rule));
  }
}
