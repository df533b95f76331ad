package selaras.client.http;

import java.net.ConnectException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import selaras.client.http.link.NoLinkException;
import selaras.client.http.wire.Exchange;
import selaras.client.http.wire.Response;

/** A dialogue with one node, whose failures count against that node's health. */
final class LinkDialogue implements Dialogue {
  /** How long it waits for its link. The handshake goes on, and serves the next dialogue. */
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  /**
   * The same at the only node, and at one that has accepted the connection. That one is usually
   * busy with the handshakes of other clients, and all would add theirs at the next node.
   */
  private static final Duration LONG_PATIENCE = Duration.ofSeconds(20);

  private final HttpTransport transport;
  private final ApiCall call;
  private final ServiceNode node;
  private final Exchange exchange;
  private final CompletableFuture<Answer> end = new CompletableFuture<>();
  private final long sent;
  private volatile Future<?> bound;

  LinkDialogue(HttpTransport transport, ApiCall call, Listener listener) {
    this.transport = transport;
    this.call = call;
    this.sent = transport.nanos.getAsLong();
    this.node = transport.first(call, sent);
    this.exchange =
        transport.converse(
            node,
            call,
            (json, pushed) -> {
              node.answered();
              listener.heard(json, pushed);
            });
    exchange.response().whenComplete(this::ended);
    Duration patience = transport.nodes.all().size() == 1 ? LONG_PATIENCE : PATIENCE;
    bound = transport.delayedTasks.after(patience, this::failIfUnsent);
    end.whenComplete((answer, failure) -> {
      bound.cancel(false);
      exchange.response().cancel(true);
    });
  }

  private void failIfUnsent() {
    if (end.isDone() || exchange.isSent()) {
      return;
    }
    long now = transport.nanos.getAsLong();
    boolean isConnected = transport.graceToConnect(node, LONG_PATIENCE).isPresent();
    if (isConnected && !node.health().isFailing() && now - sent < LONG_PATIENCE.toNanos()) {
      bound = transport.delayedTasks.after(PATIENCE, this::failIfUnsent);
    } else if (exchange.withdraw()) {
      node.slowToConnect(now);
      endUnanswered("no link in time", false);
    }
  }

  private void ended(Response response, Throwable failure) {
    if (exchange.response().isCancelled()) {
      return;
    }
    if (failure instanceof NoLinkException) {
      end.completeExceptionally(failure);
    } else if (failure instanceof IllegalArgumentException invalidToken) {
      end.completeExceptionally(
          new NoAnswerException(call + ": " + invalidToken.getMessage(), false));
    } else if (failure != null) {
      fail(failure.toString(), !(failure instanceof ConnectException));
    } else {
      replied(Answer.of(call, response, sent, sent), response.status());
    }
  }

  private void replied(Optional<Answer> answer, int status) {
    if (answer.isEmpty()) {
      fail("status " + status + ", but not from Selaras", true);
      return;
    }
    if (answer.get().isLimitOfNode()) {
      node.limited(transport.nanos.getAsLong());
    } else if (!answer.get().isDecision() || answer.get().isUnauthorized()) {
      nodeFailed(answer.get().description());
    }
    end.complete(answer.get());
  }

  private void fail(String why, boolean mayHaveBeenApplied) {
    if (!transport.isClosed()) {
      nodeFailed(why);
    }
    endUnanswered(why, mayHaveBeenApplied);
  }

  private void endUnanswered(String why, boolean mayHaveBeenApplied) {
    end.completeExceptionally(
        new NoAnswerException(call + ": " + node + ": " + why, mayHaveBeenApplied));
  }

  @Override
  public CompletableFuture<Answer> end() {
    return end;
  }

  @Override
  public void say(String json) {
    exchange.say(json);
  }

  @Override
  public void endWait() {
    exchange.endWait();
  }

  @Override
  public boolean isAtBestNode() {
    return transport.first(call, transport.nanos.getAsLong()) == node && !exchange.isSuperseded();
  }

  @Override
  public long lastHeardNanos() {
    return exchange.lastHeard();
  }

  @Override
  public void abandon(String why) {
    if (!end.isDone()) {
      exchange.distrust();
      fail(why, !exchange.withdraw());
    }
  }

  @Override
  public void nodeFailed(String why) {
    exchange.avoidPeer();
    node.failed(transport.nanos.getAsLong(), why);
  }
}
