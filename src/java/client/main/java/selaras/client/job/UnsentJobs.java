package selaras.client.job;

import com.google.gson.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.http.CallTimeouts;
import selaras.client.http.NoAnswerException;
import selaras.client.http.Target;
import selaras.client.messaging.Messaging;

/**
 * Makes jobs that are still in one of the client's outboxes appear as waiting. Thread-safe.
 *
 * @hidden This class is internal.
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
public final class UnsentJobs {
  private static final String MARK = "in_outbox";
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration POLL_GAP = Duration.ofSeconds(1);

  private final List<Source> sources = new CopyOnWriteArrayList<>();
  private final AtomicInteger waits = new AtomicInteger();
  private final Messaging messaging;
  private volatile long polledUntil = System.nanoTime();

  /** A job in an outbox, with the reason if the cluster has refused it. */
  public record Unsent(long ageMillis, Optional<String> error) {}

  /** An outbox. Its methods do not block. */
  public interface Source {
    boolean awaitsCallersCommit(String queue, String id);

    CompletableFuture<Optional<Unsent>> find(String queue, String id);
  }

  UnsentJobs(Messaging messaging) {
    this.messaging = messaging;
  }

  public void add(Source source) {
    sources.add(source);
  }

  public void remove(Source source) {
    sources.remove(source);
  }

  void noteWait(CompletableFuture<?> wait) {
    waits.incrementAndGet();
    wait.whenComplete((any, failure) -> waits.decrementAndGet());
  }

  /** Returns whether a caller awaits or polls any job, and so may be holding a connection. */
  public boolean hasWaiters() {
    return waits.get() > 0 || System.nanoTime() - polledUntil < 0;
  }

  boolean isPossible() {
    return !sources.isEmpty();
  }

  static boolean isUnsent(Answer answer) {
    return answer.body().has(MARK);
  }

  /** Throws if the caller is about to wait for something that only its own commit can bring. */
  void checkMayBlock(String queue, String id) {
    for (Source source : sources) {
      if (source.awaitsCallersCommit(queue, id)) {
        throw new IllegalStateException(
            JobHandle.nameOf(queue, id)
                + " is not sent until the current transaction commits; use it after the commit");
      }
    }
  }

  /**
   * Looks in the outboxes if the cluster does not know a job. If it is not there either, it may
   * just have been relayed, so the cluster is asked once more.
   */
  CompletableFuture<Answer> resolve(Target job, Answer answer) {
    polledUntil = System.nanoTime() + POLL_GAP.toNanos();
    if (!answer.isNotFound() || !isPossible()) {
      return CompletableFuture.completedFuture(answer);
    }
    return find(job.names().get(0), job.names().get(1))
        .thenCompose(found ->
            found.isPresent()
                ? CompletableFuture.completedFuture(waiting(found.get(), answer))
                : messaging.transport().send(ApiCall.get(job), CallTimeouts.of(READ_TIMEOUT)));
  }

  private CompletableFuture<Optional<Unsent>> find(String queue, String id) {
    CompletableFuture<Optional<Unsent>> any = CompletableFuture.completedFuture(Optional.empty());
    for (Source source : sources) {
      any = any.thenCombine(source.find(queue, id), (one, other) -> one.or(() -> other));
    }
    return any.exceptionally(failure -> {
      throw new NoAnswerException("the outbox cannot be read: " + failure.getMessage(), false);
    });
  }

  private static Answer waiting(Unsent job, Answer notFound) {
    JsonObject body = new JsonObject();
    body.addProperty(MARK, true);
    body.addProperty("state", "waiting");
    body.addProperty("deliveries", 0);
    body.addProperty("created_at", System.currentTimeMillis() - job.ageMillis());
    job.error().ifPresent(it -> body.addProperty("error", it));
    return new Answer(200, body, Duration.ZERO, notFound.firstSent(), notFound.sent());
  }
}
