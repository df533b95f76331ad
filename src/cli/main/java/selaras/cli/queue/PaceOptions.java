package selaras.cli.queue;

import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import picocli.CommandLine.Option;
import selaras.cli.terminal.CommandFailure;
import selaras.cli.terminal.JsonFields;
import selaras.client.queue.QueuePace;

/** The options of {@code queue define} for the rates of a queue and the limits of its keys. */
final class PaceOptions {
  private static final String KEY_IN_FLIGHT_MAX = "key_in_flight_max";

  @Option(
      names = "--rate",
      paramLabel = "RATE",
      description = "The delivery rate limit, such as 100/s or 30/10m; none is no limit.")
  String rate;

  @Option(
      names = "--rate-burst",
      paramLabel = "N",
      description = "The burst size; --rate resets it.")
  Integer burst;

  @Option(names = "--key-rate", paramLabel = "RATE", description = "Like --rate, for each key.")
  String keyRate;

  @Option(
      names = "--key-rate-burst",
      paramLabel = "N",
      description = "Like --rate-burst, for each key.")
  Integer keyBurst;

  @Option(
      names = "--key-in-flight-max",
      paramLabel = "N",
      description = "The maximum number of in-flight messages per key; 0 is no limit.")
  Integer keyInFlightMax;

  @Option(
      names = "--key-turns",
      arity = "1",
      paramLabel = "true|false",
      description = "Whether to schedule deliveries fairly across keys.")
  Boolean keyTurns;

  /** Adds the given options to a patch, in which null removes a limit. */
  void addTo(JsonObject patch) {
    replaceRate(patch, "rate", rate, QueuePace.unlimited()::withRate);
    replaceRate(patch, "key_rate", keyRate, QueuePace.unlimited()::withKeyRate);
    JsonObject given =
        JsonFields.of(
            "rate_burst",
            burst,
            "key_rate_burst",
            keyBurst,
            KEY_IN_FLIGHT_MAX,
            keyInFlightMax,
            "key_turns",
            keyTurns);
    patch.asMap().putAll(given.asMap());
    if (Objects.equals(keyInFlightMax, 0)) {
      patch.add(KEY_IN_FLIGHT_MAX, JsonNull.INSTANCE);
    }
  }

  private static void replaceRate(
      JsonObject patch, String member, String text, Function<String, QueuePace> parser) {
    if (text == null) {
      return;
    }
    List.of(member, member + "_window_ms").forEach(it -> patch.add(it, JsonNull.INSTANCE));
    try {
      QueuePace pace = text.equals("none") ? QueuePace.unlimited() : parser.apply(text);
      pace.members().forEach((name, value) -> patch.addProperty(name, (Number) value));
    } catch (IllegalArgumentException e) {
      throw CommandFailure.usage("--" + member.replace('_', '-') + ": " + e.getMessage());
    }
  }
}
