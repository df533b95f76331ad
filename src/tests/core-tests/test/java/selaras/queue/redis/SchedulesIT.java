package selaras.queue.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.access.Capacity;
import selaras.access.Owner;
import selaras.access.PrincipalShare;
import selaras.job.redis.FormerQueues;
import selaras.job.redis.RedisJobs;
import selaras.memory.MemoryPolicy;
import selaras.queue.Delivery;
import selaras.queue.LeaseCommand;
import selaras.queue.Message;
import selaras.queue.Ordering;
import selaras.queue.Partition;
import selaras.queue.QueueDefinition;
import selaras.queue.property.MessageProperty;
import selaras.schedule.LastJob;
import selaras.schedule.Schedule;
import selaras.schedule.ScheduleDefinition;
import selaras.schedule.ScheduleDefinition.Destination;
import selaras.schedule.ScheduleDefinition.Missed;
import selaras.schedule.ScheduleOutlet;
import selaras.schedule.ScheduleState;
import selaras.schedule.ScheduleStore;
import selaras.schedule.Scheduler;
import selaras.schedule.Schedules;
import selaras.schedule.Timetable;
import selaras.schedule.Timing;
import selaras.schedule.cron.CronTimetables;
import selaras.schedule.redis.RedisScheduleOutlet;
import selaras.schedule.redis.RedisScheduleStore;
import selaras.testing.Eventually;

/**
 * Schedules on a real Redis. The tests make the rounds of the scheduler themselves, and move the
 * next time of a schedule into the past instead of waiting for it.
 */
class SchedulesIT extends QueueOnOneNode {
  private static final Duration DAY = Duration.ofDays(1);
  private static final Optional<Boolean> AS_IT_IS = Optional.empty();

  private ScheduleStore store;
  private ScheduleOutlet outlet;
  private Schedules schedules;

  @BeforeEach
  void assemble() {
    store =
        new RedisScheduleStore(
            queues.store, Capacity.ofCluster("schedules", 4, new PrincipalShare(50)));
    var jobs =
        new RedisJobs(
            queues.catalog,
            queues.calls,
            new FormerQueues(queues.store, queues.catalog, queues.work));
    outlet = new RedisScheduleOutlet(queues.work, queues.calls, queues.controls, jobs);
    schedules = new Schedules(store, outlet, new CronTimetables(), MemoryPolicy.unlimited());
    schedules.list("", 10).forEach(it -> schedules.delete(it.name()));
  }

  private ScheduleDefinition daily(String body, Missed missed, boolean skipsWhileOpen) {
    return new ScheduleDefinition(
        new Timing.Every(DAY),
        new Destination(orders, false),
        Sent.with(body, "", 7, DAY),
        missed,
        DAY,
        skipsWhileOpen,
        false);
  }

  private ScheduleDefinition dailyJob(String key) {
    return new ScheduleDefinition(
        new Timing.Every(DAY),
        new Destination(orders, false),
        Sent.with("1", key, 7, DAY),
        Missed.ALL,
        DAY,
        false,
        true);
  }

  private Schedule declare(ScheduleDefinition definition) {
    var outcome = schedules.declare(Owner.NOBODY, "daily", definition, AS_IT_IS);
    return ((Schedules.Declaration.Declared) outcome).schedule();
  }

  private Schedule current() {
    return schedules.get("daily").orElseThrow();
  }

  /** Lets so many times be due, and returns them. */
  private List<Long> fallBehind(int times) {
    Schedule schedule = current();
    ScheduleState was = schedule.state();
    long next = was.next() - times * DAY.toMillis();
    var state =
        new ScheduleState(
            was.series(), "", was.revision(), false, next, was.refusal(), was.history());
    store.advance(List.of(new ScheduleStore.Advance(schedule, state, next)));
    return LongStream.range(0, times).mapToObj(i -> next + i * DAY.toMillis()).toList();
  }

  private void catchUp(ScheduleStore through) {
    Scheduler scheduler = new Scheduler(through, outlet, new CronTimetables(), schedules);
    for (int rounds = 0; scheduler.round(Duration.ZERO).isZero(); rounds++) {
      assertThat(rounds).isLessThan(1_000);
    }
  }

  /** Consumes all messages, and returns their times. */
  private List<Long> sentTimes() {
    return Stream.generate(() -> queues.consume(orders, 10, Sent.HOUR))
        .takeWhile(it -> !it.isEmpty())
        .flatMap(List::stream)
        .map(it -> (Long) it.message().properties().get("selaras_scheduled_at").value())
        .sorted()
        .toList();
  }

  /** Returns a store that does something else before each write of states. */
  private ScheduleStore beforeAdvance(Runnable action) {
    return (ScheduleStore)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {ScheduleStore.class},
            (proxy, method, args) -> {
              if (method.getName().equals("advance")) {
                action.run();
              }
              return method.invoke(store, args);
            });
  }

  @Test
  void declaration_isReadAsItWasMade_andChangesNothingTheSecondTime() {
    ScheduleDefinition definition = daily("1", Missed.ALL, true);
    declare(definition);
    fallBehind(1);
    Schedule before = current();

    assertThat(before.definition()).isEqualTo(definition);
    assertThat(declare(definition).state()).isEqualTo(before.state());
    assertThat(declare(daily("2", Missed.ALL, true)).state().next())
        .isEqualTo(before.state().next());

    catchUp(store);
    Message message = queues.take(orders).message();
    assertThat(message.body()).isEqualTo("2");
    assertThat(message.terms().priority()).isEqualTo(7);
    assertThat(message.properties())
        .containsEntry("selaras_schedule", MessageProperty.string("daily"));
    assertThat(current().state().history())
        .isEqualTo(new ScheduleState.History(1, before.state().next(), message.id(), 0, null));
  }

  /** The latest of the five times is less than a day late, and so is not missed. */
  @ParameterizedTest
  @CsvSource({"ALL, 0 1 2 3 4", "ONCE, 0 4", "SKIP, 4"})
  void missedTimes_followThePolicy(Missed policy, String expected) {
    declare(daily("1", policy, false));
    List<Long> times = fallBehind(5);
    assertThat(schedules.lateness().get("daily")).isGreaterThan(DAY.multipliedBy(4));
    catchUp(store);

    assertThat(sentTimes())
        .isEqualTo(
            Stream.of(expected.split(" ")).map(i -> times.get(Integer.parseInt(i))).toList());
    assertThat(schedules.lateness().get("daily")).isZero();
  }

  @Test
  void nodeThatDiesAfterTheMessage_causesNoSecondOne() {
    queues.define(orders, Sent.roomy(4, Ordering.FIFO));
    declare(daily("1", Missed.ALL, false));
    List<Long> times = fallBehind(3);
    ScheduleStore dying =
        beforeAdvance(() -> {
          throw new IllegalStateException("killed");
        });
    assertThatThrownBy(() -> catchUp(dying)).hasMessage("killed");
    assertThat(queues.admin.stats(orders).produced()).isOne();

    catchUp(store);
    assertThat(sentTimes()).isEqualTo(times);
    assertThat(current().state().history().sent()).isEqualTo(3);
  }

  @Test
  void nodesThatAllSend_giveEachTimeOneMessage() {
    queues.define(orders, Sent.roomy(2, Ordering.FIFO));
    declare(daily("1", Missed.ALL, false));
    List<Long> times = fallBehind(150);

    Stream.generate(
            () -> CompletableFuture.runAsync(() -> catchUp(store), Thread::startVirtualThread))
        .limit(4)
        .toList()
        .forEach(CompletableFuture::join);
    assertThat(sentTimes()).isEqualTo(times);
    assertThat(current().state().history().sent()).isEqualTo(times.size());
  }

  @Test
  void pause_betweenTheMessageAndItsRecord_stays_andSurvivesADeclaration() {
    declare(daily("1", Missed.ALL, false));
    List<Long> times = fallBehind(3);
    catchUp(beforeAdvance(() -> schedules.pause("daily")));

    ScheduleState paused = declare(daily("2", Missed.ALL, false)).state();
    assertThat(paused.isPaused()).isTrue();
    assertThat(paused.history().sent()).isOne();

    Schedule resumed = schedules.resume("daily").orElseThrow();
    catchUp(store);
    assertThat(resumed.state().next()).isGreaterThan(resumed.readAt());
    assertThat(sentTimes()).containsExactly(times.getFirst());
  }

  @Test
  void skipWhileOpen_skipsUntilTheLatestMessageIsSettled() {
    declare(daily("1", Missed.ALL, true));
    Schedules.ManualRun first = schedules.runNow("daily", Optional.of("r")).orElseThrow();
    assertThat(schedules.runNow("daily", Optional.of("r"))).contains(first);
    Delivery open = queues.take(orders);

    List<Long> times = fallBehind(2);
    catchUp(store);
    assertThat(current().state().history().skippedAt()).isEqualTo(times.getLast());
    assertThat(sentTimes()).isEmpty();

    queues.ack(orders, open);
    fallBehind(2);
    catchUp(store);
    assertThat(sentTimes()).containsExactly(times.getFirst());
  }

  @Test
  void skipWhileOpen_alsoWaitsForTheRerunOfAnEarlierRun() {
    ScheduleDefinition job = dailyJob("a:b");
    declare(
        new ScheduleDefinition(
            job.timing(), job.destination(), job.message(), Missed.ALL, DAY, true, true));
    schedules.runNow("daily", Optional.empty());
    queues.queue.settle(
        orders,
        new LeaseCommand.Reject(queues.take(orders).receipt().toString(), "no", Optional.empty()));
    schedules.runNow("daily", Optional.empty());
    queues.ack(orders, queues.take(orders));
    queues.admin.redrive(orders, Optional.empty(), Optional.empty());
    Delivery rerun = queues.take(orders);

    fallBehind(1);
    catchUp(store);
    assertThat(sentTimes()).isEmpty();

    queues.ack(orders, rerun);
    fallBehind(1);
    catchUp(store);
    assertThat(sentTimes()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void skipWhileOpen_alsoWaitsForARedrivenPlainRun(boolean isMoved) {
    String dead = orders + "-dead";
    queues.define(orders, MessageMovesIT.definition(Duration.ZERO, Optional.of(dead)));
    declare(daily("1", Missed.ALL, true));
    schedules.runNow("daily", Optional.empty());
    queues.reject(orders, queues.take(orders));
    if (isMoved) {
      queues.moves.moveDeadLetters(new Partition(orders, 0));
      queues.redriveToOrigins(dead);
    } else {
      queues.admin.redrive(orders, Optional.empty(), Optional.empty());
    }
    Delivery again = queues.take(orders);

    fallBehind(1);
    catchUp(store);
    assertThat(sentTimes()).isEmpty();

    queues.ack(orders, again);
    fallBehind(1);
    catchUp(store);
    assertThat(sentTimes()).hasSize(1);
  }

  @Test
  void fullQueue_makesTheScheduleLate_untilThereIsRoom() {
    queues.define(orders, new QueueDefinition(1, Ordering.FIFO, 3, DAY, 1, 9, 2_000, DAY));
    queues.produce(orders, "0");
    declare(daily("1", Missed.ALL, false));
    List<Long> times = fallBehind(1);

    catchUp(store);
    assertThat(current().state().error()).contains("full");
    assertThat(schedules.lateness().get("daily")).isPositive();

    queues.ack(orders, queues.take(orders));
    Eventually.holds(
        "it is sent",
        () -> {
          catchUp(store);
          return current().state().error().isEmpty();
        });
    assertThat(sentTimes()).isEqualTo(times);
  }

  @Test
  void refusedTime_thatIsSkippedAsMissed_leavesTheScheduleLateUntilItSends() {
    queues.define(orders, RedisQueues.DEFAULTS);
    Paces.produce(
        queues, orders, RedisQueues.DEFAULTS.depthMax(), i -> Sent.colored("1", "", "red"));
    declare(daily("1", Missed.SKIP, false));
    long refused = fallBehind(1).getFirst();
    catchUp(store);
    fallBehind(2);

    new Scheduler(store, outlet, new CronTimetables(), schedules).round(Duration.ZERO);

    ScheduleState state = current().state();
    assertThat(state.history().skippedAt()).isPositive();
    assertThat(state.error()).contains("full");
    assertThat(state.refusal().since()).isEqualTo(refused);

    queues.admin.purge(orders, true, true, Optional.empty());
    schedules.runNow("daily", Optional.empty());
    assertThat(current().state().error()).isEmpty();
  }

  @Test
  void clockThatWasFarAhead_makesTheScheduleLate_untilItIsResumed() {
    long next = declare(daily("1", Missed.ALL, false)).state().next();
    fallBehind(-5);
    store.advance(List.of(new ScheduleStore.Advance(current(), current().state(), 1)));
    catchUp(store);
    assertThat(sentTimes()).hasSize(1);
    assertThat(schedules.lateness().get("daily")).isGreaterThan(DAY);

    schedules.pause("daily");
    schedules.resume("daily");

    assertThat(current().state().next()).isLessThanOrEqualTo(next + DAY.toMillis());
    List<Long> due = fallBehind(1);
    catchUp(store);
    assertThat(sentTimes()).isEqualTo(due);
  }

  @Test
  void deletion_leavesOnlyAPositionThatExpiresSoon() {
    declare(daily("1", Missed.ALL, false));
    fallBehind(1);
    catchUp(store);
    String pattern = "*" + current().state().series() + "*";

    assertThat(schedules.delete("daily")).isTrue();
    assertThat(schedules.delete("daily")).isFalse();
    Set<String> catalog = queues.store.call(client -> client.keys("*{schedules}*"));
    assertThat(catalog).isEmpty();
    Set<String> positions = queues.store.call(client -> client.keys(pattern));
    assertThat(positions).hasSize(1);
    long seconds = queues.store.call(client -> client.ttl(positions.iterator().next()));
    assertThat(seconds).isBetween(1L, 300L);
  }

  @Test
  void declarations_beyondTheLimitOrTheShare_orDuringAnUpgrade_areRefused() {
    ScheduleDefinition definition = daily("1", Missed.ONCE, false);
    List<String> outcomes =
        Stream.of("ann 1", "ann 2", "ann 3", "ann 2", "bob 4", "bob 5", "cem 6")
            .map(it -> it.split(" "))
            .map(it -> schedules.declare(new Owner(it[0]), it[1], definition, AS_IT_IS))
            .map(it ->
                it instanceof Schedules.Declaration.OverLimit over
                    ? over.limit().principal().orElse("all")
                    : "")
            .toList();
    assertThat(outcomes).containsExactly("", "", "ann", "", "", "", "all");
    assertThat(schedules.list("1", 2)).extracting(Schedule::name).containsExactly("2", "4");
  }

  @ParameterizedTest
  @CsvSource({"'', daily@", "a}b, {a}b}daily@"})
  void eachRun_startsOneJob_evenIfItIsRepeated(String key, String prefix) {
    queues.define(orders, Sent.roomy(4, Ordering.FIFO));
    declare(dailyJob(key));
    fallBehind(3);
    ScheduleStore dying =
        beforeAdvance(() -> {
          throw new IllegalStateException("killed");
        });
    assertThatThrownBy(() -> catchUp(dying)).hasMessage("killed");
    catchUp(store);
    Schedules.ManualRun manual = schedules.runNow("daily", Optional.of("r")).orElseThrow();

    assertThat(schedules.runNow("daily", Optional.of("r"))).contains(manual);
    assertThat(current().definition()).isEqualTo(dailyJob(key));
    assertThat(current().state().lastJob().map(LastJob::id)).isEqualTo(manual.jobId());
    assertThat(queues.consume(orders, 10, Sent.HOUR))
        .map(it -> it.message().terms().jobId().orElseThrow())
        .hasSize(4)
        .doesNotHaveDuplicates()
        .allMatch(id -> id.startsWith(prefix));
  }

  @Test
  void uniqueRun_isSkippedWhileAnotherJobHasItsName() {
    queues.define(orders, Sent.roomy(4, Ordering.FIFO));
    var unique =
        new ScheduleDefinition(
            new Timing.Every(DAY),
            new Destination(orders, false),
            ScheduleDefinition.unique(Sent.with("1", "", 7, DAY), Optional.of("prices")),
            Missed.ALL,
            DAY,
            false,
            true);
    declare(unique);
    assertThat(current().definition()).isEqualTo(unique);
    Optional<String> manual = schedules.runNow("daily", Optional.empty()).orElseThrow().jobId();
    List<Long> due = fallBehind(2);

    catchUp(store);

    assertThat(current().state().history().skippedAt()).isEqualTo(due.getLast());
    assertThat(current().state().lastJob().map(LastJob::id)).isEqualTo(manual);
    assertThat(schedules.runNow("daily", Optional.empty()).orElseThrow().jobId()).isEqualTo(manual);
    assertThat(queues.consume(orders, 10, Sent.HOUR)).hasSize(1);
  }

  @Test
  void outcomeOfTheLastJob_isStoredInTheSchedule_evenWhileItIsPaused() {
    declare(dailyJob(""));
    fallBehind(1);
    catchUp(store);
    schedules.pause("daily");
    String receipt = queues.take(orders).receipt().toString();
    assertThat(schedules.withCurrentJobs(List.of(current())).getFirst().state().lastJob())
        .map(LastJob::state)
        .contains("running");
    queues.queue.settle(orders, new LeaseCommand.Reject(receipt, "no <data>", Optional.empty()));

    Eventually.holds(
        "the outcome is copied",
        Duration.ofSeconds(30),
        () -> {
          catchUp(store);
          return current().state().lastJob().orElseThrow().state().equals("failed");
        });
    assertThat(current().state().lastJob()).map(LastJob::error).contains("no <data>");
    assertThat(current().state().history().sent()).isOne();
    assertThat(store.due(Duration.ZERO, 1).firstDue()).isEqualTo(Timetable.NEVER);
  }
}
