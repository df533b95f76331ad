package selaras.client.http.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import selaras.link.Frame;

/**
 * A server on this machine that passes each request to a script, which writes any bytes. It refuses
 * links, and does not count those connections.
 */
public final class ScriptedServer implements AutoCloseable {
  private static final Pattern LENGTH = Pattern.compile("Content-Length: (\\d+)");
  private static final int BACKLOG = 1_000;

  private final ServerSocket door;
  private final Script script;
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private final AtomicInteger accepted = new AtomicInteger();
  private final List<Call> calls = new CopyOnWriteArrayList<>();

  /** Treats a request. If it writes nothing, the connection is silent. */
  public interface Script {
    void run(Call call) throws IOException, InterruptedException;
  }

  /**
   * A request whose head has been read.
   *
   * @param connection the number of its connection, from 1
   */
  public record Call(int connection, String head, Socket socket, InputStream in) {
    public String path() {
      return head.split(" ")[1];
    }

    /** Reads the body. */
    public String body() throws IOException {
      Matcher length = LENGTH.matcher(head);
      int count = length.find() ? Integer.parseInt(length.group(1)) : 0;
      return new String(in.readNBytes(count), ISO_8859_1);
    }

    public void write(String text) throws IOException {
      socket.getOutputStream().write(text.getBytes(ISO_8859_1));
    }

    public void respond(int status, String text) throws IOException {
      write("HTTP/1.1 " + status + " \r\nContent-Length: " + text.length() + "\r\n\r\n" + text);
    }

    /** Reads the body, and responds. */
    public void answer(int status, String text) throws IOException {
      body();
      respond(status, text);
    }
  }

  public ScriptedServer(Script script) throws IOException {
    this(new ServerSocket(0, BACKLOG, InetAddress.getByName("127.0.0.1")), script);
  }

  public ScriptedServer(ServerSocket door, Script script) {
    this.door = door;
    this.script = script;
    Thread.ofVirtual().start(this::accept);
  }

  public int port() {
    return door.getLocalPort();
  }

  public String address() {
    return "http://127.0.0.1:" + port();
  }

  /** Returns the number of connections so far. */
  public int accepted() {
    return accepted.get();
  }

  public int open() {
    return sockets.size();
  }

  public List<Call> calls() {
    return calls;
  }

  private void accept() {
    try {
      while (true) {
        Socket socket = door.accept();
        sockets.add(socket);
        Thread.ofVirtual().start(() -> serve(socket));
      }
    } catch (IOException closed) {
      // the test has ended
    }
  }

  private void serve(Socket socket) {
    try (socket) {
      InputStream in = new BufferedInputStream(socket.getInputStream());
      String head = head(in);
      if (head.startsWith("GET " + Frame.PATH + " ")) {
        new Call(0, head, socket, in).respond(404, "");
        throw new EOFException();
      }
      for (int number = accepted.incrementAndGet(); ; head = head(in)) {
        Call call = new Call(number, head, socket, in);
        calls.add(call);
        script.run(call);
      }
    } catch (IOException | InterruptedException ended) {
      sockets.remove(socket);
    }
  }

  private static String head(InputStream in) throws IOException {
    StringBuilder head = new StringBuilder();
    while (head.indexOf("\r\n\r\n", Math.max(0, head.length() - 4)) < 0) {
      int next = in.read();
      if (next < 0) {
        throw new EOFException();
      }
      head.append((char) next);
    }
    return head.toString();
  }

  @Override
  public void close() {
    try {
      door.close();
      for (Socket socket : sockets) {
        socket.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
