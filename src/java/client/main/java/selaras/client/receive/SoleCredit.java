package selaras.client.receive;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import selaras.client.http.Answer;
import selaras.client.http.wire.Payload;
import selaras.client.http.wire.Response;

/** The credit of one consumer, each of whose demands is a grant. */
final class SoleCredit extends CreditHolder implements Seat {
  /** A longer selector or list of held messages would delay the grants of other consumers. */
  private static final int MAX_TERMS_CHARS = 16 << 10;

  private static final int FAILURES_BEFORE_PROBE = 2;
  private static final long MIN_PAUSE_MILLIS = 300;

  /** The demand of the open grant, and one that waits for that grant's late result. */
  private Demand current;

  private Demand next;
  private JsonObject nextTerms;
  private CompletableFuture<?> lateReturn = CompletableFuture.completedFuture(null);
  private volatile boolean isRecovering;
  private boolean hasBroken;
  private boolean isPausing;

  /** The server errors in a row. */
  private int failures;

  private boolean hasLeft;

  SoleCredit(SharedSubscription subscription) {
    super(subscription);
  }

  @Override
  public void ask(Demand demand) {
    JsonObject terms = demand.origin.terms();
    subscription.steps.execute(
        () -> {
          next = demand;
          nextTerms = terms;
          advance();
        });
  }

  private void advance() {
    if (open != null || isPausing || !lateReturn.isDone()) {
      return;
    }
    Demand demand = next;
    next = null;
    if (demand != null && !demand.answer().isDone()) {
      begin(demand, nextTerms);
    } else if (hasLeft) {
      subscription.drop(this);
    }
  }

  private void begin(Demand demand, JsonObject terms) {
    if (isRecovering && (!demand.isPatient() || subscription.tryProbe(demand))) {
      demand
          .answer()
          .thenRun(
              () -> {
                isRecovering = false;
                subscription.steps.execute(subscription::pollHasWorked);
              });
      demand.poll(demand.max, Duration.ZERO);
    } else if (Payload.lengthOf(terms) > MAX_TERMS_CHARS) {
      demand.poll(demand.max, demand.waitAtNode());
    } else {
      JsonArray queues = new JsonArray();
      queues.add(terms);
      OutgoingGrant grant =
          new OutgoingGrant(this, demand.pollId(), demand.max, demand.waitAtNode(), queues);
      grant.patient = demand.isPatient() ? demand : null;
      current = demand;
      open = grant;
      subscription.submit(grant);
      demand.endOfWait.thenRun(() -> subscription.steps.execute(() -> subscription.end(grant)));
      demand
          .answer()
          .exceptionally(
              cancelled -> {
                subscription.steps.execute(() -> subscription.abandon(grant));
                return null;
              });
    }
  }

  @Override
  void answered(Map<String, Answer> responses) {
    Answer response = responses.values().stream().findFirst().orElse(null);
    if (response == null) {
      unserved(Duration.ZERO);
    } else if (response.status() >= Response.SERVER_ERROR) {
      failed(response);
    } else {
      open = null;
      hasBroken = false;
      isRecovering = false;
      failures = 0;
      lateReturn = current.deliver(response);
      lateReturn.thenRun(() -> subscription.steps.execute(this::advance));
    }
  }

  /**
   * Redis is probably overloaded or failing over, so the consumers of all queues get this at once.
   * Another grant after a pause adds less load than a withdrawal and a call to every node.
   */
  private void failed(Answer response) {
    if (!mayHaveLeased(response) && !open.isEnded && next == null) {
      isRecovering = ++failures >= FAILURES_BEFORE_PROBE;
      open = null;
      next = current;
      isPausing = true;
      subscription.afterOrAtClose(
          Duration.ofMillis(
              ThreadLocalRandom.current().nextLong(MIN_PAUSE_MILLIS, 3 * MIN_PAUSE_MILLIS)),
          () -> {
            isPausing = false;
            advance();
          });
    } else {
      hasBroken = true;
      broke();
    }
  }

  @Override
  void broke() {
    open = null;
    isRecovering = hasBroken; // a single break only takes a new subscription
    hasBroken = true;
    current.broke();
    advance();
  }

  @Override
  void unserved(Duration waitAtMost) {
    open = null;
    if (current.endOfWait.isDone()) {
      current.endUnused();
    } else {
      current.poll(current.max, waitAtMost);
    }
    advance();
  }

  @Override
  public boolean isSubscribed() {
    return subscription.isOffered();
  }

  @Override
  public void leave() {
    subscription.steps.execute(
        () -> {
          hasLeft = true;
          advance();
        });
  }
}
