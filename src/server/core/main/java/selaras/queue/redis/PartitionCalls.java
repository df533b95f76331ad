package selaras.queue.redis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import selaras.access.Owner;
import selaras.async.Futures;
import selaras.memory.MemoryPolicy;
import selaras.memory.PartitionQuota;
import selaras.queue.DefineOutcome;
import selaras.queue.HiddenQueue;
import selaras.queue.MessageId;
import selaras.queue.NewMessage;
import selaras.queue.Partition;
import selaras.queue.Produce;
import selaras.queue.ProduceOutcome;
import selaras.queue.ProduceOutcome.JobRefused;
import selaras.queue.QueueBusyException;
import selaras.queue.QueueDefinition;
import selaras.queue.QueueLimits;
import selaras.queue.move.redis.JobHead;
import selaras.queue.paging.ArchivePage;
import selaras.store.StoreUnavailableException;
import selaras.store.redis.RememberedAnswers;
import selaras.store.redis.ScriptCall;

/**
 * What other packages need in order to work on the partitions of queues: their keys, request ids
 * and remembered answers. Thread-safe; a call blocks unless it returns a future.
 */
public final class PartitionCalls {
  private final RedisQueueCatalog catalog;
  private final RedisWorkQueue work;
  private final PartitionScripts partitions;
  private final QueueLimits limits;

  public PartitionCalls(RedisQueueCatalog catalog, RedisWorkQueue work, QueueLimits limits) {
    this.catalog = catalog;
    this.work = work;
    this.partitions = work.partitionScripts();
    this.limits = limits;
  }

  /** Creates a queue with the default settings, unless it exists. Bypasses the cache. */
  public DefineOutcome create(Owner creator, String queue) {
    return Futures.await(catalog.register(creator, queue, cached -> false));
  }

  public MemoryPolicy memory() {
    return catalog.memory();
  }

  /** Returns the master of a partition, as the memory policy names it. */
  public String masterOf(Partition partition) {
    return catalog.masterOf(partition);
  }

  public PartitionQuota quotaOf(Partition partition, QueueDefinition definition) {
    return catalog.memoryOf(partition.queue(), definition).quotaOf(partition);
  }

  /** Runs an idempotent script with the keys of a partition. */
  public Object run(Partition partition, ScriptCall call) {
    return partitions.runAndWait(partition, call);
  }

  /** Does the same without blocking. */
  public CompletableFuture<Object> begin(Partition partition, ScriptCall call) {
    return partitions.run(partition, call);
  }

  /** See {@link RedisQueueCatalog#withQueue}. */
  public <T> CompletableFuture<T> withQueue(
      String queue, Function<PartitionContext, CompletableFuture<T>> call) {
    return catalog.withQueue(queue, call);
  }

  /** Does the same for a call that blocks. */
  public <T> T withQueueBlocking(String queue, Function<PartitionContext, T> call) {
    return catalog.withQueueBlocking(queue, call);
  }

  /**
   * @param accepts whether a cached definition lets the call go to Redis; if not, it is reread
   */
  public <T> T withQueueBlocking(
      String queue, Predicate<QueueDefinition> accepts, Function<PartitionContext, T> call) {
    return catalog.withQueueBlocking(queue, accepts, call);
  }

  /** Runs an idempotent script that may store something, with the current limits of its queue. */
  public Object runLimited(Partition partition, ScriptCall call) {
    return withQueueBlocking(
        partition.queue(), it -> it.run(partition, it.forStoring(partition, call)));
  }

  /**
   * Returns why Redis takes no further bytes for a partition now, whatever that holds. If it does
   * take them, they count as sent.
   */
  public Optional<ProduceOutcome> admit(Partition partition, Owner sender, long bytes) {
    return work.admission().records(masterOf(partition), partition.queue(), sender, bytes);
  }

  /** Returns the refusal by a partition that has no room. */
  public ProduceOutcome explainFull(Partition partition) {
    QueueDefinition definition = catalog.definition(partition.queue()).orElse(limits.defaults());
    return Futures.await(catalog.usages().explain(partition, definition, 0));
  }

  /** Adds the texts of a message that a script keeps, in order to store it later. */
  public static ScriptCall withMessage(ScriptCall call, NewMessage message) {
    return call.data("random", PackedMessage.random(message))
        .data("extras", PackedMessage.extras(message))
        .data("content", PackedMessage.content(message));
  }

  /** Adds the arguments with which {@code job/jobs.lua} makes jobs the parts of a join. */
  public static ScriptCall linked(ScriptCall call, Produce.JoinLink link) {
    return call.with("may_read", link.mayReadAll())
        .data("link", link.text())
        .data("link_until", link.untilMillis());
  }

  /** Reads a page of job history, given its name in the reply of a script. */
  public CompletableFuture<ArchivePage> archivePage(String name) {
    return ArchivePage.read(partitions.paged().texts(), name);
  }

  /** Returns the head of each of the jobs with these ids. */
  public List<JobHead> jobHeads(Partition partition, List<String> ids) {
    List<String> stored = ids.stream().map(PartitionCalls::storedName).toList();
    return stored.stream().map(partitions.jobHeads(partition, stored)::get).toList();
  }

  /** See {@link RedriveCall#some}. */
  public List<String> rerunDeadLetters(String queue, List<MessageId> letters, String link) {
    return withQueueBlocking(
        queue,
        it ->
            new RedriveCall(
                    it.scripts(), queue, it.definition(), RequestId.ofNode(), limits, catalog)
                .some(letters, link));
  }

  /** Keeps the parts of a join whose last step has this id and is about to move. */
  public void keepJoin(Partition partition, String joinId, MessageId step) {
    run(
        partition,
        QueueScripts.NOTE_MOVED
            .call()
            .data("ids", List.of(storedName(joinId)))
            .data("seqs", List.of(step.sequence())));
  }

  /** See {@link ArchivePage#readJobs}. */
  public CompletableFuture<ArchivePage> archivedJobs(String name, List<String> states) {
    return ArchivePage.readJobs(partitions.paged().texts(), name, states);
  }

  /** Returns the refusal of a part, given the word of a script. */
  public static JobRefused refusalOfPart(String word) {
    return switch (word) {
      case "unknown" -> JobRefused.UNKNOWN;
      case "foreign" -> JobRefused.FOREIGN;
      case "overused" -> JobRefused.TOO_MANY_JOINS;
      default -> throw new StoreUnavailableException("the parts were not sent in time", true, null);
    };
  }

  /** Makes a call that changes something in each of the partitions, and returns the replies. */
  public static List<Object> inAll(List<Partition> all, Function<Partition, Object> call) {
    List<Object> replies = new ArrayList<>();
    inTurn(all, () -> !replies.isEmpty(), partition -> replies.add(call.apply(partition)));
    return replies;
  }

  /**
   * Makes the calls of one command to several partitions, one after the other.
   *
   * @param isBegun whether something has been changed, which a later failure then says
   */
  public static void inTurn(
      List<Partition> all, BooleanSupplier isBegun, Consumer<Partition> call) {
    try {
      all.forEach(call);
    } catch (QueueBusyException | StoreUnavailableException e) {
      throw isBegun.getAsBoolean() ? new StoreUnavailableException(e.getMessage(), true, e) : e;
    }
  }

  /** Runs a script that remembers its answer under its name. */
  public Object runOnce(Partition partition, Optional<String> requestId, ScriptCall call) {
    return partitions.commandOnce(
        partition, call.script().name(), RequestId.of(requestId, limits), call);
  }

  /** Makes a call that {@link Described#call} has begun. */
  public Described describe(Partition partition, ScriptCall call) {
    return Described.read(partitions, partition, call);
  }

  /** Returns the name of a message as the scripts know it. */
  public static String storedName(String name) {
    return PackedMessage.storedName(name);
  }

  /** Returns the name or the id that {@link #storedName} was given. */
  public static String nameOf(String stored) {
    return PackedMessage.nameOf(stored);
  }

  /** Produces messages, and remembers the answer to their request id for the given time. */
  public CompletableFuture<List<ProduceOutcome>> produce(
      String queue, Produce command, Duration memory) {
    String id = RequestId.of(command.requestId(), limits).id();
    return work.produceUnlessInReserve(queue, command, new RequestId(id, true, memory));
  }

  /** Limits the time for which a queue remembers the latest produce call of a series. */
  public void forgetSeries(String queue, String anyIdOfSeries, Duration after) {
    RequestId request = RequestId.of(Optional.of(anyIdOfSeries), limits);
    List<Partition> all =
        HiddenQueue.isOne(queue)
            ? List.of(new Partition(queue, 0))
            : catalog.definition(queue).orElse(limits.defaults()).partitionsOf(queue);
    for (Partition partition : all) {
      String reference = partitions.answerKey(partition, ProduceCall.VERB, request, 0);
      List<String> key = List.of(RememberedAnswers.keyOfSeries(reference));
      partitions.runAndWait(partition, QueueScripts.forget(key, after));
    }
  }
}
