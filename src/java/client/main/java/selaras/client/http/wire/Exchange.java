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
  /** The group of requests that each get an HTTP connection at once, since they may take long. */
  public static final Object UNLIMITED = new Object();

  private final Request request;
  final Object group;

  /** Receives the body of an event stream as it arrives; null for other requests. */
  final Function<byte[], CompletionStage<?>> events;

  private final Notes notes;
  private final CompletableFuture<Response> response = new CompletableFuture<>();
  private final AtomicBoolean hasReceived = new AtomicBoolean();
  private volatile Optional<Carrier> carrier = Optional.empty();
  private volatile boolean isReused;
  private volatile long begun;
  private boolean isWithdrawn;

  /** The frames that follow the request, and wait until a link has written it. */
  private final List<IntFunction<Frame>> unsaid = new ArrayList<>(0);

  private Consumer<IntFunction<Frame>> link;

  /** Receives the notes of a call that stays open. It must not block. */
  public interface Notes {
    void heard(String json, List<PushedMessage> pushed);
  }

  private Exchange(
      Request request, Object group, Function<byte[], CompletionStage<?>> events, Notes notes) {
    this.request = request;
    this.group = group;
    this.events = events;
    this.notes = notes;
  }

  /**
   * @param group requests of one group take turns on a few HTTP connections, and delay no others
   */
  public static Exchange of(Request request, Object group) {
    return new Exchange(request, group, null, null);
  }

  /**
   * Returns the request of an event stream. Its response is complete when the stream has ended, or
   * if it is no event stream.
   *
   * @param events receives the bytes of the stream, and must not block. No more are read until its
   *     result is complete
   */
  public static Exchange withEvents(Request request, Function<byte[], CompletionStage<?>> events) {
    return new Exchange(request, UNLIMITED, events, null);
  }

  /** Returns a call that stays open, which only a link can carry. */
  public static Exchange withNotes(Request request, Notes notes) {
    return new Exchange(request, UNLIMITED, null, notes);
  }

  /** Returns an exchange that has failed before anything was sent. */
  public static Exchange failed(Exception why) {
    Exchange none = of(null, UNLIMITED);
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

  /** Returns null unless the call stays open. */
  public Notes notes() {
    return notes;
  }

  public boolean mayTakeLong() {
    return group == UNLIMITED;
  }

  /** Gives the request to a carrier. Returns false if it must not be sent any more. */
  public synchronized boolean begin(Carrier its, boolean wasIdle) {
    if (isWithdrawn || response.isDone()) {
      return false;
    }
    begun = System.nanoTime();
    isReused = wasIdle;
    carrier = Optional.of(its);
    return true;
  }

  /** Takes the request back from a link that has not carried it out. */
  public synchronized void takeBack() {
    carrier = Optional.empty();
    link = null;
  }

  /** Cancels the request if it is still waiting for a connection, and returns whether it was. */
  public boolean withdraw() {
    synchronized (this) {
      if (isSent()) {
        return false;
      }
      isWithdrawn = true;
    }
    response.cancel(true);
    return true;
  }

  public boolean isSent() {
    return carrier.isPresent();
  }

  /** Returns the nanoseconds since the request was sent. */
  public long age() {
    return System.nanoTime() - begun;
  }

  /** Returns whether it was sent by HTTP, where no ping can show that the connection is alive. */
  public boolean isOverHttp() {
    return carrier.orElse(null) instanceof Connection;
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

  private synchronized void follow(IntFunction<Frame> frame) {
    if (response.isDone()) {
      return;
    }
    if (link == null) {
      unsaid.add(frame);
    } else {
      link.accept(frame);
    }
  }

  /** Notes that a link has written the request, and takes the frames that follow it. */
  public synchronized void written(Consumer<IntFunction<Frame>> to) {
    link = to;
    unsaid.forEach(to);
    unsaid.clear();
  }

  /** Returns when anything last arrived on its link, or the present time if it has none. */
  public long lastHeard() {
    return carrier.map(Carrier::lastHeard).orElseGet(System::nanoTime);
  }

  /** Returns whether its link gets no new calls. */
  public boolean isSuperseded() {
    return carrier.filter(Carrier::isSuperseded).isPresent();
  }

  /** Reports that the response came from the wrong server, so another connection may do better. */
  public void avoidPeer() {
    carrier.ifPresent(Carrier::avoidPeer);
  }

  /**
   * Reports that the connection may be dead. A link checks that with a ping. With HTTP, the idle
   * connections that have not responded since this request was sent are closed: whatever has ended
   * this one, such as a firewall that forgot it, has probably ended them too.
   */
  public void distrust() {
    carrier.ifPresent(its -> its.distrust(begun));
  }
}
