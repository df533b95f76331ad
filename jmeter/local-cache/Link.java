import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A relay between the reading program and one server. While it is cut, it loses all data. */
final class Link {
  final int serverPort;
  private final ServerSocket listening = new ServerSocket(0, 200, InetAddress.getLoopbackAddress());
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private volatile boolean isCut;
  private volatile long lastUse = Long.MIN_VALUE;

  Link(int serverPort) throws IOException {
    this.serverPort = serverPort;
    Thread.ofVirtual().start(this::accept);
  }

  int port() {
    return listening.getLocalPort();
  }

  long lastUse() {
    return lastUse;
  }

  void cut() {
    isCut = true;
  }

  /** Ends the connections that have lost data, and lets new ones work. */
  void mend() {
    sockets.forEach(this::close);
    isCut = false;
    sockets.forEach(this::close);
  }

  private void accept() {
    while (true) {
      Socket near = null;
      try {
        near = listening.accept();
        Socket far = new Socket(Servers.HOST, serverPort);
        pump(near, far);
        pump(far, near);
      } catch (IOException serverIsDown) {
        close(near);
      }
    }
  }

  private void pump(Socket from, Socket to) throws IOException {
    sockets.add(from);
    to.setTcpNoDelay(true);
    Thread.ofVirtual()
        .start(
            () -> {
              byte[] buffer = new byte[16_384];
              try {
                for (int read; (read = from.getInputStream().read(buffer)) >= 0; ) {
                  lastUse = System.nanoTime();
                  if (!isCut) {
                    to.getOutputStream().write(buffer, 0, read);
                  }
                }
              } catch (IOException ended) {
                // like the end of the stream
              }
              if (!isCut) {
                close(to);
              }
            });
  }

  private void close(Socket socket) {
    try {
      if (socket != null) {
        sockets.remove(socket);
        socket.close();
      }
    } catch (IOException alreadyGone) {
      // nothing is left to close
    }
  }
}
