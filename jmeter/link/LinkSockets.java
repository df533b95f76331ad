import java.lang.management.ManagementFactory;
import java.net.ProtocolException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import selaras.client.http.WireClient;
import selaras.client.http.socket.Address;
import selaras.client.http.wire.Exchange;
import selaras.client.http.wire.Payload;
import selaras.client.http.wire.Request;
import selaras.client.http.wire.Response;
import selaras.content.Content;
import selaras.link.Frame;
import selaras.link.FrameCodec;

/**
 * Measures the client's link beside the WebSocket of the JDK. Both send the same frames, each with
 * a message of 1 KB, over one socket in turns of half a second. The JDK's client runs with its
 * default executor, and with one that changes no threads. The arguments are the address of a node
 * and the number of turns. As many turns before them warm up.
 */
public final class LinkSockets {
  private static final String QUEUE = "link-sockets";
  private static final String PRODUCE = "/queue/produce/" + QUEUE;
  private static final String BODY = "{\"messages\":[{\"message\":0}]}";
  private static final Content CONTENT = Content.ofJson('"' + "-".repeat(1024) + '"');
  private static final long TURN_NANOS = 500_000_000;
  private static final ExecutorService CALLERS = Executors.newCachedThreadPool();

  private record Contender(String name, Supplier<Future<Integer>> send) {}

  private record Turn(double callsPerSecond, double microsPerCall) {}

  public static void main(String[] arguments) throws Exception {
    URI node = URI.create(arguments[0]);
    try (WireClient wire =
        new WireClient(List.of(Address.of(node)), Optional.empty(), Thread::new)) {
      compare(node, new OwnLink(wire, Address.of(node)), Integer.parseInt(arguments[1]));
    } finally {
      CALLERS.shutdownNow();
    }
  }

  private static void compare(URI node, OwnLink own, int turns) throws Exception {
    JdkLink pooled = new JdkLink(node, HttpClient.newBuilder());
    JdkLink direct = new JdkLink(node, HttpClient.newBuilder().executor(Runnable::run));
    List<Contender> contenders = new ArrayList<>();
    contenders.add(new Contender("NodeLink", own::send));
    contenders.add(new Contender("JDK, default executor", pooled::send));
    contenders.add(new Contender("JDK, direct executor", direct::send));
    Map<String, List<Turn>> rows = new TreeMap<>();
    for (int turn = -turns; turn < turns; turn++) {
      for (int threads : List.of(1, 16)) {
        for (Contender contender : contenders) {
          Turn result = measure(contender, threads);
          if (turn >= 0) {
            own.requireLink();
            rows.computeIfAbsent(threads + " | " + contender.name(), row -> new ArrayList<>())
                .add(result);
          }
          own.call("POST", "/queue/purge/{}", Payload.parse("{}"), 0).join();
        }
      }
      Collections.rotate(contenders, 1);
    }
    System.out.println("| threads | socket | calls/s | client's microseconds for a call |");
    System.out.println("|---|---|---|---|");
    rows.forEach(
        (row, all) ->
            System.out.printf(
                "| %s | %s | %s |%n",
                row, spread(all, Turn::callsPerSecond), spread(all, Turn::microsPerCall)));
  }

  private static Turn measure(Contender contender, int threads) throws Exception {
    long used = processorNanos();
    long begun = System.nanoTime();
    Callable<Integer> caller =
        () -> {
          int calls = 0;
          for (; System.nanoTime() - begun < TURN_NANOS; calls++) {
            int status = contender.send().get().get(10, TimeUnit.SECONDS);
            if (status != 200) {
              throw new IllegalStateException(contender.name() + " got the status " + status);
            }
          }
          return calls;
        };
    int calls = 0;
    for (Future<Integer> each : CALLERS.invokeAll(Collections.nCopies(threads, caller))) {
      calls += each.get();
    }
    return new Turn(
        calls * 1e9 / (System.nanoTime() - begun), (processorNanos() - used) / 1e3 / calls);
  }

  /** Counts the threads of Java, so neither the compiler nor the garbage collector. */
  private static long processorNanos() {
    var threads = ManagementFactory.getThreadMXBean();
    return Arrays.stream(threads.getAllThreadIds()).map(threads::getThreadCpuTime).sum();
  }

  private static String spread(List<Turn> turns, ToDoubleFunction<Turn> figure) {
    double[] all = turns.stream().mapToDouble(figure).sorted().toArray();
    return "%.0f (%.0f to %.0f)".formatted(all[all.length / 2], all[0], all[all.length - 1]);
  }

  private record OwnLink(WireClient wire, Address node) {
    Future<Integer> send() {
      var none = Payload.parse("{}").members();
      Payload body = new Payload(none, List.of(new Payload.Message(CONTENT, none)));
      return call("POST", "/queue/produce/{}", body, 0).thenApply(Response::status);
    }

    /** The client falls back to HTTP silently, but only a link pushes messages. */
    void requireLink() {
      if (call("GET", "/queue/consume/{}", Payload.NONE, 1).join().pushed().isEmpty()) {
        throw new IllegalStateException("the client has no link");
      }
    }

    CompletableFuture<Response> call(String method, String template, Payload body, int credit) {
      String path = template.replace("{}", QUEUE);
      Request request = new Request(method, path, Map.of(), body, template, credit);
      return wire.send(node, Exchange.of(request, this)).response();
    }
  }

  private static final class JdkLink implements WebSocket.Listener {
    private final AtomicInteger ids = new AtomicInteger();
    private final Map<Integer, CompletableFuture<Integer>> calls = new ConcurrentHashMap<>();

    /**
     * The JDK can deliver a message in pieces, and in read-only buffers, which the codec refuses.
     */
    private final ByteBuffer message = ByteBuffer.allocate(Frame.MAX_PART_BYTES);

    /** The JDK refuses a send while the one before it is pending. */
    private CompletableFuture<WebSocket> lastSend;

    JdkLink(URI node, HttpClient.Builder client) {
      URI link = URI.create("ws://" + node.getAuthority() + Frame.PATH);
      lastSend =
          client.build().newWebSocketBuilder().subprotocols(Frame.PROTOCOL).buildAsync(link, this);
      lastSend.join();
    }

    Future<Integer> send() {
      int id = ids.incrementAndGet();
      CompletableFuture<Integer> status = new CompletableFuture<>();
      calls.put(id, status);
      ByteBuffer ask =
          FrameCodec.encode(
              new Frame.Ask(id, "POST", PRODUCE, "", BODY, List.of(CONTENT), 0, true));
      synchronized (this) {
        lastSend = lastSend.thenCompose(socket -> socket.sendBinary(ask, true));
      }
      return status;
    }

    @Override
    public void onOpen(WebSocket socket) {
      socket.request(Long.MAX_VALUE);
    }

    @Override
    public CompletionStage<?> onBinary(WebSocket socket, ByteBuffer piece, boolean isLast) {
      message.put(piece);
      if (isLast) {
        try {
          if (FrameCodec.decode(message.flip()) instanceof Frame.Reply reply) {
            calls.remove(reply.id()).complete(reply.status());
          }
        } catch (ProtocolException e) {
          onError(socket, e);
        }
        message.clear();
      }
      return null;
    }

    @Override
    public void onError(WebSocket socket, Throwable why) {
      calls.values().forEach(call -> call.completeExceptionally(why));
    }
  }
}
