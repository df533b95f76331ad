package selaras.client.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.Closeable;
import java.lang.reflect.Constructor;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.testing.Seeds;

/**
 * Drives all features of the queue together with random steps, on Redis and on the queue of the
 * in-memory cluster. After each step both must have given the same answers and hold the same
 * messages, and the stored keys must keep their invariants. A seed that fails is shrunk.
 *
 * <p>{@code selaras.model.with} lists {@link Feature}s that all seeds use, and {@code
 * selaras.model.without} those that none uses.
 */
final class QueueModelIT {
  private static final int MAX_REPORTS = Integer.getInteger("selaras.model.reports", 1);
  private static final int SEEDS_FOR_A_THREAD = 100;

  @Test
  @Tag("smoke")
  void fewSeeds_redisBehavesAsTheModel() throws Exception {
    check(Seeds.fixedAndFresh(2, 4), false);
  }

  /** Each has a meeting of features that only one seed in several hundred has, without jobs. */
  @ParameterizedTest
  @ValueSource(longs = {7016, 7265, 7339, 7695, 7871})
  @Tag("faults")
  void rareSeed_redisBehavesAsTheModel(long seed) throws Exception {
    assertThat(failures(List.of(seed), false, false, List.of())).isEmpty();
  }

  /**
   * 79 starts a job that was handed back, and 114 sets a key rate again. In 631 and 851, a
   * cancelled part frees the space for its join's message. In the last, a batch repeats the ID of a
   * unique job that has just joined another.
   */
  @ParameterizedTest
  @ValueSource(longs = {79, 114, 631, 851, 817_112_813})
  @Tag("faults")
  void seedThatOnceFailed_redisBehavesAsTheModel(long seed) throws Exception {
    assertThat(failures(List.of(seed), false, true, List.of())).isEmpty();
  }

  /** A filter is changed twice, and all messages of the second one are sifted out. */
  @Test
  @Tag("faults")
  void subscription_afterOneWithoutMessages_isServedAtOnce() throws Exception {
    assertThat(failures(List.of(547_254_648L), true, true, List.of())).isEmpty();
  }

  /** A script for {@code EVAL} has only a part of the library. */
  @Test
  @Tag("faults")
  void redisWithoutFunctions_behavesAsTheModel() throws Exception {
    check(Seeds.fixedAndFresh(2, 2), false, "--rename-command", "FCALL", "");
  }

  @Test
  @Tag("release")
  void manySeeds_redisBehavesAsTheModel() throws Exception {
    check(Seeds.fixedAndFresh(180, 20), false);
  }

  @Test
  @Tag("faults")
  void fewSeedsWithPages_redisBehavesAsTheModel() throws Exception {
    check(Seeds.fixedAndFresh(2, 2), true);
  }

  @Test
  @Tag("release")
  void manySeedsWithPages_redisBehavesAsTheModel() throws Exception {
    check(Seeds.fixedAndFresh(50, 10), true);
  }

  private static void check(Seeds seeds, boolean hasPages, String... options) throws Exception {
    failures(seeds.all(), hasPages, true, List.of(options)).entrySet().stream()
        .map(it -> seeds.report(it.getKey(), it.getValue()))
        .reduce((first, second) -> first + "\n\n" + second)
        .ifPresent(Assertions::fail);
  }

  private static Map<Long, String> failures(
      List<Long> seeds, boolean hasPages, boolean mayHaveJobs, List<String> options)
      throws Exception {
    ClassLoader loader =
        new RewrittenLua(
            Map.of(
                RedisClock.REAL,
                RedisClock.VIRTUAL,
                "SORTED_MAX = 20000",
                "SORTED_MAX = 2",
                "PART_LENGTH = 2000",
                "PART_LENGTH = 2",
                "PAGES_AT_ONCE = 16",
                "PAGES_AT_ONCE = 1000",
                "RUN_BYTES = 300",
                "RUN_BYTES = 22",
                "AT_ONCE / 2, 'WITHVALUES'",
                "2, 'WITHVALUES'"));
    Constructor<?> type =
        loader
            .loadClass(SeedRunner.class.getName())
            .getConstructor(List.class, boolean.class, boolean.class);
    Callable<?> runner = () -> type.newInstance(options, hasPages, mayHaveJobs);
    Queue<Long> left = new ConcurrentLinkedQueue<>(seeds);
    Map<Long, String> reports = new ConcurrentSkipListMap<>();
    Callable<Void> task = () -> run(runner, left, reports);
    int threads =
        Math.clamp(
            seeds.size() / SEEDS_FOR_A_THREAD, 1, Runtime.getRuntime().availableProcessors() + 1);
    try (var pool = Executors.newFixedThreadPool(threads)) {
      for (Future<Void> done : pool.invokeAll(Collections.nCopies(threads, task))) {
        done.get();
      }
    }
    return reports;
  }

  @SuppressWarnings("unchecked") // the runner has a class of another loader
  private static Void run(Callable<?> start, Queue<Long> left, Map<Long, String> reports)
      throws Exception {
    try (var runner = (Closeable) start.call()) {
      var failureOf = (LongFunction<Optional<String>>) runner;
      Stream.generate(left::poll)
          .takeWhile(seed -> seed != null && reports.size() < MAX_REPORTS)
          .forEach(seed -> failureOf.apply(seed).ifPresent(it -> reports.put(seed, it)));
    }
    return null;
  }
}
