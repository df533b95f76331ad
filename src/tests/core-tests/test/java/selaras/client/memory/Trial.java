package selaras.client.memory;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import selaras.async.CallBatch;
import selaras.async.Futures;
import selaras.client.memory.StoredMessage.State;
import selaras.client.memory.call.CallArguments;
import selaras.client.memory.call.Refusal;
import selaras.client.memory.call.Reply;
import selaras.job.Job;
import selaras.job.JobName;
import selaras.queue.Consume;
import selaras.queue.MessageId;
import selaras.queue.Partition;
import selaras.queue.QueueStats;
import selaras.queue.Receipt;
import selaras.queue.redis.QueueNode;
import selaras.store.outage.Gaps;

/**
 * One run of a list of steps, on Redis and on the model. After each step the background work is
 * done on both sides, and all that they store is compared.
 *
 * <p>Steps name a queue of the model by its number. Each is one partition in Redis: in a split
 * trial, the first two are the partitions of one queue there, and all messages have keys.
 */
final class Trial {
  static final int QUEUES = 3;

  /** The unit of nearly all times. It is long, so that real time cannot matter. */
  static final long TICK = Duration.ofMinutes(10).toMillis();

  /** A delivery, with the receipts of both sides. */
  record Lease(
      int queue, StoredMessage message, String modelReceipt, Receipt receipt, Consume command) {}

  final List<Lease> leases = new ArrayList<>();

  /** The ids of the prepared transactions. */
  final List<String> prepared = new ArrayList<>();

  /** Calls that can be made again under their request ids, and then change nothing. */
  final List<Runnable> repeatable = new ArrayList<>();

  final Set<String> withdrawnPolls = new HashSet<>();

  final QueueCalls queues = new QueueCalls();
  final TopicCalls topics = new TopicCalls(queues);
  final TransactionCalls transactions = new TransactionCalls(queues, topics);

  final TrialJoins joins = new TrialJoins(this, queues);

  private final List<QueueNode> nodes;
  private final Jedis redis;
  private final RedisClock clock;
  private final String prefix;
  private final List<FairTurns> turns = Stream.generate(FairTurns::new).limit(QUEUES).toList();
  private final StoredPartition[] stored = new StoredPartition[QUEUES];
  private final Set<String> purged = new HashSet<>();

  /** The messages of each model at its latest comparison. */
  private final Map<Integer, List<MessageFacts>> compared = new HashMap<>();

  /** The same for its jobs, by their ids. */
  private final Map<Integer, Map<String, JobFacts>> comparedJobs = new HashMap<>();

  private final Set<String> addressed = new HashSet<>();
  private boolean isSplit;
  private int stepHash;
  private int ids;
  private boolean isSweepDue;
  private boolean isSweepPutOff;

  /**
   * @param prefix makes the names new, since the nodes remember queues of earlier trials
   */
  Trial(List<QueueNode> nodes, Jedis redis, String prefix) {
    this.nodes = nodes;
    this.redis = redis;
    this.prefix = prefix;
    redis.flushAll();
    this.clock = new RedisClock(redis);
  }

  void run(Step step) {
    stepHash = step.toString().hashCode();
    isSweepPutOff = false;
    clock.standStill();
    step.run(this);
    if (!isSweepPutOff) {
      catchUp();
      compareAll();
      addressed.clear();
    }
  }

  void compareAll() {
    existing().forEach(this::compare);
    joins.compare();
  }

  void split() {
    isSplit = true;
  }

  /** Returns the queues of the model that are one queue in Redis with this one. */
  List<Integer> partsOf(int queue) {
    return isSplit && queue < 2 ? List.of(0, 1) : List.of(queue);
  }

  /** Returns the part of a queue that has the messages with a key. */
  int partFor(int queue, String key) {
    List<Integer> parts = partsOf(queue);
    return parts.get(Math.floorMod(key.hashCode(), parts.size()));
  }

  QueueStats stats(int queue) {
    return node().admin.stats(List.of(partition(queue)), Gaps.REFUSED).get(name(queue));
  }

  Partition partition(int queue) {
    return new Partition(name(queue), partsOf(queue).indexOf(queue));
  }

  /** Returns the node for the present step, which does not depend on the steps before it. */
  QueueNode node() {
    return nodes.get(Math.floorMod(stepHash, nodes.size()));
  }

  List<QueueNode> nodes() {
    return nodes;
  }

  long now() {
    return clock.now();
  }

  /** Returns the name in Redis, where the queue is then read after the present step. */
  String name(int queue) {
    String name = modelName(partsOf(queue).getFirst());
    addressed.add(name);
    return name;
  }

  String modelName(int queue) {
    return prefix + "q" + queue;
  }

  String topic() {
    return prefix + "topic";
  }

  IntStream existing() {
    return IntStream.range(0, QUEUES).filter(it -> queues.find(modelName(it)).isPresent());
  }

  InMemoryQueue model(int queue) {
    return queues.find(modelName(queue)).orElseThrow();
  }

  FairTurns turns(int queue) {
    return turns.get(queue);
  }

  void forgetTurns() {
    turns.forEach(FairTurns::forget);
  }

  String newId() {
    return "id" + ++ids + "x";
  }

  /** Returns an id for most steps. The others rely on the id that the node gives to a call. */
  Optional<String> requestId() {
    return Optional.of(newId()).filter(any -> stepHash % 3 != 0);
  }

  /** Returns the id that a message of the model has in Redis. */
  MessageId idOf(int queue, StoredMessage message) {
    return stored[queue].idOf(message.sequence);
  }

  static long sequenceOf(String id) {
    return Long.parseLong(id.split("-", 3)[1]);
  }

  static <T> Optional<T> pick(Collection<T> all, int index) {
    return all.isEmpty() ? Optional.empty() : all.stream().skip(index % all.size()).findFirst();
  }

  /** Picks a delivery whose receipt is valid, or with a negative index any of them. */
  Optional<Lease> lease(int index) {
    return index < 0
        ? pick(leases.reversed(), -index)
        : pick(leases.stream().filter(this::isValid).toList(), index);
  }

  boolean isValid(Lease lease) {
    return model(lease.queue()).withReceipt(lease.modelReceipt()).isPresent();
  }

  static CallArguments call(String method, JsonObject body, String... path) {
    return new CallArguments(method, List.of(path), body);
  }

  /** Makes a call of the model's API about a queue. A refusal is a reply too. */
  Reply ask(String verb, int queue, JsonObject body) {
    CompletableFuture<Reply> answer = new CompletableFuture<>();
    return replyOf(() -> {
      queues.call(call("POST", body, "queue", verb, modelName(queue)), answer, now());
      return answer.join();
    });
  }

  static Reply replyOf(Supplier<Reply> call) {
    try {
      return call.get();
    } catch (Refusal refusal) {
      return refusal.reply();
    }
  }

  /** Returns an object of names and values, without the empty texts. */
  static JsonObject json(Object... members) {
    JsonObject all = new JsonObject();
    for (int i = 0; i < members.length; i += 2) {
      if (!members[i + 1].equals("")) {
        all.add((String) members[i], GSON.toJsonTree(members[i + 1]));
      }
    }
    return all;
  }

  private static final Gson GSON = new Gson();

  /**
   * @param putsOffSweep whether the next step comes before the housekeeping has noticed
   */
  void pass(long millis, boolean putsOffSweep) {
    clock.pass(millis);
    isSweepDue = true;
    isSweepPutOff = putsOffSweep;
    forgetTurns();
  }

  /** Lets the next step come at once, for a step that changes nothing in the model. */
  void putOffChecks() {
    isSweepPutOff = true;
  }

  /** Returns whether texts leave Redis. */
  boolean hasPages() {
    return redis instanceof PagedView;
  }

  /** Notes the messages whose properties and errors a purge may leave to the housekeeping. */
  void notePurge(int queue) {
    stored[queue].sequences().forEach(it -> purged.add(queue + ":" + it));
  }

  /** The jobs of a large purge end over several sweeps, and only then notify their joins. */
  void finishPurges(int queue) {
    while (redis.exists(StoredPartition.prefix(partition(queue)) + "jobs:purges")) {
      sweep(queue);
    }
  }

  void sweep(int queue) {
    node().sweep(partition(queue));
    model(queue).endWhatIsDue(now());
    model(queue).applyRetention(now());
    joins.sweep(queue);
    turns(queue).forget();
  }

  /** Does what the background tasks of a node would do, until they have nothing left to do. */
  void catchUp() {
    for (boolean hasWorked = true; hasWorked; ) {
      existing().filter(it -> isSweepDue || model(it).nextDue() <= now()).forEach(this::sweep);
      isSweepDue = false;
      hasWorked = existing().map(this::moveDeadLetters).sum() > 0;
      hasWorked |= joins.catchUp();
      if (topics.hasBacklog()) {
        node().forward(topic());
        hasWorked |= topics.forward(now());
      }
      if (hasWorked) {
        forgetTurns();
      }
    }
  }

  private int moveDeadLetters(int queue) {
    if (model(queue).terms().deadLetterQueue().isEmpty()
        || model(queue).states().in(State.DEAD).isEmpty()) {
      return 0;
    }
    int moved = node().moveDeadLetters(partition(queue));
    assertThat(moved)
        .as("dead letters that have left queue %d", queue)
        .isEqualTo(queues.moveDeadLetters(modelName(queue), now()));
    return moved;
  }

  /** Reading Redis takes most of the time, so it is left out where nothing should have happened. */
  private void compare(int queue) {
    InMemoryQueue model = model(queue);
    List<MessageFacts> expected =
        Stream.concat(model.states().open().stream(), model.states().in(State.DEAD).stream())
            .sorted(Comparator.comparingLong(it -> it.sequence))
            .map(it -> MessageFacts.of(it).at(now()))
            .toList();
    Map<String, JobFacts> jobs = JobFacts.allOf(model);
    Map<String, JobFacts> jobsBefore =
        Objects.requireNonNullElse(comparedJobs.put(queue, jobs), Map.of());
    boolean hasChanged =
        !expected.equals(compared.put(queue, expected)) || !jobs.equals(jobsBefore);
    if (hasChanged || addressed.contains(modelName(partsOf(queue).getFirst()))) {
      StoredPartition before = stored[queue];
      stored[queue] = StoredPartition.read(redis, partition(queue), before);
      if (hasChanged || stored[queue] != before) {
        compareStored(queue, expected);
        if (before != null) {
          stored[queue].jobs().checkThatOutcomesStay(before.jobs());
        }
        compareJobs(queue, jobs, jobsBefore);
      }
    }
    if (model.pace().takesTurns()) {
      turns(queue).noteWaitingKeys(model, now());
    }
  }

  private void compareStored(int queue, List<MessageFacts> expected) {
    stored[queue].checkInvariants(sequence -> purged.contains(queue + ":" + sequence));
    List<MessageFacts> facts = stored[queue].facts().stream().map(it -> it.at(now())).toList();
    if (!facts.equals(expected)) {
      assertThat(facts)
          .as("the messages that Redis stores in queue %d", queue)
          .containsExactlyElementsOf(expected);
    }
    if (stepHash % 4 == 0) { // the totals keep an error until it is seen
      compareStatistics(queue);
    }
  }

  /** An outcome that was compared before is not read again, since its stored bytes are the same. */
  private void compareJobs(
      int queue, Map<String, JobFacts> expected, Map<String, JobFacts> before) {
    assertThat(stored[queue].jobs().ids())
        .as("the records in queue %d", queue)
        .isEqualTo(expected.keySet());
    if (stored[queue].jobs().hasPurge() && stepHash % 2 == 0) {
      sweep(queue); // else the reads end the records that the purge has left
    }
    List<JobFacts> wanted =
        expected.values().stream()
            .filter(it -> it.ended() == 0 || !it.equals(before.get(it.id())))
            .toList();
    String name = partition(queue).queue();
    List<CompletableFuture<Optional<Job>>> reads = new ArrayList<>();
    CallBatch.include(() ->
        wanted.forEach(
            it -> reads.add(node().jobs.read(new JobName(name, it.id()), stepHash % 5 == 0))));
    for (int i = 0; i < wanted.size(); i++) {
      assertThat(Futures.await(reads.get(i)).map(JobFacts::of)).contains(wanted.get(i));
    }
    if (!expected.isEmpty() && stepHash % 4 == 1) {
      assertThat(node().jobs.running(name, 100))
          .map(JobFacts::of)
          .as("the running jobs")
          .containsExactlyInAnyOrderElementsOf(
              partsOf(queue).stream()
                  .flatMap(it -> JobFacts.allOf(model(it)).values().stream())
                  .filter(it -> it.status().state().equals("running"))
                  .toList());
    }
  }

  private void compareStatistics(int queue) {
    QueueStats it = stats(queue);
    JsonObject expected = model(queue).statistics(now());
    expected.remove("oldest_age_ms");
    assertThat(it.running().oldestMs())
        .as("the oldest attempt")
        .isEqualTo(
            model(queue).states().in(StoredMessage.State.LEASED).stream()
                .filter(its -> its.transaction.isEmpty())
                .mapToLong(its -> now() - its.attemptStarted)
                .max()
                .orElse(0));
    JsonObject shown =
        json(
            "depth",
            it.depth(),
            "in_flight",
            it.inFlight(),
            "delayed",
            it.delayed(),
            "waiting",
            it.waiting(),
            "dead",
            it.dead(),
            "produced",
            it.produced(),
            "delivered",
            it.delivered(),
            "acknowledged",
            it.acknowledged(),
            "expired",
            it.expired(),
            "dropped",
            it.dropped(),
            "paused",
            it.pacing().isPaused(),
            "cancelled",
            it.pacing().cancelled());
    assertThat(shown).as("the statistics of queue %d", queue).isEqualTo(expected);
  }

  void checkThatNothingIsLeft() {
    existing().forEach(queue -> stored[queue].checkThatNothingIsLeft());
    existing().forEach(this::compareStatistics);
  }
}
