package selaras.queue.limit;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import selaras.memory.Allowances;
import selaras.memory.ByteText;
import selaras.memory.MemoryPolicy;
import selaras.queue.HiddenQueue;
import selaras.queue.MessageCountLimit;
import selaras.queue.Partition;
import selaras.queue.QueueDefinition;
import selaras.queue.policy.Fullness;
import selaras.queue.policy.Limit;
import selaras.store.outage.Gaps;

/** Finds the limit that each queue reaches first. Thread-safe; a call blocks unless it says so. */
public final class Backlogs {
  private final Usages usages;
  private final MemoryPolicy memory;
  private final MessageCountLimit messageCount;
  private final Supplier<List<String>> topics;

  /**
   * @param topics returns the names of all topics but the temporary ones
   */
  public Backlogs(
      Usages usages,
      MemoryPolicy memory,
      MessageCountLimit messageCount,
      Supplier<List<String>> topics) {
    this.usages = usages;
    this.memory = memory;
    this.messageCount = messageCount;
    this.topics = topics;
  }

  /**
   * All queues and topics at one time.
   *
   * @param ofCluster the limits that they reach together, with the growth of all of them
   */
  public record Survey(List<Fullness> ofCluster, List<Backlog> backlogs) {
    /** Returns this survey with only some of its queues. */
    public Survey of(Predicate<String> queues) {
      return new Survey(
          ofCluster, backlogs.stream().filter(it -> queues.test(it.queue())).toList());
    }
  }

  public Backlog ofQueue(String queue) {
    return backlog(usages.read(usages.partitionsOf(queue)));
  }

  public Backlog ofTopic(String topic) {
    return backlog(usages.read(List.of(HiddenQueue.partitionOf(topic))));
  }

  public Survey survey() {
    return survey(Gaps.REFUSED);
  }

  public Survey survey(Gaps gaps) {
    Stream<Partition> ofTopics = topics.get().stream().map(HiddenQueue::partitionOf);
    return survey(Stream.concat(usages.partitions().stream(), ofTopics).toList(), gaps);
  }

  /** Returns a survey that counts only these partitions. It has the queues by their names. */
  public Survey survey(List<Partition> partitions, Gaps gaps) {
    List<PartitionUsage> all = usages.read(partitions, gaps);
    var byQueue =
        all.stream()
            .collect(
                Collectors.groupingBy(
                    it -> it.partition().queue(), TreeMap::new, Collectors.toList()));
    return new Survey(
        growing(ofCluster(), all), byQueue.values().stream().map(this::backlog).toList());
  }

  /** Returns the limits that all queues reach together, without their growth. Does not block. */
  public List<Fullness> ofCluster() {
    return sharedLimits(memory.masters()).stream().map(this::withCause).toList();
  }

  private List<Fullness> sharedLimits(List<Allowances> masters) {
    return Stream.concat(MemoryFullness.of(masters).stream(), messageCount.fullness().stream())
        .toList();
  }

  /** Adds the advice that fits whatever has filled Redis. */
  private Fullness withCause(Fullness it) {
    Optional<String> advice = Optional.empty();
    if (it.limit().kind() == Limit.Kind.MEMORY) {
      advice = memory.censusOf(it.limit().master()).advice();
    } else if (it.limit().kind() == Limit.Kind.MEMORY_SHARE) {
      advice = memory.adviceOnQuota(it.limit().master());
    }
    return new Fullness(it.limit().advising(advice), it.used(), it.growth());
  }

  /** Returns the warning that an empty queue with this definition has. Does not block. */
  public Optional<String> warningAbout(QueueDefinition definition) {
    return warning(List.of(usages.ofEmpty(definition)));
  }

  private String masterOf(PartitionUsage part) {
    return usages.masterOf(part.partition());
  }

  private List<Fullness> growing(List<Fullness> shared, List<PartitionUsage> parts) {
    return shared.stream().map(it -> growing(it, parts)).toList();
  }

  private Fullness growing(Fullness shared, List<PartitionUsage> parts) {
    String master = shared.limit().master();
    List<PartitionUsage> by =
        parts.stream().filter(it -> master.isEmpty() || masterOf(it).equals(master)).toList();
    double messages = by.stream().mapToDouble(PartitionUsage::messagesPerSecond).sum();
    double bytes = by.stream().mapToDouble(it -> it.memory().bytesPerSecond()).sum();
    return shared.growingBy(messages, bytes);
  }

  private Backlog backlog(List<PartitionUsage> parts) {
    String queue = parts.getFirst().partition().queue();
    PartitionUsage.Limits limits = parts.getFirst().limits();
    long bytes = parts.stream().mapToLong(PartitionUsage::bytes).sum();
    ExpectedSize size = ExpectedSize.in(parts, ExpectedSize.USUAL_BYTES);

    Comparator<Fullness> nearness = byNearness(size, limits.partitions());
    List<Fullness> ofSender = messageCount.fullnessOfSender(queue).stream().toList();
    Fullness own =
        Stream.concat(
                parts.stream().flatMap(it -> it.fullness().stream()),
                growing(ofSender, parts).stream())
            .min(nearness)
            .orElseThrow();
    List<Allowances> masters =
        parts.stream().map(this::masterOf).distinct().map(memory::on).toList();
    Fullness first =
        Stream.concat(Stream.of(own), growing(sharedLimits(masters), parts).stream())
            .min(nearness)
            .orElseThrow();
    boolean dropsOldest =
        own.limit().kind() != Limit.Kind.PRINCIPAL_MESSAGES
            && parts.stream().anyMatch(PartitionUsage::dropsOldest)
            && parts.stream().allMatch(it -> it.dropsOldest() || it.messages() == 0);
    long inRedis = memory.census().bytesOf(HiddenQueue.accountOf(queue));
    return new Backlog(
        queue, bytes, inRedis, withCause(first), withCause(own), warning(parts), dropsOldest);
  }

  /**
   * Orders limits by how many more messages the whole queue takes before them, if these spread
   * evenly over its partitions. The rate decides only between equals: it changes from moment to
   * moment, and a partition that stands just below its limit matters more than one that grows.
   */
  private static Comparator<Fullness> byNearness(ExpectedSize size, int partitions) {
    return Comparator.comparingDouble(
            (Fullness it) -> size.room(it) * (it.limit().isPerPartition() ? partitions : 1))
        .thenComparing(it -> it.fullIn().orElse(Duration.ofSeconds(Long.MAX_VALUE)));
  }

  /**
   * Warns of a limit that somebody has chosen, and that promises more than the queue gets. Whoever
   * has set both limits means the lower one to hold.
   */
  private Optional<String> warning(List<PartitionUsage> parts) {
    PartitionUsage.Limits limits = parts.getFirst().limits();
    Optional<Limit> own = limits.size().filter(it -> it.kind() == Limit.Kind.BYTES);
    if (own.isPresent()) {
      long wanted = inAll(own.get(), limits);
      boolean isPaged = parts.getFirst().memory().orderBytes().isPresent();
      return limits
          .disk()
          .or(() -> memoryLimit().filter(any -> !isPaged))
          .filter(it -> inAll(it, limits) < wanted)
          .map(it -> warning(own.get(), ByteText.of(wanted), "more than", it));
    }
    long wanted = inAll(limits.depth(), limits);
    ExpectedSize size = ExpectedSize.in(parts, ExpectedSize.SMALLEST_BYTES);
    ToLongFunction<Limit> fitting = it -> (long) Math.ceil(inAll(it, limits) / size.countedBy(it));
    return Stream.concat(limits.disk().stream(), limits.size().or(this::memoryLimit).stream())
        .min(Comparator.comparingLong(fitting))
        .filter(it -> limits.isDepthChosen() && fitting.applyAsLong(it) < wanted)
        .map(it -> {
          String but = "but at most " + Limit.messagesText(fitting.applyAsLong(it)) + " fit into";
          return warning(limits.depth(), Limit.messagesText(wanted), but, it);
        });
  }

  private Optional<Limit> memoryLimit() {
    return MemoryFullness.limit(memory.overview());
  }

  private static long inAll(Limit limit, PartitionUsage.Limits limits) {
    return limit.value() * (limit.isPerPartition() ? limits.partitions() : 1);
  }

  private static String warning(Limit chosen, String amount, String relation, Limit real) {
    String remedy = real.howToRaise();
    return "%s allows %s, %s %s. %c%s."
        .formatted(
            chosen.kind().setting(),
            amount,
            relation,
            real.text(),
            Character.toUpperCase(remedy.charAt(0)),
            remedy.substring(1));
  }
}
