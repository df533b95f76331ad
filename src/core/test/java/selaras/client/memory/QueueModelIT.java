package selaras.client.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.Closeable;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Drives all features of the queue together with random steps, on Redis and on the queue of the
 * in-memory cluster. After each step both must have given the same answers and hold the same
 * messages, and the stored keys must keep their invariants. A seed that fails is shrunk.
 *
 * <p>{@code selaras.model.seeds} sets the number of seeds, and {@code selaras.model.first} the
 * first one. {@code selaras.model.without} lists {@link Feature}s that no seed uses.
 */
final class QueueModelIT {
  private static final int MAX_REPORTS = Integer.getInteger("selaras.model.reports", 1);

  @Test
  void fewSeeds_redisBehavesAsTheModel() throws Exception {
    assertThat(
            failures(
                Long.getLong("selaras.model.first", 0),
                Integer.getInteger("selaras.model.seeds", 12)))
        .isEmpty();
  }

  @Test
  @Tag("release")
  void manySeeds_redisBehavesAsTheModel() throws Exception {
    assertThat(failures(1_000_000, 300)).isEmpty();
  }

  @SuppressWarnings("unchecked") // the runner has a class of another loader
  private static String failures(long first, int count)
      throws ReflectiveOperationException, IOException {
    ClassLoader loader = new RewrittenLua(Map.of(RedisClock.REAL, RedisClock.VIRTUAL));
    Class<?> type = loader.loadClass(SeedRunner.class.getName());
    try (var runner = (Closeable) type.getConstructor().newInstance()) {
      return LongStream.range(first, first + count)
          .mapToObj((LongFunction<Optional<String>>) runner)
          .flatMap(Optional::stream)
          .limit(MAX_REPORTS)
          .collect(Collectors.joining("\n\n"));
    }
  }
}
