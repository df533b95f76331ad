package selaras.client.http;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadFactory;
import javax.net.ssl.SSLContext;
import selaras.client.http.link.LinkPool;
import selaras.client.http.socket.Address;
import selaras.client.http.socket.Counterpart;
import selaras.client.http.socket.Dialer;
import selaras.client.http.socket.Network;
import selaras.client.http.socket.SocketWatch;
import selaras.client.http.wire.Exchange;

/**
 * Sends requests over links and connections of HTTP that are kept open for later ones. It repeats
 * no request, follows no redirect and has no timeout for a response: its caller decides on all of
 * these. No method blocks. Safe for use by many threads.
 */
public final class WireClient implements AutoCloseable {
  private final SocketWatch watch = new SocketWatch();
  private final Map<Address, LinkPool> pools = new HashMap<>();

  /**
   * Creates a client, which opens no connection yet.
   *
   * @param tls the context for nodes with TLS; empty: the default of the JVM
   * @param threads makes the thread that reads, and those that open connections
   */
  public WireClient(Collection<Address> nodes, Optional<SSLContext> tls, ThreadFactory threads) {
    this(nodes, new Network(tls), threads);
  }

  WireClient(Collection<Address> nodes, Network network, ThreadFactory threads) {
    Set<Address> distinct = Set.copyOf(nodes);
    for (Address node : distinct) {
      Dialer dialer = new Dialer(node, network);
      pools.put(
          node, new LinkPool(new Counterpart(node, distinct.size() == 1, dialer, watch, threads)));
    }
    watch.start(threads, this::sweep);
  }

  void sweep(long now) {
    pools.values().forEach(pool -> pool.sweep(now));
  }

  /** See {@link LinkPool#startWithHttp}. */
  void startWithHttp() {
    pools.values().forEach(LinkPool::startWithHttp);
  }

  /** See {@link LinkPool#isDown}. */
  boolean isDown(Address node) {
    return pools.get(node).isDown();
  }

  /** See {@link Dialer#silenceNanos}. */
  long dialSilenceNanos(Address node) {
    return pools.get(node).dialSilenceNanos();
  }

  /** Sends an exchange as soon as there is a connection for it, and returns it. */
  public Exchange send(Address node, Exchange exchange) {
    pools.get(node).send(exchange);
    return exchange;
  }

  @Override
  public void close() {
    pools.values().forEach(LinkPool::close);
    watch.close();
  }
}
