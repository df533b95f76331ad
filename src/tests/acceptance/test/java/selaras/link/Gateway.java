package selaras.link;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** A relay in front of a node, which refuses links, or passes them and counts what they carry. */
public final class Gateway implements AutoCloseable {
  private static final String HANDSHAKE = "GET " + Frame.PATH + " ";

  private final ServerSocket listening;
  private final int nodePort;
  private final boolean passesLinks;
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private final AtomicLong linkBytes = new AtomicLong();
  private final AtomicLong mostConnections = new AtomicLong();

  public Gateway(int nodePort, boolean passesLinks) {
    this.nodePort = nodePort;
    this.passesLinks = passesLinks;
    try {
      listening = new ServerSocket(0, 200, InetAddress.getLoopbackAddress());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Thread.startVirtualThread(this::accept);
  }

  public int port() {
    return listening.getLocalPort();
  }

  public String address() {
    return "http://127.0.0.1:" + port();
  }

  /** Returns the bytes that links have carried in both directions, after the first ones of each. */
  public long linkBytes() {
    return linkBytes.get();
  }

  /** Returns the most connections that were open at the same time. */
  long mostConnections() {
    return mostConnections.get();
  }

  private void accept() {
    try {
      while (true) {
        Socket client = listening.accept();
        sockets.add(client);
        mostConnections.accumulateAndGet(sockets.size(), Math::max);
        Thread.startVirtualThread(() -> serve(client));
      }
    } catch (IOException closed) {
      // the test has ended
    }
  }

  private void serve(Socket client) {
    try (client;
        Socket node = new Socket(InetAddress.getLoopbackAddress(), nodePort)) {
      byte[] start = client.getInputStream().readNBytes(HANDSHAKE.length());
      boolean isLink = new String(start, ISO_8859_1).equals(HANDSHAKE);
      if (passesLinks || !isLink) {
        node.getOutputStream().write(start);
        Thread.startVirtualThread(() -> copy(node, client, isLink));
        copy(client, node, isLink);
      }
    } catch (IOException ended) {
      // the client sees a closed connection
    } finally {
      sockets.remove(client);
    }
  }

  private void copy(Socket from, Socket to, boolean isLink) {
    byte[] buffer = new byte[64 << 10];
    try (to) {
      to.setTcpNoDelay(true);
      boolean isFirst = true;
      for (int count; (count = from.getInputStream().read(buffer)) >= 0; isFirst = false) {
        linkBytes.addAndGet(isLink && !isFirst ? count : 0);
        to.getOutputStream().write(buffer, 0, count);
      }
    } catch (IOException ended) {
      // the other side sees a closed connection
    }
  }

  @Override
  public void close() {
    try {
      listening.close();
      for (Socket socket : sockets) {
        socket.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
