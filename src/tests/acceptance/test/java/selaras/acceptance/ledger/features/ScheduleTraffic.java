package selaras.acceptance.ledger.features;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import selaras.acceptance.ledger.Clients;
import selaras.client.GenericType;
import selaras.client.Selaras;
import selaras.client.queue.QueueSettings;
import selaras.client.queue.ReceivedMessage;
import selaras.client.schedule.MissedTimes;
import selaras.client.schedule.ScheduleSpec;
import selaras.testing.Eventually;

/**
 * Runs schedules that must send each of their times once and in order. A few are due every second,
 * so that each fault hits some. The others are due rarely, so that a slow machine can keep up.
 */
final class ScheduleTraffic implements FeatureTraffic {
  private static final String QUEUE = "ticks";
  private static final int SCHEDULES = 1_000;
  private static final int FREQUENT = 10;

  private final Selaras selaras;
  private final Map<Integer, Long> firstTimes = new ConcurrentHashMap<>();

  /** The times by schedule, and then by the position of their message in the queue. */
  private final Map<Object, Map<Long, Long>> received = new ConcurrentHashMap<>();

  private Instant end;

  ScheduleTraffic(Selaras selaras) {
    this.selaras = selaras;
  }

  private static Duration periodOf(int schedule) {
    return Duration.ofSeconds(schedule < FREQUENT ? 1 : 60);
  }

  @Override
  public void start(Clients producers, Clients consumers) {
    selaras
        .queue(QUEUE)
        .define(
            QueueSettings.defaults()
                .withPartitions(1)
                .withMaxDeliveries(1_000)
                .withVisibility(Duration.ofSeconds(5)));
    selaras.listen(QUEUE, 32, new GenericType<ReceivedMessage<Integer>>() {}, this::note);
    forAll(this::declare);
  }

  private void declare(int schedule) {
    var spec =
        ScheduleSpec.every(periodOf(schedule))
            .toQueue(QUEUE)
            .withMessage(1)
            .withMissed(MissedTimes.ALL);
    Instant first = selaras.schedules().declare("s" + schedule, spec).next().orElseThrow();
    firstTimes.put(schedule, first.toEpochMilli());
  }

  private static void forAll(IntConsumer call) {
    try (var threads = Executors.newFixedThreadPool(32)) {
      assertThat(
              IntStream.range(0, SCHEDULES).mapToObj(i -> threads.submit(() -> call.accept(i), i)))
          .allSatisfy(Future::get);
    }
  }

  private void note(ReceivedMessage<Integer> message) {
    timesOf(message.properties().get("selaras_schedule"))
        .put(
            FeatureTraffic.sequenceOf(message),
            (Long) message.properties().get("selaras_scheduled_at"));
  }

  private Map<Long, Long> timesOf(Object name) {
    return received.computeIfAbsent(name, any -> new ConcurrentSkipListMap<>());
  }

  private long produced() {
    return selaras.queue(QUEUE).statistics().produced();
  }

  @Override
  public BooleanSupplier progress() {
    long later = produced() + FREQUENT;
    return () -> produced() >= later;
  }

  @Override
  public void drain() {
    end = Instant.now();
    Eventually.holds(
        "all schedules have caught up",
        PATIENCE,
        () -> selaras.schedules().list().allMatch(it -> it.next().orElseThrow().isAfter(end)));
    forAll(schedule -> selaras.schedules().delete("s" + schedule));
    Eventually.holds(
        "all scheduled messages are consumed",
        PATIENCE,
        () -> received.values().stream().mapToInt(Map::size).sum() >= produced());
  }

  @Override
  public void check() {
    System.out.println("schedules: " + produced() + " sent");
    firstTimes.forEach((schedule, first) -> {
      long period = periodOf(schedule).toMillis();
      List<Long> times = List.copyOf(timesOf("s" + schedule).values());
      assertThat(times)
          .as("the times of s%d", schedule)
          .isEqualTo(Stream.iterate(first, it -> it + period).limit(times.size()).toList());
      assertThat(first + times.size() * period)
          .as("the first time that s%d has not sent", schedule)
          .isGreaterThan(end.toEpochMilli());
    });
  }
}
