package selaras.web.prometheus;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import selaras.queue.discard.Discards;

/**
 * The series that alerts on discards read. A counter would not do: Prometheus sees no increase in a
 * series that first appears after its burst.
 */
final class DiscardAges {
  static final String NAME = "last_discard_seconds";
  static final String HELP = "Time since a message was discarded unhandled; absent after an hour.";

  private DiscardAges() {}

  /** Returns the seconds by name and cause. */
  static Map<List<String>, Double> of(Map<String, Discards> byName) {
    Map<List<String>, Double> ages = new HashMap<>();
    byName.forEach((name, its) ->
        its.recent()
            .byCause()
            .forEach((cause, it) -> ages.put(List.of(name, cause.word()), it.agoMs() / 1e3)));
    return ages;
  }
}
