package selaras.client.http.socket;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Opens connections to one node: directly or through the HTTP proxies of the JVM, and with TLS if
 * its address asks for that. The name is resolved for each connection, and addresses that have
 * failed are tried last. Safe for use by many threads.
 */
public final class Dialer {
  private static final Logger LOG = System.getLogger("selaras.client");

  /** Firewalls for web applications refuse a request without this field. */
  public static final String USER_AGENT = "User-Agent: selaras-java";

  /** The number of failed addresses that are remembered. */
  private static final int MAX_AVOIDED = 64;

  private final Address node;
  private final Network network;

  /** The number of the latest failure of each address. */
  private final Map<InetAddress, Long> avoided = new ConcurrentHashMap<>();

  private final AtomicLong failures = new AtomicLong();
  private final AtomicBoolean hasWarnedOfSocks = new AtomicBoolean();

  /** Measures how long the node has kept the latest TLS handshake, or what follows it, waiting. */
  private volatile LongSupplier silence = () -> Long.MAX_VALUE;

  /**
   * An open connection.
   *
   * @param endsAtProxy whether a proxy reads the requests, as opposed to a tunnel
   */
  public record Route(Conduit conduit, InetAddress peer, boolean endsAtProxy) {}

  public Dialer(Address node, Network network) {
    this.node = node;
    this.network = network;
  }

  /** Lets the other addresses of the same name come first from now on. */
  public void avoid(InetAddress address) {
    long number = failures.incrementAndGet();
    avoided.put(address, number);
    if (avoided.size() > MAX_AVOIDED) {
      avoided.values().removeIf(its -> its <= number - MAX_AVOIDED);
    }
  }

  /**
   * Blocks until a connection is open.
   *
   * @param isForLink whether a proxy has to give it a tunnel, also without TLS
   */
  public Route open(boolean isForLink) throws IOException {
    ProxySelector selector = network.proxies();
    IOException failure = null;
    for (Proxy proxy : proxies(selector)) {
      try {
        return proxy.type() == Proxy.Type.HTTP
            ? openThrough(proxy, isForLink)
            : openDirectly(proxy);
      } catch (IOException e) {
        failure = e;
        if (proxy.type() == Proxy.Type.HTTP) {
          selector.connectFailed(URI.create(node.origin()), proxy.address(), e);
          failure = new IOException("through the proxy " + proxy.address() + ": " + e, e);
        }
      }
    }
    throw failure;
  }

  public boolean usesProxy() {
    return proxies(network.proxies()).stream().anyMatch(it -> it.type() == Proxy.Type.HTTP);
  }

  private List<Proxy> proxies(ProxySelector selector) {
    List<Proxy> proxies = selector == null ? null : selector.select(URI.create(node.origin()));
    return proxies == null || proxies.isEmpty() ? List.of(Proxy.NO_PROXY) : proxies;
  }

  private Route openThrough(Proxy proxy, boolean isForLink) throws IOException {
    InetSocketAddress address = (InetSocketAddress) proxy.address();
    Route route = open(address.getHostString(), address.getPort(), true);
    if (!isForLink || !route.endsAtProxy()) {
      return route;
    }
    try {
      tunnel(route.conduit());
      return new Route(route.conduit(), route.peer(), false);
    } catch (IOException | RuntimeException e) {
      route.conduit().close();
      throw e;
    }
  }

  private Route openDirectly(Proxy unused) throws IOException {
    if (unused.type() == Proxy.Type.SOCKS && !hasWarnedOfSocks.getAndSet(true)) {
      LOG.log(Level.WARNING, "SOCKS is not supported, so {0} is called directly", node.origin());
    }
    return open(node.host(), node.port(), false);
  }

  private Route open(String host, int port, boolean isProxy) throws IOException {
    Map<InetAddress, Long> failed = Map.copyOf(avoided);
    List<InetAddress> addresses =
        network.resolve(host).stream()
            .sorted(Comparator.comparingLong(address -> failed.getOrDefault(address, 0L)))
            .toList();
    try (SocketWait wait = new SocketWait()) {
      SocketChannel channel = new AddressRace(wait, this::avoid).run(addresses, port);
      InetAddress peer = channel.socket().getInetAddress();
      try {
        return node.isSecure()
            ? new Route(secure(channel, isProxy, wait), peer, false)
            : new Route(new PlainConduit(channel), peer, isProxy);
      } catch (IOException | RuntimeException | Error e) {
        avoid(peer);
        channel.close();
        throw e;
      }
    }
  }

  private Conduit secure(SocketChannel channel, boolean isProxy, SocketWait wait)
      throws IOException {
    if (isProxy) {
      tunnel(new PlainConduit(channel));
    }
    wait.limit("TLS handshake", Handshake.MAX_TIME);
    silence = wait::waitedNanos;
    try {
      Conduit conduit = TlsConduit.open(channel, node, network.tls(), wait);
      long secured = System.nanoTime();
      silence = () -> System.nanoTime() - secured;
      return conduit;
    } catch (IOException | RuntimeException | Error e) {
      silence = () -> Long.MAX_VALUE;
      throw e;
    }
  }

  /**
   * Returns the most that the node can be blamed for if a connection is slow to open. A JVM's first
   * TLS handshake can take seconds of its own time, and trying another node would only add to that.
   */
  public long silenceNanos() {
    return silence.getAsLong();
  }

  private void tunnel(Conduit proxy) throws IOException {
    String target = node.hostAndPort();
    String text =
        "CONNECT " + target + " HTTP/1.1\r\nHost: " + target + "\r\n" + USER_AGENT + "\r\n\r\n";
    ByteBuffer request = ByteBuffer.wrap(text.getBytes(US_ASCII));
    int status = Handshake.run(proxy, request, "tunnel").status();
    if (status / 100 != 2) {
      throw new ConnectException("the tunnel was refused with status " + status);
    }
  }
}
