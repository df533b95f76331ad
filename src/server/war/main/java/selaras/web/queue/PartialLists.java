package selaras.web.queue;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import selaras.queue.HiddenQueue;
import selaras.store.StoreUnavailableException;
import selaras.store.outage.Gaps;
import selaras.web.http.Call;
import selaras.web.http.JsonAnswer;
import selaras.web.http.NameChecks;

/**
 * Says what a list lacks while a part of a Redis Cluster is unavailable. A client that knows
 * nothing of this would take the list for complete, so it has to ask for one with {@code
 * partial=true}.
 */
public final class PartialLists {
  private PartialLists() {}

  /** Returns the list with its gaps, or throws a 503 that names one if the caller accepts none. */
  public static JsonAnswer ifAccepted(Call call, Function<Gaps, JsonAnswer> list) {
    boolean isAccepted = call.query().choice("partial", "false", "true").equals("true");
    Gaps gaps = Gaps.allowed();
    JsonAnswer answer = list.apply(gaps);
    List<Map.Entry<String, String>> missing = visible(call.rights(), gaps);
    if (!isAccepted && !missing.isEmpty()) {
      String queue = missing.getFirst().getKey();
      String detail =
          "the %s %s cannot be read: %s. Add partial=true to list the others"
              .formatted(kindOf(queue), nameOf(queue), missing.getFirst().getValue());
      throw new StoreUnavailableException(detail, false, null);
    }
    return withGaps(answer, call.rights(), gaps);
  }

  public static JsonAnswer withGaps(JsonAnswer answer, NameChecks rights, Gaps gaps) {
    List<JsonAnswer> entries =
        visible(rights, gaps).stream()
            .map(it ->
                new JsonAnswer()
                    .with(kindOf(it.getKey()), nameOf(it.getKey()))
                    .with("detail", it.getValue()))
            .toList();
    return answer.with("unavailable", entries.isEmpty() ? null : entries);
  }

  private static List<Map.Entry<String, String>> visible(NameChecks rights, Gaps gaps) {
    return gaps.reasons().entrySet().stream().filter(it -> rights.seesQueue(it.getKey())).toList();
  }

  private static String kindOf(String queue) {
    return HiddenQueue.isOne(queue) ? "topic" : "queue";
  }

  private static String nameOf(String queue) {
    return HiddenQueue.topicOf(queue).orElse(queue);
  }
}
