package selaras.queue.redis;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import selaras.access.Owner;
import selaras.async.Futures;
import selaras.queue.Consume;
import selaras.queue.DefineOutcome;
import selaras.queue.Delivery;
import selaras.queue.HiddenQueue;
import selaras.queue.LeaseCommand;
import selaras.queue.LeaseOutcome;
import selaras.queue.MessageCountLimit;
import selaras.queue.NewMessage;
import selaras.queue.Partition;
import selaras.queue.Produce;
import selaras.queue.ProduceOutcome;
import selaras.queue.ProduceOutcome.AlreadyRefused;
import selaras.queue.ProduceOutcome.NoSuchQueue;
import selaras.queue.ProduceOutcome.QueueFull;
import selaras.queue.QueueDefinition;
import selaras.queue.QueueLimits;
import selaras.queue.QueueMaintenance;
import selaras.queue.WorkQueue;
import selaras.queue.definition.redis.VersionCheck;
import selaras.queue.limit.QueueAdmission;
import selaras.queue.limit.QueueMemory;
import selaras.queue.policy.ConsumerHeartbeats;
import selaras.queue.policy.ConsumerName;
import selaras.queue.search.Searches;
import selaras.queue.transaction.TransactedMessage;
import selaras.store.redis.Fences;
import selaras.store.redis.RedisStore;
import selaras.temporary.TemporaryName;

/**
 * The message queue on Redis. Each call selects its partition, runs a script there and parses the
 * reply. The scripts contain all rules.
 *
 * <p>Thread-safe. Each call is retried after a temporary failure, under the request id of the
 * client or an id generated for the call, so that it takes effect only once.
 */
public final class RedisWorkQueue implements WorkQueue, QueueMaintenance, ConsumerHeartbeats {
  /** The outcome of a promised message whose temporary queue has ended. */
  private static final ProduceOutcome DROPPED = new ProduceOutcome.Produced("0-0-0000000000000000");

  private final RedisQueueCatalog catalog;
  private final PartitionScripts partitions;
  private final QueueLimits limits;
  private final ConsumeCall.Parts consuming;
  private final Fences fences;
  private final MessageCountLimit messageLimit;
  private final QueueAdmission admission;
  private final SettleCalls settling;
  private final HeldMessages held;
  private final DeadLetterTrigger deadLetters = new DeadLetterTrigger();
  private volatile Consumer<Partition> noticeListener = partition -> {};

  public RedisWorkQueue(
      RedisQueueCatalog catalog,
      PartitionScripts partitions,
      QueueLimits limits,
      Fences fences,
      MessageCountLimit messageLimit) {
    this.messageLimit = messageLimit;
    this.catalog = catalog;
    this.partitions = partitions;
    this.limits = limits;
    Searches searches = new Searches(partitions::execute, System::nanoTime);
    this.consuming = new ConsumeCall.Parts(limits.batchBytes(), deadLetters, searches);
    this.fences = fences;
    this.admission = new QueueAdmission(catalog.memory());
    this.settling = new SettleCalls(catalog, partitions, limits, deadLetters);
    this.held = new HeldMessages(catalog, partitions, limits);
  }

  /**
   * Sets who learns that a sweep has found work for joins in a partition. It must return quickly.
   */
  public void onNotices(Consumer<Partition> listener) {
    noticeListener = listener;
  }

  RedisStore store() {
    return catalog.store();
  }

  DeadLetterTrigger deadLetters() {
    return deadLetters;
  }

  RedisStore redis() {
    return catalog.store();
  }

  QueueAdmission admission() {
    return admission;
  }

  PartitionScripts partitionScripts() {
    return partitions;
  }

  /** Returns the messages that transactions acknowledge. */
  HeldMessages held() {
    return held;
  }

  @Override
  public CompletableFuture<List<ProduceOutcome>> produce(String queue, Produce command) {
    return produceUnlessInReserve(queue, command, RequestId.of(command.requestId(), limits));
  }

  /** Produces messages, if the memory policy admits them. */
  CompletableFuture<List<ProduceOutcome>> produceUnlessInReserve(
      String queue, Produce command, RequestId request) {
    boolean needsDefinition =
        catalog.store().isPartitioned()
            && !HiddenQueue.isOne(queue)
            && !TemporaryName.QUEUE.matches(queue)
            && catalog.lastKnown(queue).isEmpty();
    return needsDefinition
        ? catalog.lookUp(queue).thenCompose(known -> produceIfAdmitted(queue, command, request))
        : produceIfAdmitted(queue, command, request);
  }

  private CompletableFuture<List<ProduceOutcome>> produceIfAdmitted(
      String queue, Produce command, RequestId request) {
    return admission.send(
        queue,
        command.owner(),
        bytesByMaster(queue, command.messages(), request),
        () -> produce(queue, command, request),
        () -> ask(queue, command, request));
  }

  private Map<String, Long> bytesByMaster(
      String queue, List<NewMessage> messages, RequestId request) {
    if (!catalog.store().isPartitioned()) {
      return Map.of("", messages.stream().mapToLong(Chunks::chars).sum());
    }
    QueueMemory memory = catalog.memoryOf(queue);
    return messages.stream()
        .collect(
            Collectors.groupingBy(
                it -> memory.masterFor(it.routingKey(request.id())),
                Collectors.summingLong(Chunks::chars)));
  }

  /** Counts a message at each master of its queue, since it is routed only at the commit. */
  Map<String, Long> bytesByMaster(List<TransactedMessage> messages) {
    Map<String, Long> bytes = new HashMap<>();
    for (var ofQueue :
        messages.stream().collect(Collectors.groupingBy(TransactedMessage::queue)).entrySet()) {
      long size = Chunks.chars(ofQueue.getValue());
      Set.copyOf(catalog.memoryOf(ofQueue.getKey()).placement())
          .forEach(it -> bytes.merge(it, size, Long::sum));
    }
    return bytes;
  }

  /** A message that the request has stored before keeps its outcome. */
  private CompletableFuture<List<ProduceOutcome>> refuseNew(
      String queue, Produce command, RequestId request, ProduceOutcome refusal) {
    return ask(queue, command, request)
        .thenApply(all -> all.stream().map(it -> it instanceof QueueFull ? refusal : it).toList());
  }

  /**
   * Produces messages under the given request id instead of that of the command. It also says how
   * long the answers are remembered.
   */
  CompletableFuture<List<ProduceOutcome>> produce(
      String queue, Produce command, RequestId request) {
    if (command.messages().stream().allMatch(NewMessage.REFUSED::equals)) {
      return completedFuture(all(command, new AlreadyRefused()));
    }
    Optional<ProduceOutcome> refusal = overMessageLimit(queue, command.owner());
    if (refusal.isPresent()) {
      return refuseNew(queue, command, request, refusal.get());
    }
    if (TemporaryName.QUEUE.matches(queue) && command.fence().isEmpty()) {
      return storeInTemporary(queue, command, request);
    }
    return command.fence().isEmpty() || HiddenQueue.isOne(queue)
        ? store(queue, command, request)
        : storeUnlessStale(queue, command, request);
  }

  /**
   * The end of a temporary queue removes its data. So while it has some, a reply needs no round
   * trip to ask whether the queue still exists.
   */
  private CompletableFuture<List<ProduceOutcome>> storeInTemporary(
      String queue, Produce command, RequestId request) {
    return catalog
        .cached(queue)
        .map(it -> call(context(queue, it, VersionCheck.NONE), command, request).runIfUsed())
        .orElseGet(() -> completedFuture(List.of()))
        .thenCompose(all ->
            all.stream().anyMatch(ProduceOutcome.Produced.class::isInstance)
                ? completedFuture(all)
                : store(queue, command, request));
  }

  /** Checks the fence before the queue is created, so that a refused message does not create it. */
  private CompletableFuture<List<ProduceOutcome>> storeUnlessStale(
      String queue, Produce command, RequestId request) {
    return catalog
        .lookUp(queue)
        .thenCompose(known ->
            known.isPresent()
                ? completedFuture(List.<ProduceOutcome>of())
                : ask(queue, command, request))
        .thenCompose(asked ->
            asked.isEmpty() || asked.stream().anyMatch(QueueFull.class::isInstance)
                ? store(queue, command, request)
                : completedFuture(asked));
  }

  /**
   * Returns the outcomes of messages that this request has stored before, and whether the fence is
   * stale. The other messages are refused by a limit of zero messages.
   */
  private CompletableFuture<List<ProduceOutcome>> ask(
      String queue, Produce command, RequestId request) {
    return catalog.withQueue(
        queue, it -> ProduceCall.accepts(it, command), it -> call(it, command, request).run(0));
  }

  /**
   * Returns why a queue has no room for more messages, or empty if it has. Creates the queue if it
   * does not exist, so that later calls cannot meet the maximum number of queues.
   */
  CompletableFuture<Optional<ProduceOutcome>> refusal(
      String queue, Produce command, RequestId request) {
    Optional<ProduceOutcome> refusal = overMessageLimit(queue, command.owner());
    return refusal.isPresent()
        ? completedFuture(refusal)
        : withQueue(
            queue,
            command,
            refused -> Optional.of(refused).filter(it -> !isDropped(queue, it)),
            it -> call(it, command, request).refusal());
  }

  /**
   * Returns the scripts that would store the messages, or none if the queue refuses them whatever
   * its depth. Creates the queue if it does not exist.
   *
   * @param verifies whether to spend a round trip on checking the cached definition first
   */
  CompletableFuture<List<ProduceCall.Step>> steps(
      String queue, Produce command, RequestId request, boolean verifies) {
    return withQueue(
        queue,
        command,
        refusal -> List.of(),
        it ->
            verifies
                ? call(it, command, request).verified().thenApply(ProduceCall::steps)
                : completedFuture(call(it, command, request).steps()));
  }

  /** Returns why all queues, or all of a principal, refuse messages now. */
  Optional<ProduceOutcome> overMessageLimit(String queue, Owner producer) {
    return messageLimit.refusal(queue, catalog.chargedSender(queue, producer));
  }

  /**
   * Produces messages that have been promised to their callers, even if the queue is full by now.
   */
  CompletableFuture<List<ProduceOutcome>> producePromised(
      String queue, Produce command, RequestId request) {
    return withQueue(
            queue,
            command,
            refusal -> all(command, refusal),
            it ->
                call(it.using(it.definition().withoutLimits()), command, request)
                    .runWithoutLimits())
        .thenApply(all -> all.stream().map(it -> isDropped(queue, it) ? DROPPED : it).toList());
  }

  /** Returns whether this is a temporary queue that has ended. */
  CompletableFuture<Boolean> hasEnded(String queue) {
    return catalog.temporaries().hasEnded(queue);
  }

  /** A transaction does not fail because the receiver of a reply has gone. */
  private static boolean isDropped(String queue, ProduceOutcome outcome) {
    return outcome instanceof NoSuchQueue && TemporaryName.QUEUE.matches(queue);
  }

  private CompletableFuture<List<ProduceOutcome>> store(
      String queue, Produce command, RequestId request) {
    return withQueue(
        queue,
        command,
        refusal -> all(command, refusal),
        it -> call(it, command, request).run(it.definition().depthMax()));
  }

  /** Makes a call in the context of the queue, which is created if the command says so. */
  private <T> CompletableFuture<T> withQueue(
      String queue,
      Produce command,
      Function<ProduceOutcome, T> refused,
      Function<PartitionContext, CompletableFuture<T>> call) {
    return catalog.checked(
        queue,
        version ->
            withDefinition(queue, command, refused, it -> call.apply(context(queue, it, version))));
  }

  private PartitionContext context(String queue, QueueDefinition definition, VersionCheck version) {
    return new PartitionContext(queue, Optional.of(definition), version, catalog);
  }

  private <T> CompletableFuture<T> withDefinition(
      String queue,
      Produce command,
      Function<ProduceOutcome, T> refused,
      Function<QueueDefinition, CompletableFuture<T>> call) {
    if (HiddenQueue.isOne(queue)) {
      return call.apply(limits.defaults());
    }
    Predicate<QueueDefinition> accepts = it -> ProduceCall.accepts(it, command);
    boolean isTemporary = TemporaryName.QUEUE.matches(queue);
    if (isTemporary || !command.createsQueue()) {
      return (isTemporary ? catalog.read(queue) : catalog.lookUp(queue, accepts))
          .thenCompose(known ->
              known
                  .filter(it -> command.basis().map(it::equals).orElse(true))
                  .map(call)
                  .orElseGet(() -> completedFuture(refused.apply(new NoSuchQueue()))));
    }
    return catalog
        .register(command.owner(), queue, accepts)
        .thenCompose(outcome ->
            switch (outcome) {
              case DefineOutcome.Defined it -> call.apply(it.definition());
              case DefineOutcome.DifferentPartitioning it -> call.apply(it.existing());
              case DefineOutcome.OverLimit it ->
                  completedFuture(refused.apply(new ProduceOutcome.OverLimit(it.limit())));
            });
  }

  private ProduceCall call(PartitionContext context, Produce command, RequestId request) {
    return new ProduceCall(context, command, request, fences, catalog.usages());
  }

  private static List<ProduceOutcome> all(Produce command, ProduceOutcome outcome) {
    return Collections.nCopies(command.messages().size(), outcome);
  }

  @Override
  public CompletableFuture<List<Delivery>> consume(String queue, Consume command) {
    return catalog.withQueue(queue, it -> consumeFrom(it, command));
  }

  /**
   * Leases messages that an operator moves, and blocks. An operator is no consumer: no pause, hold,
   * rate, limit of leases or active consumer applies, and no permit is used up.
   */
  List<Delivery> leaseForOperator(String queue, Consume command) {
    RequestId request = RequestId.of(Optional.empty(), limits);
    return catalog.withQueueBlocking(
        queue,
        it ->
            it.exists()
                ? Futures.await(new ConsumeCall(it, command, request, consuming).runForOperator())
                : List.of());
  }

  private CompletableFuture<List<Delivery>> consumeFrom(PartitionContext context, Consume command) {
    if (!context.exists() && command.requestId().isEmpty()) {
      return completedFuture(List.of());
    }
    // an empty answer is remembered too if the client sent a request id
    RequestId request = RequestId.of(command.requestId(), limits);
    return new ConsumeCall(context, command, request, consuming).run();
  }

  @Override
  public CompletableFuture<LeaseOutcome> settle(String queue, LeaseCommand command) {
    return doneIfEnded(queue, settling.all(queue, List.of(command), command.requestId()))
        .thenApply(List::getFirst);
  }

  @Override
  public CompletableFuture<List<LeaseOutcome>> settleAll(
      String queue, List<LeaseCommand> commands) {
    return doneIfEnded(queue, settling.all(queue, commands, commands.getFirst().requestId()));
  }

  /**
   * Accepts all receipts of a temporary queue that has ended. Nobody else can get its messages, and
   * a consumer of JMS may be closed before it acknowledges.
   */
  private CompletableFuture<List<LeaseOutcome>> doneIfEnded(
      String queue, CompletableFuture<List<LeaseOutcome>> settled) {
    return settled.thenCompose(all ->
        all.contains(LeaseOutcome.NOT_LATEST)
            ? hasEnded(queue)
                .thenApply(
                    ended -> ended ? Collections.nCopies(all.size(), LeaseOutcome.DONE) : all)
            : settled);
  }

  @Override
  public CompletableFuture<Integer> withdraw(String queue, Consume.Withdrawal command) {
    // the poll is closed even if the queue does not exist yet
    return catalog.withQueue(
        queue,
        it ->
            new WithdrawCall(queue, command, it.scripts())
                .run(Math.max(1, it.partitions().size())));
  }

  @Override
  public CompletableFuture<List<LeaseOutcome>> ackAll(
      String queue,
      List<String> receipts,
      Map<String, String> results,
      Optional<String> requestId) {
    return doneIfEnded(queue, settling.acks(queue, receipts, results, requestId));
  }

  @Override
  public CompletableFuture<Void> heartbeat(String queue, ConsumerName consumer) {
    var call = QueueScripts.HEARTBEAT.call().with("consumer", consumer.mark());
    return partitions.run(new Partition(queue, 0), call).thenRun(() -> {});
  }

  @Override
  public CompletableFuture<Void> closed(
      String queue, Owner owner, ConsumerName consumer, Optional<String> pollId) {
    var call =
        QueueScripts.HEARTBEAT.call().with("consumer", consumer.mark()).with("has_closed", true);
    // first, so that the poll cannot make it the active consumer again
    CompletableFuture<?> withdrawn =
        pollId
            .map(id -> new Consume.Withdrawal(id, List.of(), owner, Optional.of(consumer)))
            .map(it -> withdraw(queue, it))
            .orElseGet(() -> completedFuture(0));
    return withdrawn
        .thenCompose(done -> partitions.run(new Partition(queue, 0), call))
        .thenRun(() -> {});
  }

  @Override
  public CompletableFuture<Set<String>> emptyAmong(Collection<String> queues) {
    // a single active consumer keeps its turn by polling, and the others are not in the catalog
    Predicate<String> needsPolls =
        it -> hasSingleConsumer(it) || TemporaryName.isAny(it) || HiddenQueue.isOne(it);
    return new SweepCalls(catalog, noticeListener)
        .emptyAmong(queues.stream().filter(needsPolls.negate()).toList());
  }

  @Override
  public boolean isKnownAsPartitioned(String queue) {
    return catalog.lastKnown(queue).filter(it -> it.partitions() > 1).isPresent();
  }

  @Override
  public boolean hasSingleConsumer(String queue) {
    return catalog.lastKnown(queue).filter(it -> it.policy().hasSingleConsumer()).isPresent();
  }

  @Override
  public List<Partition> partitions() {
    return catalog.allPartitions();
  }

  @Override
  public boolean finishDeletions(Predicate<Partition> mine) {
    return catalog.finishDeletions(mine);
  }

  @Override
  public List<Partition> active(List<Partition> all) {
    return new SweepCalls(catalog, noticeListener).active(all);
  }

  @Override
  public int sweep(Partition partition) {
    return new SweepCalls(catalog, noticeListener).sweep(partition);
  }

  @Override
  public List<Partition> skim(List<Partition> all) {
    return new SweepCalls(catalog, noticeListener).skim(all);
  }
}
