package selaras.client.http.wire;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import selaras.link.Frame;
import selaras.link.PushedMessage;

/** A request with its response. Safe for use by many threads. */
public final class Exchange {
  private final Request request;

  /** Receives the body of an event stream as it arrives; null for other requests. */
  final Function<byte[], CompletionStage<?>> events;

  private final CompletableFuture<Response> response = new CompletableFuture<>();
  private volatile Optional<Carrier> connection = Optional.empty();
  private volatile boolean isReused;
  private volatile long begun;
  private final AtomicBoolean hasReceived = new AtomicBoolean();

  private Notes notes;

  /** The frames that follow the request, and wait for a link to write it. Guarded by itself. */
  private final List<IntFunction<Frame>> unsaid = new ArrayList<>(0);

  private Consumer<IntFunction<Frame>> link;

  /** Receives the notes of a call that stays open. It must not block. */
  public interface Notes {
    void heard(String json, List<PushedMessage> pushed);
  }

  /** Returns an exchange that stays open on a link. */
  public static Exchange withNotes(Request request, Notes notes) {
    Exchange exchange = new Exchange(request, null);
    exchange.notes = notes;
    return exchange;
  }

  /** Returns null unless the call stays open. */
  public Notes notes() {
    return notes;
  }

  public Exchange(Request request, Function<byte[], CompletionStage<?>> events) {
    this.request = request;
    this.events = events;
  }

  /** Returns an exchange that has failed before anything was sent. */
  public static Exchange failed(Exception why) {
    Exchange none = new Exchange(null, null);
    none.response.completeExceptionally(why);
    return none;
  }

  /**
   * Returns the response. It fails with a {@link java.net.ConnectException} only if nothing was
   * sent. Its callbacks must not block, since they run on the thread that reads all responses.
   * Cancelling it cancels the call at the node.
   */
  public CompletableFuture<Response> response() {
    return response;
  }

  public Request request() {
    return request;
  }

  public void begin(Carrier its, boolean wasIdle) {
    begun = System.nanoTime();
    isReused = wasIdle;
    connection = Optional.of(its);
  }

  /** Returns whether the request was sent on an idle connection, which may have died meanwhile. */
  public boolean isReused() {
    return isReused;
  }

  public void received() {
    hasReceived.set(true);
  }

  /** Returns whether bytes of the response have arrived since this method was last called. */
  public boolean hasReceivedMore() {
    return hasReceived.getAndSet(false);
  }

  /** Asks the node to respond to a consume call now. Only a link can do that. */
  public void endWait() {
    follow(Frame.EndWait::new);
  }

  /** Sends a note within a call that stays open. */
  public void say(String json) {
    follow(id -> new Frame.Note(id, json));
  }

  private void follow(IntFunction<Frame> frame) {
    synchronized (unsaid) {
      if (response.isDone()) {
        return;
      }
      if (link == null) {
        unsaid.add(frame);
      } else {
        link.accept(frame);
      }
    }
  }

  /** Notes that a link has written the request, and takes the frames that follow it. */
  public void written(Consumer<IntFunction<Frame>> to) {
    synchronized (unsaid) {
      link = to;
      unsaid.forEach(to);
      unsaid.clear();
    }
  }

  /** Returns when anything last arrived on its link, or the present time if it has none. */
  public long lastHeard() {
    return connection.map(Carrier::lastHeard).orElseGet(System::nanoTime);
  }

  /** Returns whether its link gets no new calls. */
  public boolean isSuperseded() {
    return connection.filter(Carrier::isSuperseded).isPresent();
  }

  /** Reports that the response came from the wrong server, so another connection may do better. */
  public void avoidPeer() {
    connection.ifPresent(Carrier::avoidPeer);
  }

  /**
   * Reports that the connection is silent or broken. What has ended it, such as a firewall that
   * forgot it or a machine that is gone, has probably ended others too. So the idle connections
   * that have not responded since this request was sent are closed.
   */
  public void distrust() {
    connection.ifPresent(its -> its.distrust(begun));
  }
}
