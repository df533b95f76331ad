package selaras.client.http;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicReference;
import selaras.client.http.routing.CallSituation;
import selaras.client.http.routing.Health;
import selaras.client.http.socket.Address;

/** A node and its health. Safe for use by many threads. */
final class ServiceNode {
  private static final Logger LOG = System.getLogger("selaras.client");

  final Address address;
  final URI uri;
  private final AtomicReference<Health> health = new AtomicReference<>(Health.GOOD);

  /** When a call last succeeded here, by the first segment of its path. */
  private final Map<String, Long> successes = new ConcurrentHashMap<>();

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

  Health health() {
    return health.get();
  }

  CallSituation.Node view(long now, boolean isTried, boolean isOpen) {
    Health its = health();
    return new CallSituation.Node(its.restLeft(now), its.isFailing(), isTried, isOpen);
  }

  void failed(long now, String why) {
    if (beginsFailing(now) || level == Level.DEBUG) {
      level = logLimit.allows(now) ? Level.INFO : Level.DEBUG;
      LOG.log(level, "{0} failed and is tried last for a while: {1}", uri, why);
    }
  }

  /** This is normal when many clients start together. The dial continues, and logs its failure. */
  void slowToConnect(long now) {
    if (beginsFailing(now)) {
      level = Level.DEBUG;
      LOG.log(level, "{0} is slow to connect, and is tried last for a while", uri);
    }
  }

  private boolean beginsFailing(long now) {
    double random = ThreadLocalRandom.current().nextDouble();
    return !health.getAndUpdate(it -> it.failed(now, random)).isFailing();
  }

  void limited(long now) {
    double random = ThreadLocalRandom.current().nextDouble();
    health.updateAndGet(it -> it.limited(now, random));
  }

  void answered() {
    if (health().isFailing() && health.getAndUpdate(Health::answered).isFailing()) {
      LOG.log(level, "{0} responds again", uri);
    }
  }

  void served(ApiCall call, long now) {
    successes.put(call.target().resource(), now);
  }

  /** Returns whether the node has served similar calls since then, so it is busy and not broken. */
  boolean hasServedSince(ApiCall call, long time) {
    return successes.getOrDefault(call.target().resource(), time) - time > 0;
  }

  @Override
  public String toString() {
    return uri.toString();
  }
}
