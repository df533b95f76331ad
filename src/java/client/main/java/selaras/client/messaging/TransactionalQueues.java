package selaras.client.messaging;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import java.io.IOException;
import java.io.StringReader;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.http.CallTimeouts;
import selaras.client.http.DelayedTasks;
import selaras.client.http.Route;
import selaras.client.http.Target;
import selaras.client.http.Transport;
import selaras.client.http.wire.Payload;
import selaras.client.json.PlainJson;
import selaras.content.Content;

/**
 * Sends messages to queues, either at once or in a transaction, which can also acknowledge
 * messages. Safe for use by many threads.
 */
public final class TransactionalQueues {
  /**
   * The minimum timeout of a commit or rollback. It is long because a transaction coordinator
   * retries much later if such a call fails.
   */
  private static final Duration DECIDED = Duration.ofSeconds(30);

  /** Makes the nodes keep the outcome if an operator ends the transaction. */
  private static final String AS_XA = "xa";

  /** The time that a node gets in addition for a large transaction. */
  private static final Duration PER_MEBIBYTE = Duration.ofSeconds(1);

  /** The number of messages that all nodes accept, so that few transactions ask for the limit. */
  private static final int FEW = 10;

  static final int ENTRIES_MAX = 10_000;

  /** The highest limit of nodes that are too old to name theirs. */
  private static final int UNTOLD = 1_000;

  private final Transport transport;
  private final CallTimeouts timeouts;
  private final CallTimeouts timeoutsWhenDecided;
  private final MessageSender sender;
  private volatile Limit limit;

  /**
   * @param beforeNext how long a node may take to respond, before another node is called too. A
   *     call fails after three times as long, unless it ends a transaction
   */
  public TransactionalQueues(Transport transport, DelayedTasks delayedTasks, Duration beforeNext) {
    this.transport = transport;
    Duration total = beforeNext.multipliedBy(3);
    this.timeouts = CallTimeouts.of(total, beforeNext);
    this.sender = new MessageSender(transport, delayedTasks, timeouts);
    this.timeoutsWhenDecided = CallTimeouts.of(CallTimeouts.longer(total, DECIDED), beforeNext);
  }

  /**
   * A message to send.
   *
   * @param queue the name of the queue, or of the topic
   */
  public record Outgoing(String queue, boolean isTopic, Content content, MessageOptions options) {
    /**
     * Checks the content, and rewrites it unless it can be copied into a request as it is.
     *
     * @throws IllegalArgumentException if it is not valid JSON
     */
    public Outgoing(String queue, boolean isTopic, String json, MessageOptions options) {
      this(queue, isTopic, Content.ofJson(isStrict(json) ? json : parse(json).toString()), options);
    }

    /** Creates a message whose JSON the client has written itself, so that it needs no check. */
    public static Outgoing ofOwnJson(
        String queue, boolean isTopic, String json, MessageOptions options) {
      return new Outgoing(queue, isTopic, Content.ofJson(json), options);
    }

    /** Creates a message whose JSON is these bytes in Base64. Nobody may change them. */
    public static Outgoing ofBytes(
        String queue, boolean isTopic, byte[] bytes, MessageOptions options) {
      return new Outgoing(queue, isTopic, Content.ofBytes(bytes), options);
    }

    /** Returns the content as JSON text. */
    public String json() {
      return content.json();
    }

    /** Returns the number of characters of {@link #json}. */
    public int length() {
      return content.length();
    }

    Payload.Message entry() {
      return new Payload.Message(content, options.members());
    }

    private static boolean isStrict(String json) {
      if (PlainJson.hasControlCharacter(json) || json.indexOf('\ufeff') >= 0) {
        return false; // the reader does not notice these when it skips
      }
      if (PlainJson.isStringWithoutEscapes(json)) {
        return true;
      }
      try (JsonReader reader = new JsonReader(new StringReader(json))) {
        reader.setStrictness(Strictness.STRICT);
        reader.skipValue();
        return reader.peek() == JsonToken.END_DOCUMENT;
      } catch (IOException e) {
        return false;
      }
    }

    private static JsonElement parse(String json) {
      try {
        return JsonParser.parseString(json);
      } catch (JsonParseException e) {
        throw new IllegalArgumentException("the message is not JSON: " + e.getMessage(), e);
      }
    }

    /** Returns the path of the call that sends the message outside of a transaction. */
    public Target target() {
      return (isTopic ? Route.PUBLISH : Route.PRODUCE).of(queue);
    }
  }

  /** Sends a message outside of a transaction. Blocks while it waits for room. */
  public CompletableFuture<Answer> send(Outgoing message) {
    return sender.sendWhenRoom(message);
  }

  /** Makes a call as {@link RoomWait#repeat} does, for the timeout of a call. */
  CompletableFuture<Answer> untilRoom(Supplier<CompletableFuture<Answer>> call) {
    return RoomWait.repeat(timeouts.total(), call);
  }

  /** Acknowledges a message outside of a transaction. */
  CompletableFuture<Answer> acknowledge(MessageLease message) {
    JsonObject body = message.transacted();
    Target ack = Route.ACK.of(body.remove("queue").getAsString());
    return transport.send(ApiCall.post(ack, body).withRequestId(), timeoutsWhenDecided);
  }

  /** Sends the messages and acknowledges the received ones, all of them or none. */
  CompletableFuture<Answer> commitAtOnce(String id, TransactedWork work) {
    return send("POST", Route.TRANSACTION.of(id), work, timeoutsWhenDecided);
  }

  /**
   * Stores the messages of a transaction, which consumers cannot receive until it is committed. The
   * received messages stay leased until it ends. Blocks while it waits for room. After a refusal,
   * the caller has to roll the transaction back.
   *
   * @param isLocal whether the caller commits at once. The nodes then roll back what it leaves
   */
  public CompletableFuture<Answer> prepare(String id, boolean isLocal, TransactedWork work) {
    String coordinator = isLocal ? "local" : AS_XA;
    Target target =
        Route.TRANSACTION.of(id).with("coordinator", coordinator).with("when_full", "keep");
    return untilRoom(() -> send("PUT", target, work, timeouts));
  }

  private CompletableFuture<Answer> send(
      String method, Target target, TransactedWork work, CallTimeouts ofSmallCall) {
    JsonArray receipts = new JsonArray();
    work.received().forEach(message -> receipts.add(message.transacted()));
    JsonObject members = new JsonObject();
    if (!receipts.isEmpty()) {
      members.add("receipts", receipts);
    }
    Payload body =
        new Payload(members, work.messages().stream().map(TransactionalQueues::entry).toList());
    Duration extra = PER_MEBIBYTE.multipliedBy(body.length() >> 20);
    return transport.send(
        new ApiCall(method, target, body),
        CallTimeouts.of(
            ofSmallCall.total().plus(extra.multipliedBy(3)), ofSmallCall.beforeNext().plus(extra)));
  }

  private static Payload.Message entry(Outgoing message) {
    JsonObject members = message.options().members();
    members.addProperty(message.isTopic() ? "topic" : "queue", message.queue());
    return new Payload.Message(message.content(), members);
  }

  /**
   * Commits a prepared transaction, which makes its messages available to consumers.
   *
   * @param hides whether they stay hidden until a further commit. Nodes of earlier versions do not
   *     hide them
   */
  public CompletableFuture<Answer> commit(String id, boolean hides) {
    Target target =
        Target.of("/transactions/{}/commit", id).with("visible", hides ? "later" : null);
    return transport.send(ApiCall.post(target.with("coordinator", AS_XA)), timeoutsWhenDecided);
  }

  /** Rolls back a prepared transaction, which discards its messages. */
  public CompletableFuture<Answer> rollBack(String id) {
    return transport.send(
        ApiCall.delete(Route.TRANSACTION.of(id).with("coordinator", AS_XA)), timeoutsWhenDecided);
  }

  /** Returns whether the response to {@link #rollBack} says that there was no such transaction. */
  public static boolean wasUnknown(Answer rolledBack) {
    return rolledBack.isSuccess() && rolledBack.body().has("unknown");
  }

  /** Removes the outcome of a transaction that an operator has ended. */
  public CompletableFuture<Answer> forget(String id) {
    return transport.send(ApiCall.post(Target.of("/transactions/{}/forget", id)), timeouts);
  }

  /** Requests the transactions of this caller that have not ended; see {@link #ids}. */
  public CompletableFuture<Answer> list() {
    return transport.send(ApiCall.get(Target.of("/transactions").with("whose", "mine")), timeouts);
  }

  /**
   * Returns the ids in a successful response to {@link #list}: of open transactions, and of those
   * that an operator has ended.
   */
  public static List<String> ids(Answer listed) {
    return ids(listed, "transactions", "heuristic");
  }

  /** Returns only the ids of the open transactions. */
  public static List<String> openIds(Answer listed) {
    return ids(listed, "transactions");
  }

  private static List<String> ids(Answer listed, String... lists) {
    return Stream.of(lists)
        .filter(listed.body()::has)
        .flatMap(member -> listed.body().getAsJsonArray(member).asList().stream())
        .map(each -> each.getAsJsonObject().get("transaction_id").getAsString())
        .distinct()
        .toList();
  }

  /**
   * Returns how many messages a transaction may send, and how many it may receive. May block, to
   * ask the nodes. If none responds, the transaction is checked only at its end.
   *
   * @param present the number that the transaction has so far
   */
  public int entriesMax(int present) {
    if (present < FEW) {
      return FEW;
    }
    Limit known = limit;
    if (known == null || (present >= known.entries() && known.isOld())) {
      Answer listed = list().exceptionally(failure -> null).join();
      if (listed == null) {
        return ENTRIES_MAX;
      }
      boolean tells = listed.isSuccess() && listed.body().has("messages_max");
      known = new Limit(tells ? (int) listed.number("messages_max") : UNTOLD, System.nanoTime());
      limit = known;
    }
    return known.entries();
  }

  /** The limit that the nodes have named. It rises when all of them have been upgraded. */
  private record Limit(int entries, long asked) {
    boolean isOld() {
      return System.nanoTime() - asked > Duration.ofSeconds(10).toNanos();
    }
  }

  /** Returns why a call was refused, with the queue if the refusal names one. */
  public static String reason(Answer refusal) {
    String queue = refusal.string("queue");
    return refusal.description() + (queue.isEmpty() ? "" : " (queue " + queue + ")");
  }
}
