package selaras.failover.redis;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.ConnectException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import redis.clients.jedis.Connection;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import selaras.failover.node.ServerAccess.UnreachableException;
import selaras.failover.rules.Sighting.Absence;
import selaras.store.redis.sockets.RedisSockets;
import selaras.store.redis.window.ControlChannel;

/** One connection to a server, which is never opened again. Not thread-safe. */
final class ControlConnection implements ControlChannel, AutoCloseable {
  private static final System.Logger LOG = System.getLogger(ControlConnection.class.getName());

  private final Connection connection;
  private final int patienceMillis;

  /**
   * @param patience replaces the timeout for replies once the server has answered
   */
  ControlConnection(String server, JedisClientConfig config, Duration patience) {
    patienceMillis = Math.toIntExact(patience.toMillis());
    try {
      connection = new Connection(new RedisSockets(HostAndPort.from(server), config), config);
    } catch (JedisException e) {
      throw unreachable(e);
    }
  }

  /** Any failure, also an error among the replies, is an {@link UnreachableException}. */
  @Override
  public List<Object> send(List<List<String>> commands) {
    try {
      if (connection.isBroken() || !connection.isConnected()) {
        // Jedis would connect again, and the new connection would not be the hold
        throw new JedisConnectionException("the connection is closed");
      }
      List<Object> replies = ControlChannel.on(connection).send(commands);
      connection.setSoTimeout(patienceMillis);
      return replies;
    } catch (JedisException e) {
      throw unreachable(e);
    }
  }

  private static UnreachableException unreachable(JedisException failure) {
    if (failure instanceof JedisDataException) {
      String error = String.valueOf(failure.getMessage());
      return error.startsWith("LOADING")
          ? new UnreachableException("it loads its data", Absence.LOADING, failure)
          : new UnreachableException("it answers " + error, Absence.BRIEF, failure);
    }
    if (isCausedBy(ConnectException.class, failure)) {
      return new UnreachableException("it refuses connections", Absence.LOST, failure);
    }
    return isCausedBy(SSLHandshakeException.class, failure)
        ? new UnreachableException("TLS fails; check the certificates", Absence.BRIEF, failure)
        : new UnreachableException("it does not answer", Absence.BRIEF, failure);
  }

  /** Jedis adds the failure for each address of a host as a suppressed one. */
  private static boolean isCausedBy(Class<?> kind, Throwable failure) {
    return kind.isInstance(failure)
        || Stream.concat(
                Stream.ofNullable(failure.getCause()), Arrays.stream(failure.getSuppressed()))
            .anyMatch(cause -> isCausedBy(kind, cause));
  }

  @Override
  public void close() {
    try {
      connection.forceDisconnect();
    } catch (IOException | JedisException e) {
      LOG.log(Level.DEBUG, "a connection to Redis was not closed", e);
    }
  }
}
