package selaras.client.memory;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import selaras.client.memory.ConsumerSteps.Settle;
import selaras.client.memory.ConsumerSteps.Verb;
import selaras.queue.MessageTerms.Uniqueness;
import selaras.queue.Ordering;

/** Draws the steps of a seed. The first ones define the queues. */
final class RandomSteps {
  static final List<String> KEYS = List.of("a", "b", "c:1", "d", "e");

  private static final int STEPS = 150;
  private static final int DEAD_LETTER_QUEUE = Trial.QUEUES - 1;
  private static final List<String> SELECTORS =
      List.of("color = 'red'", "color <> 'red' AND JMSPriority < 6", "JMSPriority >= 4");
  private static final List<String> CONSUMERS = List.of("jms/1", "jms/2", "jms2/1", "worker/1");

  private final SplittableRandom random;
  private final Set<Feature> features;
  private final List<String> keys;

  /**
   * Whether the seed has unique jobs. It is not drawn, so that the other seeds keep their steps.
   */
  private final boolean hasUniqueJobs;

  private final List<Ordering> orderings = new ArrayList<>();
  private final List<Step> steps = new ArrayList<>();

  /** Each kind of step as often as its weight says. */
  private final List<Runnable> kinds = new ArrayList<>();

  private int messages;

  private RandomSteps(long seed, boolean isForJobs) {
    random = new SplittableRandom(seed);
    features = Feature.draw(random, isForJobs);
    hasUniqueJobs = has(Feature.JOBS) && seed % 7 >= 5;
    keys = KEYS.subList(0, 1 + random.nextInt(KEYS.size()));
    for (int queue = 0; queue < Trial.QUEUES; queue++) {
      orderings.add(
          random.nextInt(has(Feature.GROUPS) ? 4 : 2) == 0 ? Ordering.KEY : Ordering.FIFO);
      steps.add(define(queue));
    }
    addKindsOfPrograms();
    addKindsOfOperators();
  }

  static List<Step> of(long seed, boolean isForJobs) {
    RandomSteps it = new RandomSteps(seed, isForJobs);
    while (it.steps.size() < STEPS) {
      it.oneOf(it.kinds).run();
    }
    it.steps.add(new OperatorSteps.EmptyAll());
    return it.steps;
  }

  private void addKindsOfPrograms() {
    add(18, () -> new ProducerSteps.Send(queue(), drafts(1, 4)));
    add(22, () -> receive(queue(), random.nextBoolean() ? "" : oneOf(CONSUMERS)));
    add(22, this::settle);
    add(3, () -> new ConsumerSteps.AckAll(pick(), between(1, 4), oneIn(3), report()));
    add(2, () -> new ConsumerSteps.Withdraw(pick(), oneIn(3)));
    add(7, () -> new ConsumerSteps.Pass(oneIn(6) ? 0 : between(1, 2), random.nextInt(2), oneIn(2)));
    add(3, () -> new ProducerSteps.Repeat(random.nextInt(12)));
    if (!has(Feature.KEY_TURNS)) {
      add(2, this::burst);
    }
    if (has(Feature.TOPICS) && has(Feature.TRANSACTIONS)) {
      add(2, () -> new ProducerSteps.Transact(oneIn(2), -1, published(2), picks(), report()));
    }
    if (has(Feature.TOPICS)) {
      add(5, () -> new ProducerSteps.Publish(published(3)));
      add(2, () -> subscribe(subscriber()));
      add(1, () -> new ProducerSteps.Unsubscribe(subscriber()));
    }
    if (has(Feature.TRANSACTIONS)) {
      add(6, () -> new ProducerSteps.Transact(oneIn(2), queue(), drafts(0, 2), picks(), report()));
      add(3, () -> new ProducerSteps.EndTransaction(index(), oneIn(2)));
    }
    if (has(Feature.SINGLE_CONSUMER)) {
      add(3, () -> new ConsumerSteps.Heartbeat(queue(), oneOf(CONSUMERS), oneIn(2)));
      kinds.add(this::standBy);
    }
    if (has(Feature.JOBS)) {
      add(7, () -> new CancelJob(queue(), index(), oneOf(List.of(CancelJob.Among.values()))));
      add(4, () -> new Settle(pick(), Verb.EXTEND, random.nextInt(2), "", report()));
    }
    if (has(Feature.JOBS)) {
      add(6, () -> new RerunJob(queue(), index(), !oneIn(5)));
      add(5, () -> new Settle(index(), Verb.REJECT, 0, "e" + index(), Report.NONE));
    }
    if (has(Feature.JOBS) && has(Feature.JOINS)) {
      add(
          6,
          () ->
              new JoinSteps.Create(
                  queue(), queue(), index(), between(0, 3), plain(), oneIn(4), oneIn(2)));
      add(5, () -> new JoinSteps.Repair(index()));
      add(1, JoinSteps.Cancel::new);
    }
    if (has(Feature.LONG_POLLS)) {
      add(
          1,
          () ->
              new LongPollStep(
                  unsplitQueue(), oneOf(List.of(LongPollStep.Ending.values())), plain(), plain()));
    }
  }

  private void addKindsOfOperators() {
    add(3, () -> define(queue()));
    add(2, () -> new OperatorSteps.Browse(queue(), between(1, 6), selector()));
    if (has(Feature.HOLDS)) {
      add(1, () -> new OperatorSteps.Pause(anyQueue()));
      add(2, () -> new OperatorSteps.Hold(queue(), "", random.nextInt(6) / 4));
      add(3, () -> new OperatorSteps.Hold(queue(), oneOf(keys), random.nextInt(3)));
    }
    if (has(Feature.INTERVENTIONS)) {
      add(3, () -> new OperatorSteps.Cancel(queue(), index(), name()));
      add(3, () -> new OperatorSteps.Intervene(queue(), index(), oneIn(2)));
      add(1, () -> new OperatorSteps.Purge(queue(), oneIn(2), !oneIn(3)));
    }
    if (has(Feature.REDRIVES)) {
      add(3, () -> new OperatorSteps.Redrive(queue(), oneIn(2) ? -1 : index()));
    }
    if (has(Feature.DEAD_LETTER_QUEUE)) {
      add(2, () -> new OperatorSteps.RedriveToOrigins(DEAD_LETTER_QUEUE));
    }
    if (has(Feature.MOVE_TASKS)) {
      add(3, () -> moveBatch(unsplitQueue(), anyQueue()));
    }
  }

  private void add(int weight, Supplier<Step> kind) {
    kinds.addAll(Collections.nCopies(weight, () -> steps.add(kind.get())));
  }

  private Step moveBatch(int source, int target) {
    return new MoveBatch(source, target == source ? -1 : target, between(1, 5));
  }

  private Define define(int part) {
    int queue = isSplit(part) ? 0 : part;
    Set<Define.Rule> rules = EnumSet.noneOf(Define.Rule.class);
    BiConsumer<Define.Rule, Boolean> set =
        (rule, isSet) -> rules.addAll(isSet ? Set.of(rule) : Set.of());
    set.accept(Define.Rule.GROUPS, has(Feature.GROUPS) && !oneIn(6));
    set.accept(Define.Rule.SINGLE_CONSUMER, uses(Feature.SINGLE_CONSUMER, 3));
    set.accept(Define.Rule.BYTE_LIMIT, has(Feature.BYTE_LIMITS) && !oneIn(4));
    set.accept(Define.Rule.SPLIT, isSplit(queue));
    set.accept(Define.Rule.DEAD_ON_CONSUME, has(Feature.DEAD_ON_CONSUME) && !oneIn(4));
    // partitions share the permits of a rate, and models do not
    set.accept(Define.Rule.RATE, uses(Feature.RATES, 3) && !isSplit(queue));
    set.accept(Define.Rule.KEY_RATE, uses(Feature.RATES, 3));
    set.accept(Define.Rule.KEY_TURNS, has(Feature.KEY_TURNS) && !oneIn(4));
    // these draw no number, so that the rare seeds keep their steps
    set.accept(
        Define.Rule.TIME_LIMIT, has(Feature.JOBS) && steps.size() % 2 == 0 && !isSplit(queue));
    set.accept(Define.Rule.KEEPS_EXPIRED, has(Feature.JOBS) && steps.size() % 3 != 1);
    return new Define(
        queue,
        orderings.get(queue),
        between(1, 4),
        oneIn(3) ? between(2, 8) : 25,
        oneIn(4) ? between(1, 4) : 18,
        uses(Feature.RETENTION, 2) ? between(1, 4) : 0,
        queue != DEAD_LETTER_QUEUE && has(Feature.DEAD_LETTER_QUEUE) && !oneIn(4)
            ? DEAD_LETTER_QUEUE
            : -1,
        uses(Feature.KEY_SLOTS, 2) ? between(1, 2) : 0,
        has(Feature.JOBS) ? oneOf(List.of(1, 2, 4, 9)) : 9,
        rules);
  }

  private Receive receive(int queue, String consumer) {
    String selector = selector();
    return new Receive(
        queue,
        between(1, 4),
        oneIn(10) ? 0 : between(1, 3),
        selector,
        consumer,
        selector.isEmpty() && uses(Feature.SEVERAL_OF_A_KEY, 2) ? between(2, 4) : 1,
        selector.isEmpty() && uses(Feature.BACK_AFTER, 2) ? between(1, 2) : 0,
        oneIn(4));
  }

  /** A consumer keeps asking for longer than the active one may be silent. */
  private void standBy() {
    Receive asking = receive(queue(), oneOf(CONSUMERS));
    for (int i = 0; i < 3; i++) {
      steps.addAll(List.of(asking, new ConsumerSteps.Pass(0, 2_000, false)));
      if (oneIn(6)) {
        steps.add(new ConsumerSteps.Heartbeat(asking.queue(), oneOf(CONSUMERS), false));
      }
    }
    steps.addAll(List.of(asking, new ConsumerSteps.Pass(0, (int) Trial.TICK - 6_000, false)));
  }

  private Settle settle() {
    Verb verb = oneIn(4) ? Verb.ACK : oneOf(List.of(Verb.values()));
    int ticks = verb == Verb.EXTEND || has(Feature.DELAYS) ? random.nextInt(3) : 0;
    return new ConsumerSteps.Settle(pick(), verb, ticks, oneIn(3) ? "e" + index() : "", report());
  }

  private Report report() {
    return has(Feature.JOBS) && !oneIn(4) ? new Report(1 + index()) : Report.NONE;
  }

  /** Only calls of the same form share a script, and so keep their order. */
  private Burst burst() {
    boolean areJobs = has(Feature.JOBS) && !oneIn(3);
    List<Draft> alike =
        Stream.generate(() -> unnamed(1, 1, false).getFirst())
            .filter(it -> it.delay() == 0 && it.jobId().isEmpty() != areJobs)
            .limit(between(2, 4))
            .toList();
    return new Burst(
        has(Feature.PARTITIONS) ? DEAD_LETTER_QUEUE : queue(),
        alike,
        between(1, 2),
        new Settle(index(), settle().verb(), 1, "", report()));
  }

  private Step subscribe(int queue) {
    return new ProducerSteps.Subscribe(
        queue, selector(), has(Feature.DROP_OLDEST) && queue != (has(Feature.PARTITIONS) ? 2 : 1));
  }

  private List<Draft> drafts(int min, int max) {
    return Stream.generate(this::draft).limit(between(min, max)).toList();
  }

  private Draft draft() {
    String key = oneIn(4) && !has(Feature.PARTITIONS) ? "" : oneOf(keys);
    String name = name();
    String jobId = has(Feature.JOBS) && !oneIn(4) ? jobId(key) : "";
    return new Draft(
        ++messages,
        uses(Feature.BYTE_LIMITS, 4),
        key,
        !key.isEmpty() && has(Feature.GROUPS) && !oneIn(5),
        has(Feature.SELECTORS) ? oneOf(List.of("red", "red", "blue", "")) : "",
        uses(Feature.PRIORITIES, 3) ? oneOf(List.of(0, 3, 5, 9)) : 4,
        uses(Feature.DELAYS, 6) ? between(1, 3) : 0,
        uses(Feature.TIMES_TO_LIVE, 3) ? between(1, 4) : 0,
        name,
        name.isEmpty() && jobId.isEmpty() && uses(Feature.DEDUPLICATION, 3)
            ? "d" + random.nextInt(3)
            : "",
        jobId,
        hasUniqueJobs && !name.isEmpty() && !jobId.isEmpty() && !oneIn(5)
            ? Optional.of(new Uniqueness(oneIn(2), oneIn(3)))
            : Optional.empty());
  }

  /** Some ids come again. All have the characters that separate the parts of stored texts. */
  private String jobId(String key) {
    String place = has(Feature.PARTITIONS) ? "{" + key + "}" : "";
    return place + (oneIn(4) ? "again;" + random.nextInt(3) : "job:" + messages);
  }

  private Draft plain() {
    return new Draft(
        ++messages,
        false,
        has(Feature.PARTITIONS) ? "" + messages : "",
        false,
        "",
        4,
        0,
        0,
        "",
        "",
        has(Feature.JOBS) ? "{" + messages + "}" : "",
        Optional.empty());
  }

  private List<Draft> unnamed(int min, int max, boolean mayBeLarge) {
    return Stream.generate(this::draft)
        .filter(
            it -> it.name().isEmpty() && it.dedupId().isEmpty() && (mayBeLarge || !it.isLarge()))
        .limit(between(min, max))
        .toList();
  }

  /** In a split queue, the model of the second partition subscribes, and gets all copies. */
  private List<Draft> published(int max) {
    return Stream.generate(() -> unnamed(1, 1, true).getFirst())
        .filter(it -> it.jobId().isEmpty())
        .filter(it -> !has(Feature.PARTITIONS) || it.key().hashCode() % 2 == 1)
        .limit(between(1, max))
        .toList();
  }

  private int subscriber() {
    return Math.max(queue(), has(Feature.PARTITIONS) ? 1 : 0);
  }

  private boolean isSplit(int queue) {
    return has(Feature.PARTITIONS) && queue != DEAD_LETTER_QUEUE;
  }

  private int unsplitQueue() {
    return has(Feature.PARTITIONS) ? DEAD_LETTER_QUEUE : anyQueue();
  }

  private String name() {
    return uses(Feature.NAMES, 3) || (hasUniqueJobs && oneIn(2)) ? "n" + random.nextInt(3) : "";
  }

  private String selector() {
    return uses(Feature.SELECTORS, 3) ? oneOf(SELECTORS) : "";
  }

  /** Most steps go to the first queue, so that much happens to the same messages. */
  private int queue() {
    return oneIn(3) ? anyQueue() : 0;
  }

  private int anyQueue() {
    return random.nextInt(Trial.QUEUES);
  }

  /** Mostly picks a valid receipt. */
  private int pick() {
    return oneIn(8) ? -between(1, 20) : index();
  }

  private List<Integer> picks() {
    return Stream.generate(this::pick).limit(random.nextInt(3)).toList();
  }

  private int index() {
    return random.nextInt(30);
  }

  private boolean has(Feature feature) {
    return features.contains(feature);
  }

  private boolean uses(Feature feature, int oneIn) {
    return has(feature) && oneIn(oneIn);
  }

  private boolean oneIn(int count) {
    return random.nextInt(count) == 0;
  }

  private int between(int min, int max) {
    return random.nextInt(min, max + 1);
  }

  private <T> T oneOf(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
