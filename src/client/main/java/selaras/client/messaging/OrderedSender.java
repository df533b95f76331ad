package selaras.client.messaging;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import selaras.client.http.Answer;
import selaras.client.messaging.TransactionalQueues.Outgoing;

/**
 * Sends messages in their order, without blocking. One call is in flight at a time, and the
 * messages that arrive meanwhile share the next ones. The caller limits how many messages wait.
 * Safe for use by many threads.
 */
public final class OrderedSender {
  private static final int MAX_BATCH = 100;
  private static final int MAX_BATCH_CHARS = MAX_BATCH * MessageSender.MAX_SHARED_CHARS;

  private final MessageSender sender;
  private final Deque<Entry> waiting = new ArrayDeque<>();
  private boolean isSending;

  /** Whether the nodes have refused a batch, for example because they allow only smaller ones. */
  private boolean sendsSingly;

  private record Entry(String path, String json, CompletableFuture<Answer> answer) {}

  OrderedSender(MessageSender sender) {
    this.sender = sender;
  }

  /** Sends a message after all earlier ones, and returns the response for it. */
  public CompletableFuture<Answer> send(Outgoing message) {
    Entry entry =
        new Entry(message.path(), MessageSender.entry(message), new CompletableFuture<>());
    synchronized (this) {
      waiting.add(entry);
      if (isSending) {
        return entry.answer();
      }
      isSending = true;
    }
    sendNext();
    return entry.answer();
  }

  private void sendNext() {
    List<Entry> batch = nextBatch();
    if (!batch.isEmpty()) {
      sender
          .send(batch.get(0).path(), batch.stream().map(Entry::json).toList())
          .whenComplete((answer, failure) -> answered(batch, answer, failure));
    }
  }

  private synchronized List<Entry> nextBatch() {
    List<Entry> batch = new ArrayList<>();
    int chars = 0;
    while (!waiting.isEmpty() && (batch.isEmpty() || fits(waiting.peek(), batch, chars))) {
      chars += waiting.peek().json().length();
      batch.add(waiting.poll());
    }
    isSending = !batch.isEmpty();
    sendsSingly &= isSending;
    return batch;
  }

  private boolean fits(Entry next, List<Entry> batch, int chars) {
    return !sendsSingly
        && batch.size() < MAX_BATCH
        && chars + next.json().length() <= MAX_BATCH_CHARS
        && next.path().equals(batch.get(0).path());
  }

  private void answered(List<Entry> batch, Answer answer, Throwable failure) {
    if (failure != null) {
      failAll(batch, failure);
    } else if (batch.size() > 1 && answer.refusesBatch()) {
      repeatSingly(batch);
    } else {
      for (int i = 0; i < batch.size(); i++) {
        batch.get(i).answer().complete(answer.part(i));
      }
    }
    sendNext();
  }

  /** The waiting messages fail too, since each call for them would take the whole timeout. */
  private void failAll(List<Entry> batch, Throwable failure) {
    List<Entry> failed = new ArrayList<>(batch);
    synchronized (this) {
      failed.addAll(waiting);
      waiting.clear();
    }
    failed.forEach(entry -> entry.answer().completeExceptionally(failure));
  }

  private synchronized void repeatSingly(List<Entry> batch) {
    sendsSingly = true;
    for (int i = batch.size() - 1; i >= 0; i--) {
      waiting.addFirst(batch.get(i));
    }
  }
}
