package selaras.queue.redis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import selaras.async.Futures;
import selaras.memory.MemoryRefusal;
import selaras.memory.PartitionQuota;
import selaras.queue.Consume;
import selaras.queue.Delivery;
import selaras.queue.MessageId;
import selaras.queue.Partition;
import selaras.queue.QueueBusyException;
import selaras.queue.QueueDefinition;
import selaras.queue.paging.PageTexts;
import selaras.queue.policy.DoesNotFitException;
import selaras.queue.policy.PollTokens;
import selaras.queue.policy.PollWithdrawnException;
import selaras.queue.policy.StandbyException;
import selaras.queue.policy.TimeLimit;
import selaras.queue.redis.reply.ConsumeReply;
import selaras.queue.search.Searches;
import selaras.queue.search.Searches.Offer;
import selaras.queue.search.Searches.Offered;
import selaras.queue.search.WaitingMatches;
import selaras.selector.Selector;
import selaras.store.StaleVersionException;
import selaras.store.StoreUnavailableException;
import selaras.store.StoreUnavailableException.Extent;
import selaras.store.redis.RememberedAnswers;
import selaras.store.redis.ScriptCall;
import selaras.temporary.TemporaryName;

/**
 * One consume call, which takes messages from one partition after another. The request id
 * determines the first partition, so that a repeated request visits the partitions in the same
 * order.
 */
final class ConsumeCall {
  /**
   * The maximum number of further scripts with which a call passes messages that have expired or do
   * not match its selector.
   */
  private static final int ROUNDS_MAX = 100;

  private static final String VERB = "consume";

  private static final String SHARE_IS_FILLED =
      "the retries, dead letters and unacknowledged messages of this queue fill its"
          + " Redis memory quota%s, so no new messages come from its pages. Acknowledge"
          + " messages; redrive, move or purge the dead letters; or raise"
          + " queue.memory.percent or maxmemory";

  private static final String TOO_MANY_IDS =
      "the responses that Redis remembers for the request ids of this queue fill"
          + " its memory quota%s. Number the request ids, leave them out, or wait up to"
          + " five minutes";

  private static final String TOO_MANY_RESULTS =
      "this queue's Redis memory quota%s has no room for the results of more jobs."
          + " Lower job_retention_ms or result_max_bytes, or raise queue.memory.percent"
          + " or maxmemory";

  private static final String TOO_MANY_KEYS =
      "the rate limits of this queue's keys fill its Redis memory quota%s. Wait for them to refill,"
          + " shorten key_rate_window_ms, or raise queue.memory.percent or maxmemory";

  /** A call waits for a page for half of its lease, which must be time to ask a second disk. */
  private static final Duration MIN_LEASE_BEFORE_READING = Duration.ofSeconds(10);

  private final PartitionContext context;
  private final PartitionScripts partitions;
  private final String queue;
  private final Consume command;
  private final QueueDefinition definition;
  private final RequestId request;
  private final int first;
  private final Parts parts;

  private final List<Delivery> taken = new ArrayList<>();
  private final AtomicInteger rounds = new AtomicInteger(ROUNDS_MAX);

  /** Why a partition with messages leases no more of them; null if none has said so. */
  private String leaseLimit;

  /** Whether an earlier attempt has got messages, so that this one must not lease others. */
  private boolean isRepeated;

  /** Why a partition delivers no new messages from its pages; null if none has said so. */
  private String filledShare;

  /** The size of the messages that a partition has kept because they did not fit, or 0. */
  private long neededBytes;

  /** The partitions that this call has found unavailable, and why. */
  private final Map<Partition, StoreUnavailableException> skipped = new HashMap<>();

  private boolean isOperator;
  private int preparations;

  /** What all consume calls of a node share. */
  record Parts(int batchBytes, DeadLetterTrigger deadLetters, Searches searches) {}

  ConsumeCall(PartitionContext context, Consume command, RequestId request, Parts parts) {
    this.context = context;
    this.partitions = context.scripts();
    this.queue = context.queue();
    this.command = command;
    this.definition = context.definition();
    this.request = request;
    this.parts = parts;
    this.first = definition.partitionFor(queue, request.id()).index();
  }

  /** Takes messages for a command of an operator, whatever holds back the consumers. */
  CompletableFuture<List<Delivery>> runForOperator() {
    isOperator = true;
    return run();
  }

  CompletableFuture<List<Delivery>> run() {
    return takeRemembered(0)
        .thenCompose(done ->
            taken.isEmpty() && neededBytes == 0
                ? take(0).handle((all, failure) -> result(failure))
                : CompletableFuture.completedFuture(result(null)));
  }

  /**
   * Takes the messages that this request has received before. A partition does not remember an
   * empty answer to a long poll, and may have messages by now. So all partitions are asked for
   * remembered answers before any of them delivers new messages.
   */
  private CompletableFuture<Void> takeRemembered(int place) {
    boolean mayBeThere = command.waits() && request.sent() && definition.partitions() > 1;
    return mayBeThere && neededBytes == 0 && place < definition.partitions()
        ? visit(partition(place), it -> lease(it, call(it, 0)).thenRun(() -> {}))
            .thenCompose(done -> takeRemembered(place + 1))
        : CompletableFuture.completedFuture(null);
  }

  private CompletableFuture<Void> take(int place) {
    return place < definition.partitions() && isRoom()
        ? visit(partition(place), it -> take(it, command.max() - taken.size()))
            .thenCompose(done -> take(place + 1))
        : CompletableFuture.completedFuture(null);
  }

  /**
   * Skips a partition that has been unavailable for seconds, so that the others keep delivering.
   * What an earlier attempt of this request has leased there is redelivered when its lease ends.
   * Without a lease it would be lost, so such a call skips nothing.
   */
  private CompletableFuture<Void> visit(
      Partition partition, Function<Partition, CompletableFuture<Void>> step) {
    if (definition.partitions() == 1 || command.autoAck() || isOperator) {
      return step.apply(partition);
    }
    return skipped.containsKey(partition)
        ? CompletableFuture.completedFuture(null)
        : step.apply(partition).exceptionallyCompose(failure -> skip(partition, failure));
  }

  private CompletableFuture<Void> skip(Partition partition, Throwable failure) {
    if (Futures.causeOf(failure) instanceof StoreUnavailableException e
        && StoreUnavailableException.extentOf(e) == Extent.LASTING_PART
        && !e.mayHaveHappened()) {
      skipped.put(partition, e);
      return CompletableFuture.completedFuture(null);
    }
    return CompletableFuture.failedFuture(failure);
  }

  /**
   * Returns the result of the call, which ends at the first partition that fails, since the others
   * may take as long to fail. If the failure is temporary, messages that were taken before it are
   * returned nevertheless.
   */
  private List<Delivery> result(Throwable failure) {
    if (failure != null && (taken.isEmpty() || !keepsTaken(Futures.causeOf(failure)))) {
      throw new CompletionException(Futures.causeOf(failure));
    }
    if (neededBytes > 0 && (taken.isEmpty() || isRepeated)) { // a repeated response must be whole
      throw new DoesNotFitException(Delivery.chars(taken) + neededBytes);
    } else if (taken.isEmpty() && !skipped.isEmpty()) {
      throw skipped.values().iterator().next(); // the queue may not be empty
    } else if (taken.isEmpty() && leaseLimit != null) {
      throw new QueueBusyException(leaseLimit);
    } else if (taken.isEmpty() && filledShare != null) {
      throw new StoreUnavailableException(filledShare, false, null);
    }
    return taken;
  }

  /** A search that this call shares with another can fail on the version of that one. */
  private static boolean keepsTaken(Throwable failure) {
    return PartitionScripts.isTemporary(failure) || failure instanceof StaleVersionException;
  }

  private Partition partition(int place) {
    return new Partition(queue, (first + place) % definition.partitions());
  }

  private boolean isRoom() {
    return taken.size() < command.max()
        && Delivery.chars(taken) < parts.batchBytes
        && neededBytes == 0;
  }

  /** Is positive if the call has a reservation, since the script takes 0 for none. */
  private long bytesLeft() {
    return command.dispatch().reservedBytes() == 0
        ? 0
        : Math.max(1, command.dispatch().reservedBytes() - Delivery.chars(taken));
  }

  /** Takes at most {@code max} messages from one partition. */
  private CompletableFuture<Void> take(Partition partition, int max) {
    if (isRepeated) {
      return lease(partition, call(partition, 0)).thenRun(() -> {});
    }
    if (command.selector().isPresent()) {
      return takeMatches(partition, max, command.selector().get());
    }
    return lease(partition, call(partition, max))
        .thenCompose(result ->
            result.isDone() || rounds.decrementAndGet() < 0
                ? CompletableFuture.completedFuture(null)
                : take(partition, max));
  }

  /** Takes matches. If the search has not ended, a waiting consumer is woken to go on with it. */
  private CompletableFuture<Void> takeMatches(Partition partition, int max, Selector selector) {
    var source = new ReadyMessages(partitions, partition, definition);
    return parts
        .searches
        .take(
            partition,
            new Searches.Call(
                selector,
                max,
                rounds,
                source,
                found ->
                    waitingMatches(source, max, found)
                        .thenCompose(waiting -> offer(partition, max, found, waiting))))
        .thenCompose(isComplete ->
            isComplete || !command.waits() || !taken.isEmpty()
                ? CompletableFuture.completedFuture(null)
                : partitions.run(partition, QueueScripts.WAKE.call()).thenRun(() -> {}));
  }

  private CompletableFuture<WaitingMatches> waitingMatches(
      ReadyMessages source, int max, Offer found) {
    return found.hasWaiting() && definition.ordersOnlyGroups()
        ? source
            .waiting(groups(source.partition()))
            .thenApply(all -> WaitingMatches.among(all, command.selector().orElseThrow(), max))
        : CompletableFuture.completedFuture(WaitingMatches.NONE);
  }

  /** Offers matches. Without any, only a request id needs a script, for its remembered answer. */
  private CompletableFuture<Offered> offer(
      Partition partition, int max, Offer found, WaitingMatches waiting) {
    return found.names().isEmpty() && waiting.matches().isEmpty() && !request.sent()
        ? CompletableFuture.completedFuture(new Offered(0, true))
        : lease(
            partition,
            call(partition, max)
                .with("selection", found.epoch() + "," + String.join(",", found.names()))
                .with("waiting_matches", WaitingMatches.sequences(waiting.matches()))
                .with("unmatched_leaders", WaitingMatches.sequences(waiting.unmatchedLeaders())));
  }

  private CompletableFuture<Offered> lease(Partition partition, ScriptCall call) {
    Consume.Caller caller = command.caller();
    String mark =
        caller.consumer().map(it -> it.name().mark()).orElse(caller.watcher()) + caller.mark();
    Optional<PollTokens> poll = caller.pollId().map(id -> new PollTokens(id, caller.owner(), mark));
    String first =
        poll.map(PollTokens::first).orElseGet(() -> caller.owner().mark(mark + RequestId.random()));
    int number = command.dispatch().number();
    ScriptCall marked =
        number == 0 || poll.isEmpty()
            ? call.data("tokens", List.of(first))
            : call.data("tokens", List.of(poll.get().later(number))).data("polls", List.of(first));
    return ask(partition, marked.with("has_polls", poll.isPresent()), atHand(partition));
  }

  /**
   * @param max zero for only those messages that the partition remembers for this request
   */
  private ScriptCall call(Partition partition, int max) {
    int maxOnReturn = definition.maxDeliveriesOnReturn();
    PartitionQuota quota = context.quotaOf(partition);
    var named =
        QueueScripts.timed(QueueScripts.CONSUME.call(), definition)
            .keepingBytes()
            .handlingTextsOf(definition.messageBytes())
            .with("lease_ms", command.autoAck() ? 0 : leaseTime().toMillis())
            .with("max", max)
            .with("bytes_max", parts.batchBytes)
            .withIf(bytesLeft() > 0, "bytes_reserved", bytesLeft())
            .with("max_on_return", maxOnReturn)
            .withIf(command.order().perKey() > 1, "per_key", command.order().perKey())
            .withIf(command.order().backAfter() > 0, "back_after", command.order().backAfter())
            .with("groups", definition.ordersOnlyGroups() ? groups(partition) : "")
            .with("answer_ms", request.rememberFor())
            .with("has_request_id", request.sent())
            .with("is_long_poll", command.waits())
            .with("reads_first", readsFirst());
    if (quota.transientBytes() > 0 && max > 0 && request.sent() && request.numbered().isEmpty()) {
      named = named.with("remembered_max", quota.transientBytes());
    }
    if (isOperator) {
      return named.with("is_operator", true).with("in_flight_max", Integer.MAX_VALUE);
    }
    return context
        .forDelivery(quota, named)
        .with("consumer", consumer())
        .with("turns", turns())
        .with("is_admitted", command.dispatch().isAdmitted())
        .withIf(sharesTimeLimit(), "taken_before", taken.size())
        .with("may_batch", mayBatch(max));
  }

  private Duration leaseTime() {
    Duration asked = command.visibility().orElse(definition.visibility());
    return timeLimit().cap(asked, sharesTimeLimit() ? command.max() : 1);
  }

  /**
   * The first lease of a stream is not shortened, since its messages may wait in the connection.
   */
  private TimeLimit timeLimit() {
    return isOperator || !command.caller().watcher().isEmpty()
        ? TimeLimit.NONE
        : definition.policy().timeLimit();
  }

  /**
   * Returns whether the consumer may work through its messages one by one, so that they need one
   * time limit each. A named consumer, like those of the clients, returns what it cannot start.
   */
  private boolean sharesTimeLimit() {
    return timeLimit().isSet() && command.max() > 1 && command.caller().consumer().isEmpty();
  }

  private boolean readsFirst() {
    return command.autoAck() || leaseTime().compareTo(MIN_LEASE_BEFORE_READING) < 0;
  }

  private List<PageTexts> atHand(Partition partition) {
    return readsFirst()
        ? partitions.paged().texts().lastDelivered(partition).stream().toList()
        : List.of();
  }

  /**
   * Returns whether the messages may be leased as a batch. The answer to a plain request id has to
   * keep the messages.
   */
  private boolean mayBatch(int max) {
    return max > 0
        && !sharesTimeLimit()
        && !command.autoAck()
        && command.selector().isEmpty()
        && command.caller().watcher().isEmpty()
        && !definition.policy().hasSingleConsumer()
        && (!request.sent() || request.numbered().isPresent());
  }

  /** Tells consumers and programs apart only if need be, since equal calls share a script. */
  private String consumer() {
    boolean needsOwnId = definition.policy().hasSingleConsumer() || command.holdsGroups();
    return command
        .caller()
        .consumer()
        .filter(any -> needsOwnId || !command.dispatch().isAdmitted())
        .map(it -> needsOwnId ? it.name().mark() : it.name().programMark())
        .orElse("");
  }

  private String turns() {
    boolean keepsOneOrder =
        command.caller().consumer().isPresent()
            && command.selector().isEmpty()
            && !command.autoAck()
            && definition.partitions() == 1
            && !TemporaryName.QUEUE.matches(queue);
    return definition.policy().hasSingleConsumer() ? "single" : keepsOneOrder ? "shared" : "";
  }

  private String groups(Partition partition) {
    return command
        .caller()
        .consumer()
        .filter(it -> it.followsGroups() && !command.autoAck())
        .map(it ->
            it.behind().stream()
                .filter(id -> id.partition() == partition.index())
                .map(MessageId::sequence)
                .collect(Collectors.joining(",", ",", "")))
        .orElse("one");
  }

  /**
   * @param held texts of pages, of which the script is told
   */
  private CompletableFuture<Offered> ask(
      Partition partition, ScriptCall call, List<PageTexts> held) {
    return partitions
        .runOnce(
            partition, VERB, request, held.isEmpty() ? call : PagedReplies.withHeld(call, held))
        .thenCompose(reply -> {
          var answer = new ConsumeReply((List<?>) reply);
          CompletableFuture<Offered> result = readOrAskAgain(partition, call, answer, held);
          return answer.hasMadeDeadLetters()
              ? parts.deadLetters.move(partition, definition).thenCompose(moved -> result)
              : result;
        });
  }

  private CompletableFuture<Offered> readOrAskAgain(
      Partition partition, ScriptCall call, ConsumeReply answer, List<PageTexts> held) {
    String outcome = answer.outcome();
    if (outcome.equals("later")) {
      return ask(partition, call, held);
    }
    return partitions
        .paged()
        .prepare(partition, outcome)
        .map(prepared -> prepared.thenCompose(texts -> askAfterPreparing(partition, call, texts)))
        .orElseGet(() -> read(partition, answer, held));
  }

  private CompletableFuture<Offered> askAfterPreparing(
      Partition partition, ScriptCall call, List<PageTexts> held) {
    if (++preparations > ROUNDS_MAX) {
      throw new QueueBusyException("other calls take the messages as fast as their pages are read");
    }
    return ask(partition, call, held);
  }

  private CompletableFuture<Offered> read(
      Partition partition, ConsumeReply answer, List<PageTexts> held) {
    String outcome = answer.outcome();
    RememberedAnswers.checkNotSuperseded(outcome);
    if (outcome.equals("withdrawn")) {
      throw new PollWithdrawnException();
    }
    boolean isUnconfirmed = outcome.equals("unconfirmed");
    if ((isUnconfirmed || outcome.equals("standby")) && command.caller().consumer().isPresent()) {
      throw new StandbyException(isUnconfirmed);
    }
    if (outcome.equals("too many ids")) {
      throw new StoreUnavailableException(namingMaster(TOO_MANY_IDS, partition), false, null);
    }
    isRepeated |= outcome.equals("repeated");
    if (answer.neededBytes() > 0) {
      neededBytes = answer.neededBytes();
    } else if (outcome.equals("too many in flight")) {
      leaseLimit =
          "at most " + definition.inFlightMax() + " messages of a partition may be in flight";
    } else if (outcome.equals("too many results")) {
      leaseLimit = namingMaster(TOO_MANY_RESULTS, partition);
    } else if (outcome.equals("too many keys")) {
      leaseLimit = namingMaster(TOO_MANY_KEYS, partition);
    } else if (outcome.equals("no memory")) {
      filledShare = namingMaster(SHARE_IS_FILLED, partition);
    }
    var offered = new Offered(answer.usedOffers(), !outcome.equals("call again"));
    if (!answer.hasMessages()) {
      return CompletableFuture.completedFuture(offered);
    }
    Map<String, String> checkpoints = answer.checkpoints();
    return DeliveredTexts.of(
            partitions,
            partition,
            new PackedMessage.Columns(answer.messageColumns()),
            held,
            leaseTime().dividedBy(2))
        .thenApply(read -> {
          for (Delivery it : read.deliveries()) {
            String checkpoint = checkpoints.getOrDefault(it.receipt().messageId().sequence(), "");
            taken.add(it.limitedBy(timeLimit()).withCheckpoint(checkpoint));
          }
          if (read.isWhole() && definition.partitions() == 1) {
            taken.add(taken.removeLast().endingCall(outcome.equals("emptied"), answer.position()));
          }
          return offered;
        });
  }

  private String namingMaster(String refusal, Partition partition) {
    return refusal.replace(
        "%s", MemoryRefusal.where(context.quotaOf(partition).allowances().master()));
  }
}
