package selaras.client.http;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadFactory;
import java.util.function.Function;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import selaras.client.http.link.LinkPool;
import selaras.client.http.socket.Address;
import selaras.client.http.socket.Network;
import selaras.client.http.socket.SocketWatch;
import selaras.client.http.wire.Exchange;
import selaras.client.http.wire.Request;
import selaras.client.http.wire.Urgency;

/**
 * Sends requests over links and connections of HTTP that are kept open for later ones. It repeats
 * no request, follows no redirect and has no timeout for a response: its caller decides on all of
 * these. No method blocks. Safe for use by many threads.
 */
public final class WireClient implements AutoCloseable {
  private final SocketWatch watch = new SocketWatch();
  private final Map<Address, LinkPool> pools;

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
    pools =
        nodes.stream()
            .distinct()
            .collect(
                Collectors.toUnmodifiableMap(
                    node -> node, node -> new LinkPool(node, network, watch, threads)));
    watch.start(threads, this::sweep);
  }

  void sweep(long now) {
    pools.values().forEach(pool -> pool.sweep(now));
  }

  /**
   * Sends a request.
   *
   * @param mayReuse whether an idle connection may be used; otherwise a new one is opened
   */
  public Exchange send(Address node, Request request, Urgency urgency, boolean mayReuse) {
    Exchange exchange = new Exchange(request, null);
    pools.get(node).send(exchange, urgency, mayReuse);
    return exchange;
  }

  /**
   * Requests an event stream, on a new connection. The response is complete when the stream has
   * ended, or if it is no event stream.
   *
   * @param events receives the bytes of the stream, and must not block. No more are read until its
   *     result is complete
   */
  public Exchange stream(
      Address node, Request request, Function<byte[], CompletionStage<?>> events) {
    Exchange exchange = new Exchange(request, events);
    pools.get(node).send(exchange, Urgency.NORMAL, false);
    return exchange;
  }

  /** Opens a call that stays open. Only a link can carry it, so it waits for one. */
  public Exchange converse(Address node, Request request, Exchange.Notes notes) {
    Exchange exchange = Exchange.withNotes(request, notes);
    pools.get(node).converse(exchange);
    return exchange;
  }

  @Override
  public void close() {
    pools.values().forEach(LinkPool::close);
    watch.close();
  }
}
