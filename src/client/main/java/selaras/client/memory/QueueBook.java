package selaras.client.memory;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;
import selaras.client.messaging.MessageOptions;
import selaras.selector.Selector;

/**
 * An in-memory queue: its messages in the order in which they were sent, its dead letters, and the
 * waiting consumers. A message that is returned keeps its place. Not thread-safe.
 */
final class QueueBook {
  private QueueTerms terms;
  private final Map<String, StoredMessage> messages = new LinkedHashMap<>();

  /** The messages that are not available now, because they are leased or delayed. */
  private final Set<StoredMessage> unavailable = new LinkedHashSet<>();

  private final List<StoredMessage> dead = new ArrayList<>();
  private final List<Consumer> consumers = new ArrayList<>();
  private final Map<String, Twin> twins = new HashMap<>();
  private final DeliveryPace pace = new DeliveryPace();

  /** The latest message with each name, while it is in the queue. */
  private final Map<String, StoredMessage> names = new HashMap<>();

  private long cancelled;
  private long lastSequence;
  private long delivered;
  private long acknowledged;
  private long expired;

  /** Whether a message with a priority, or with a time to live, was ever stored. */
  private boolean hasPriorities;

  private boolean hasExpiries;

  /**
   * A request for messages.
   *
   * @param serial the name of a consumer that may hold several messages of a group
   */
  record Consumer(
      CompletableFuture<Reply> answer,
      int most,
      long lease,
      long waitsUntil,
      Optional<String> poll,
      Optional<Selector> selector,
      Optional<String> serial) {}

  /** The message that was stored with a deduplication id. */
  private record Twin(String id, long until) {}

  QueueBook(QueueTerms terms) {
    this.terms = terms;
  }

  /** Changes the definition, which must have the same order. */
  void define(QueueTerms changed) {
    if (changed.byKey() != terms.byKey()) {
      throw new Refusal(409, "queue exists otherwise", "it has another ordering");
    }
    terms = changed;
  }

  QueueTerms terms() {
    return terms;
  }

  DeliveryPace pace() {
    return pace;
  }

  Optional<StoredMessage> named(String name) {
    return Optional.ofNullable(names.get(name));
  }

  Optional<StoredMessage> withId(String id) {
    return Optional.ofNullable(messages.get(id));
  }

  void cancel(StoredMessage message) {
    remove(message);
    cancelled++;
  }

  private long room() {
    return terms.limits().depth() - messages.size() - dead.size();
  }

  void requireRoom(long count) {
    if (room() < count) {
      throw Refusal.queueFull(count, terms.limits().depth());
    }
  }

  /** Throws the {@link Refusal} that {@link #store} would throw for the message itself. */
  void check(CallArguments call, long now) {
    var unused = new StoredMessage(call, terms, lastSequence + 1, now);
  }

  /** Stores a message unless it is a duplicate, and returns the response for it. */
  JsonObject store(CallArguments call, long now) {
    return store(call, now, () -> requireRoom(1));
  }

  /** Does the same for a message that a transaction has found room for. */
  void storePrepared(CallArguments call, long now) {
    store(call, now, () -> {});
  }

  private JsonObject store(CallArguments call, long now, Runnable admission) {
    StoredMessage message = new StoredMessage(call, terms, lastSequence + 1, now);
    twins.values().removeIf(twin -> twin.until() < now);
    String name = message.key.orElse("") + '\n' + message.dedupId.orElse("");
    Twin twin = message.dedupId.isPresent() ? twins.get(name) : null;
    JsonObject answer = new JsonObject();
    answer.addProperty("success", true);
    answer.addProperty("message_id", twin == null ? message.id : twin.id());
    if (twin != null) {
      answer.addProperty("duplicate", true);
      return answer;
    }
    admission.run();
    add(message);
    if (message.dedupId.isPresent()) {
      twins.put(name, new Twin(message.id, now + terms.dedupMillis()));
    }
    return answer;
  }

  /** Stores the copy of a message that a topic has checked and deduplicated. */
  void storeCopy(CallArguments call, long now) {
    add(new StoredMessage(call, QueueTerms.DEFAULTS, lastSequence + 1, now));
  }

  private void add(StoredMessage message) {
    lastSequence++;
    message
        .name
        .map(it -> names.put(it, message))
        .filter(it -> !it.isLeased)
        .ifPresent(this::cancel);
    sameKey(message)
        .forEach(it -> message.waitsSince = Math.max(message.waitsSince, it.waitsSince));
    messages.put(message.id, message);
    hasPriorities |= message.priority != MessageOptions.DEFAULT_PRIORITY;
    hasExpiries |= message.expires < Long.MAX_VALUE;
    if (message.due > 0) {
      unavailable.add(message);
    }
  }

  /** Returns the messages that wait behind or before this one, if the retention depends on that. */
  private Stream<StoredMessage> sameKey(StoredMessage message) {
    return terms.retentionMillis() > 0 && terms.byKey() && message.key.isPresent()
        ? messages.values().stream().filter(it -> it.key.equals(message.key))
        : Stream.empty();
  }

  private void restartRetention(StoredMessage message, long time) {
    Stream.concat(Stream.of(message), sameKey(message))
        .forEach(it -> it.waitsSince = Math.max(it.waitsSince, time));
  }

  /** Moves dead letters to another queue while that has room. Returns whether one was moved. */
  boolean moveDeadLettersTo(QueueBook other, String origin, long now) {
    int before = dead.size();
    while (!dead.isEmpty() && other.room() > 0) {
      other.add(new StoredMessage(dead.remove(0), origin, other.lastSequence + 1, now));
    }
    return dead.size() < before;
  }

  /** Removes all messages. Their deduplication ids still count. */
  void dropMessages() {
    messages.clear();
    unavailable.clear();
    names.clear();
  }

  void consume(Consumer consumer) {
    consumers.add(consumer);
  }

  /** Ends leases, delays and lives whose time is over, then serves the waiting consumers. */
  void advance(long now) {
    for (StoredMessage message : List.copyOf(unavailable)) {
      if (message.due < now) {
        makeAvailable(message, 0);
      }
    }
    List<StoredMessage> over = mortal().filter(message -> endOf(message) <= now).toList();
    over.forEach(this::remove);
    expired += over.size();
    Iterator<Consumer> waiting = consumers.iterator();
    while (waiting.hasNext()) {
      Consumer consumer = waiting.next();
      List<StoredMessage> got = consumer.answer().isDone() ? List.of() : take(consumer, now);
      got.forEach(message -> message.deliver(now + consumer.lease(), consumer.poll()));
      got.forEach(message -> message.holder = consumer.serial());
      delivered += got.size();
      if (!got.isEmpty() || consumer.waitsUntil() <= now || consumer.answer().isDone()) {
        waiting.remove();
        consumer.answer().complete(delivered(got, consumer.most()));
      }
    }
  }

  /** Returns the messages that can expire now. A leased one stays with its consumer. */
  private Stream<StoredMessage> mortal() {
    return hasExpiries || terms.retentionMillis() > 0
        ? messages.values().stream().filter(it -> endOf(it) < Long.MAX_VALUE && !it.isLeased)
        : Stream.empty();
  }

  /** Returns the end of the time to live or of the retention, whichever comes first. */
  private long endOf(StoredMessage message) {
    return terms.retentionMillis() == 0
        ? message.expires
        : Math.min(message.expires, message.waitsSince + terms.retentionMillis());
  }

  private long inFlight() {
    return unavailable.stream().filter(message -> message.isLeased).count();
  }

  private List<StoredMessage> take(Consumer consumer, long now) {
    int most = (int) Math.min(consumer.most(), terms.limits().inFlight() - inFlight());
    Predicate<StoredMessage> inOrder =
        terms.keepsGroups() && !terms.byKey()
            ? new BusyGroups(consumer.serial(), unavailable)::admits
            : any -> true;
    List<StoredMessage> ready =
        most > 0
            ? ready(consumer.selector(), -1, pace.isFree() ? most : Integer.MAX_VALUE, inOrder)
            : List.of();
    List<StoredMessage> taken = pace.isFree() ? ready : pace.choose(ready, unavailable, most, now);
    unavailable.addAll(taken);
    return taken;
  }

  /**
   * Returns the first available messages after a rank, in the order of delivery. If the queue
   * orders by key, a message is only available when there is no earlier one with its key.
   */
  List<StoredMessage> ready(Optional<Selector> selector, long after, int most) {
    return ready(selector, after, most, any -> true);
  }

  private List<StoredMessage> ready(
      Optional<Selector> selector, long after, int most, Predicate<StoredMessage> inOrder) {
    List<StoredMessage> ready = new ArrayList<>();
    Set<String> keys = new HashSet<>();
    if (messages.size() > unavailable.size()) {
      for (StoredMessage message : messages.values()) {
        boolean isFirst = !terms.byKey() || message.key.map(keys::add).orElse(true);
        if (isFirst
            && !unavailable.contains(message)
            && message.rank() > after
            && message.matches(selector)
            && inOrder.test(message)) {
          ready.add(message);
        }
        if (ready.size() == most && !hasPriorities) {
          break;
        }
      }
    }
    return ready.stream()
        .sorted(Comparator.comparingLong(StoredMessage::rank))
        .limit(most)
        .toList();
  }

  private static Reply delivered(List<StoredMessage> messages, int most) {
    JsonObject body = messages.isEmpty() ? new JsonObject() : messages.get(0).json();
    if (most > 1) {
      JsonArray all = new JsonArray();
      messages.forEach(message -> all.add(message.json()));
      body.add("messages", all);
    }
    return Reply.success(body);
  }

  /** Returns the earliest time at which a lease, a delay, a life or a wait ends. */
  long nextDue() {
    return Stream.concat(
            Stream.concat(
                unavailable.stream().map(message -> message.due), mortal().map(this::endOf)),
            consumers.stream().map(Consumer::waitsUntil))
        .reduce(consumers.isEmpty() ? Long.MAX_VALUE : pace.nextDue(), Math::min);
  }

  /**
   * Returns the message that a receipt belongs to. The receipt of the latest delivery is valid even
   * after its lease has ended, until the message is delivered again.
   */
  StoredMessage held(String receipt) {
    String why = "the message was delivered again, settled, or is not in this queue";
    return holder(receipt).orElseThrow(() -> new Refusal(409, "receipt not the latest", why));
  }

  /** Does the same, but returns empty for a receipt that is not valid. */
  Optional<StoredMessage> holder(String receipt) {
    return withId(receipt.substring(0, Math.max(0, receipt.indexOf('.'))))
        .filter(it -> it.receipt.equals(receipt));
  }

  void acknowledge(StoredMessage message) {
    remove(message);
    acknowledged++;
  }

  private void remove(StoredMessage message) {
    messages.remove(message.id);
    message.name.ifPresent(it -> names.remove(it, message));
    unavailable.remove(message);
  }

  void extend(StoredMessage message, long leaseEnd) {
    if (leaseEnd > message.sent + terms.retentionMillis()) {
      restartRetention(message, leaseEnd);
    }
    message.isLeased = true;
    message.due = leaseEnd;
    unavailable.add(message);
  }

  void giveBack(StoredMessage message, long due) {
    message.receipt = "";
    restartRetention(message, due);
    makeAvailable(message, due);
  }

  /** Returns a message to the queue without counting its delivery. */
  void giveBackUntried(StoredMessage message) {
    message.deliveries--;
    message.receipt = "";
    message.giveBack(0);
    unavailable.remove(message);
  }

  /** Returns the messages of a poll untried, except for some, and tells how many there were. */
  int withdraw(String poll, Predicate<String> isExcepted) {
    List<StoredMessage> lost =
        messages.values().stream()
            .filter(message -> message.poll.equals(Optional.of(poll)))
            .filter(message -> !message.receipt.isEmpty() && !isExcepted.test(message.receipt))
            .toList();
    lost.forEach(this::giveBackUntried);
    return lost.size();
  }

  private void makeAvailable(StoredMessage message, long due) {
    boolean wasDelivered = message.isLeased;
    message.giveBack(due);
    if (wasDelivered && message.failures() >= terms.deliveries()) {
      moveToDeadLetters(message, "max_deliveries");
    } else if (due == 0) {
      unavailable.remove(message);
    } else {
      unavailable.add(message);
    }
  }

  /** Moves a message to the dead letters. */
  void moveToDeadLetters(StoredMessage message, String reason) {
    remove(message);
    message.reason = reason;
    dead.add(message);
  }

  /** Moves dead letters back to the end of the queue, and returns how many there were. */
  int redrive(Predicate<StoredMessage> which, long now) {
    List<StoredMessage> back = dead.stream().filter(which).toList();
    dead.removeAll(back);
    for (StoredMessage message : back) {
      message.deliveries = 0;
      message.excused = 0;
      message.reason = "";
      message.error = "";
      message.sequence = ++lastSequence;
      message.waitsSince = now;
      message.receipt = "";
      message.giveBack(0);
      messages.put(message.id, message);
    }
    return back.size();
  }

  JsonObject statistics(long now) {
    long inFlight = inFlight();
    Set<String> keys = new HashSet<>();
    long waiting = 0;
    long oldest = now;
    for (StoredMessage message : messages.values()) {
      boolean isFirst = !terms.byKey() || message.key.map(keys::add).orElse(true);
      if (!unavailable.contains(message)) {
        waiting += isFirst ? 0 : 1;
        oldest = isFirst ? Math.min(oldest, message.sent) : oldest;
      }
    }
    JsonObject all = new JsonObject();
    all.addProperty("depth", messages.size() - unavailable.size() - waiting);
    all.addProperty("in_flight", inFlight);
    all.addProperty("delayed", unavailable.size() - inFlight);
    all.addProperty("waiting", waiting);
    all.addProperty("dead", dead.size());
    all.addProperty("oldest_age_ms", now - oldest);
    all.addProperty("produced", lastSequence);
    all.addProperty("delivered", delivered);
    all.addProperty("acknowledged", acknowledged);
    all.addProperty("expired", expired);
    all.addProperty("paused", pace.isPaused());
    all.addProperty("cancelled", cancelled);
    return all;
  }

  List<JsonObject> messages() {
    return messages.values().stream().map(StoredMessage::json).toList();
  }

  List<StoredMessage> deadLetters() {
    return dead;
  }
}
