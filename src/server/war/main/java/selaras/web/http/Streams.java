package selaras.web.http;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.container.AsyncResponse;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import selaras.access.Capacity;
import selaras.access.LimitReached;
import selaras.access.Places;
import selaras.access.PrincipalShare;
import selaras.lifecycle.NodeState;

/**
 * All open event streams of this node. Each stream has a thread, which ends when the client hangs
 * up or the node stops. The threads are platform threads for the reason given at {@link
 * selaras.async.ElasticExecutor}.
 *
 * <p>Thread-safe.
 */
@Singleton
public class Streams {
  private static final Logger LOG = System.getLogger(Streams.class.getName());

  private final PrincipalShare share;
  private final Map<String, Places> places = new ConcurrentHashMap<>();
  private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  @Inject
  Streams(PrincipalShare share, NodeState state) {
    this.share = share;
    state.endWaitsBy(this::close);
  }

  /**
   * The task that writes the events of one stream. It runs in the thread of the stream until the
   * thread is interrupted.
   */
  public interface EventSender {
    void send(EventStream stream) throws IOException, InterruptedException;
  }

  /**
   * Sends events to a client until it hangs up.
   *
   * @param answer the suspended response; only the stream may use it from now on
   * @param what the word for such clients in messages, in the plural
   * @param max how many of them one node serves at once; further ones are refused
   */
  public void open(Call call, AsyncResponse answer, String what, int max, EventSender sender)
      throws IOException {
    Places free =
        places.computeIfAbsent(what, any -> new Places(Capacity.ofNode(what, max, share)));
    Optional<LimitReached> refusal = free.take(call.owner());
    if (refusal.isPresent()) {
      throw Problem.tooMany(refusal.get());
    }
    Runnable releasePlace = () -> free.giveBack(call.owner());
    try {
      begin(call, sender, new EventStream(call.request(), answer), releasePlace);
    } catch (IOException | RuntimeException | Error e) {
      releasePlace.run();
      throw e;
    }
  }

  private void begin(Call call, EventSender sender, EventStream stream, Runnable releasePlace) {
    CompletableFuture<Void> end = new CompletableFuture<>();
    Thread thread =
        Thread.ofPlatform()
            .daemon()
            .name("event-stream")
            .unstarted(() -> run(sender, stream, end, releasePlace));
    call.waitFor(end)
        .exceptionally(hungUp -> {
          thread.interrupt();
          return null;
        });
    call.streams = true;
    thread.start();
  }

  private void run(
      EventSender sender, EventStream stream, CompletableFuture<Void> end, Runnable releasePlace) {
    threads.add(Thread.currentThread());
    try {
      if (!closed) {
        sender.send(stream);
      }
    } catch (IOException | InterruptedException e) {
      LOG.log(Level.DEBUG, "a client has hung up: " + e.getMessage());
    } catch (RuntimeException e) {
      LOG.log(Level.WARNING, "an event stream ended because of a failure", e);
    } finally {
      threads.remove(Thread.currentThread());
      // release the place first, so that it is free even if closing the stream fails
      releasePlace.run();
      end.complete(null);
      stream.close();
    }
  }

  /** Ends all streams. Their clients reconnect to another node. */
  private void close() {
    closed = true;
    threads.forEach(Thread::interrupt);
  }
}
