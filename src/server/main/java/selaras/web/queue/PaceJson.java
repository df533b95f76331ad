package selaras.web.queue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import selaras.queue.policy.PacePolicy;
import selaras.queue.policy.Rate;
import selaras.web.http.Body;
import selaras.web.http.JsonAnswer;
import selaras.web.http.Problem;

/** Reads and writes the members of a queue's definition that make its {@link PacePolicy}. */
final class PaceJson {
  static final String MEMBERS =
      "rate rate_window_ms rate_burst key_rate key_rate_window_ms key_rate_burst"
          + " key_in_flight_max key_turns";

  private static final String WINDOW = "_window_ms";
  private static final String BURST = "_burst";

  private PaceJson() {}

  static PacePolicy read(Body body) {
    Optional<Rate> keyRate = rate(body, "key_rate");
    int inFlightMax = body.count("key_in_flight_max", 0, Integer.MAX_VALUE);
    boolean hasLimits = keyRate.isPresent() || inFlightMax > 0;
    return new PacePolicy(
        rate(body, "rate"),
        keyRate,
        inFlightMax,
        body.has("key_turns") ? body.flag("key_turns") : hasLimits);
  }

  private static Optional<Rate> rate(Body body, String member) {
    if (!body.has(member)) {
      for (String part : List.of(member + WINDOW, member + BURST)) {
        if (body.has(part)) {
          throw Problem.badMember(part, "needs " + member);
        }
      }
      return Optional.empty();
    }
    int messages = body.number(member, 1, Rate.MAX_MESSAGES);
    Duration window = body.time(member + WINDOW, Rate.MAX_WINDOW).orElse(Rate.DEFAULT_WINDOW);
    int burst =
        body.count(
            member + BURST, Rate.defaultBurst(messages, window), Rate.maxBurst(messages, window));
    return Optional.of(new Rate(messages, window, burst));
  }

  /** Adds the members of the limits that the queue has. */
  static JsonAnswer write(JsonAnswer answer, PacePolicy pace) {
    pace.rate().ifPresent(it -> write(answer, "rate", it));
    pace.keyRate().ifPresent(it -> write(answer, "key_rate", it));
    return answer
        .withPositive("key_in_flight_max", pace.keyInFlightMax())
        .with("key_turns", pace.concernsKeys() ? pace.keysTakeTurns() : null);
  }

  private static void write(JsonAnswer answer, String member, Rate rate) {
    answer
        .with(member, rate.messages())
        .with(member + WINDOW, rate.window().toMillis())
        .with(member + BURST, rate.burst());
  }
}
