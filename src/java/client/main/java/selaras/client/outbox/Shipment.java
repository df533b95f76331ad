package selaras.client.outbox;

import com.google.gson.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import selaras.client.Selaras;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.http.CallTimeouts;
import selaras.client.http.Names;
import selaras.client.http.Route;
import selaras.client.http.Target;
import selaras.client.http.wire.Payload;
import selaras.client.messaging.Messaging;
import selaras.client.temporary.TemporaryKind;

/**
 * Sends some rows of one destination, and notes what became of each. It does not use the database.
 *
 * <p>The cluster accepts or refuses each message of a batch separately. A batch therefore has at
 * most one row per key, so that no row can overtake a refused one. Many rows of few keys are sent
 * as a transaction instead, which stores all of them or none.
 */
final class Shipment {
  private static final Duration MAX_CALL = Duration.ofSeconds(10);

  /** Fits the link, and the body limit of a typical proxy, whose 413 counts as no response. */
  private static final int MAX_BATCH_CHARS = 200_000;

  /** A transaction costs the cluster more, so it must save this many requests. */
  private static final int MIN_TRANSACTION_GAIN = 4;

  final String destination;
  final List<OutboxRow> rows;
  final List<OutboxRow> sent = new ArrayList<>();
  final Map<OutboxRow, String> refused = new LinkedHashMap<>();

  /** Why the remaining rows have to be tried again later, or null. */
  String obstacle;

  /** Whether this instance cannot reach the cluster at all. */
  boolean isCutOff;

  /** Whether a partition is full, while others of the queue may have space. */
  boolean hasFullPartition;

  /** Whether the rows are overtaking a backlog; see {@link ExpressLanes}. */
  boolean isExpress;

  private final Selaras selaras;
  private final List<OutboxRow> open;
  private int maxBatch = 100;
  private boolean mayUseTransaction;

  Shipment(Selaras selaras, String destination, List<OutboxRow> rows) {
    this.selaras = selaras;
    this.destination = destination;
    this.rows = rows;
    this.open = new ArrayList<>(rows);
    // a transaction silently drops the messages for a temporary destination that has ended
    TemporaryKind kind =
        OutboxEntry.isTopic(destination) ? TemporaryKind.TOPIC : TemporaryKind.QUEUE;
    this.mayUseTransaction = !kind.names(OutboxEntry.nameOf(destination));
  }

  /** Continues behind rows that wait for a full partition, and leaves out their keys. */
  void bypass(Set<String> waitingKeys) {
    hasFullPartition = true;
    open.removeIf(it -> it.entry().key() != null && waitingKeys.contains(it.entry().key()));
  }

  /** Returns whether every row was tried, or has to wait for one that was. */
  boolean isComplete() {
    return open.isEmpty() && !rows.isEmpty();
  }

  /** Blocks until all rows are sent, there is an obstacle, or the lease is in doubt. */
  void run(RelayLease lease) {
    try {
      while (!open.isEmpty() && obstacle == null && lease.isValid()) {
        sendNext();
      }
    } catch (RuntimeException e) {
      obstacle = Objects.requireNonNullElse(e.getCause(), e).toString();
      isCutOff = !selaras.isReachable();
    }
  }

  private void sendNext() {
    List<OutboxRow> onePerKey = nextBatch(false);
    List<OutboxRow> all = mayUseTransaction && !hasFullPartition ? nextBatch(true) : onePerKey;
    if (all.size() >= MIN_TRANSACTION_GAIN * onePerKey.size()) {
      mayUseTransaction = commit(all); // after a refusal, plain batches find the row at fault
    } else {
      send(onePerKey);
    }
  }

  private List<OutboxRow> nextBatch(boolean mayRepeatKeys) {
    Set<String> keys = new HashSet<>();
    List<OutboxRow> batch = new ArrayList<>();
    int chars = 0;
    for (OutboxRow row : open) {
      if (mayRepeatKeys || row.entry().key() == null || keys.add(row.entry().key())) {
        chars += row.entry().json().length();
        if (batch.size() == maxBatch || (chars > MAX_BATCH_CHARS && !batch.isEmpty())) {
          break;
        }
        batch.add(row);
      }
    }
    return batch;
  }

  /** Returns the messages of the rows, or none after refusing a row that cannot be read. */
  private List<Payload.Message> messagesOf(List<OutboxRow> batch) {
    List<Payload.Message> messages = new ArrayList<>();
    for (OutboxRow row : batch) {
      try {
        messages.add(row.entry().message(row.ageMillis()));
      } catch (RuntimeException e) {
        refuse(row, "the entry cannot be read: " + e);
        return List.of();
      }
    }
    return messages;
  }

  /** Returns false if the cluster refuses the transaction. */
  private boolean commit(List<OutboxRow> batch) {
    List<Payload.Message> messages = messagesOf(batch);
    if (messages.isEmpty()) {
      return true;
    }
    String kind = OutboxEntry.isTopic(destination) ? "topic" : "queue";
    List<Payload.Message> addressed = new ArrayList<>();
    for (Payload.Message message : messages) {
      JsonObject members = message.members().deepCopy();
      members.addProperty(kind, OutboxEntry.nameOf(destination));
      addressed.add(new Payload.Message(message.content(), members));
    }
    Target transaction = Route.TRANSACTION.of("local-" + Names.random());
    Answer answer =
        call(new ApiCall("POST", transaction, new Payload(new JsonObject(), addressed))).join();
    if (answer.isSuccess()) {
      sent.addAll(batch);
      open.subList(0, batch.size()).clear();
    }
    return answer.isSuccess();
  }

  private void send(List<OutboxRow> batch) {
    List<Payload.Message> messages = messagesOf(batch);
    if (messages.isEmpty()) {
      return;
    }
    Payload payload = new Payload(new JsonObject(), messages);
    Answer answer =
        call(new ApiCall("POST", batch.get(0).entry().target(), payload).withRequestId()).join();
    if (batch.size() > 1 && isLasting(answer)) {
      maxBatch = batch.size() / 2; // one row may be at fault, or the size of the batch
      return;
    }
    for (int i = 0; i < batch.size(); i++) {
      note(batch.get(i), answer.part(i));
    }
  }

  private CompletableFuture<Answer> call(ApiCall call) {
    Messaging messaging = selaras.messaging();
    Duration timeout = CallTimeouts.shorter(messaging.timeout(), MAX_CALL);
    return messaging.transport().send(call, CallTimeouts.of(timeout));
  }

  private void note(OutboxRow row, Answer result) {
    if (result.isSuccess()) {
      sent.add(row);
      open.remove(row);
    } else if (isLasting(result)) {
      refuse(row, result.description());
    } else if (obstacle == null && isPartitionFull(row, result)) {
      hasFullPartition = true;
      skipKeyOf(row);
    } else {
      obstacle = result.description();
    }
  }

  private boolean isPartitionFull(OutboxRow row, Answer refusal) {
    return refusal.string("title").equals("queue full") && (hasFullPartition || isPartitioned(row));
  }

  private boolean isPartitioned(OutboxRow row) {
    Target queue = Target.of("/queue/{}", row.entry().target().names().get(0));
    JsonObject definition =
        call(ApiCall.get(queue))
            .thenApply(Answer::body)
            .exceptionally(any -> new JsonObject())
            .join();
    return definition.has("partitions") && definition.get("partitions").getAsInt() > 1;
  }

  private static boolean isLasting(Answer answer) {
    return answer.status() == 400 || answer.status() == 413 || answer.isNotFound();
  }

  private void refuse(OutboxRow row, String error) {
    refused.put(row, error);
    skipKeyOf(row);
  }

  private void skipKeyOf(OutboxRow row) {
    String key = row.entry().key();
    open.removeIf(it -> it.id() == row.id() || (key != null && key.equals(it.entry().key())));
  }
}
