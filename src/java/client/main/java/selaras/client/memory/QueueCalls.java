package selaras.client.memory;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import selaras.client.memory.StoredMessage.State;
import selaras.client.memory.call.CallArguments;
import selaras.client.memory.call.Refusal;
import selaras.client.memory.call.Reply;
import selaras.client.temporary.TemporaryKind;
import selaras.content.SettingsPatch;
import selaras.selector.Selector;

/** The queue calls of the HTTP API. Not thread-safe. */
final class QueueCalls {
  private static final int LARGEST_BATCH = ConsumeRequest.LARGEST_BATCH;

  private final Map<String, InMemoryQueue> queues = new HashMap<>();

  /** The records that deleted queues have left, by the names of these. */
  private final Map<String, JobBook> former = new HashMap<>();

  private final WaitingConsumers consumers = new WaitingConsumers();

  /** Ends what is due, and moves dead letters. */
  void advance(long now) {
    for (Map.Entry<String, InMemoryQueue> named : Map.copyOf(queues).entrySet()) {
      named.getValue().endWhatIsDue(now);
      named.getValue().applyRetention(now);
      moveDeadLetters(named.getKey(), now);
    }
    former.values().forEach(it -> it.forget(QueueTerms.DEFAULTS.jobs().retentionMillis(), now));
    former.values().removeIf(it -> it.all().isEmpty());
  }

  /** Moves the dead letters of a queue to its dead-letter queue, and returns their number. */
  int moveDeadLetters(String name, long now) {
    InMemoryQueue queue = queues.get(name);
    return queue
        .terms()
        .deadLetterQueue()
        .filter(any -> !queue.states().in(State.DEAD).isEmpty())
        .map(target -> DeadLetterMoves.toDeadLetterQueue(name, queue, named(target), now))
        .orElse(0);
  }

  void serveConsumers(long now) {
    consumers.serve(now);
  }

  void receive(CallArguments call, CompletableFuture<Reply> answer, long now) {
    consumers.receive(this::named, call, answer, now);
  }

  long nextDue() {
    return queues.values().stream()
        .mapToLong(InMemoryQueue::nextDue)
        .reduce(consumers.nextDue(), Math::min);
  }

  List<JsonObject> messages(String queue) {
    return find(queue).stream()
        .flatMap(it -> it.states().open().stream())
        .map(StoredMessage::json)
        .toList();
  }

  /** Carries out a call. The response to a call that waits follows later. */
  void call(CallArguments call, CompletableFuture<Reply> answer, long now) {
    String name = call.lastSegment("queue");
    if (call.isFor("PUT") || call.isFor("PATCH")) {
      define(name, call.isFor("PUT") ? call : patched(name, call), now);
      answer.complete(Reply.success());
      return;
    }
    if (call.path().size() == 2 && call.method().equals("DELETE")) {
      var unused = find(name).orElseThrow(() -> Refusal.notFound("no such queue"));
      remove(name, now);
      answer.complete(Reply.success());
      return;
    }
    if (call.path().size() == 2) {
      answer.complete(Reply.success()); // the definition of a queue, which its worker requests
      return;
    }
    if (hasEnded(name) && call.method().equals("POST") && !call.members().has("poll_id")) {
      answer.complete(afterEnd(call));
      return;
    }
    InMemoryQueue queue = named(name);
    if (ControlCalls.VERBS.contains(call.path().get(1))) {
      answer.complete(ControlCalls.call(queue, call, now));
      return;
    }
    switch (call.path().get(1)) {
      case "produce" -> answer.complete(produce(queue, call, now));
      case "consume" -> consumers.consume(queue, call, answer, now);
      case "peek" -> answer.complete(peek(queue, call));
      case "dead" -> answer.complete(deadLetters(queue));
      case "stats" -> answer.complete(Reply.success(queue.statistics(now)));
      case "redrive" -> answer.complete(redrive(queue, call, now));
      default -> answer.complete(settle(queue, call, now));
    }
  }

  /**
   * Returns a queue, which is created if it does not exist. For a temporary one that has ended,
   * nobody else sees the result.
   */
  InMemoryQueue named(String name) {
    return hasEnded(name) ? new InMemoryQueue(QueueTerms.DEFAULTS) : create(name);
  }

  Optional<InMemoryQueue> find(String name) {
    return Optional.ofNullable(queues.get(name));
  }

  InMemoryQueue create(String name) {
    return create(name, QueueTerms.DEFAULTS);
  }

  private InMemoryQueue create(String name, QueueTerms terms) {
    return queues.computeIfAbsent(
        name,
        any ->
            new InMemoryQueue(
                terms, Objects.requireNonNullElseGet(former.remove(name), JobBook::new)));
  }

  void remove(String name, long now) {
    InMemoryQueue queue = queues.remove(name);
    if (queue != null) {
      queue.delete(now);
      consumers.endWaitsFor(queue, now);
      former.put(name, queue.jobs());
    }
  }

  List<String> names() {
    return List.copyOf(queues.keySet());
  }

  /** Returns the record of a job, also if its queue was deleted. */
  Optional<JobRecord> job(JobKey name) {
    return find(name.queue())
        .map(InMemoryQueue::jobs)
        .or(() -> Optional.ofNullable(former.get(name.queue())))
        .flatMap(it -> it.find(name.id()));
  }

  /** Ends a job or a join unless it has ended. A job that runs is only marked. */
  void cancelJob(String queue, JobRecord job, EndCause cause, long now) {
    if (job.join().isPresent()) {
      job.join().get().cancel(cause, now);
    } else if (job.message().isPresent()) {
      named(queue).cancelJob(job.message().get(), cause, now);
    } else if (!job.hasEnded()) {
      job.end(cause, now); // the message of a join, which is then not sent
    }
  }

  /** Returns whether this is the name of a temporary queue that does not exist. */
  boolean hasEnded(String name) {
    return TemporaryKind.QUEUE.names(name) && !queues.containsKey(name);
  }

  /** A temporary queue that has ended refuses messages, and accepts all receipts. */
  private static Reply afterEnd(CallArguments call) {
    if (!Set.of("ack", "nack", "extend", "heartbeat").contains(call.path().get(1))) {
      throw Refusal.notFound("no such queue");
    }
    JsonObject body = new JsonObject();
    if (call.members().has("receipts")) {
      JsonArray results = new JsonArray();
      call.members().getAsJsonArray("receipts").forEach(any -> results.add(Reply.success().body()));
      body.add("results", results);
    }
    return Reply.success(body);
  }

  private CallArguments patched(String name, CallArguments patch) {
    JsonObject merged = new JsonObject();
    Map<String, JsonElement> before = find(name).map(InMemoryQueue::settings).orElse(Map.of());
    SettingsPatch.apply(before, patch.members().asMap(), JsonNull.INSTANCE).forEach(merged::add);
    return patch.with(merged);
  }

  private void define(String name, CallArguments call, long now) {
    DeliveryPace.Limits pace = DeliveryPace.Limits.of(call);
    define(name, QueueTerms.of(name, call));
    InMemoryQueue queue = queues.get(name);
    queue.pace().limit(pace, now);
    queue.settings().clear();
    queue.settings().putAll(call.members().asMap());
  }

  private void define(String name, QueueTerms terms) {
    if (TemporaryKind.QUEUE.names(name)) {
      throw new Refusal(409, "not for temporaries", "a temporary queue cannot be defined");
    }
    create(name, terms).define(terms);
  }

  private static Reply produce(InMemoryQueue queue, CallArguments call, long now) {
    String name = call.lastSegment("queue");
    Runnable admission = queue.admission();
    return produce(
        call,
        it -> queue.store(JobArguments.message(it, name, queue.terms(), now), admission, now));
  }

  /** Has the message of a call stored, or each of several. */
  static Reply produce(CallArguments call, Function<CallArguments, JsonObject> store) {
    if (!call.members().has("messages")) {
      return Reply.success(store.apply(call));
    }
    JsonArray messages = call.members().getAsJsonArray("messages");
    if (messages.size() > LARGEST_BATCH) {
      throw Refusal.badMember("messages", "at most " + LARGEST_BATCH);
    }
    return Reply.ofBatch(messages.asList().stream().map(call::with).toList(), store);
  }

  private static Reply settle(InMemoryQueue queue, CallArguments call, long now) {
    if (call.members().has("receipts")) {
      return Reply.ofBatch(JobArguments.forEachReceipt(call), it -> settle(queue, it, now).body());
    }
    if (call.members().has("poll_id")) {
      return withdraw(queue, call, now);
    }
    return switch (call.path().get(1)) {
      case "ack" -> {
        JobArguments.Ack ack = JobArguments.ack(call, queue.terms());
        queue.acknowledge(queue.requireReceipt(call.name("receipt")), ack, now);
        yield Reply.success();
      }
      case "extend" -> extend(queue, call, now);
      case "nack" -> {
        nack(queue, queue.requireReceipt(call.name("receipt")), call, now);
        yield Reply.success();
      }
      default -> throw Refusal.notFound(call.path() + " is not a call");
    };
  }

  private static Reply extend(InMemoryQueue queue, CallArguments call, long now) {
    String progress = JobArguments.progress(call);
    String checkpoint = JobArguments.checkpoint(call);
    StoredMessage message = queue.requireReceipt(call.name("receipt"));
    if (!queue.extend(
        message, now + ConsumeRequest.lease(call, queue.terms()), call.flag("untried"), now)) {
      throw Refusal.notLatest();
    }
    message.job.filter(any -> !progress.isEmpty()).ifPresent(it -> it.setProgress(progress));
    JsonObject body = new JsonObject();
    body.addProperty("receipt", message.receipt);
    if (!checkpoint.isEmpty()) {
      message.job.ifPresent(it -> it.setCheckpoint(checkpoint));
      body.addProperty("checkpoint_saved", true);
    }
    message
        .job
        .flatMap(JobRecord::cancelMark)
        .ifPresent(any -> body.addProperty("cancel_requested", true));
    return Reply.success(body);
  }

  private static void nack(
      InMemoryQueue queue, StoredMessage message, CallArguments call, long now) {
    long delay =
        call.members().has("delay_ms")
            ? call.number("delay_ms", 0, 0, MessageContent.LONGEST_DELAY)
            : queue.terms().retry().after(message.failures());
    if (!call.flag("untried")) {
      message.noteFailure(
          call.members().has("error") ? call.members().get("error").getAsString() : "",
          !call.flag("dead") && !call.flag("excused") && !queue.isExhaustedOnReturn(message));
    }
    if (call.flag("untried")) {
      queue.handBack(message, now);
    } else if (call.flag("dead")) {
      queue.bury(message, EndCause.REJECTED, now);
    } else if (call.flag("excused")) {
      queue.excuse(message, now);
    } else {
      queue.retry(message, delay, now);
    }
  }

  private static Reply withdraw(InMemoryQueue queue, CallArguments call, long now) {
    int returned = queue.withdraw(call.name("poll_id"), call.texts("except")::contains, now);
    JsonObject body = new JsonObject();
    body.addProperty("returned", returned);
    return Reply.success(body);
  }

  private Reply redrive(InMemoryQueue queue, CallArguments call, long now) {
    Optional<String> id = call.optionalName("message_id");
    JsonObject body = new JsonObject();
    if (call.optionalName("to").equals(Optional.of("origin"))) {
      body.addProperty(
          "redriven", DeadLetterMoves.toOrigins(queue, this::find, () -> LARGEST_BATCH, now));
      return Reply.success(body);
    }
    int redriven = queue.redrive(letter -> id.map(letter.id::equals).orElse(true), now).size();
    if (redriven == 0 && id.isPresent()) {
      throw Refusal.notFound("there is no such dead letter");
    }
    body.addProperty("redriven", redriven);
    return Reply.success(body);
  }

  private static Reply peek(InMemoryQueue queue, CallArguments call) {
    int most = (int) call.number("max", 1, 1, LARGEST_BATCH);
    long after = call.number("cursor", -1, -1, Long.MAX_VALUE);
    Optional<Selector> selector = call.selector();
    List<StoredMessage> page =
        queue.states().in(State.READY).stream()
            .filter(it -> it.rank() > after && it.matches(selector))
            .limit(most)
            .toList();
    JsonArray messages = new JsonArray();
    page.forEach(message -> messages.add(message.json()));
    JsonObject body = new JsonObject();
    body.add("messages", messages);
    if (page.size() == most) {
      body.addProperty("cursor", "" + page.get(most - 1).rank());
    }
    return Reply.success(body);
  }

  private static Reply deadLetters(InMemoryQueue queue) {
    JsonArray letters = new JsonArray();
    queue.states().in(State.DEAD).forEach(letter -> letters.add(letter.json()));
    JsonObject body = new JsonObject();
    body.add("messages", letters);
    return Reply.success(body);
  }
}
