package selaras.client.memory;

import static java.util.stream.Collectors.partitioningBy;
import static selaras.client.memory.subscription.InMemorySubscription.response;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import selaras.client.local.Newest;
import selaras.client.memory.PoolOfQueues.Member;
import selaras.client.memory.call.CallArguments;
import selaras.client.memory.call.Reply;

/** The consume calls and grants that have no response yet, oldest first. Not thread-safe. */
final class WaitingConsumers {
  private static final int MAX_POOLS = 1_000;

  /** Returns the body of a response, or empty if there is nothing to report. */
  private interface Look {
    Optional<JsonObject> at(long now, boolean isLast);
  }

  private static final class Waiter {
    List<InMemoryQueue> queues;
    Optional<String> poll;
    Look look;
    long since;
    long until;
    CompletableFuture<Reply> answer;
  }

  private final List<Waiter> waiters = new ArrayList<>();
  private final Map<String, PoolOfQueues> pools = Newest.map(MAX_POOLS);
  private long servedAt;

  void consume(InMemoryQueue queue, CallArguments call, CompletableFuture<Reply> answer, long now) {
    ConsumeRequest request = ConsumeRequest.of(call, queue.terms());
    add(List.of(queue), (time, isLast) -> look(queue, request, time, isLast), call, answer, now);
  }

  /** Takes a grant of a subscription, or the wish to end one. */
  void receive(
      Function<String, InMemoryQueue> queues,
      CallArguments call,
      CompletableFuture<Reply> answer,
      long now) {
    Optional<String> ended = call.optionalName("end");
    if (ended.isPresent()) {
      endWaits(it -> it.poll.equals(ended), now);
      answer.complete(Reply.success());
      return;
    }
    PoolOfQueues pool =
        pools.computeIfAbsent(
            call.name("subscription") + "/" + call.name("pool"), any -> new PoolOfQueues());
    List<Member> covered = pool.coveredBy(call, queues);
    int credit = (int) call.number("max", 1, 1, Integer.MAX_VALUE);
    Look look = (time, isLast) -> look(pool, covered, credit, time, isLast);
    add(covered.stream().map(it -> it.queue).toList(), look, call, answer, now);
  }

  private void add(
      List<InMemoryQueue> queues,
      Look look,
      CallArguments call,
      CompletableFuture<Reply> answer,
      long now) {
    Waiter waiter = new Waiter();
    waiter.queues = queues;
    waiter.poll = call.optionalName("poll_id");
    waiter.look = look;
    waiter.since = now;
    waiter.until = now + call.number("wait_ms", 0, 0, ConsumeRequest.HALF_A_DAY);
    waiter.answer = answer;
    waiters.add(waiter);
  }

  /**
   * Ends the waits for a deleted queue, so that their consumers turn to a new one with its name.
   */
  void endWaitsFor(InMemoryQueue queue, long now) {
    endWaits(it -> it.queues.contains(queue), now);
  }

  private void endWaits(Predicate<Waiter> which, long now) {
    waiters.stream().filter(which).forEach(it -> it.until = now);
  }

  /** Responds to those that get messages, have to stand by, or have waited for long enough. */
  void serve(long now) {
    servedAt = now;
    waiters.removeIf(waiter -> waiter.answer.isDone() || respond(waiter, now));
  }

  private static boolean respond(Waiter waiter, long now) {
    Optional<JsonObject> body = waiter.look.at(now, now >= waiter.until);
    body.ifPresent(it -> {
      it.addProperty("waited_ms", Math.max(0, now - waiter.since - 1)); // times are rounded
      waiter.answer.complete(Reply.success(it));
    });
    return body.isPresent();
  }

  private static Optional<JsonObject> look(
      InMemoryQueue queue, ConsumeRequest request, long now, boolean isLast) {
    boolean hasTurn = queue.claimTurn(request.consumer(), now);
    List<StoredMessage> got = hasTurn ? queue.consume(request, now) : List.of();
    return got.isEmpty() && !isLast && (hasTurn || !takesTurns(queue, request))
        ? Optional.empty()
        : Optional.of(body(queue, request, got, hasTurn));
  }

  private static Optional<JsonObject> look(
      PoolOfQueues pool, List<Member> covered, int credit, long now, boolean isLast) {
    Map<Boolean, List<Member>> byTurn =
        covered.stream()
            .collect(partitioningBy(it -> it.queue.claimTurn(it.request.consumer(), now)));
    JsonArray responses = new JsonArray();
    pool.consume(byTurn.get(true), credit, now)
        .forEach((it, got) -> {
          JsonObject body = body(it.queue, it.request.atMost(credit), got, true);
          responses.add(response(it.name, 200, body));
        });
    byTurn.get(false).stream()
        .filter(it -> takesTurns(it.queue, it.request))
        .forEach(it ->
            responses.add(response(it.name, 200, body(it.queue, it.request, List.of(), false))));
    JsonObject result = new JsonObject();
    result.add("responses", responses);
    return Optional.of(result).filter(any -> isLast || !responses.isEmpty());
  }

  private static boolean takesTurns(InMemoryQueue queue, ConsumeRequest request) {
    return queue.terms().hasSingleConsumer() && request.consumer().isPresent();
  }

  private static JsonObject body(
      InMemoryQueue queue, ConsumeRequest request, List<StoredMessage> got, boolean hasTurn) {
    JsonObject body = delivered(got, request.most());
    long timeLimit = queue.terms().timeLimit().millis();
    if (timeLimit > 0 && !got.isEmpty()) {
      body.addProperty("time_limit_ms", timeLimit);
    }
    request
        .consumer()
        .ifPresent(any -> body.addProperty("heartbeat_ms", ActiveConsumer.HEARTBEAT_MILLIS));
    if (takesTurns(queue, request) && hasTurn) {
      body.addProperty("active", true);
    } else if (takesTurns(queue, request)) {
      body.addProperty("standby", "inactive");
    }
    return body;
  }

  private static JsonObject delivered(List<StoredMessage> messages, int most) {
    JsonObject body = messages.isEmpty() ? new JsonObject() : delivery(messages.get(0));
    if (most > 1) {
      JsonArray all = new JsonArray();
      messages.forEach(message -> all.add(delivery(message)));
      body.add("messages", all);
    }
    return body;
  }

  private static JsonObject delivery(StoredMessage message) {
    JsonObject json = message.json();
    message
        .job
        .flatMap(JobRecord::checkpoint)
        .ifPresent(it -> json.add("checkpoint", JsonParser.parseString(it)));
    return json;
  }

  /** Returns the first time at which a wait ends, or a consumer may be allowed a message. */
  long nextDue() {
    return waiters.stream()
        .mapToLong(it -> it.queues.stream().mapToLong(this::nextChance).reduce(it.until, Math::min))
        .min()
        .orElse(Long.MAX_VALUE);
  }

  private long nextChance(InMemoryQueue queue) {
    long byPace = queue.pace().nextDue(servedAt);
    return queue.terms().hasSingleConsumer()
        ? Math.min(byPace, servedAt + ActiveConsumer.HEARTBEAT_MILLIS)
        : byPace;
  }
}
