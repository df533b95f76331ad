package selaras.acceptance.sick;

import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints each fault as it begins, and at the end those that the cluster has survived. */
final class Chart {
  private final Map<Sickness, List<Long>> millis = new EnumMap<>(Sickness.class);
  private final Map<String, List<Harm>> harms = new TreeMap<>();
  private int count;
  private long began;

  void begin(Sickness sickness) {
    began = System.nanoTime();
    System.out.printf("%tT %3d %s%n", LocalTime.now(ZoneId.systemDefault()), count + 1, sickness);
  }

  /** Prints a detail at once, so that it is known even if the fault never ends. */
  static void note(String detail) {
    System.out.printf("%tT       %s%n", LocalTime.now(ZoneId.systemDefault()), detail);
  }

  void survived(Sickness sickness, Injury injury) {
    count++;
    millis
        .computeIfAbsent(sickness, any -> new ArrayList<>())
        .add((System.nanoTime() - began) / 1_000_000);
    injury
        .harm()
        .ifPresent(it -> harms.computeIfAbsent(injury.file(), any -> new ArrayList<>()).add(it));
  }

  void printSummary() {
    printRow("fault", Stream.of("survived", "median ms", "longest ms"));
    millis.forEach((sickness, times) -> {
      Collections.sort(times);
      printRow(sickness, Stream.of(times.size(), times.get(times.size() / 2), times.getLast()));
    });
    printRow("damaged file", Stream.of(Harm.values()));
    harms.forEach((file, done) ->
        printRow(file, Stream.of(Harm.values()).map(it -> Collections.frequency(done, it))));
    System.out.println(count + " faults survived");
  }

  private static void printRow(Object title, Stream<?> cells) {
    System.out.printf(
        "%-36s%s%n", title, cells.map(it -> "%14s".formatted(it)).collect(Collectors.joining()));
  }
}
