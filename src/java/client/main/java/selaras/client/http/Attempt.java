package selaras.client.http;

import java.time.Duration;
import selaras.client.http.wire.Exchange;

/** A request of a {@link RetriedCall} that a node has not responded to. Guarded by its lock. */
final class Attempt {
  /** Nodes respond within five seconds, unless the call waits. */
  private static final Duration LONGEST_ANSWER = Duration.ofSeconds(6);

  final ServiceNode node;
  final Exchange exchange;
  final long sent;

  /** How long its response may take before it is overdue. */
  final Duration patience;

  /** Whether an earlier attempt was overdue, so that a response shows that repeating helps. */
  final boolean isRival;

  boolean isOverdue;

  /** When a part of the response was last seen to arrive, or null. */
  private Long lastArrival;

  Attempt(ServiceNode node, Exchange exchange, long sent, Duration patience, boolean isRival) {
    this.node = node;
    this.exchange = exchange;
    this.sent = sent;
    this.patience = patience;
    this.isRival = isRival;
  }

  /** Returns whether more of the response has arrived since the last look. */
  boolean isArriving(long now) {
    boolean hasMore = exchange.hasReceivedMore();
    if (hasMore) {
      lastArrival = now;
    }
    return hasMore;
  }

  /** Returns whether the node has been silent for longer than any response takes. */
  boolean isLost(long now) {
    return exchange.isSent() && silence(now) >= LONGEST_ANSWER.toNanos();
  }

  /** Returns whether only another request can show if its connection is alive. */
  boolean mayBeOnDeadConnection(boolean waits, long now) {
    return isOverdue
        && exchange.isOverHttp()
        && silence(now) >= 0
        && (exchange.isReused() || !waits);
  }

  private long silence(long now) {
    return now - (lastArrival == null ? sent + exchange.request().uploadNanos() : lastArrival);
  }

  void cancel() {
    exchange.response().cancel(true);
  }
}
