package selaras.client.outbox;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The values for an SQL {@code in}, padded to a power of two so that few statements differ. */
record SqlList(List<?> values) {
  private int size() {
    return Integer.highestOneBit(2 * values.size() - 1);
  }

  String sql() {
    return "(?" + ", ?".repeat(size() - 1) + ")";
  }

  /** Returns the parameters of a statement in which this list follows the given ones. */
  Object[] after(Object... earlier) {
    Stream<?> padded = IntStream.range(0, size()).mapToObj(i -> values.get(i % values.size()));
    return Stream.concat(Arrays.stream(earlier), padded).toArray();
  }
}
