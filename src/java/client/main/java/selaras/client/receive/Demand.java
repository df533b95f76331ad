package selaras.client.receive;

import static selaras.client.http.CallTimeouts.shorter;

import com.google.gson.JsonObject;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import selaras.client.http.Answer;

/** A consumer's request for messages of one queue. Safe for use by many threads. */
public final class Demand {
  /** The queue of a consumer, and the calls that do without a subscription. */
  public interface Origin {
    /** Returns the queue as an entry of a grant. */
    JsonObject terms();

    /** Returns how long a plain consume call may wait. */
    Duration maxPollWait();

    CompletableFuture<Answer> poll(String pollId, int max, Duration wait);

    void endWait(CompletableFuture<Answer> poll);

    CompletableFuture<?> withdraw(Leases leases);

    /** Says that messages of a standing grant wait for the next demand. */
    void messagesHaveArrived();
  }

  /** Ends a demand that was not wanted any more, and for which nothing was leased. */
  public static final class Unused extends CancellationException {}

  final Origin origin;
  final int max;

  /** Whether its consumer takes further messages of its grant without having asked for them. */
  final boolean mayStand;

  /** Whether its leases are those of a grant that another demand has begun. */
  boolean hasJoined;

  private final CompletableFuture<Answer> answer = new CompletableFuture<>();
  private final CompletableFuture<Void> taken = new CompletableFuture<>();
  final CompletableFuture<Void> endOfWait = new CompletableFuture<>();
  private volatile Leases leases = Leases.ofNewPoll();
  private volatile Duration wait;
  private volatile boolean isSubscribed = true;

  public Demand(Origin origin, int max, Duration wait, boolean mayStand) {
    this.mayStand = mayStand;
    this.origin = origin;
    this.max = max;
    this.wait = wait;
  }

  /**
   * Returns the response, as to a consume call. It is cancelled if the subscription breaks, and the
   * consumer then withdraws the {@link #leases} and asks again. The consumer may cancel it too.
   */
  public CompletableFuture<Answer> answer() {
    return answer;
  }

  /** Returns how its messages are withdrawn, which is final once it is answered. */
  public Leases leases() {
    return leases;
  }

  /** Returns how long it waits at the node, which is shortened if it becomes a consume call. */
  public Duration waitAtNode() {
    return wait;
  }

  /** Returns false once it has become a plain consume call. */
  public boolean isSubscribed() {
    return isSubscribed;
  }

  /** Asks for the response now. */
  public void endWait() {
    endOfWait.complete(null);
  }

  /** Says that the messages have been given to handlers, and that the consumer has asked again. */
  public void taken() {
    taken.complete(null);
  }

  CompletableFuture<Void> whenTaken() {
    return taken;
  }

  /** Returns whether its consumer waits for messages for as long as it takes, like a worker. */
  boolean isPatient() {
    return wait.compareTo(origin.maxPollWait()) > 0;
  }

  void joins(Leases ofGrant) {
    leases = ofGrant;
    hasJoined = true;
  }

  void broke() {
    answer.completeExceptionally(new CancellationException("the subscription has broken"));
  }

  void endUnused() {
    answer.completeExceptionally(new Unused());
  }

  /** Makes a plain consume call instead of a grant. */
  public void poll(int atMost, Duration waitAtMost) {
    isSubscribed = false;
    wait = shorter(wait, shorter(waitAtMost, origin.maxPollWait()));
    if (answer.isDone()) {
      return;
    }
    try {
      CompletableFuture<Answer> call = origin.poll(leases.pollId(), atMost, wait);
      call.whenComplete(
          (response, failure) -> {
            if (failure == null) {
              answer.complete(response);
            } else {
              answer.completeExceptionally(failure);
            }
          });
      answer.whenComplete((response, failure) -> call.cancel(true));
      endOfWait.thenRun(() -> origin.endWait(call));
    } catch (RuntimeException | Error e) {
      answer.completeExceptionally(e);
    }
  }

  /**
   * Passes on a response. If the consumer no longer waits for it, its messages are returned.
   *
   * @return completed, never with a failure, when the queue can be asked again without overtaking
   */
  CompletableFuture<?> deliver(Answer response) {
    return answer.complete(response)
        ? CompletableFuture.completedFuture(null)
        : origin.withdraw(leases).handle((any, failure) -> null);
  }
}
