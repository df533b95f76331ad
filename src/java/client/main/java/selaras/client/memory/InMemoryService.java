package selaras.client.memory;

import com.google.gson.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.http.ClientThreads;
import selaras.client.memory.cache.CacheBook;
import selaras.client.memory.cache.CacheWatches;
import selaras.client.memory.call.CallArguments;
import selaras.client.memory.call.Refusal;
import selaras.client.memory.call.Reply;
import selaras.client.memory.lock.EventListener;
import selaras.client.memory.lock.LockBook;
import selaras.client.memory.lock.LockCalls;
import selaras.client.memory.lock.LockEvents;
import selaras.client.memory.lock.SeenFences;

/**
 * An in-memory service that responds to calls like a cluster. It processes one call at a time, and
 * runs by itself when a lease, a wait or a delay ends. Safe for use by many threads. Callbacks of a
 * response must run on another thread, since the response is completed while a lock is held.
 */
public final class InMemoryService {
  private final Executor threads = ClientThreads.executor();
  private final ReentrantLock lock = new ReentrantLock();
  private final LockEvents events = new LockEvents();
  private final LockBook locks = new LockBook(events);
  private final LockCalls lockCalls = new LockCalls(locks);
  private final QueueCalls queues = new QueueCalls();
  private final TopicCalls topics = new TopicCalls(queues);
  private final TransactionCalls transactions = new TransactionCalls(queues, topics);
  private final TemporaryCalls temporaries = new TemporaryCalls(queues, topics);
  private final JoinCalls joins = new JoinCalls(queues);
  private final JobReruns reruns = new JobReruns(queues, joins);
  private final JobCalls jobs =
      new JobCalls(queues, new JobReplies(System.currentTimeMillis()), reruns);
  private final CacheWatches watches = new CacheWatches();
  private final CacheBook cache = new CacheBook(watches);
  private final SeenFences fences = new SeenFences();
  private final long begun = System.nanoTime();
  private long wakesAt = Long.MAX_VALUE;

  /** Starts a call. To cancel it, cancel the future and then call {@link #callCancelled}. */
  CompletableFuture<Reply> call(ApiCall call) {
    CompletableFuture<Reply> answer = new CompletableFuture<>();
    step(now -> {
      try {
        carryOut(CallArguments.of(call), answer, now);
      } catch (Refusal refusal) {
        answer.complete(refusal.reply());
      }
    });
    return answer;
  }

  /** Returns the response to a call that does not wait. */
  public Answer answer(ApiCall call) {
    Reply reply = call(call).join();
    return new Answer(reply.status(), reply.body(), Duration.ZERO, 0, 0);
  }

  /** Returns the locked resources, each with the ids of its holders. */
  public Map<String, List<String>> holders() {
    Map<String, List<String>> holders = new TreeMap<>();
    step(now -> holders.putAll(locks.holders()));
    return holders;
  }

  /** Returns the messages of a queue that are not settled, oldest first. */
  List<JsonObject> messages(String queue) {
    List<JsonObject> messages = new ArrayList<>();
    step(now -> messages.addAll(queues.messages(queue)));
    return messages;
  }

  private void carryOut(CallArguments call, CompletableFuture<Reply> answer, long now) {
    fences.check(call);
    switch (call.path().get(0)) {
      case "lock", "locks", "semaphore", "unlock" -> lockCalls.call(call, answer, now);
      case "queue" -> queues.call(call, answer, now);
      case "receive" -> queues.receive(call, answer, now);
      case "job" -> jobs.call(call, answer, now);
      case "jobs" ->
          answer.complete(call.path().size() > 1 ? jobs.rerunAll(call, now) : Reply.success());
      case "job-list" -> answer.complete(jobs.list(call));
      case "join" -> answer.complete(joins.call(call, now));
      case "schedule", "schedules" -> throw Refusal.notInMemory("schedule");
      case "topic" -> answer.complete(topics.call(call, now));
      case "transactions" -> answer.complete(transactions.call(call, now));
      case "temporaries", "subscriptions" -> answer.complete(temporaries.call(call, now));
      case "cache" -> cache.call(call, answer, now);
      case "cache-watch" -> watches.call(call, answer, now);
      default -> throw Refusal.notFound(call.path() + " is not a call");
    }
  }

  /** Grants what has become possible after a waiting call was cancelled. */
  void callCancelled() {
    step(now -> {});
  }

  void follow(Predicate<JsonObject> filter, EventListener listener) {
    step(now -> events.follow(filter, listener));
  }

  private void step(LongConsumer change) {
    lock.lock();
    try {
      long now = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun);
      advance(now);
      change.accept(now);
      advance(now);
      long due = Math.min(locks.nextDue(), queues.nextDue());
      due = Math.min(due, watches.nextDue());
      due = Math.min(due, Math.min(jobs.nextDue(), joins.nextDue()));
      if (due < wakesAt) {
        wakesAt = due;
        CompletableFuture.delayedExecutor(due + 1 - now, TimeUnit.MILLISECONDS, threads)
            .execute(this::wake);
      }
    } finally {
      lock.unlock();
    }
  }

  private void advance(long now) {
    locks.advance(now);
    temporaries.advance(now);
    watches.advance(now);
    queues.advance(now);
    storeWhatHasWaited(now);
    do { // a consumer that removes its messages at once makes room, and ends jobs
      queues.serveConsumers(now);
    } while (storeWhatHasWaited(now));
    jobs.serve(now);
  }

  /** Returns whether a copy of a topic was stored, or a join has changed a queue. */
  private boolean storeWhatHasWaited(long now) {
    boolean hasForwarded = topics.forward(now);
    return joins.settle(now) || hasForwarded;
  }

  private void wake() {
    lock.lock();
    try {
      wakesAt = Long.MAX_VALUE;
    } finally {
      lock.unlock();
    }
    step(now -> {});
  }
}
