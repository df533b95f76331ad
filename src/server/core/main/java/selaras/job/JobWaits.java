package selaras.job;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import selaras.access.Capacity;
import selaras.access.LimitReached;
import selaras.access.Owner;
import selaras.access.Places;
import selaras.async.Background;
import selaras.async.Futures;
import selaras.async.Rounds;
import selaras.async.Task;
import selaras.queue.NewMessage;
import selaras.queue.Produce;
import selaras.queue.ProduceOutcome;
import selaras.queue.QueueBusyException;
import selaras.queue.Receipt;
import selaras.store.Polling;
import selaras.store.StoreUnavailableException;

/**
 * The callers on this node that wait for the end of a job. A caller blocks no thread. Its job is
 * read when a notification names it, and at an interval, since notifications may be lost. A wait
 * goes on through a fail-over of the store.
 *
 * <p>A job that is submitted, acknowledged and awaited on this node needs no extra round trip. The
 * submission marks it as awaited ({@link RecentSubmissions}), and it is read right behind its
 * acknowledgement. An outcome always comes from a read that began after the wait did, so it is as
 * durable as any other.
 *
 * <p>Thread-safe.
 */
public final class JobWaits implements AutoCloseable {
  private static final int CHECKS_PER_INTERVAL = 4;

  /**
   * The largest submission whose jobs are marked as awaited, which costs a notification each. It is
   * above one because clients combine the submissions of concurrent callers.
   */
  static final int MAX_MARKED = 8;

  private final Jobs jobs;
  private final Places places;
  private final Duration interval;
  private final Executor threads;
  private final Map<JobName, Set<Wait>> waits = new ConcurrentHashMap<>();
  private final Map<String, JobName> awaitedByMessageId = new ConcurrentHashMap<>();
  private final RecentSubmissions recent = new RecentSubmissions(System::nanoTime);
  private final String address;
  private final Rounds polls;
  private final Background background = Background.serial();

  /** How a wait ends. */
  public sealed interface Outcome {}

  /** The job has ended, does not exist, or is as it was at the end of the wait. */
  public record Seen(Optional<Job> job) implements Outcome {}

  public record OverLimit(LimitReached limit) implements Outcome {}

  public record NodeStops() implements Outcome {}

  /**
   * @param interval the time between two reads of a job without a notification
   * @param threads begin the reads, which may block while the store changes its master
   * @param address the name under which the store can notify just this node
   */
  public JobWaits(
      Jobs jobs, Capacity capacity, Duration interval, Executor threads, String address) {
    this.jobs = jobs;
    this.places = new Places(capacity);
    this.interval = interval;
    this.threads = threads;
    this.address = address;
    this.polls =
        background.standby(
            Task.AWAITED_JOBS, interval.dividedBy(CHECKS_PER_INTERVAL), this::pollDue);
  }

  /** Stores messages, and marks them as awaited if they are a few jobs. */
  public CompletableFuture<List<ProduceOutcome>> submit(
      String queue,
      Produce command,
      Function<Produce, CompletableFuture<List<ProduceOutcome>>> store) {
    List<NewMessage> messages = command.messages();
    if (messages.size() > MAX_MARKED || !areJobs(messages)) {
      return store.apply(command);
    }
    List<RecentSubmissions.Submission> submissions = new ArrayList<>();
    for (NewMessage job : messages) {
      submissions.add(recent.submitting(new JobName(queue, job.terms().jobId().orElseThrow())));
    }
    return store.apply(command.awaitedAt(address)).thenApply(it -> noteStored(submissions, it));
  }

  private static boolean areJobs(List<NewMessage> messages) {
    for (NewMessage message : messages) {
      if (message.terms().jobId().isEmpty()) {
        return false;
      }
    }
    return true;
  }

  private static List<ProduceOutcome> noteStored(
      List<RecentSubmissions.Submission> submissions, List<ProduceOutcome> outcomes) {
    for (int i = 0; i < outcomes.size(); i++) {
      if (outcomes.get(i) instanceof ProduceOutcome.Produced stored) {
        submissions.get(i).storedAs(stored.messageId());
      }
    }
    return outcomes;
  }

  /**
   * Waits until a job has ended, the time is over or {@code endOfWait} is completed. Cancelling the
   * future ends the wait.
   */
  public CompletableFuture<Outcome> await(
      JobName name, Duration time, Owner caller, CompletionStage<?> endOfWait) {
    Optional<LimitReached> refusal = places.take(caller);
    if (refusal.isPresent()) {
      return CompletableFuture.completedFuture(new OverLimit(refusal.get()));
    }
    Wait wait = new Wait(name);
    waits.compute(name, (any, others) -> wait.addTo(others));
    wait.outcome.whenComplete((outcome, failure) -> {
      waits.computeIfPresent(name, (any, all) -> all.remove(wait) && all.isEmpty() ? null : all);
      places.giveBack(caller);
    });
    wait.begin(time);
    endOfWait.thenRun(wait::readLast);
    return wait.outcome;
  }

  /** Takes the notification that a job has ended. Does not block. */
  public void ended(String queue, String id) {
    JobName name = new JobName(queue, id);
    recent.ended(name); // first, so that a wait that begins now either reads or is notified
    waits.getOrDefault(name, Set.of()).forEach(Wait::notified);
  }

  /**
   * Reads the awaited jobs among messages whose acknowledgement this thread has just begun, so that
   * both share a round trip.
   */
  public void acknowledging(List<String> receipts) {
    if (awaitedByMessageId.isEmpty()) {
      return;
    }
    for (String receipt : receipts) {
      JobName name = awaitedByMessageId.get(Receipt.messageIdOf(receipt));
      if (name != null) {
        waits.getOrDefault(name, Set.of()).forEach(Wait::readUnlessReading);
      }
    }
  }

  /** Returns whether callers still wait. */
  private boolean pollDue() {
    long nextCheck = System.nanoTime() + interval.toNanos() / CHECKS_PER_INTERVAL;
    waits.values().forEach(all -> all.forEach(it -> it.pollIfDueBefore(nextCheck)));
    return !waits.isEmpty();
  }

  /** Ends all waits, whose callers go on at other nodes. */
  @Override
  public void close() {
    background.close();
    List.copyOf(waits.values()).forEach(all -> all.forEach(Wait::stop));
  }

  private final class Wait {
    final JobName name;
    final CompletableFuture<Outcome> outcome = new CompletableFuture<>();

    /** One read at a time, so that a slow store does not get more and more of them. */
    private final AtomicBoolean isReading = new AtomicBoolean();

    /** Whether a notification has arrived since the latest read began. */
    private volatile boolean isNotified;

    private volatile long pollAt = System.nanoTime() + interval.toNanos();

    Wait(JobName name) {
      this.name = name;
    }

    Set<Wait> addTo(Set<Wait> others) {
      Set<Wait> all = others == null ? ConcurrentHashMap.newKeySet(1) : others;
      all.add(this);
      return all;
    }

    void begin(Duration time) {
      if (background.isClosed()) {
        stop();
        return;
      }
      Future<?> end = background.after(time, () -> soon(this::readLast));
      outcome.whenComplete((any, failure) -> end.cancel(false));
      polls.wake();
      recent.take(name).ifPresentOrElse(this::watchMessage, this::readUnlessReading);
    }

    void soon(Runnable task) {
      try {
        threads.execute(task);
      } catch (RejectedExecutionException closed) {
        stop();
      }
    }

    private void watchMessage(String messageId) {
      if (!messageId.isEmpty() && awaitedByMessageId.putIfAbsent(messageId, name) == null) {
        outcome.whenComplete((any, failure) -> awaitedByMessageId.remove(messageId));
      }
    }

    void pollIfDueBefore(long time) {
      if (pollAt - time < 0) {
        pollAt = System.nanoTime() + interval.toNanos();
        if (isReading.compareAndSet(false, true)) {
          soon(() -> Polling.run(this::read));
        }
      }
    }

    void notified() {
      isNotified = true;
      if (isReading.compareAndSet(false, true)) {
        soon(this::read);
      }
    }

    void readUnlessReading() {
      if (isReading.compareAndSet(false, true)) {
        read();
      }
    }

    private void read() {
      isNotified = false;
      Futures.begun(() -> jobs.read(name, true)).whenComplete(this::afterRead);
    }

    private void afterRead(Optional<Job> job, Throwable failure) {
      if (failure == null ? isFinal(job) : !isPassing(Futures.causeOf(failure))) {
        end(job, failure);
        return;
      }
      if (failure == null) {
        watchMessage(job.orElseThrow().run().messageId());
      }
      isReading.set(false);
      if (isNotified) {
        notified();
      }
    }

    void readLast() {
      if (!outcome.isDone()) {
        Futures.begun(() -> jobs.read(name, false)).whenComplete(this::end);
      }
    }

    private void end(Optional<Job> job, Throwable failure) {
      Futures.end(outcome, failure == null ? new Seen(job) : null, Futures.causeOf(failure));
    }

    void stop() {
      outcome.complete(new NodeStops());
    }

    private static boolean isFinal(Optional<Job> job) {
      return job.map(it -> it.state().hasEnded()).orElse(true);
    }

    private static boolean isPassing(Throwable failure) {
      return failure instanceof StoreUnavailableException || failure instanceof QueueBusyException;
    }
  }
}
