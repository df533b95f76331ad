package selaras.client.http.wire;

import java.util.concurrent.TimeUnit;
import selaras.client.http.socket.SocketWatch;

/** An open socket that carries exchanges: a connection of HTTP, or a link. */
public interface Carrier extends SocketWatch.Listener {
  /**
   * Behind one address, only a new connection leads to another node. So a server error or the
   * response of another service ends a connection, unless it is younger than this, which limits the
   * new ones while all nodes fail.
   */
  long MIN_AGE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The age after which a connection is replaced, so that a busy client follows its name. */
  long MAX_AGE_NANOS = TimeUnit.MINUTES.toNanos(5);

  /** Nodes and balancers close connections that were idle for a minute or so. */
  long MAX_IDLE_NANOS = TimeUnit.SECONDS.toNanos(30);

  /** See {@link Exchange#lastHeard}. */
  default long lastHeard() {
    return System.nanoTime();
  }

  /** See {@link Exchange#isSuperseded}. */
  default boolean isSuperseded() {
    return false;
  }

  /** See {@link Exchange#distrust}. */
  void distrust(long since);

  /** See {@link Exchange#avoidPeer}. */
  void avoidPeer();
}
