package selaras.cache;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * A read of several keys that ends when the values are as long as one response may be. The length
 * of a value is known only after it has been read. So the keys are read in parts, one after the
 * other: the first part is small, and later ones grow up to a limit.
 *
 * <p>Each object is for one call.
 */
final class BatchRead {
  private static final int FIRST = 4;

  private static final int MOST = 16;

  private final Function<List<String>, CompletableFuture<Map<String, ReadOutcome>>> part;
  private final Map<String, ReadOutcome> outcomes = new LinkedHashMap<>();
  private long charsLeft;

  /**
   * @param chars the number of characters of all values after which reading ends; the value that
   *     reaches it is the last one
   * @param part reads several keys
   */
  BatchRead(long chars, Function<List<String>, CompletableFuture<Map<String, ReadOutcome>>> part) {
    this.charsLeft = chars;
    this.part = part;
  }

  /** Returns the outcomes in the order of the keys, up to the one that reaches the limit. */
  CompletableFuture<Map<String, ReadOutcome>> of(List<String> keys) {
    return next(keys, FIRST);
  }

  private CompletableFuture<Map<String, ReadOutcome>> next(List<String> keys, int most) {
    if (keys.isEmpty() || charsLeft <= 0) {
      return CompletableFuture.completedFuture(outcomes);
    }
    int many = Math.min(most, keys.size());
    return part.apply(keys.subList(0, many))
        .thenCompose(found -> {
          found.forEach(this::keep);
          return next(keys.subList(many, keys.size()), Math.min(2 * most, MOST));
        });
  }

  private void keep(String key, ReadOutcome outcome) {
    if (charsLeft > 0) {
      outcomes.put(key, outcome);
      charsLeft -= ReadOutcome.chars(outcome);
    }
  }
}
