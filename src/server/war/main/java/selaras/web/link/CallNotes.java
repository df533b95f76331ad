package selaras.web.link;

import java.net.ProtocolException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import selaras.credit.SerialSteps;
import selaras.link.Frame;
import selaras.link.PushedMessage;
import selaras.queue.subscription.CreditSubscription;
import selaras.web.http.ClientConnection;

/**
 * The notes of one call. Those of the client can arrive before the call is served, and on other
 * threads, so they wait here in their order. Thread-safe.
 */
final class CallNotes implements ClientConnection.Notes {
  private static final int MAX_UNREAD_CHARS = 4 * Frame.MAX_CALL_BYTES;

  /** What a note costs beside its text, so that empty ones count too. */
  private static final int CHARS_PER_NOTE = 64;

  /** A client that waits for its results has only a few on their way for each pool. */
  private static final int MAX_UNWRITTEN = 2 * CreditSubscription.MAX_QUEUES;

  private final int id;
  private final boolean interleaves;
  private final OutgoingFrames outbox;
  private final Queue<String> unread = new ConcurrentLinkedQueue<>();
  private final AtomicInteger unreadChars = new AtomicInteger();
  private final AtomicInteger unwritten = new AtomicInteger();
  private final SerialSteps steps = new SerialSteps();
  private volatile Consumer<String> listener;

  CallNotes(Frame.Ask ask, OutgoingFrames outbox) {
    this.id = ask.id();
    this.interleaves = ask.interleaves();
    this.outbox = outbox;
  }

  void add(String json) throws ProtocolException {
    if (unreadChars.addAndGet(json.length() + CHARS_PER_NOTE) > MAX_UNREAD_CHARS
        || unwritten.get() > MAX_UNWRITTEN) {
      throw new ProtocolException("it sends notes faster than they are answered");
    }
    unread.add(json);
  }

  /** Passes the notes that have arrived to the listener, if there is one yet. */
  void deliver() {
    steps.execute(() -> {
      for (String json; listener != null && (json = unread.poll()) != null; ) {
        unreadChars.addAndGet(-json.length() - CHARS_PER_NOTE);
        listener.accept(json);
      }
    });
  }

  @Override
  public void listen(Consumer<String> its) {
    listener = its;
    deliver();
  }

  @Override
  public void send(int lane, List<PushedMessage> messages, String json, Consumer<Boolean> atEnd) {
    unwritten.incrementAndGet();
    outbox.addNote(
        messages,
        new Frame.Note(id, json),
        outbox.route(id, lane, interleaves),
        mayHaveArrived -> {
          unwritten.decrementAndGet();
          atEnd.accept(mayHaveArrived);
        });
  }
}
