package selaras.join.redis;

import static selaras.queue.redis.PartitionCalls.storedName;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import selaras.async.Futures;
import selaras.job.Job;
import selaras.job.JobName;
import selaras.job.redis.RedisJobs;
import selaras.job.redis.StoredJobs;
import selaras.join.JoinCaller;
import selaras.join.JoinOutcome;
import selaras.join.Joins;
import selaras.join.NewJoin;
import selaras.join.NewPart;
import selaras.join.OpenJoins;
import selaras.join.PartsPage;
import selaras.queue.BlockingCallLimit;
import selaras.queue.DefineOutcome;
import selaras.queue.JobIds;
import selaras.queue.MessageId;
import selaras.queue.NewMessage;
import selaras.queue.Partition;
import selaras.queue.ProduceOutcome;
import selaras.queue.ProduceOutcome.JobRefused;
import selaras.queue.QueueBusyException;
import selaras.queue.QueueCatalog;
import selaras.queue.QueueDefinition;
import selaras.queue.redis.PartitionCalls;
import selaras.queue.redis.PartitionContext;
import selaras.queue.redis.RedisWorkQueue;
import selaras.store.Polling;
import selaras.store.outage.Gaps;
import selaras.store.redis.LuaScript;
import selaras.store.redis.ScriptCall;

/** The joins on Redis. Thread-safe. */
public final class RedisJoins implements Joins {
  /** A part has a third of this to be sent after its entry; the rest allows for other clocks. */
  public static final Duration USUAL_QUIET = Duration.ofMinutes(1);

  private static final LuaScript CREATE = LuaScript.load("join/create");
  private static final LuaScript SEAL = LuaScript.load("join/seal").alsoWhenFull();
  private static final LuaScript LIST = LuaScript.load("join/list").alsoWhenFull().expendable();
  private static final LuaScript LIST_PARTS =
      LuaScript.load("join/list-parts").alsoWhenFull().expendable();

  private final BlockingCallLimit changes = new BlockingCallLimit(128, "changing joins");
  private final QueueCatalog catalog;
  private final RedisWorkQueue work;
  private final PartitionCalls calls;
  private final RedisJobs jobs;
  private final Duration quiet;

  /**
   * @param quiet how long a sealed join stands still before parts without a job are given up
   */
  public RedisJoins(
      QueueCatalog catalog,
      RedisWorkQueue work,
      PartitionCalls calls,
      RedisJobs jobs,
      Duration quiet) {
    this.catalog = catalog;
    this.work = work;
    this.calls = calls;
    this.jobs = jobs;
    this.quiet = quiet;
  }

  @Override
  public JoinOutcome create(NewJoin join, JoinCaller caller) {
    return changes.run(() ->
        calls.withQueueBlocking(
            join.name().queue(),
            cached -> join.message().flatMap(it -> refusal(it, join.name(), cached)).isEmpty(),
            it -> it.exists() ? create(join, caller, it) : createWithQueue(join, caller, it)));
  }

  private JoinOutcome createWithQueue(NewJoin join, JoinCaller caller, PartitionContext context) {
    return switch (calls.create(caller.owner(), context.queue())) {
      case DefineOutcome.Defined it -> create(join, caller, context.using(it.definition()));
      case DefineOutcome.DifferentPartitioning it ->
          create(join, caller, context.using(it.existing()));
      case DefineOutcome.OverLimit it ->
          new JoinOutcome.QueueRefuses(new ProduceOutcome.OverLimit(it.limit()));
    };
  }

  private JoinOutcome create(NewJoin join, JoinCaller caller, PartitionContext context) {
    QueueDefinition definition = context.definition();
    Optional<ProduceOutcome> refusal =
        join.message()
            .flatMap(message -> refusal(message, join.name(), definition))
            .or(() ->
                calls.admit(
                    homeOf(join.name(), definition),
                    caller.owner(),
                    join.message().map(NewMessage::bytes).orElse(0)));
    if (refusal.isPresent()) {
      return new JoinOutcome.QueueRefuses(refusal.get());
    }
    Partition home = homeOf(join.name(), definition);
    ScriptCall call = context.forStoring(home, creating(join, caller));
    return switch ((String) context.runOnce(home, Optional.empty(), call)) {
      case "created" -> new JoinOutcome.Created(false);
      case "duplicate" -> new JoinOutcome.Created(true);
      case "foreign" -> new JoinOutcome.QueueRefuses(JobRefused.FOREIGN);
      case "no join" -> JoinOutcome.Refused.ID_IS_TAKEN;
      case "archived" ->
          Futures.await(jobs.read(join.name(), false))
              .map(twin -> outcomeBeside(twin, caller))
              .orElseThrow(
                  () -> new QueueBusyException("the earlier job with this id is just expiring"));
      case "job exists" -> JoinOutcome.Refused.ID_OF_MESSAGE_IS_TAKEN;
      default -> new JoinOutcome.QueueRefuses(calls.explainFull(home));
    };
  }

  /** Returns what {@code create.lua} does if the job with the same id is still in Redis. */
  private static JoinOutcome outcomeBeside(Job twin, JoinCaller caller) {
    if (twin.join().isEmpty()) {
      return JoinOutcome.Refused.ID_IS_TAKEN;
    }
    return caller.readsAllOf().test(twin.name().queue())
            || twin.sender().equals(caller.owner().fingerprint())
        ? new JoinOutcome.Created(true)
        : new JoinOutcome.QueueRefuses(JobRefused.FOREIGN);
  }

  private static Optional<ProduceOutcome> refusal(
      NewMessage message, JobName join, QueueDefinition definition) {
    if (!message.fits(definition.messageBytes())) {
      return Optional.of(new ProduceOutcome.TooLarge(message.bytes(), definition.messageBytes()));
    }
    return definition.partitions() == 1 || JobIds.isPlacedWith(message, join.id())
        ? Optional.empty()
        : Optional.of(JobRefused.MISPLACED);
  }

  private ScriptCall creating(NewJoin join, JoinCaller caller) {
    ScriptCall call =
        CREATE
            .call()
            .data("id", storedName(join.name().id()))
            .with("owner", caller.owner().fingerprint())
            .with("may_read", caller.readsAllOf().test(join.name().queue()))
            .with("deadline_ms", join.deadline().toMillis())
            .with("fail_fast", join.failsFast())
            .with("only_on_success", join.sendsOnlyOnSuccess())
            .with("quiet_ms", quiet.toMillis());
    return join.message()
        .map(it -> PartitionCalls.withMessage(call, it).with("delay_ms", it.delay().toMillis()))
        .orElse(call);
  }

  private static Partition homeOf(JobName join, QueueDefinition definition) {
    return definition.partitionFor(join.queue(), JobIds.routingKey(join.id()));
  }

  @Override
  public JoinOutcome add(JobName join, List<NewPart> parts, JoinCaller caller) {
    var queues = new AddPartsCall.Queues(catalog, work, calls);
    return changes.run(() ->
        calls.withQueueBlocking(
            join.queue(),
            it ->
                it.exists()
                    ? new AddPartsCall(queues, it, parts, caller)
                        .run(homeOf(join, it.definition()), join.id())
                    : JoinOutcome.Refused.NO_SUCH_JOIN));
  }

  @Override
  public Optional<Job> seal(JobName join) {
    ScriptCall call = SEAL.call().data("id", storedName(join.id()));
    return Futures.await(jobs.run(join, (it, home) -> it.forStoring(home, call)))
        .filter(it -> it.join().isPresent());
  }

  @Override
  public Optional<PartsPage> parts(JobName join, PartsPage.Which which, long after, int max) {
    ScriptCall call =
        LIST_PARTS
            .call()
            .data("id", storedName(join.id()))
            .with("which", which.name().toLowerCase(Locale.ROOT))
            .with("after", after)
            .with("max", max)
            .with("bytes_max", PartsReader.MAX_BYTES);
    return Futures.await(
            jobs.find(
                join,
                (context, home) -> context.begin(home, call).thenApply(it -> Found.in(home, it))))
        .flatMap(it ->
            new PartsReader(calls, it.home, storedName(join.id()))
                .complete(it.reply, which, after, max));
  }

  @Override
  public void keepFor(JobName join, MessageId lastStep) {
    calls.keepJoin(new Partition(join.queue(), lastStep.partition()), join.id(), lastStep);
  }

  /** A reply of the partition that has a join. */
  private record Found(Partition home, List<?> reply) {
    static Optional<Found> in(Partition home, Object reply) {
      return Optional.of(new Found(home, (List<?>) reply)).filter(it -> !it.reply.isEmpty());
    }
  }

  @Override
  public List<OpenJoins> open(Predicate<String> ofQueue, int max, Gaps gaps) {
    ScriptCall call = LIST.call().with("max", max);
    List<Partition> all =
        Polling.get(work::partitions).stream().filter(it -> ofQueue.test(it.queue())).toList();
    return gaps.readAll(
            all,
            Partition::queue,
            it ->
                Polling.get(() -> calls.begin(it, call))
                    .thenApply(reply -> open(it, (List<?>) reply)))
        .filter(it -> it.count() > 0)
        .toList();
  }

  private static OpenJoins open(Partition partition, List<?> reply) {
    return new OpenJoins(
        partition.queue(),
        (Long) reply.get(0),
        StoredJobs.parseAll(partition, reply.get(2)),
        (Long) reply.get(1));
  }
}
