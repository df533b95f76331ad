package selaras.testing;

import java.lang.StackWalker.StackFrame;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.opentest4j.TestAbortedException;

/**
 * The seeds of a randomized test: a few fixed ones, and fresh ones that follow from a hash of the
 * source code. A commit always tries the same seeds, with or without git, and a change to the code
 * brings new ones. Create an instance on the thread of the test method.
 *
 * <p>{@code -Dseed=N} runs only that seed. {@code -Dseeds=COUNT} runs that many, starting at the
 * given seed or else at the first fresh one.
 */
public final class Seeds {
  private static final long LOWEST_FRESH = 100_000_000;
  private static final int SOURCE_HASH =
      Stream.of("main/java", "main/resources", "test/java")
          .flatMap(folder -> Modules.files(folder).stream())
          .mapToInt(file -> Modules.read(file).hashCode())
          .sum();

  private final String test;
  private final List<Long> all;

  Seeds(int fixed, int fresh, int sourceHash, UnaryOperator<String> properties) {
    test = callingTest();
    String seed = properties.apply("seed");
    String count = properties.apply("seeds");
    long first =
        seed == null
            ? LOWEST_FRESH + Math.floorMod(sourceHash ^ test.hashCode(), 8 * LOWEST_FRESH)
            : Long.parseLong(seed);
    LongStream chosen =
        seed == null && count == null
            ? LongStream.concat(LongStream.range(0, fixed), LongStream.range(first, first + fresh))
            : LongStream.range(first, first + (count == null ? 1 : Long.parseLong(count)));
    all = chosen.boxed().toList();
    if (all.isEmpty()) {
      throw new IllegalArgumentException(test + " needs at least one seed");
    }
  }

  /** The fixed seeds count from 0, and the fresh ones are consecutive too. */
  public static Seeds fixedAndFresh(int fixed, int fresh) {
    return new Seeds(fixed, fresh, SOURCE_HASH, System::getProperty);
  }

  public static Seeds fresh(int count) {
    return fixedAndFresh(0, count);
  }

  private static String callingTest() {
    StackFrame outermost =
        StackWalker.getInstance()
            .walk(frames ->
                frames
                    .filter(it -> it.getClassName().matches("selaras\\..*(Test|IT)"))
                    .reduce((inner, outer) -> outer))
            .orElseThrow(() -> new IllegalStateException("not called by a test method"));
    return outermost.getClassName().replaceAll(".*\\.", "") + "#" + outermost.getMethodName();
  }

  public List<Long> all() {
    return all;
  }

  /** Runs the check with each seed, and stops at the first that fails. */
  public void forEach(ThrowingConsumer<Long> check) {
    for (long seed : all) {
      try {
        check.accept(seed);
      } catch (TestAbortedException skip) {
        throw skip;
      } catch (Throwable failure) {
        throw new AssertionError(report(seed, failure.toString()), failure);
      }
    }
  }

  /** Prefixes a failure with the command that repeats it. */
  public String report(long seed, String failure) {
    String goal = test.contains("IT#") ? "verify -Dit.test" : "test -Dtest";
    return "repeat with: mvn %s='%s' -Dseed=%d%n%s".formatted(goal, test, seed, failure);
  }
}
