package selaras.survey;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import selaras.async.Futures;
import selaras.store.StoreUnavailableException;

/**
 * Shares the latest survey among all callers, and starts the next when a caller finds it due. The
 * pause between two grows with their cost, so that the load on Redis does not. Thread-safe.
 */
public final class SharedSurveys {
  private static final System.Logger LOG = System.getLogger(SharedSurveys.class.getName());
  private static final Duration PAUSE_PER_PARTITION = Duration.ofMillis(10);
  private static final long MIN_PAUSE_NANOS = Duration.ofMillis(500).toNanos();
  private static final long MAX_PAUSE_NANOS = Duration.ofMinutes(1).toNanos();

  /** How long a survey that is due still stands in for the next one. */
  private static final long GRACE_NANOS = Duration.ofSeconds(30).toNanos();

  private final Supplier<WorkSurvey> source;
  private final Executor threads;
  private final LongSupplier nanos;

  private CompletableFuture<Void> reading = CompletableFuture.completedFuture(null);
  private CompletableFuture<Optional<Aged>> failed;
  private WorkSurvey latest;
  private long endedAt;
  private long pause;

  /** A survey, and the time since it ended. */
  public record Aged(WorkSurvey survey, Duration age) {}

  public SharedSurveys(Supplier<WorkSurvey> source, Executor threads, LongSupplier nanos) {
    this.source = source;
    this.threads = threads;
    this.nanos = nanos;
    this.endedAt = nanos.getAsLong();
  }

  /**
   * Returns the latest survey, or empty if there is no recent one yet. The future fails with a
   * {@link StoreUnavailableException} if the latest attempt has failed.
   *
   * @param patience how long to wait for a survey that is being read
   */
  public CompletableFuture<Optional<Aged>> latest(Duration patience) {
    return readIfDue()
        .copy()
        .completeOnTimeout(null, patience.toNanos(), NANOSECONDS)
        .thenCompose(any -> atHand());
  }

  private synchronized CompletableFuture<Void> readIfDue() {
    if (reading.isDone() && nanos.getAsLong() - endedAt >= pause) {
      reading = CompletableFuture.supplyAsync(source, threads).handle(this::ended);
    }
    return reading;
  }

  /** A failure keeps the pause, since Redis may be overloaded. */
  private synchronized Void ended(WorkSurvey survey, Throwable failure) {
    latest = survey;
    failed =
        failure == null
            ? null
            : CompletableFuture.failedFuture(unavailable(Futures.causeOf(failure)));
    endedAt = nanos.getAsLong();
    long wanted = failure == null ? PAUSE_PER_PARTITION.toNanos() * survey.cost() : pause;
    pause = Math.clamp(wanted, MIN_PAUSE_NANOS, MAX_PAUSE_NANOS);
    return null;
  }

  /**
   * One damaged queue must not end the console's stream. Only the first failure in a row is logged.
   */
  private StoreUnavailableException unavailable(Throwable cause) {
    if (cause instanceof StoreUnavailableException known) {
      return known;
    }
    LOG.log(failed == null ? Level.WARNING : Level.DEBUG, "cannot survey the queues", cause);
    return new StoreUnavailableException("the queues cannot be read", false, cause);
  }

  private synchronized CompletableFuture<Optional<Aged>> atHand() {
    long age = nanos.getAsLong() - endedAt;
    if (age > pause + GRACE_NANOS) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    Optional<Aged> aged =
        Optional.ofNullable(latest).map(it -> new Aged(it, Duration.ofNanos(age)));
    return failed == null ? CompletableFuture.completedFuture(aged) : failed;
  }
}
