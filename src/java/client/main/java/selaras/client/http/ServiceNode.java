package selaras.client.http;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import selaras.client.http.routing.Cooldown;
import selaras.client.http.socket.Address;
import selaras.client.http.wire.Lane;

/**
 * A node and its recent failures. Safe for use by many threads without a lock: a lost update only
 * makes one call take longer.
 */
final class ServiceNode {
  private static final Logger LOG = System.getLogger("selaras.client");
  private static final long FIRST_REST_NANOS = 2_000_000_000L;
  private static final long LONGEST_REST_NANOS = 60_000_000_000L;

  final Address address;
  final URI uri;
  final Cooldown cooldown = new Cooldown();
  private volatile long restNanos;
  private volatile long restsUntil;

  /** When a call of each lane last succeeded here. */
  private final Map<Lane, Long> successes = new ConcurrentHashMap<>();

  /**
   * Limits the failures that are logged at the level INFO. Without a majority, a node fails for
   * locks and responds for queues, so its state changes often.
   */
  private final LogLimit logLimit = new LogLimit();

  private volatile Level level = Level.INFO;

  ServiceNode(URI uri) {
    this.uri = uri;
    this.address = Address.of(uri);
  }

  /** Returns whether the node has not failed since its last response. */
  boolean isInUse() {
    return restNanos == 0;
  }

  /** Returns for how many nanoseconds the node is still called after all others, or 0. */
  long restLeft(long now) {
    return restNanos == 0 ? 0 : Math.max(0, restsUntil - now);
  }

  void failed(long now, String why) {
    cooldown.begin(now);
    long before = restNanos;
    if (before != 0 && restsUntil - now > 0) {
      return; // many calls can fail for the same reason
    }
    restNanos = before == 0 ? FIRST_REST_NANOS : Math.min(2 * before, LONGEST_REST_NANOS);
    restsUntil = now + restNanos;
    if (before == 0) {
      level = logLimit.allows(now) ? Level.INFO : Level.DEBUG;
    }
    LOG.log(
        before == 0 ? level : Level.DEBUG,
        "{0} failed and is tried last for a while: {1}",
        uri,
        why);
  }

  void succeeded(Lane lane, long now) {
    successes.put(lane, now);
  }

  /** Returns whether the node has served similar calls since then, so it is busy and not broken. */
  boolean hasSucceededSince(Lane lane, long time) {
    return lane != Lane.NONE && successes.getOrDefault(lane, time) - time > 0;
  }

  void answered() {
    if (restNanos != 0) {
      restNanos = 0;
      LOG.log(level, "{0} responds again", uri);
    }
  }

  @Override
  public String toString() {
    return uri.toString();
  }
}
