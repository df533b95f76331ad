package selaras.client.receive;

import static selaras.client.http.CallTimeouts.longer;
import static selaras.client.http.CallTimeouts.shorter;

import com.google.gson.JsonObject;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import selaras.client.http.Answer;

/** A consumer's request for messages of one queue. Safe for use by many threads. */
public final class Demand {
  /**
   * Long enough for a node to rely on what it knows. With a shorter wait, it asks Redis about the
   * queue, and instances that start or reconnect together would all make it do so.
   */
  public static final Duration TRUSTING_WAIT = Duration.ofSeconds(3);

  /** How a consumer waits. */
  public enum Patience {
    /** Somebody needs the response on time. */
    NONE,
    /** It waits for as long as it takes, like a worker. */
    PATIENT,
    /** It also takes further messages of its grant without having asked for them. */
    STANDING
  }

  /** The queue as an entry of a grant. */
  final JsonObject terms;

  /** Only its seat raises it. */
  volatile int max;

  final Patience patience;
  final CompletableFuture<Void> taken = new CompletableFuture<>();
  private final CompletableFuture<Answer> answer = new CompletableFuture<>();
  private final Duration wait;
  private final long begun = System.nanoTime();

  /** Whether its response is wanted now. */
  volatile boolean isEnded;

  public Demand(JsonObject terms, int max, Duration wait, Patience patience) {
    this.terms = terms;
    this.max = max;
    this.wait = wait;
    this.patience = patience;
  }

  /**
   * Returns the response, as to a consume call. It is cancelled if the demand is ended without one,
   * and fails if grants have kept failing for the consumer's timeout.
   */
  public CompletableFuture<Answer> answer() {
    return answer;
  }

  /** Says that the messages have been given to handlers, and that the consumer has asked again. */
  public void taken() {
    taken.complete(null);
  }

  /** Returns whether its consumer asks again as soon as it has an empty response. */
  public boolean isPatient() {
    return patience != Patience.NONE && !isEnded;
  }

  public Duration age() {
    return Duration.ofNanos(System.nanoTime() - begun);
  }

  boolean isDue() {
    return isEnded || age().compareTo(wait) >= 0;
  }

  /** Returns the wait of a grant that is made now. */
  Duration waitLeft() {
    Duration least = patience == Patience.NONE ? Duration.ZERO : shorter(wait, TRUSTING_WAIT);
    return longer(wait.minus(age()), least);
  }
}
