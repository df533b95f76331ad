package selaras.client.memory;

import static selaras.join.JoinCaller.ANYBODY;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import selaras.job.JobName;
import selaras.job.JobState;
import selaras.join.NewJoin;
import selaras.join.NewPart;
import selaras.join.PartsPage;
import selaras.queue.Delivery;
import selaras.queue.Message;
import selaras.queue.MessageTerms;
import selaras.queue.NewMessage;
import selaras.queue.Ordering;
import selaras.queue.Partition;
import selaras.queue.ProduceOutcome;
import selaras.queue.redis.JobNode;

/**
 * Users who submit, join, cancel and rerun at random, checked against the {@link RerunRules}. They
 * share a few ids, their records expire, and some responses are lost.
 */
final class RandomReruns {
  private static final int STEPS = 120;
  private static final Duration RETENTION = Duration.ofSeconds(10);

  private final RerunRules rules = new RerunRules();
  private final List<String> log = new ArrayList<>();

  /** The input that was last accepted under each id. */
  private final Map<String, String> inputs = new HashMap<>();

  private final JobNode node;
  private final RedisClock clock;
  private final long seed;
  private final Random random;
  private final String parts;
  private final String steps;
  private final String dead;
  private int lastInput;

  RandomReruns(JobNode node, RedisClock clock, long seed) {
    this.node = node;
    this.clock = clock;
    this.seed = seed;
    random = new Random(new SplittableRandom(seed).nextLong());
    parts = "parts-" + seed;
    steps = "steps-" + seed;
    dead = "dead-" + seed;
  }

  /** Returns a report if a rule is broken. */
  Optional<String> run() {
    define(parts, RETENTION);
    define(steps, RETENTION.multipliedBy(1L + 3L * random.nextInt(2)));
    try {
      for (int step = 0; step < STEPS; step++) {
        act();
        keepHouse();
      }
      return Optional.empty();
    } catch (AssertionError | RuntimeException e) {
      return Optional.of("seed " + seed + ": " + e + "\n  after " + log);
    }
  }

  private void define(String queue, Duration retention) {
    Optional<String> target = Optional.of(dead).filter(any -> random.nextBoolean());
    node.define(
        queue, JobNode.keeping(JobNode.failingAtOnce(Ordering.FIFO, 1_000, target), retention));
  }

  private void act() {
    switch (random.nextInt(20)) {
      case 0, 1 -> submit(partId());
      case 2, 3, 4 -> join(joinId());
      case 5, 6, 7, 8 -> work(parts, random::nextBoolean);
      case 9, 10 -> work(steps, random::nextBoolean);
      case 11 -> cancel(new JobName(steps, joinId() + "then"));
      case 12 -> cancel(anyJob());
      case 13, 14 -> rerun(anyJob());
      case 15 -> rerunAllWithALostResponse(anyQueue());
      case 16 -> redrive(anyQueue());
      case 17 -> rerun(new JobName(steps, joinId()));
      default -> pass(random.nextLong(RETENTION.toMillis() * 3 / 2));
    }
  }

  private String partId() {
    return "part-" + random.nextInt(4);
  }

  private String joinId() {
    return "{join-" + random.nextInt(3) + "}.";
  }

  private String anyQueue() {
    return random.nextBoolean() ? parts : steps;
  }

  private JobName anyJob() {
    return random.nextBoolean()
        ? new JobName(parts, partId())
        : new JobName(steps, joinId() + (random.nextBoolean() ? "then" : ""));
  }

  private NewMessage newJob(String id) {
    return new NewMessage("" + ++lastInput, Optional.empty(), Duration.ZERO, Optional.empty())
        .withTerms(MessageTerms.DEFAULT.asJob(Optional.of(id)));
  }

  private void noteAccepted(NewMessage job) {
    String id = job.terms().jobId().orElseThrow();
    inputs.put(id, job.body());
    log.add(id + " = " + job.body());
  }

  private void submit(String id) {
    NewMessage job = newJob(id);
    if (node.send(parts, job) instanceof ProduceOutcome.Produced) {
      noteAccepted(job);
    }
  }

  private void join(String id) {
    var name = new JobName(steps, id);
    if (node.find(steps, id).or(() -> node.find(steps, id + "then")).isPresent()) {
      return;
    }
    NewMessage step = newJob(id + "then");
    boolean onlyOnSuccess = random.nextBoolean();
    node.joins.create(
        new NewJoin(name, Optional.of(step), JobNode.HOUR, false, onlyOnSuccess), ANYBODY);
    noteAccepted(step);
    inputs.put(id, onlyOnSuccess ? step.body() : ""); // else the step is told of a cancellation
    List<String> its =
        Stream.of(partId(), partId()).distinct().map(it -> addPart(name, it)).toList();
    node.joins.seal(name);
    rules.noteJoin(step.body(), its);
    log.add(id + " waits for " + its);
  }

  /** Returns the input of the part, which is that of an earlier job if the id is taken. */
  private String addPart(JobName join, String id) {
    NewMessage job = newJob(id);
    if (node.find(parts, id).filter(it -> !it.status().reason().equals("join_ended")).isEmpty()) {
      noteAccepted(job);
    }
    node.joins.add(join, List.of(new NewPart(new JobName(parts, id), Optional.of(job))), ANYBODY);
    return inputs.get(id);
  }

  private int work(String queue, BooleanSupplier succeeds) {
    List<Delivery> deliveries = node.take(queue, 3);
    for (Delivery it : deliveries) {
      String input = it.message().body();
      log.add(it.message().terms().jobId().orElse("") + " gets " + input);
      rules.checkDelivery(input);
      if ((queue.equals(parts) || readResults(it.message())) && succeeds.getAsBoolean()) {
        node.ack(queue, it, input);
        rules.noteSuccess(input);
      } else {
        node.reject(queue, it, "the bank is down");
        log.add("fails");
      }
    }
    return deliveries.size();
  }

  /** Returns false if the join of this step has not succeeded. */
  private boolean readResults(Message step) {
    if (!step.properties().get("selaras_join_state").text().equals("succeeded")) {
      return false;
    }
    var join = new JobName(steps, step.properties().get("selaras_join_id").text());
    PartsPage page = node.joins.parts(join, PartsPage.Which.ALL, 0, 10).orElseThrow();
    rules.checkResults(
        step.body(), page.parts().stream().map(it -> it.outcome().orElseThrow().value()).toList());
    return true;
  }

  private void cancel(JobName name) {
    if (node.reruns
        .cancel(name)
        .filter(it ->
            it.state() == JobState.CANCELLED
                || (it.state() == JobState.FAILED && name.id().endsWith("then")))
        .isPresent()) {
      rules.noteCancellation(inputs.get(name.id()));
      log.add("cancel " + name.id());
    }
  }

  private void rerun(JobName first) {
    JobName name = random.nextBoolean() ? first : node.reruns.latestRun(first).join();
    node.find(name.queue(), name.id())
        .ifPresent(it -> log.add("rerun " + name.id() + ": " + node.reruns.rerun(it, any -> true)));
  }

  private void rerunAllWithALostResponse(String queue) {
    failAll();
    var requestId = Optional.of("call-" + log.size());
    node.beginRerunAll(queue, requestId);
    clock.pass(1); // as a real clock does before the first job is rerun
    rules.checkOneCall(() -> {
      for (int attempt = 0; attempt < 2; attempt++) {
        log.add("rerun all " + queue);
        node.rerunAll(queue, requestId, this::failAll);
      }
    });
  }

  private void failAll() {
    do {
      keepHouse();
    } while (work(parts, () -> false) + work(steps, () -> false) > 0);
  }

  private void redrive(String queue) {
    log.add("redrive " + queue + " and " + dead);
    node.admin.redrive(queue, Optional.empty(), Optional.empty());
    node.redriveToOrigins(dead);
  }

  private void pass(long millis) {
    log.add(millis + " ms pass");
    clock.pass(millis);
  }

  private void keepHouse() {
    clock.pass(1);
    List.of(steps, parts, steps).forEach(it -> node.tend(it, 1));
    List.of(steps, parts).forEach(node::moveDeadLetters);
    if (seed % 2 == 1 && random.nextInt(3) == 0) {
      node.pages.pageOutAll(new Partition(anyQueue(), 0), 3);
    }
  }
}
