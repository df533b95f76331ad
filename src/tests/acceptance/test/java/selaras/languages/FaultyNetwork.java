package selaras.languages;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import javax.net.ServerSocketFactory;
import selaras.link.Frame;
import selaras.link.WebSocketReader;
import selaras.testing.cluster.TestCluster;

/** The way from one client to the nodes, on which a test can lose responses and hide nodes. */
public final class FaultyNetwork implements AutoCloseable {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  private final List<ServerSocket> entrances = new ArrayList<>();
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private final AtomicReference<String> toLose = new AtomicReference<>();
  private final AtomicReference<String> toLeaveUnanswered = new AtomicReference<>();
  private final Set<String> tokens = ConcurrentHashMap.newKeySet();
  private final AtomicInteger opened = new AtomicInteger();
  private volatile Set<Integer> refusing = Set.of();
  private volatile Set<Integer> silent = Set.of();
  private final CompletableFuture<Void> closed = new CompletableFuture<>();
  private volatile Set<Integer> unread = Set.of();
  private volatile boolean hasLinkCarriedAMessage;

  public FaultyNetwork(TestCluster cluster, ServerSocketFactory factory) throws IOException {
    this(TestCluster.NODES.stream().map(cluster::httpPort).toList(), factory);
  }

  /** Leads to the nodes with these HTTP ports, which are numbered from 1. */
  FaultyNetwork(List<Integer> ports, ServerSocketFactory factory) throws IOException {
    for (int port : ports) {
      ServerSocket entrance = factory.createServerSocket(0, 200, LOOPBACK);
      entrances.add(entrance);
      int node = entrances.size();
      Thread.ofVirtual().start(() -> accept(entrance, node, port));
    }
  }

  public String addresses(String scheme) {
    return entrances.stream()
        .map(entrance -> scheme + "://127.0.0.1:" + entrance.getLocalPort())
        .collect(Collectors.joining(","));
  }

  /** Breaks the connection of the next response that has this member. */
  void loseResponseWith(String member) {
    toLose.set('"' + member + '"');
  }

  /** Does the same to the next response or push frame that carries this message. */
  void loseMessage(int body) {
    toLose.set(Integer.toString(body));
  }

  /** Does the same to the response to the next request that has this member. */
  void loseResponseTo(String member) {
    toLeaveUnanswered.set('"' + member + '"');
  }

  boolean hasLostResponse() {
    return toLose.get() == null && toLeaveUnanswered.get() == null;
  }

  /** Closes new connections to these nodes, and only to these. */
  public void refuse(List<Integer> nodes) {
    refusing = Set.copyOf(nodes);
  }

  /** Closes all open connections. */
  public void disconnect() {
    sockets.forEach(FaultyNetwork::close);
  }

  /** Drops all that goes to this node or comes from it, and closes no connection. */
  void silence(int node) {
    silent = Set.of(node);
  }

  /** Is like {@link #silence}, but leaves the bytes unread, so that the client's buffers fill. */
  void stopReading(int node) {
    unread = Set.of(node);
  }

  boolean hasLinkCarriedAMessage() {
    return hasLinkCarriedAMessage;
  }

  /** Returns how many connections the client has opened to all nodes together. */
  int connectionsOpened() {
    return opened.get();
  }

  /** Returns the headers {@code Authorization} that the client has sent. */
  Set<String> authorizations() {
    return tokens;
  }

  private void accept(ServerSocket entrance, int node, int port) {
    try {
      while (true) {
        Socket near = entrance.accept();
        opened.incrementAndGet();
        sockets.add(near);
        Thread.ofVirtual().start(() -> connect(near, node, port));
      }
    } catch (IOException ended) {
      // the test has ended
    }
  }

  private void connect(Socket near, int node, int port) {
    try (near;
        Socket far = new Socket(LOOPBACK, port)) {
      if (!refusing.contains(node)) {
        near.setTcpNoDelay(true);
        far.setTcpNoDelay(true);
        AtomicBoolean isDoomed = new AtomicBoolean();
        AtomicBoolean isLink = new AtomicBoolean();
        WebSocketReader frames =
            new WebSocketReader(
                Frame.MAX_CALL_BYTES,
                true,
                (opcode, payload) -> noteRequest(ISO_8859_1.decode(payload).toString(), isDoomed));
        Predicate<String> requests =
            text -> isLink.get() ? unmask(text, frames) : noteRequest(text, isDoomed);
        Thread.ofVirtual().start(() -> copy(near, far, node, requests));
        copy(far, near, node, text -> !isDoomed.get() && noteResponse(text, isLink));
      }
    } catch (IOException down) {
      // the client sees the end of its connection
    }
    sockets.remove(near);
  }

  /** Returns whether the bytes of a link are well-formed. */
  private static boolean unmask(String bytes, WebSocketReader frames) {
    try {
      frames.read(ByteBuffer.wrap(bytes.getBytes(ISO_8859_1)));
      return true;
    } catch (IOException malformed) {
      return false;
    }
  }

  private boolean noteRequest(String text, AtomicBoolean isDoomed) {
    if (takes(toLeaveUnanswered, text)) {
      isDoomed.set(true);
    }
    text.lines().filter(line -> line.startsWith("Authorization: ")).forEach(tokens::add);
    return true;
  }

  /** Returns whether the response passes. */
  private boolean noteResponse(String text, AtomicBoolean isLink) {
    if (text.startsWith("HTTP/1.1 101 ")) {
      isLink.set(true);
    } else if (isLink.get() && text.contains("\"message_id\"")) {
      hasLinkCarriedAMessage = true;
    }
    return !takes(toLose, text);
  }

  /** Returns whether the text is the first one with the member. */
  private static boolean takes(AtomicReference<String> wanted, String text) {
    String member = wanted.get();
    return member != null && text.contains(member) && wanted.compareAndSet(member, null);
  }

  private void copy(Socket from, Socket to, int node, Predicate<String> passes) {
    byte[] buffer = new byte[1 << 16];
    try (from;
        to) {
      for (int n = from.getInputStream().read(buffer);
          n >= 0 && passes.test(new String(buffer, 0, n, ISO_8859_1));
          n = from.getInputStream().read(buffer)) {
        if (unread.contains(node)) {
          closed.join();
        } else if (!silent.contains(node)) {
          to.getOutputStream().write(buffer, 0, n);
        }
      }
    } catch (IOException ended) {
      // one side has closed its connection
    }
  }

  @Override
  public void close() {
    closed.complete(null);
    entrances.forEach(FaultyNetwork::close);
    disconnect();
  }

  private static void close(Closeable socket) {
    try {
      socket.close();
    } catch (IOException broken) {
      // it is closed all the same
    }
  }
}
