import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import selaras.client.Selaras;

/** Prints the tables of hits and of evictions. The cases take short turns. */
final class Speed {
  private static final int TURNS = 7;
  private static final int WARM_UP_TURNS = 2;
  private static final long HIT_TURN_NANOS = 250_000_000L;
  private static final long EVICTION_TURN_NANOS = 600_000_000L;
  private static final int EVICTION_WARM_UP_TURNS = 90;
  private static final int PROGRAMS = 20;
  private static final String[] KEYS =
      IntStream.range(0, 1_000).mapToObj(i -> "user:" + i).toArray(String[]::new);

  private Speed() {}

  public static void main(String[] args) throws Exception {
    hits();
    evictions();
    System.exit(0); // the clients have threads of their own
  }

  private static void hits() throws Exception {
    List<Contender> all = new ArrayList<>(Contender.shared(port -> port));
    all.addAll(List.of(Contender.OfCaffeine.expiring(), Contender.OfCaffeine.plain()));
    List<Callable<Double>> cases = new ArrayList<>();
    for (Contender cache : all) {
      for (String key : KEYS) {
        cache.put(key, "the value of " + key);
      }
      cache.lengthOfAll(KEYS);
      cases.addAll(List.of(() -> hitsPerMicrosecond(cache, 1), () -> hitsPerMicrosecond(cache, 8)));
    }
    List<List<Double>> rates = inTurns(cases, WARM_UP_TURNS);
    System.out.println("| million hits a second | 1 thread | 8 threads |\n|---|---|---|");
    for (int i = 0; i < all.size(); i++) {
      System.out.printf(
          "| %s | %s | %s |%n",
          all.get(i).name(), spread("%.1f", rates.get(2 * i)), spread("%.1f", rates.get(2 * i + 1)));
    }
  }

  private static double hitsPerMicrosecond(Contender cache, int threads) throws Exception {
    long begun = System.nanoTime();
    Callable<Long> reader =
        () -> {
          long hits = 0;
          while (System.nanoTime() - begun < HIT_TURN_NANOS) {
            hits += cache.lengthOfAll(KEYS) > KEYS.length ? KEYS.length : 0;
          }
          return hits;
        };
    long hits = 0;
    try (var pool = Executors.newFixedThreadPool(threads)) {
      for (Future<Long> its : pool.invokeAll(Collections.nCopies(threads, reader))) {
        hits += its.get();
      }
    }
    return hits * 1e3 / (System.nanoTime() - begun);
  }

  private static void evictions() throws Exception {
    Selaras writer = Contender.OfSelaras.connect(port -> port, 0);
    List<Selaras> programs =
        Stream.generate(() -> Contender.OfSelaras.connect(port -> port, 100))
            .limit(PROGRAMS)
            .toList();
    List<Callable<Double>> cases =
        Stream.of(0, 1, PROGRAMS)
            .<Callable<Double>>map(count -> () -> evictionMillis(writer, programs.subList(0, count)))
            .toList();
    List<List<Double>> times = inTurns(cases, EVICTION_WARM_UP_TURNS);
    System.out.println("\n| programs that hold the key | 0 | 1 | " + PROGRAMS + " |\n|---|---|---|---|");
    System.out.print("| `evict`, ms |");
    times.forEach(its -> System.out.print(" " + spread("%.2f", its) + " |"));
    System.out.println();
  }

  /** Returns the median of a turn. */
  private static double evictionMillis(Selaras writer, List<Selaras> holders) {
    List<Double> millis = new ArrayList<>();
    for (long turn = System.nanoTime(); System.nanoTime() - turn < EVICTION_TURN_NANOS; ) {
      writer.values().put("evicted", "value", Contender.TTL);
      holders.forEach(Speed::hold);
      long begun = System.nanoTime();
      writer.evict("evicted");
      millis.add((System.nanoTime() - begun) / 1e6);
    }
    Collections.sort(millis);
    return millis.get(millis.size() / 2);
  }

  private static void hold(Selaras program) {
    long hits = program.localCacheStatistics().orElseThrow().hits();
    for (int i = 0; program.localCacheStatistics().orElseThrow().hits() == hits; i++) {
      if (i > 100_000) {
        throw new IllegalStateException("a program gets no copy");
      }
      program.values().get("evicted", String.class);
    }
  }

  /** Returns the figures of each case, in ascending order. */
  private static List<List<Double>> inTurns(List<Callable<Double>> cases, int warmUpTurns)
      throws Exception {
    List<List<Double>> figures = new ArrayList<>();
    cases.forEach(any -> figures.add(new ArrayList<>()));
    for (int turn = -warmUpTurns; turn < TURNS; turn++) {
      for (int i = 0; i < cases.size(); i++) {
        double figure = cases.get(i).call();
        if (turn >= 0) {
          figures.get(i).add(figure);
        }
      }
    }
    figures.forEach(Collections::sort);
    return figures;
  }

  private static String spread(String number, List<Double> sorted) {
    return String.format(
        Locale.ROOT,
        number + " (" + number + " to " + number + ")",
        sorted.get(sorted.size() / 2),
        sorted.getFirst(),
        sorted.getLast());
  }
}
