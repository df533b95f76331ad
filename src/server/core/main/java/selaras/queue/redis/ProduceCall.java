package selaras.queue.redis;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import selaras.queue.JobIds;
import selaras.queue.MessageTerms.Uniqueness;
import selaras.queue.NewMessage;
import selaras.queue.Partition;
import selaras.queue.Produce;
import selaras.queue.ProduceOutcome;
import selaras.queue.ProduceOutcome.AlreadyRefused;
import selaras.queue.ProduceOutcome.JobRefused;
import selaras.queue.ProduceOutcome.TooLarge;
import selaras.queue.QueueDefinition;
import selaras.queue.move.DeadLetterHistory;
import selaras.queue.policy.ByteLimits;
import selaras.store.RequestSupersededException;
import selaras.store.redis.Fences;
import selaras.store.redis.LuaScript;
import selaras.store.redis.RememberedAnswers;
import selaras.store.redis.ScriptCall;

/** One produce call, which stores the messages for each partition with one script. */
final class ProduceCall {
  /** A size below the limits that queues have in practice, even if their definition changes. */
  private static final int SURELY_ACCEPTED_BYTES = 1 << 10;

  static final String VERB = "produce";
  private static final Limits NO_LIMITS = new Limits(Integer.MAX_VALUE, false, false);

  /**
   * @param isOnlyIfUsed whether a partition that has no data counts as full
   */
  private record Limits(int depthMax, boolean limitsBytes, boolean isOnlyIfUsed) {}

  private final PartitionContext context;
  private final String queue;
  private final Produce command;
  private final QueueDefinition definition;
  private final RequestId request;
  private final Fences fences;
  private final PartitionScripts partitions;
  private final RedisUsages usages;
  private final ProduceOutcome[] outcomes;

  ProduceCall(
      PartitionContext context,
      Produce command,
      RequestId request,
      Fences fences,
      RedisUsages usages) {
    this.context = context;
    this.usages = usages;
    this.queue = context.queue();
    this.command = command;
    this.definition = context.definition();
    this.request = request;
    this.fences = fences;
    this.partitions = context.scripts();
    this.outcomes = new ProduceOutcome[command.messages().size()];
  }

  /**
   * Stores the messages, and returns the outcome of each, in order.
   *
   * @param depthMax the maximum number of messages in a partition
   */
  CompletableFuture<List<ProduceOutcome>> run(int depthMax) {
    return run(new Limits(depthMax, true, false));
  }

  /** Does the same, however full the partitions are. */
  CompletableFuture<List<ProduceOutcome>> runWithoutLimits() {
    return run(NO_LIMITS);
  }

  /** Does the same, but a partition that is new or has been removed counts as full. */
  CompletableFuture<List<ProduceOutcome>> runIfUsed() {
    return run(new Limits(definition.depthMax(), true, true));
  }

  private CompletableFuture<List<ProduceOutcome>> run(Limits limits) {
    return PartitionScripts.inTurn(
            byPartition(limits.equals(NO_LIMITS)),
            (partition, indexes) ->
                Chunks.inTurn(
                    indexes,
                    i -> Chunks.chars(message(i)),
                    those -> send(partition, those, limits)))
        .thenApply(done -> List.of(outcomes));
  }

  /** Returns why the messages would be refused now, or empty if there is room for all of them. */
  CompletableFuture<Optional<ProduceOutcome>> refusal() {
    return PartitionScripts.inTurn(
            byPartition(false),
            (partition, indexes) ->
                partitions
                    .run(partition, roomCall(partition))
                    .thenCompose(room ->
                        indexes.size() > (Long) room
                            ? noRoomFor(partition, indexes.size())
                                .thenAccept(full -> outcomes[indexes.getFirst()] = full)
                            : CompletableFuture.completedFuture(null)))
        .thenApply(done -> Stream.of(outcomes).filter(Objects::nonNull).findFirst());
  }

  private CompletableFuture<ProduceOutcome> noRoomFor(Partition partition, int together) {
    return usages.explain(partition, definition, together);
  }

  /** Has a partition check the version of the definition, and stores nothing. */
  CompletableFuture<ProduceCall> verified() {
    var first = new Partition(queue, 0);
    return partitions.run(first, roomCall(first)).thenApply(room -> this);
  }

  private ScriptCall roomCall(Partition partition) {
    return limited(partition, QueueScripts.ROOM, new Limits(definition.depthMax(), true, false));
  }

  private ScriptCall limited(Partition partition, LuaScript script, Limits limits) {
    ByteLimits bytes = limits.limitsBytes() ? context.byteLimits(partition) : ByteLimits.NONE;
    return context
        .forMessages(script.call(), limits.depthMax(), bytes)
        .with("only_if_used", limits.isOnlyIfUsed());
  }

  /**
   * The scripts for the messages of one partition, which a {@link DirectCommit} runs.
   *
   * @param indexes those of the messages in the command
   * @param room returns for how many messages the partition has room
   * @param full finds the refusal if that is too few
   * @param store stores the messages in any case
   */
  record Step(
      Partition partition,
      List<Integer> indexes,
      ScriptCall room,
      Supplier<CompletableFuture<ProduceOutcome>> full,
      ScriptCall store) {}

  /**
   * Returns the scripts of this call without running them, or none if a message is too large. The
   * command must have no fence.
   */
  List<Step> steps() {
    List<Step> steps = new ArrayList<>();

    byPartition(false)
        .forEach((partition, indexes) -> {
          ScriptCall store = call(partition, indexes, NO_LIMITS, indexes.size());
          steps.add(
              new Step(
                  partition,
                  indexes,
                  context.versioned(roomCall(partition)),
                  () -> noRoomFor(partition, indexes.size()),
                  store));
        });
    return Stream.of(outcomes).allMatch(Objects::isNull) ? steps : List.of();
  }

  /**
   * Returns for each partition the indexes of its messages in the command, without refused ones.
   *
   * @param isPromised whether they were checked before, when the queue may have been another one
   */
  private Map<Partition, List<Integer>> byPartition(boolean isPromised) {
    Map<Partition, List<Integer>> parts = new LinkedHashMap<>();
    for (int i = 0; i < outcomes.length; i++) {
      NewMessage message = command.messages().get(i);
      if (message.equals(NewMessage.REFUSED)) {
        outcomes[i] = new AlreadyRefused();
      } else if (isTooLarge(message, definition)) {
        outcomes[i] = new TooLarge(message.bytes(), definition.messageBytes());
      } else if (!isPromised && isMisplaced(message, definition)) {
        outcomes[i] = JobRefused.MISPLACED;
      } else {
        Partition partition = definition.partitionFor(queue, message.routingKey(request.id()));
        parts.computeIfAbsent(partition, any -> new ArrayList<>()).add(i);
      }
    }
    return parts;
  }

  /** Returns whether a definition lets all messages of a command go to Redis. */
  static boolean accepts(QueueDefinition definition, Produce command) {
    for (NewMessage message : command.messages()) {
      if (isTooLarge(message, definition) || isMisplaced(message, definition)) {
        return false;
      }
    }
    return true;
  }

  private static boolean isTooLarge(NewMessage message, QueueDefinition definition) {
    return !message.fits(definition.messageBytes()) && message.origin().isEmpty();
  }

  private static boolean isMisplaced(NewMessage message, QueueDefinition definition) {
    return definition.partitions() > 1
        && message.terms().jobId().filter(id -> !JobIds.isPlacedWith(message, id)).isPresent();
  }

  private CompletableFuture<Void> send(Partition partition, List<Integer> indexes, Limits limits) {
    boolean isWhole = hasOneAnswer(indexes);
    return run(partition, indexes, limits, isWhole)
        .thenCompose(answers ->
            isWhole && answers.length < indexes.size() // an earlier attempt had an answer for each
                ? run(partition, indexes, limits, false)
                : CompletableFuture.completedFuture(answers))
        .thenCompose(answers -> {
          read(partition, indexes, answers);
          return explainRefusals(partition, indexes, limits);
        });
  }

  /** Puts the limit that was reached into the refusals, unless the call has only asked. */
  private CompletableFuture<Void> explainRefusals(
      Partition partition, List<Integer> indexes, Limits limits) {
    boolean isRefused = false;
    for (int i : indexes) {
      isRefused |= outcomes[i] instanceof ProduceOutcome.QueueFull;
    }
    boolean hasOnlyAsked =
        limits.depthMax() == 0
            || (limits.isOnlyIfUsed()
                && outcomes[indexes.getFirst()] instanceof ProduceOutcome.QueueFull);
    if (!isRefused || hasOnlyAsked) {
      return CompletableFuture.completedFuture(null);
    }
    return noRoomFor(partition, 1)
        .thenAccept(full ->
            indexes.stream()
                .filter(i -> outcomes[i] instanceof ProduceOutcome.QueueFull)
                .forEach(i -> outcomes[i] = full));
  }

  private CompletableFuture<String[]> run(
      Partition partition, List<Integer> indexes, Limits limits, boolean isWhole) {
    ScriptCall call =
        call(partition, indexes, limits, isWhole ? indexes.size() : 1)
            .with("answer_ms", request.rememberFor());
    Function<IntFunction<String>, ScriptCall> remembered =
        keys ->
            call.key(
                "ANSWERS", isWhole ? List.of(keys.apply(0)) : answerKeys(partition, indexes, keys));
    return fences
        .run(
            command.fence(),
            guard ->
                partitions.runOnce(
                    partition,
                    VERB,
                    request,
                    remembered.andThen(guard).andThen(CompletableFuture::completedFuture)))
        .thenCompose(reply ->
            partitions
                .paged()
                .resolveDuplicates(
                    ((String) reply).split(","),
                    i -> message(indexes.get(i)).terms().jobId().orElse("")));
  }

  /**
   * Returns whether one answer is remembered for all messages. A client may repeat a call with
   * other messages in the place of refused ones, unless the call is in a series. The key is that of
   * the first message, which therefore must be accepted in every attempt that stores any.
   */
  private boolean hasOneAnswer(List<Integer> indexes) {
    return !request.sent()
        || (indexes.getFirst() == 0
            && !mayBeRefusedAlone(message(0))
            && command.fence().isEmpty()
            && !anyHas(indexes, it -> !it.delay().isZero() || it.dedupId().isPresent())
            && request.numbered().isPresent());
  }

  /** Returns whether a lower limit of the size could refuse this message, and accept another. */
  private boolean mayBeRefusedAlone(NewMessage message) {
    if (outcomes.length == 1) {
      return false;
    }
    int bytes = message.bytes();
    return bytes > SURELY_ACCEPTED_BYTES
        && command.messages().stream().anyMatch(other -> other.fits(bytes - 1));
  }

  /** Builds the call of {@code produce.lua}, without the keys of its answers and the fence. */
  private ScriptCall call(Partition partition, List<Integer> indexes, Limits limits, int span) {
    ScriptCall call =
        limited(partition, QueueScripts.PRODUCE, limits)
            .with("each", indexes.size())
            .with("span", span)
            .with("sender", usages.chargedSender(queue, command.owner()))
            .data("randoms", indexes, i -> PackedMessage.random(message(i)))
            .data("extras", indexes, i -> PackedMessage.extras(message(i)))
            .data("contents", indexes, i -> PackedMessage.content(message(i)))
            .combinable();
    if (anyHas(indexes, it -> it.origin().isPresent() && !DeadLetterHistory.isMovedLetter(it))) {
      call = call.with("is_redrive", true);
    }
    if (anyHas(indexes, it -> it.terms().jobId().isPresent())) {
      call = withUniqueness(withJobs(call), indexes);
      if (anyHas(indexes, NewMessage::isRerun)) {
        call = call.data("heads", indexes, i -> headOf(message(i)));
      }
    }
    boolean hasDedupIds = anyHas(indexes, it -> it.dedupId().isPresent());
    if (hasDedupIds && definition.dedupWindow().toMillis() > 0) {
      List<String> keys = indexes.stream().map(i -> dedupKey(partition, message(i))).toList();
      call = call.key("DEDUPS", keys).with("dedup_ms", definition.dedupWindow());
    }
    return hasDedupIds
            || anyHas(indexes, it -> !it.delay().isZero()) // so that more calls are alike
        ? call.data("delays", indexes, i -> message(i).delay().toMillis())
        : call;
  }

  /** Adds the arguments of {@code job/submit.lua}. */
  private ScriptCall withJobs(ScriptCall call) {
    ScriptCall jobs =
        call.with("has_jobs", true)
            .with("owner", command.owner().fingerprint())
            .with("awaited_at", command.waitingNode());
    return command.join().map(link -> PartitionCalls.linked(jobs, link)).orElse(jobs);
  }

  /** Adds the arguments of {@code job/unique.lua}, if a message needs them. */
  private ScriptCall withUniqueness(ScriptCall call, List<Integer> indexes) {
    if (!anyHas(indexes, it -> it.terms().uniqueness().isPresent())) {
      return call;
    }
    var rules = indexes.stream().map(i -> message(i).terms().uniqueness()).toList();
    return call.data("unique_until", rules, it -> it.map(Uniqueness::until).orElse(""))
        .data(
            "keeps_records", rules, it -> it.filter(Uniqueness::keepsRecord).isEmpty() ? "" : "1");
  }

  private static String headOf(NewMessage message) {
    return message.isRerun() ? "=" + message.origin().orElseThrow().jobHead() : "";
  }

  private boolean anyHas(List<Integer> indexes, Predicate<NewMessage> feature) {
    for (int i : indexes) {
      if (feature.test(message(i))) {
        return true;
      }
    }
    return false;
  }

  private NewMessage message(int index) {
    return command.messages().get(index);
  }

  private List<String> answerKeys(
      Partition partition, List<Integer> indexes, IntFunction<String> ofRequest) {
    return indexes.stream()
        .map(i ->
            message(i)
                .origin()
                .map(from -> PartitionKeys.answer(partition, VERB, RequestId.ofMove(from)))
                .orElseGet(() -> ofRequest.apply(i)))
        .toList();
  }

  private static String dedupKey(Partition partition, NewMessage message) {
    return message.dedupId().isPresent()
        ? PartitionKeys.dedup(partition, message)
        : PartitionKeys.none(partition);
  }

  private void read(Partition partition, List<Integer> indexes, String[] answers) {
    if (answers.length != indexes.size()) {
      throw new RequestSupersededException(); // or its id was used for another batch before
    }
    for (int i = 0; i < answers.length; i++) {
      RememberedAnswers.checkNotSuperseded(answers[i]);
      outcomes[indexes.get(i)] = outcome(partition, answers[i].split(" "));
    }
  }

  private ProduceOutcome outcome(Partition partition, String[] words) {
    return switch (words[0]) {
      case "foreign", "overused", "late" -> PartitionCalls.refusalOfPart(words[0]);
      case "duplicate" -> new ProduceOutcome.Duplicate(partition.index() + "-" + words[1]);
      case "joined" ->
          new ProduceOutcome.Duplicate(
              partition.index() + "-" + words[1],
              Optional.of(PackedMessage.nameOf(words[2].replace("%2C", ",").replace("%20", " "))));
      case "full" -> new ProduceOutcome.QueueFull(definition.depthMax());
      case "stale" ->
          new ProduceOutcome.StaleFence(command.fence().orElseThrow(), Long.parseLong(words[1]));
      default -> new ProduceOutcome.Produced(partition.index() + "-" + words[0]);
    };
  }
}
