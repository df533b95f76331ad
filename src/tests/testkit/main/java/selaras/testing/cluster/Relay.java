package selaras.testing.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import selaras.testing.Gate;

/**
 * A TCP relay in front of a node. It forwards the connections of another node or of a client. Data
 * that a gate holds back arrives when the gate opens, like data that TCP sends again after a
 * partition. The end of a connection is held back in the same way. A relay runs until the JVM ends.
 */
public final class Relay {
  private static final int BUFFER_BYTES = 64 * 1024;
  private static final int BACKLOG = 50;

  private final ServerSocket listening;
  private final InetSocketAddress target;
  private final Gate forth;
  private final Gate back;
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private final AtomicInteger connections = new AtomicInteger();
  private final AtomicInteger mostConnections = new AtomicInteger();

  /**
   * @param targetPort the port of the node to which the connections are forwarded
   * @param forth the gate for data to that node
   * @param back the gate for data from that node
   */
  public Relay(int targetPort, Gate forth, Gate back) {
    this.target = new InetSocketAddress(InetAddress.getLoopbackAddress(), targetPort);
    this.forth = forth;
    this.back = back;
    try {
      listening = new ServerSocket(0, BACKLOG, InetAddress.getLoopbackAddress());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Thread.ofVirtual().start(this::accept);
  }

  public int port() {
    return listening.getLocalPort();
  }

  /** Returns the highest number of connections that were open at the same time. */
  public int mostConnections() {
    return mostConnections.get();
  }

  /** Closes all current connections. Data of these connections that is held back never arrives. */
  public void drop() {
    sockets.forEach(Relay::close);
  }

  private void accept() {
    try {
      while (true) {
        Socket near = listening.accept();
        Thread.ofVirtual().start(() -> connect(near));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void connect(Socket near) {
    forth.pass(0);
    Socket far = new Socket();
    sockets.addAll(List.of(near, far));
    try {
      near.setTcpNoDelay(true);
      far.setTcpNoDelay(true);
      far.connect(target);
    } catch (IOException refused) {
      back.pass(0);
      close(near);
      close(far);
      sockets.removeAll(List.of(near, far));
      return;
    }
    Thread.ofVirtual().start(() -> pump(far, near, back));
    mostConnections.accumulateAndGet(connections.incrementAndGet(), Math::max);
    pump(near, far, forth);
    connections.decrementAndGet();
    sockets.removeAll(List.of(near, far));
  }

  /**
   * Copies data until the sender closes its connection, then closes the connection to the receiver,
   * which also ends the copying in the other direction.
   */
  private static void pump(Socket from, Socket to, Gate gate) {
    byte[] buffer = new byte[BUFFER_BYTES];
    try {
      InputStream in = from.getInputStream();
      OutputStream out = to.getOutputStream();
      for (int read; (read = in.read(buffer)) >= 0; ) {
        gate.pass(read);
        out.write(buffer, 0, read);
      }
    } catch (IOException ended) {
      // treated like the end of the stream
    }
    gate.pass(0);
    close(to);
  }

  private static void close(Socket socket) {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
