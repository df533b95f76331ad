package selaras.store.redis;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import redis.clients.jedis.Connection;
import redis.clients.jedis.HostAndPort;
import selaras.store.ElectedMaster;
import selaras.store.StoreWarning;
import selaras.store.SyncOverlap;
import selaras.store.redis.window.WindowOpener;
import selaras.store.retry.SuccessorWait;

/**
 * The master that the nodes have chosen. Each epoch has connections of its own. A node may use an
 * epoch that has ended, since no reply of its master is accepted any more.
 */
final class ElectedServers<E extends ElectedMaster.EpochRecord> implements Servers {
  private final ElectedMaster<E> elected;
  private final String own;
  private final ConnectionFactory connections;
  private volatile Current current;

  private record Current(long epoch, RedisServer master, SuccessorWait successorWait) {}

  /**
   * @param own the address of this node's server
   */
  ElectedServers(ElectedMaster<E> elected, String own, ConnectionFactory connections) {
    this.own = own;
    this.elected = elected;
    this.connections = connections;
  }

  @Override
  public RedisServer serverFor(List<?> keys) {
    return masterOf(elected.awaitServing());
  }

  @Override
  public boolean isReplaced(RedisServer server) {
    return server.hasEnded();
  }

  /** A node may find the master sealed or stopped before it learns that the epoch has ended. */
  @Override
  public boolean awaitReplacement(RedisServer server) {
    Current known = current;
    if (!server.hasEnded()) {
      Duration left = known.successorWait().afterFailureAt(System.nanoTime());
      elected.awaitSuccessor(known.epoch(), left);
    }
    return server.hasEnded();
  }

  @Override
  public boolean isElected() {
    return true;
  }

  @Override
  public boolean isElecting() {
    return !elected.record().isServing();
  }

  /** While the master changes, this is the former one. */
  @Override
  public List<RedisServer> masters() {
    E record = elected.record();
    if (record.isServing()) {
      return List.of(masterOf(record));
    }
    Current former = current;
    return former == null ? List.of() : List.of(former.master());
  }

  /** A server that is promoted again takes no calls until a majority has its epoch. */
  @Override
  public boolean isUp(Connection connection) {
    return elected.record().isServing() && Servers.super.isUp(connection);
  }

  private RedisServer masterOf(E serving) {
    Current known = current;
    return known != null && known.epoch() >= serving.epoch() ? known.master() : change(serving);
  }

  private synchronized RedisServer change(E serving) {
    Current before = current;
    if (before == null || before.epoch() < serving.epoch()) {
      var majority = new MajorityAcknowledgement<>(elected, serving, connections.timeout());
      Optional<RedisServer.Overlap> overlap =
          opener(serving).map(it -> new RedisServer.Overlap(it, majority.through(it)));
      RedisServer master =
          connections.server(
              HostAndPort.from(serving.master()), new PolledReplies(majority), overlap);
      current = new Current(serving.epoch(), master, new SuccessorWait());
      if (before != null) {
        before.master().close();
      }
    }
    return current.master();
  }

  /** A window needs a second exchange, which is cheap only on the master's own machine. */
  private Optional<WindowOpener> opener(E serving) {
    if (!serving.master().equals(own)) {
      return Optional.empty();
    }
    return Optional.of(
        new WindowOpener(
            server ->
                ("" + serving.epoch()).equals(server.ask("HGET", RedisStore.POSITION_KEY, "epoch")),
            () -> connections.openOnce(HostAndPort.from(own)),
            () ->
                serving.majority() > 1
                    ? connections.overlapPermission.get()
                    : SyncOverlap.SINGLE_SERVER));
  }

  @Override
  public List<StoreWarning> warnings() {
    return elected.warnings();
  }

  @Override
  public void suspect() {
    elected.suspect();
  }

  @Override
  public void close() {
    Current last = current;
    if (last != null) {
      last.master().close();
    }
  }
}
