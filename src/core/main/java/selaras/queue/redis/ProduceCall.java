package selaras.queue.redis;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import selaras.queue.HiddenQueue;
import selaras.queue.NewMessage;
import selaras.queue.Ordering;
import selaras.queue.Partition;
import selaras.queue.Produce;
import selaras.queue.ProduceOutcome;
import selaras.queue.ProduceOutcome.AlreadyRefused;
import selaras.queue.ProduceOutcome.TooLarge;
import selaras.queue.QueueDefinition;
import selaras.store.RequestSupersededException;
import selaras.store.redis.Fences;
import selaras.store.redis.LuaScript;
import selaras.store.redis.RememberedAnswers;
import selaras.store.redis.ScriptCall;
import selaras.store.redis.lua.NamedArguments;

/** One produce call, which stores the messages for each partition with one script. */
final class ProduceCall {
  /** A size below the limits that queues have in practice, even if their definition changes. */
  private static final int SURELY_ACCEPTED_BYTES = 1 << 10;

  static final String VERB = "produce";
  private static final Limits NO_LIMITS = new Limits(Integer.MAX_VALUE, 0, false);

  /**
   * @param bytesMax 0 for no limit
   * @param isOnlyIfUsed whether a partition that has no data counts as full
   */
  private record Limits(int depthMax, long bytesMax, boolean isOnlyIfUsed) {}

  private final String queue;
  private final Produce command;
  private final QueueDefinition definition;
  private final RequestId request;
  private final Fences fences;
  private final PartitionScripts partitions;
  private final ProduceOutcome[] outcomes;

  /** The limit of a partition in bytes, or 0. */
  private final long bytesMax;

  ProduceCall(
      String queue,
      Produce command,
      QueueDefinition definition,
      RequestId request,
      Fences fences,
      PartitionScripts partitions,
      long bytesMax) {
    this.bytesMax = bytesMax;
    this.queue = queue;
    this.command = command;
    this.definition = definition;
    this.request = request;
    this.fences = fences;
    this.partitions = partitions;
    this.outcomes = new ProduceOutcome[command.messages().size()];
  }

  /**
   * Stores the messages, and returns the outcome of each, in order.
   *
   * @param depthMax the maximum number of messages in a partition
   */
  CompletableFuture<List<ProduceOutcome>> run(int depthMax) {
    return run(new Limits(depthMax, bytesMax, false));
  }

  /** Does the same, but a partition that is new or has been removed counts as full. */
  CompletableFuture<List<ProduceOutcome>> runIfUsed() {
    return run(new Limits(definition.depthMax(), bytesMax, true));
  }

  private CompletableFuture<List<ProduceOutcome>> run(Limits limits) {
    return PartitionScripts.inTurn(
            byPartition(),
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
            byPartition(),
            (partition, indexes) ->
                room(partition)
                    .thenAccept(
                        room -> {
                          if (indexes.size() > room) {
                            outcomes[indexes.get(0)] = noRoomFor(indexes);
                          }
                        }))
        .thenApply(done -> Stream.of(outcomes).filter(Objects::nonNull).findFirst());
  }

  private ProduceOutcome noRoomFor(List<Integer> together) {
    return new ProduceOutcome.QueueFull(
        definition.depthMax(), together.size() > definition.depthMax());
  }

  private CompletableFuture<Long> room(Partition partition) {
    return partitions.run(partition, roomCall(partition)).thenApply(Long.class::cast);
  }

  private ScriptCall roomCall(Partition partition) {
    LuaScript script = HiddenQueue.isOne(queue) ? QueueScripts.TOPIC_ROOM : QueueScripts.QUEUE_ROOM;
    return new ScriptCall(
        script, PartitionKeys.of(partition), List.of(definition.depthMax(), bytesMax));
  }

  /**
   * The scripts for the messages of one partition, which a {@link DirectCommit} runs.
   *
   * @param room returns for how many messages the partition has room
   * @param full the refusal if that is too few
   * @param store stores the messages in any case
   */
  record Step(
      Partition partition, int messages, ScriptCall room, ProduceOutcome full, ScriptCall store) {}

  /**
   * Returns the scripts of this call without running them, or none if a message is too large. The
   * command must have no fence.
   */
  List<Step> steps() {
    List<Step> steps = new ArrayList<>();

    byPartition()
        .forEach(
            (partition, indexes) -> {
              ScriptCall store =
                  call(partition, indexes, NO_LIMITS, List.of(PartitionKeys.none(partition)))
                      .join();
              steps.add(
                  new Step(
                      partition, indexes.size(), roomCall(partition), noRoomFor(indexes), store));
            });
    return Stream.of(outcomes).allMatch(Objects::isNull) ? steps : List.of();
  }

  /**
   * Returns for each partition the indexes of its messages in the command, without refused ones.
   */
  private Map<Partition, List<Integer>> byPartition() {
    Map<Partition, List<Integer>> parts = new LinkedHashMap<>();
    for (int i = 0; i < outcomes.length; i++) {
      NewMessage message = command.messages().get(i);
      if (message.equals(NewMessage.REFUSED)) {
        outcomes[i] = new AlreadyRefused();
      } else if (!message.fits(definition.messageBytes()) && message.origin().isEmpty()) {
        outcomes[i] = new TooLarge(message.bytes(), definition.messageBytes());
      } else {
        Partition partition = definition.partitionFor(queue, message.routingKey(request.id()));
        parts.computeIfAbsent(partition, any -> new ArrayList<>()).add(i);
      }
    }
    return parts;
  }

  private CompletableFuture<Void> send(Partition partition, List<Integer> indexes, Limits limits) {
    boolean isWhole = hasOneAnswer(indexes);
    return run(partition, indexes, limits, isWhole)
        .thenCompose(
            answers ->
                isWhole
                        && answers.length
                            < indexes.size() // an earlier attempt had an answer for each
                    ? run(partition, indexes, limits, false)
                    : CompletableFuture.completedFuture(answers))
        .thenAccept(answers -> read(partition, indexes, answers));
  }

  private CompletableFuture<String[]> run(
      Partition partition, List<Integer> indexes, Limits limits, boolean isWhole) {
    return partitions
        .runOnce(
            partition,
            VERB,
            request,
            keys ->
                call(
                    partition,
                    indexes,
                    limits,
                    isWhole ? List.of(keys.apply(0)) : answerKeys(partition, indexes, keys)))
        .thenApply(reply -> ((String) reply).split(","));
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

  /** Builds the call of the script, as {@code sending.lua} describes it. */
  private CompletableFuture<ScriptCall> call(
      Partition partition, List<Integer> indexes, Limits limits, List<String> answerKeys) {
    boolean hasDedupIds = anyHas(indexes, it -> it.dedupId().isPresent());
    boolean hasDelays =
        hasDedupIds || anyHas(indexes, it -> !it.delay().isZero()); // so that more calls are alike
    long dedupMillis = definition.dedupWindow().toMillis();
    var common =
        new NamedArguments()
            .with("each", indexes.size())
            .with("span", indexes.size() / answerKeys.size())
            .with("depth_max", limits.depthMax())
            .with("bytes_max", limits.bytesMax())
            .with("by_key", definition.ordering() == Ordering.KEY)
            .with("only_if_used", limits.isOnlyIfUsed())
            .with("answer_ms", Long.toString(request.rememberMillis()))
            .with("dedup_ms", hasDedupIds && dedupMillis > 0 ? Long.toString(dedupMillis) : "")
            .with("has_delays", hasDelays);
    List<String> keys = new ArrayList<>(answerKeys);
    if (hasDedupIds) {
      indexes.forEach(i -> keys.add(dedupKey(partition, message(i))));
    }
    LuaScript script = HiddenQueue.isOne(queue) ? QueueScripts.PUBLISH : QueueScripts.PRODUCE;
    return fences
        .call(script, PartitionKeys.of(partition), List.of(common.text()), command.fence())
        .thenApply(call -> call.with(keys, args(indexes, hasDelays)));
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

  private List<Object> args(List<Integer> indexes, boolean hasDelays) {
    List<Object> args = new ArrayList<>();
    indexes.forEach(i -> args.add(PackedMessage.random(message(i))));
    indexes.forEach(i -> args.add(PackedMessage.extras(message(i))));
    indexes.forEach(i -> args.add(PackedMessage.content(message(i))));
    if (hasDelays) {
      indexes.forEach(i -> args.add(message(i).delay().toMillis()));
    }
    return args;
  }

  private List<String> answerKeys(
      Partition partition, List<Integer> indexes, IntFunction<String> ofRequest) {
    return indexes.stream()
        .map(
            i ->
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
      case "duplicate" -> new ProduceOutcome.Duplicate(partition.index() + "-" + words[1]);
      case "full" -> new ProduceOutcome.QueueFull(definition.depthMax());
      case "stale" ->
          new ProduceOutcome.StaleFence(command.fence().orElseThrow(), Long.parseLong(words[1]));
      default -> new ProduceOutcome.Produced(partition.index() + "-" + words[0]);
    };
  }
}
