package selaras.schedule;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import selaras.async.Background;
import selaras.async.CallBatch;
import selaras.async.Futures;
import selaras.async.Lull;
import selaras.async.Rounds;
import selaras.async.Task;
import selaras.queue.Produce;
import selaras.queue.ProduceOutcome;
import selaras.store.RequestSupersededException;

/**
 * Sends the messages of the schedules that are due. One node does that for the cluster. The others
 * step in for a schedule that has been due for some seconds, so that none depends on one node.
 */
public final class Scheduler implements AutoCloseable {

  /** The maximum number of schedules of a round, whose messages share their calls to the store. */
  private static final int AT_ONCE = 250;

  /** The longest pause, after which a new schedule is noticed. */
  private static final Duration LOOK_AGAIN = Task.SCHEDULES.pause();

  private static final Duration AFTER_FAILURE = Duration.ofMillis(200);
  private static final Duration AFTER_REFUSAL = Duration.ofSeconds(1);
  private static final Duration MAX_BETWEEN_JOB_CHECKS = Duration.ofSeconds(30);
  private static final Duration STEP_IN_AFTER = Duration.ofSeconds(2);

  private final ScheduleStore store;
  private final ScheduleOutlet outlet;
  private final Timetables timetables;
  private final Schedules schedules;
  private final Background background = Background.serial();
  private final AtomicLong sent = new AtomicLong();
  private final AtomicLong skipped = new AtomicLong();
  private volatile BooleanSupplier isInCharge = () -> false;
  private Duration pause = LOOK_AGAIN;
  private boolean isFailing;
  private boolean isAnyNear;

  public Scheduler(
      ScheduleStore store, ScheduleOutlet outlet, Timetables timetables, Schedules schedules) {
    this.store = store;
    this.outlet = outlet;
    this.timetables = timetables;
    this.schedules = schedules;
  }

  /**
   * @param isOwnTask whether this node is the one that sends for the cluster
   * @param lull lets the other nodes sleep while no schedule is near
   */
  public void start(BooleanSupplier isOwnTask, Lull lull) {
    isInCharge = isOwnTask;
    BooleanSupplier round = () -> sendDue() || isInCharge() || !lull.hasLasted(LOOK_AGAIN);
    var rounds = new Rounds(Task.SCHEDULES, () -> pause, round, background);
    rounds.wake();
    lull.wakes(rounds);
  }

  public boolean isInCharge() {
    return isInCharge.getAsBoolean();
  }

  /** Returns the number of times whose messages this node has recorded. */
  public long sent() {
    return sent.get();
  }

  /** Returns how often this node has skipped a time, or several missed ones in a row. */
  public long skipped() {
    return skipped.get();
  }

  /** Returns whether a schedule is due soon. */
  private boolean sendDue() {
    try {
      pause = round(isInCharge() ? Duration.ZERO : STEP_IN_AFTER);
      isFailing = false;
      return isAnyNear;
    } catch (RuntimeException | Error e) {
      pause = isFailing ? LOOK_AGAIN : AFTER_FAILURE;
      isFailing = true;
      throw e;
    }
  }

  /**
   * Deals with one time of each schedule that has been due for so long.
   *
   * @return the pause before the next round
   */
  public Duration round(Duration overdue) {
    ScheduleStore.Due due = store.due(overdue, AT_ONCE);
    List<Schedule> all = due.reading().schedules();
    isAnyNear =
        due.firstDue() != Timetable.NEVER
            && due.firstDue() - due.reading().now() < Lull.HORIZON.toMillis();
    if (all.isEmpty()) {
      long millis = due.firstDue() + overdue.toMillis() - due.reading().now();
      return due.firstDue() == Timetable.NEVER || millis <= 0
          ? LOOK_AGAIN
          : Duration.ofMillis(Math.min(millis, LOOK_AGAIN.toMillis()));
    }
    List<CompletableFuture<ScheduleStore.Advance>> begun = new ArrayList<>();
    CallBatch.include(() -> all.forEach(it -> begun.add(advance(it))));
    record(Futures.await(Futures.all(begun)));
    return Duration.ZERO;
  }

  private CompletableFuture<ScheduleStore.Advance> advance(Schedule schedule) {
    long next = schedule.state().next();
    Optional<LastJob> job = schedule.state().openJob();
    if (job.isPresent() && (next == Timetable.NEVER || next > schedule.readAt())) {
      return Futures.begun(() -> checkJob(schedule, job.get()))
          .exceptionally(failure -> moved(schedule, schedule.state()));
    }
    return Futures.begun(() -> sendOrSkip(schedule))
        .exceptionally(failure -> refused(schedule, describe(Futures.causeOf(failure))))
        .thenCompose(this::withPreviousJob);
  }

  /** Follows an open job, often enough to copy its outcome before its record expires. */
  private CompletableFuture<ScheduleStore.Advance> checkJob(Schedule schedule, LastJob job) {
    Duration retention = outlet.jobRetention(job.queue());
    long again =
        schedule.readAt() + Math.min(retention.toMillis() / 3, MAX_BETWEEN_JOB_CHECKS.toMillis());
    return schedules
        .withCurrentJob(schedule)
        .thenApply(it -> new ScheduleStore.Advance(schedule, it.state(), it.state().dueAt(again)));
  }

  /** A schedule whose runs are refused is always due, but must still follow its latest job. */
  private CompletableFuture<ScheduleStore.Advance> withPreviousJob(ScheduleStore.Advance advance) {
    return advance.to().error().isEmpty()
        ? CompletableFuture.completedFuture(advance)
        : schedules
            .withCurrentJob(advance.from().with(advance.to()))
            .thenApply(
                it -> new ScheduleStore.Advance(advance.from(), it.state(), advance.dueAt()));
  }

  private CompletableFuture<ScheduleStore.Advance> sendOrSkip(Schedule schedule) {
    DueTime due = DueTime.of(schedule, timetables.of(schedule.definition().timing()));
    ScheduleState onward = schedule.state().runningFrom(due.following());
    if (!due.sends()) {
      return CompletableFuture.completedFuture(
          moved(schedule, schedule.state().missedUntil(due.following())));
    }
    if (isHeldUp(schedule)) {
      return CompletableFuture.completedFuture(moved(schedule, onward.withSkipped(due.time())));
    }
    Optional<LastJob> job = schedule.newJob(ScheduledJobIds.ofOccurrence(schedule, due.time()));
    Produce command = schedule.produce(due.time(), schedule.state().requestId(due.time()), job);
    return outlet
        .sendOnce(schedule.definition().destination().queue(), command)
        .thenApply(outcome ->
            switch (outcome) {
              case ProduceOutcome.Produced it ->
                  moved(schedule, onward.withSent(due.time(), it.messageId(), job));
              case ProduceOutcome.Duplicate it ->
                  moved(
                      schedule,
                      joinsAnother(it, job)
                          ? onward.withSkipped(due.time())
                          : onward.withSent(due.time(), it.messageId(), job));
              default -> refused(schedule, describe(outcome));
            })
        .exceptionallyCompose(failure ->
            Futures.causeOf(failure) instanceof RequestSupersededException
                ? CompletableFuture.completedFuture(moved(schedule, onward))
                : CompletableFuture.failedFuture(failure));
  }

  private static boolean joinsAnother(ProduceOutcome.Duplicate outcome, Optional<LastJob> job) {
    return outcome.joinedJobId().isPresent() && !outcome.joinedJobId().equals(job.map(LastJob::id));
  }

  private boolean isHeldUp(Schedule schedule) {
    String queue = schedule.definition().destination().queue();
    return schedule.definition().skipsWhileOpen()
        && (outlet.isOpen(queue, schedule.state().history().lastMessageId())
            || outlet.hasOpenRerun(queue, schedule.name()));
  }

  /** A schedule that is still behind goes after the others that are due, so that none starves. */
  private static ScheduleStore.Advance moved(Schedule schedule, ScheduleState state) {
    long next = schedule.with(state).dueAt();
    return new ScheduleStore.Advance(
        schedule, state, next == Timetable.NEVER ? next : Math.max(next, schedule.readAt()));
  }

  private static ScheduleStore.Advance refused(Schedule schedule, String why) {
    return new ScheduleStore.Advance(
        schedule, schedule.state().refused(why), schedule.readAt() + AFTER_REFUSAL.toMillis());
  }

  private static String describe(Throwable failure) {
    return Objects.requireNonNullElse(failure.getMessage(), failure.toString());
  }

  private static String describe(ProduceOutcome refusal) {
    return switch (refusal) {
      case ProduceOutcome.QueueFull it -> it.detail("queue or topic");
      case ProduceOutcome.OverLimit it -> it.limit().detail();
      case ProduceOutcome.TooLarge it ->
          "the message has %d bytes; at most %d".formatted(it.bytes(), it.limit());
      default -> refusal.toString();
    };
  }

  /** Writes the new states. A message is also recorded if its schedule has changed meanwhile. */
  private void record(List<ScheduleStore.Advance> advances) {
    List<Boolean> written = store.advance(advances);
    for (int i = 0; i < advances.size(); i++) {
      Schedule schedule = advances.get(i).from();
      ScheduleState.History before = schedule.state().history();
      ScheduleState.History after = advances.get(i).to().history();
      if (written.get(i)) {
        sent.addAndGet(after.sent() - before.sent());
        skipped.addAndGet(after.skippedAt() == before.skippedAt() ? 0 : 1);
      } else if (after.sent() > before.sent()) {
        schedules.noteSent(
            schedule, after.lastAt(), after.lastMessageId(), advances.get(i).to().lastJob());
      }
    }
  }

  @Override
  public void close() {
    background.closeGently();
  }
}
