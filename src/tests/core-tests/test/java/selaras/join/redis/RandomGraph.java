package selaras.join.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.queue.redis.JobNode.DEEP;
import static selaras.queue.redis.JobNode.HOUR;
import static selaras.queue.redis.JobNode.job;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import selaras.job.JobName;
import selaras.join.JoinCaller;
import selaras.join.JoinOutcome;
import selaras.join.NewJoin;
import selaras.join.NewPart;
import selaras.queue.Delivery;
import selaras.queue.MessageTerms;
import selaras.queue.NewMessage;
import selaras.queue.Ordering;
import selaras.queue.Partition;
import selaras.queue.ProduceOutcome;
import selaras.queue.QueueDefinition;
import selaras.queue.property.MessageProperty;
import selaras.queue.redis.JobNode;
import selaras.store.StoreUnavailableException;
import selaras.testing.Eventually;

/**
 * One seed: joins, their parts and their messages form a random graph. Parts end in every way,
 * callers die half-way, and the work of carriers is delayed, repeated and cut short.
 */
final class RandomGraph {
  /** Short, so that a seed need not wait for long until parts without a job are given up. */
  static final Duration QUIET = Duration.ofMillis(600);

  private static final Duration BOUND = Duration.ofMinutes(1);
  private static final int STEPS = 120;
  private static final int PARTITIONS = 2;
  private static final Optional<String> NO_ID = Optional.empty();

  private final JobNode node;
  private final Random random;
  private final List<String> workQueues;
  private final List<String> targets;
  private final List<ExpectedJoin> joins = new ArrayList<>();
  private final List<JobName> jobs = new ArrayList<>();
  private final List<Held> held = new ArrayList<>();
  private final List<Runnable> delayed = new ArrayList<>();
  private final Set<String> seenMessages = new HashSet<>();
  private final boolean isPaged;
  private int ids;

  private record Held(String queue, Delivery delivery) {}

  /**
   * @param isPaged whether all that can leave Redis does so all the time
   */
  RandomGraph(JobNode node, long seed, boolean isPaged) {
    this.isPaged = isPaged;
    this.node = node;
    this.random = new Random(seed);
    this.workQueues = List.of("pages-" + seed, "mails-" + seed);
    this.targets = List.of("reports-" + seed, "small-" + seed);
  }

  void run() {
    allQueues().forEach(queue -> node.define(queue, DEEP.placed(PARTITIONS, Ordering.FIFO)));
    node.define(
        targets.getLast(),
        new QueueDefinition(PARTITIONS, Ordering.FIFO, 2, HOUR, 1, 10, 1_000, HOUR));
    createJoin();
    for (int step = 0; step < STEPS; step++) {
      step();
      pageOut();
      any(joins).checkOutcome();
    }
    Eventually.holds(
        "the parts of cancelled joins end",
        BOUND,
        () -> tend() && joins.stream().allMatch(ExpectedJoin::hasCancelledItsParts));
    joins.stream().filter(it -> it.join.deadline().equals(HOUR)).forEach(this::seal);
    Eventually.holds(
        "all joins end",
        BOUND,
        () -> finishWork() && tend() && joins.stream().allMatch(ExpectedJoin::checkOutcome));
    Eventually.holds(
        "all messages are handled", BOUND, () -> finishWork() && tend() && finishWork() && tend());
    delayed.forEach(Runnable::run);
    assertThat(finishWork()).as("no message comes after the end").isTrue();
    pageOut();
    joins.forEach(ExpectedJoin::checkEnd);
  }

  private void pageOut() {
    if (isPaged) {
      Partition[] all =
          allQueues().stream()
              .flatMap(it -> DEEP.placed(PARTITIONS, Ordering.FIFO).partitionsOf(it).stream())
              .toArray(Partition[]::new);
      node.pages.keepWithin(0, random.nextInt(1, 6), all);
    }
  }

  /** Long results are cited by their notices, and leave their joins early. */
  private String anyResult() {
    return "\"" + random.nextInt() + "x".repeat(oneIn(2) ? 400 : 0) + "\"";
  }

  private void step() {
    switch (random.nextInt(20)) {
      case 0, 1 -> createJoin();
      case 2, 3, 4 -> add(any(joins), newParts());
      case 5 -> addExisting();
      case 6 -> seal(any(joins));
      case 7, 8 -> take(any(allQueues()), 3);
      case 9, 10, 11, 12 -> settleOne();
      case 13, 14, 15 -> beginCarrying();
      case 16, 17 -> runDelayed();
      case 18 -> node.sweep(anyPartition());
      default -> disturb();
    }
  }

  private List<String> allQueues() {
    return Stream.concat(workQueues.stream(), targets.stream()).toList();
  }

  private Partition anyPartition() {
    return new Partition(any(allQueues()), random.nextInt(PARTITIONS));
  }

  private <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  private boolean oneIn(int count) {
    return random.nextInt(count) == 0;
  }

  private void createJoin() {
    var name = new JobName(any(targets), "j" + ++ids);
    Optional<NewMessage> message =
        Optional.of(
                oneIn(2)
                    ? job("{" + name.id() + "}then")
                    : new NewMessage("1", NO_ID, Duration.ZERO, NO_ID))
            .filter(any -> !oneIn(6));
    var join =
        new NewJoin(
            name,
            message,
            oneIn(5) ? Duration.ofMillis(random.nextInt(1, 500)) : HOUR,
            oneIn(4),
            oneIn(4));
    assertThat(node.joins.create(join, JoinCaller.ANYBODY))
        .isEqualTo(new JoinOutcome.Created(false));
    joins.add(new ExpectedJoin(join, node));
  }

  private List<NewPart> newParts() {
    List<NewPart> parts = new ArrayList<>();
    for (int left = random.nextInt(1, 4); left > 0; left--) {
      var name = new JobName(any(workQueues), "p" + ++ids);
      var terms = MessageTerms.of(4, oneIn(30) ? Duration.ofMillis(1) : Duration.ZERO);
      parts.add(new NewPart(name, Optional.of(JobNode.with(terms, name.id(), NO_ID))));
    }
    return parts;
  }

  /** A join waits for later ones only if it has a short deadline, which ends a circle. */
  private void addExisting() {
    int place = random.nextInt(joins.size());
    ExpectedJoin join = joins.get(place);
    List<JobName> others = new ArrayList<>(jobs);
    for (ExpectedJoin other : join.join.deadline().equals(HOUR) ? joins.subList(0, place) : joins) {
      others.addAll(
          Collections.nCopies(
              3, other.jobOfMessage().filter(any -> oneIn(2)).orElse(other.join.name())));
    }
    if (!others.isEmpty()) {
      add(join, List.of(new NewPart(any(others), Optional.empty())));
    }
  }

  private void add(ExpectedJoin join, List<NewPart> parts) {
    boolean dies = oneIn(25);
    try {
      JoinOutcome outcome =
          InterruptedAdd.run(
              node,
              join.join.name(),
              parts,
              () -> {
                if (dies) {
                  throw new StoreUnavailableException("the node has died", true, null);
                }
                runDelayed();
              });
      if (outcome instanceof JoinOutcome.Added added) {
        assertThat(added.parts())
            .allMatch(it ->
                it instanceof ProduceOutcome.Produced || it instanceof ProduceOutcome.Duplicate);
        parts.forEach(it -> join.parts.add(it.name()));
        parts.stream().filter(it -> it.message().isPresent()).forEach(it -> jobs.add(it.name()));
      }
    } catch (StoreUnavailableException e) {
      parts.forEach(it -> join.perhaps.add(it.name()));
      if (oneIn(2)) {
        add(join, parts);
      }
    }
  }

  private void seal(ExpectedJoin join) {
    join.isSealed = true;
    node.joins.seal(join.join.name());
  }

  private void take(String queue, int max) {
    for (Delivery delivery : node.take(queue, max)) {
      held.add(new Held(queue, delivery));
      Map<String, MessageProperty> facts = delivery.message().properties();
      if (!facts.isEmpty() && seenMessages.add(queue + delivery.message().id())) {
        ExpectedJoin join = joinOf(facts.get("selaras_join_id").text());
        join.messages.add(facts.get("selaras_join_state").text());
        assertThat(join.checkOutcome())
            .as("the end of %s, whose message has come", join.join.name())
            .isTrue();
      }
    }
  }

  private ExpectedJoin joinOf(String id) {
    return joins.stream().filter(it -> it.join.name().id().equals(id)).findFirst().orElseThrow();
  }

  private void settleOne() {
    if (held.isEmpty()) {
      return;
    }
    Held it = held.remove(random.nextInt(held.size()));
    Optional<String> id = it.delivery.message().terms().jobId();
    if (id.isPresent() && oneIn(4)) {
      node.read(it.queue, id.get()).partOf().forEach(join -> add(joinOf(join.id()), newParts()));
    }
    switch (targets.contains(it.queue) ? -1 : random.nextInt(12)) {
      case 0 -> node.reject(it.queue, it.delivery, "no");
      case 1, 2 -> node.fail(it.queue, it.delivery, "again");
      default -> node.ack(it.queue, it.delivery, id.isPresent() ? anyResult() : "");
    }
  }

  /** Reads the work of a partition. Its steps are done later, perhaps twice, or not at all. */
  private void beginCarrying() {
    RedisNotices.Work work = node.notices.next(anyPartition(), List.of());
    delayed.add(() -> node.notices.visit(work));
    delayed.add(() -> {
      List<String> carried = new ArrayList<>();
      node.notices.deliver(work, carried);
      if (oneIn(2)) {
        node.notices.next(work.partition(), carried);
      }
    });
    if (oneIn(2)) {
      delayed.getLast().run();
    }
  }

  private void runDelayed() {
    if (!delayed.isEmpty()) {
      any(delayed).run();
    }
  }

  private void disturb() {
    switch (random.nextInt(8)) {
      case 0 -> node.admin.purge(any(workQueues), true, true, NO_ID);
      case 1 -> {
        String queue = any(workQueues);
        node.catalog.delete(queue, NO_ID);
        node.define(queue, DEEP.placed(PARTITIONS, Ordering.FIFO));
      }
      case 2, 3 -> node.jobs.cancel(any(joins).join.name());
      case 4 -> node.pages.pageOutAll(anyPartition(), 3);
      default -> node.jobs.cancel(jobs.isEmpty() ? any(joins).join.name() : any(jobs));
    }
  }

  private boolean tend() {
    allQueues().forEach(queue -> node.tend(queue, PARTITIONS));
    return true;
  }

  /** Acknowledges all that is there. Returns whether there was nothing. */
  private boolean finishWork() {
    allQueues().forEach(queue -> take(queue, 100));
    boolean wasIdle = held.isEmpty();
    held.forEach(it -> node.ack(it.queue, it.delivery, ""));
    held.clear();
    return wasIdle;
  }
}
