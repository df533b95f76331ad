package selaras.schedule;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import selaras.access.LimitReached;
import selaras.access.Owner;
import selaras.async.Futures;
import selaras.memory.Account;
import selaras.memory.MemoryPolicy;
import selaras.memory.MemoryRefusal;
import selaras.queue.ProduceOutcome;
import selaras.queue.QueueBusyException;
import selaras.store.StoreUnavailableException;

/**
 * Declares, changes and reads schedules.
 *
 * <p>Thread-safe. All calls block, and throw {@link selaras.store.StoreUnavailableException} if the
 * store fails.
 */
public final class Schedules {
  private static final System.Logger LOG = System.getLogger(Schedules.class.getName());

  /** How often a change is tried while others come between. */
  private static final int ATTEMPTS = 50;

  /** A schedule that begins anew waits for a clock that has gone back by at most this much. */
  private static final Duration MAX_CLOCK_STEP = Duration.ofMinutes(1);

  private static final long BYTES_BESIDE_MESSAGE = 1_000;

  private final ScheduleStore store;
  private final ScheduleOutlet outlet;
  private final Timetables timetables;
  private final MemoryPolicy memory;

  /** The result of a declaration. */
  public sealed interface Declaration {
    record Declared(Schedule schedule, boolean isNew) implements Declaration {}

    record OverLimit(LimitReached limit) implements Declaration {}
  }

  /** The result of a manual run, with the id of its job if the schedule starts jobs. */
  public record ManualRun(ProduceOutcome outcome, Optional<String> jobId) {}

  public Schedules(
      ScheduleStore store, ScheduleOutlet outlet, Timetables timetables, MemoryPolicy memory) {
    this.store = store;
    this.outlet = outlet;
    this.timetables = timetables;
    this.memory = memory;
  }

  /**
   * Creates a schedule or changes it. The same definition again changes nothing.
   *
   * @param isPaused empty to leave the schedule paused or running, as it is
   */
  public Declaration declare(
      Owner owner, String name, ScheduleDefinition definition, Optional<Boolean> isPaused) {
    timetables
        .warning(definition.timing())
        .ifPresent(it -> LOG.log(Level.WARNING, "schedule {0}: {1}", name, it));
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      ScheduleStore.Reading reading = store.read(name);
      Optional<Schedule> before = reading.schedules().stream().findFirst();
      ScheduleState state = declaredState(owner, before, definition, isPaused, reading.now());
      Schedule after = new Schedule(name, definition, state, reading.now());
      if (before.equals(Optional.of(after))) {
        return new Declaration.Declared(after, false);
      }
      ScheduleStore.Written written = write(owner, before, after);
      if (written instanceof ScheduleStore.Written.OverLimit over) {
        return new Declaration.OverLimit(over.limit());
      }
      if (written instanceof ScheduleStore.Written.Done) {
        before
            .filter(it -> !it.definition().destination().equals(definition.destination()))
            .ifPresent(this::forget);
        return new Declaration.Declared(after, before.isEmpty());
      }
    }
    throw contended();
  }

  /** Only growth needs memory, so a schedule can always be retimed or shortened. */
  private ScheduleStore.Written write(Owner owner, Optional<Schedule> before, Schedule after) {
    long growth = bytesOf(after) - before.map(Schedules::bytesOf).orElse(0L);
    Optional<MemoryRefusal> refusal =
        growth > 0
            ? memory.admit(Account.SCHEDULES, owner, Map.of(store.master(), growth))
            : Optional.empty();
    if (refusal.isEmpty()) {
      return store.write(owner, before.map(Schedule::state), after);
    }
    if (refusal.get().cause() == MemoryRefusal.Cause.RESERVE) {
      throw refusal.get().unavailable();
    }
    return new ScheduleStore.Written.OverLimit(refusal.get().reachedBy(owner));
  }

  private static long bytesOf(Schedule schedule) {
    return BYTES_BESIDE_MESSAGE + schedule.definition().message().bytes();
  }

  private ScheduleState declaredState(
      Owner owner,
      Optional<Schedule> before,
      ScheduleDefinition definition,
      Optional<Boolean> isPaused,
      long now) {
    ScheduleState state = before.map(Schedule::state).orElseGet(ScheduleState::fresh);
    Optional<ScheduleDefinition> earlier = before.map(Schedule::definition);
    if (!earlier.equals(Optional.of(definition))) {
      state = state.declaredBy(owner);
    }
    if (isPaused.orElse(state.isPaused())) {
      return state.paused();
    }
    boolean goesOn = !state.isPaused() && earlier.filter(definition::continuesIn).isPresent();
    return goesOn ? state : started(state, definition, now);
  }

  /** Begins after the latest message too, in case that the clock has gone back. */
  private ScheduleState started(ScheduleState state, ScheduleDefinition definition, long now) {
    boolean wasClockWrong = state.history().lastAt() - now > MAX_CLOCK_STEP.toMillis();
    ScheduleState kept = wasClockWrong ? state.inNewSeries() : state;
    long from = Math.max(now, kept.history().lastAt());
    return kept.runningFrom(timetables.of(definition.timing()).after(from));
  }

  public Optional<Schedule> get(String name) {
    return store.read(name).schedules().stream().findFirst();
  }

  /** Returns the schedules whose names follow the given one, in order, at most {@code max}. */
  public List<Schedule> list(String after, int max) {
    return store.page(after, max).schedules();
  }

  /** Returns the schedules with the current status of their latest jobs. Stores nothing. */
  public List<Schedule> withCurrentJobs(List<Schedule> all) {
    return Futures.await(Futures.all(all.stream().map(this::withCurrentJob).toList()));
  }

  /** Keeps the stored status if the job cannot be read now. */
  CompletableFuture<Schedule> withCurrentJob(Schedule schedule) {
    Optional<LastJob> open = schedule.state().openJob();
    if (open.isEmpty()) {
      return CompletableFuture.completedFuture(schedule);
    }
    return Futures.begun(() -> outlet.readJob(open.get().name()))
        .thenApply(job -> schedule.with(schedule.state().withLastJob(open.get().updatedFrom(job))))
        .exceptionally(failure -> {
          LOG.log(Level.DEBUG, "cannot read the latest job of " + schedule.name(), failure);
          return schedule;
        });
  }

  /** Returns by how much each schedule is late. */
  public Map<String, Duration> lateness() {
    return store.lateness();
  }

  /** Stops a schedule. Returns empty if there is none. */
  public Optional<Schedule> pause(String name) {
    return change(name, it -> it.state().paused());
  }

  /** Lets a paused schedule go on with its next time from now. Returns empty if there is none. */
  public Optional<Schedule> resume(String name) {
    return change(
        name,
        it ->
            it.state().isPaused() ? started(it.state(), it.definition(), it.readAt()) : it.state());
  }

  /**
   * Sends the message of a schedule now, even if it is paused. Its times stay as they are.
   *
   * @param requestId the same id sends no second message
   * @return empty if there is no such schedule
   */
  public Optional<ManualRun> runNow(String name, Optional<String> requestId) {
    return get(name).map(it -> runNow(it, requestId.orElseGet(() -> UUID.randomUUID().toString())));
  }

  private ManualRun runNow(Schedule schedule, String requestId) {
    long now = schedule.readAt();
    Optional<LastJob> job = schedule.newJob(ScheduledJobIds.ofManualRun(schedule, requestId));
    ProduceOutcome outcome =
        outlet.send(
            schedule.definition().destination().queue(), schedule.produce(now, requestId, job));
    if (outcome instanceof ProduceOutcome.Produced it) {
      try {
        noteSent(schedule, now, it.messageId(), job);
      } catch (QueueBusyException | StoreUnavailableException e) {
        throw new StoreUnavailableException(e.getMessage(), true, e);
      }
    }
    Optional<String> joined =
        outcome instanceof ProduceOutcome.Duplicate it ? it.joinedJobId() : Optional.empty();
    return new ManualRun(outcome, joined.or(() -> job.map(LastJob::id)));
  }

  /** Records a message, unless the schedule has been replaced or has recorded a later one. */
  void noteSent(Schedule sender, long time, String messageId, Optional<LastJob> job) {
    change(
        sender.name(),
        it ->
            it.state().series().equals(sender.state().series())
                    && it.state().history().lastAt() <= time
                ? it.state().withSent(time, messageId, job)
                : it.state());
  }

  private Optional<Schedule> change(String name, Function<Schedule, ScheduleState> change) {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      Optional<Schedule> before = get(name);
      Optional<ScheduleState> after = before.map(change);
      if (after.equals(before.map(Schedule::state))) {
        return before;
      }
      var advance =
          new ScheduleStore.Advance(
              before.get(), after.get(), before.get().with(after.get()).dueAt());
      if (store.advance(List.of(advance)).getFirst()) {
        return Optional.of(before.get().with(after.get()));
      }
    }
    throw contended();
  }

  /** Deletes a schedule. Its messages stay. Returns false if there was none. */
  public boolean delete(String name) {
    Optional<Schedule> deleted = store.delete(name);
    deleted.ifPresent(this::forget);
    return deleted.isPresent();
  }

  private void forget(Schedule schedule) {
    try {
      outlet.forget(schedule.definition().destination().queue(), schedule.state().requestId(1));
    } catch (QueueBusyException | StoreUnavailableException e) {
      LOG.log(Level.DEBUG, "the position of a schedule stays in its queue until it expires", e);
    }
  }

  private static QueueBusyException contended() {
    return new QueueBusyException("other calls keep changing the schedule");
  }
}
