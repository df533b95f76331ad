package selaras.store.redis;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import redis.clients.jedis.Connection;
import redis.clients.jedis.HostAndPort;
import selaras.store.ElectedMaster;
import selaras.store.StoreWarning;

/**
 * The master that the nodes have chosen. Each epoch has connections of its own. A node may use an
 * epoch that has ended, since no reply of its master is accepted any more.
 */
final class ElectedServers<E extends ElectedMaster.EpochRecord> implements Servers {
  private final ElectedMaster<E> elected;
  private final ConnectionFactory connections;
  private volatile Current current;

  /**
   * @param firstRefusalAt when the master was first found sealed, by {@link System#nanoTime}
   */
  private record Current(long epoch, RedisServer master, AtomicReference<Long> firstRefusalAt) {}

  ElectedServers(ElectedMaster<E> elected, ConnectionFactory connections) {
    this.elected = elected;
    this.connections = connections;
  }

  @Override
  public RedisServer serverFor(List<?> keys) {
    return masterOf(elected.awaitServing());
  }

  /**
   * A node may learn late that an epoch has ended, so it waits for that if the master is sealed.
   */
  @Override
  public boolean isReplaced(RedisServer server, boolean isReadOnly) {
    Current known = current;
    if (isReadOnly && !server.hasEnded()) {
      awaitSuccessor(known);
    }
    return server.hasEnded();
  }

  private void awaitSuccessor(Current sealed) {
    sealed.firstRefusalAt().compareAndSet(null, System.nanoTime());
    Duration left =
        ElectedMaster.CHANGE_MAX.minusNanos(System.nanoTime() - sealed.firstRefusalAt().get());
    elected.suspect();
    elected.awaitSuccessor(sealed.epoch(), left);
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
      RedisServer master =
          connections.server(HostAndPort.from(serving.master()), new PolledReplies(majority));
      current = new Current(serving.epoch(), master, new AtomicReference<>());
      if (before != null) {
        before.master().close();
      }
    }
    return current.master();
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
