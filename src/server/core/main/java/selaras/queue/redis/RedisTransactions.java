package selaras.queue.redis;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import selaras.access.Capacity;
import selaras.access.Owner;
import selaras.access.PrincipalShare;
import selaras.access.redis.Capacities;
import selaras.async.Futures;
import selaras.queue.ProduceOutcome;
import selaras.queue.policy.Limit;
import selaras.queue.transaction.Coordinator;
import selaras.queue.transaction.HeuristicOutcome;
import selaras.queue.transaction.PreparedTransaction;
import selaras.queue.transaction.TransactedMessage;
import selaras.queue.transaction.TransactedReceipt;
import selaras.queue.transaction.TransactionId;
import selaras.queue.transaction.TransactionOutcome;
import selaras.queue.transaction.TransactionOutcome.Refused;
import selaras.queue.transaction.Transactions;
import selaras.store.LostMessages;
import selaras.store.StoreUnavailableException;
import selaras.store.outage.Sweep;
import selaras.store.redis.RedisScripts;
import selaras.store.redis.ScriptCall;

/**
 * The transactions in four hashes of Redis: for the summaries that lists show, for the messages,
 * for the receipts, and for heuristic outcomes.
 *
 * <p>Thread-safe.
 */
public final class RedisTransactions implements Transactions {
  private static final String PREFIX = "selaras:q:{transactions}:";
  static final String ALL = PREFIX + "all";
  private static final String RECEIPTS = PREFIX + "receipts";
  private static final String HEURISTIC = PREFIX + "heuristic";
  private static final String ROLLED_BACK = "rolled back";
  private static final String COMMITTED = "committed ";

  private final RedisScripts scripts;
  private final RedisWorkQueue queues;
  private final Duration rememberFor;
  private final Capacity capacity;

  /**
   * @param queues the queues that receive the messages of committed transactions
   * @param max the maximum number of prepared transactions in the cluster
   * @param rememberFor how long the outcome of a transaction is remembered
   * @param share the share of all prepared transactions that one principal may have
   */
  public RedisTransactions(
      RedisScripts scripts,
      RedisWorkQueue queues,
      int max,
      Duration rememberFor,
      PrincipalShare share) {
    this.capacity = Capacity.ofCluster("transactions", max, share);
    this.scripts = scripts;
    this.queues = queues;
    this.rememberFor = rememberFor;
  }

  /**
   * Stores the transaction before it holds the messages of the receipts, and before it checks the
   * queues. If this call is lost in between, the caller repeats it, and the rest with it.
   */
  @Override
  public CompletableFuture<TransactionOutcome> prepare(
      TransactionId id,
      List<TransactedMessage> messages,
      List<TransactedReceipt> receipts,
      Coordinator caller) {
    return prepareOrKeep(id, messages, receipts, caller)
        .thenCompose(outcome -> rollBackIf(outcome instanceof Refused, id, caller, outcome));
  }

  private CompletableFuture<TransactionOutcome> rollBackIf(
      boolean isRefused, TransactionId id, Coordinator caller, TransactionOutcome outcome) {
    return isRefused
        ? rollBack(id, caller).thenApply(done -> outcome)
        : CompletableFuture.completedFuture(outcome);
  }

  @Override
  public CompletableFuture<TransactionOutcome> prepareOrKeep(
      TransactionId id,
      List<TransactedMessage> messages,
      List<TransactedReceipt> receipts,
      Coordinator caller) {
    Optional<ProduceOutcome> tooLarge =
        queues.admission().transaction(id.owner(), bytesByMaster(messages));
    long share = messages.isEmpty() ? 0 : queues.admission().transactionQuota(master());
    ScriptCall call =
        preparing(messages, receipts, caller, share).with("is_too_large", tooLarge.isPresent());
    return run(id, Capacities.within(capacity, id.owner(), call))
        .thenApply(reply -> (List<?>) reply)
        .thenCompose(reply ->
            switch ((String) reply.get(0)) {
              case "prepared" ->
                  hold(
                      id,
                      messages,
                      TransactionText.receipts((String) reply.get(2)),
                      Long.parseLong((String) reply.get(1)),
                      caller);
              case "ended" -> CompletableFuture.completedFuture(new TransactionOutcome.Ended());
              case "too large" -> refused(messages, tooLarge.orElseThrow());
              case "share is filled" -> refused(messages, filledByTransactions(share));
              default ->
                  CompletableFuture.completedFuture(
                      new TransactionOutcome.OverLimit(
                          Capacities.limitIn(reply.get(0), capacity, id.owner()).orElseThrow()));
            });
  }

  private static CompletableFuture<TransactionOutcome> refused(
      List<TransactedMessage> messages, ProduceOutcome why) {
    return CompletableFuture.completedFuture(new Refused(messages.getFirst().queue(), why));
  }

  /** Returns the master that keeps the prepared transactions. */
  private String master() {
    return queues.redis().masterOf(PREFIX);
  }

  private Map<String, Long> bytesByMaster(List<TransactedMessage> messages) {
    Map<String, Long> bytes = new HashMap<>(queues.bytesByMaster(messages));
    bytes.put(master(), Chunks.chars(messages));
    return bytes;
  }

  private ProduceOutcome filledByTransactions(long share) {
    return new ProduceOutcome.QueueFull(
        new Limit(Limit.Kind.MEMORY_SHARE, share).filledBy(Limit.Use.TRANSACTIONS).on(master()),
        false);
  }

  /**
   * @param share what the open transactions for its first queue may take; 0 for no limit
   */
  private static ScriptCall preparing(
      List<TransactedMessage> messages,
      List<TransactedReceipt> receipts,
      Coordinator caller,
      long share) {
    ScriptCall call =
        (messages.isEmpty() ? QueueScripts.PREPARE_RECEIPTS : QueueScripts.PREPARE)
            .call()
            .data("summary", TransactionText.summary(messages, receipts, caller))
            .data("messages", TransactionText.messages(messages))
            .data("receipts", TransactionText.receipts(receipts));
    return share == 0
        ? call
        : call.with("queue_share", share)
            .data("first_queue", TransactionText.queue(messages.getFirst().queue()));
  }

  /**
   * Holds the messages of the receipts. Rolls the transaction back if a receipt is not the latest.
   * Then checks that the queues have room for its messages.
   *
   * @param since a time in ms at which the transaction was open
   */
  private CompletableFuture<TransactionOutcome> hold(
      TransactionId id,
      List<TransactedMessage> messages,
      List<TransactedReceipt> receipts,
      long since,
      Coordinator caller) {
    return queues
        .held()
        .hold(id, receipts, since)
        .thenCompose(notLatest ->
            notLatest.isPresent()
                ? CompletableFuture.completedFuture(
                    notLatest.map(TransactionOutcome.NotLatest::new))
                : new TransactionCommit(id, messages).findFullQueue(queues))
        .thenCompose(refusal ->
            refusal.isPresent()
                ? rollBackIf(!(refusal.get() instanceof Refused), id, caller, refusal.get())
                : CompletableFuture.completedFuture(
                    new TransactionOutcome.Prepared(receipts.size())));
  }

  @Override
  public CompletableFuture<TransactionOutcome> commitAtOnce(
      TransactionId id, List<TransactedMessage> messages, List<TransactedReceipt> receipts) {
    return new DirectCommit(id, messages, receipts, queues, rememberFor)
        .run(scripts)
        .thenCompose(outcome ->
            outcome
                .map(CompletableFuture::completedFuture)
                .orElseGet(() -> commitInSteps(id, messages, receipts)));
  }

  /**
   * Prepares and commits. A failure says that the call may have taken effect, since another attempt
   * can commit what this one has prepared.
   */
  private CompletableFuture<TransactionOutcome> commitInSteps(
      TransactionId id, List<TransactedMessage> messages, List<TransactedReceipt> receipts) {
    return prepare(id, messages, receipts, Coordinator.LOCAL)
        .thenCompose(prepared -> commitUnlessRefused(id, prepared))
        .exceptionallyCompose(PartitionScripts::mayHaveHappened);
  }

  /**
   * A refusal counts only once the transaction is rolled back. It may be due to an earlier attempt
   * that has begun to commit, and so has filled a queue or used up the receipts.
   */
  private CompletableFuture<TransactionOutcome> commitUnlessRefused(
      TransactionId id, TransactionOutcome prepared) {
    if (prepared instanceof TransactionOutcome.Prepared
        || prepared instanceof TransactionOutcome.Ended) {
      return finish(id);
    }
    return rollBack(id)
        .thenCompose(isRolledBack ->
            isRolledBack ? CompletableFuture.completedFuture(prepared) : finish(id));
  }

  /** A refusal is no outcome here: the commit has begun, and the nodes are going to finish it. */
  private CompletableFuture<TransactionOutcome> finish(TransactionId id) {
    return commit(id, Coordinator.LOCAL)
        .thenApply(outcome -> {
          if (outcome instanceof Refused it) {
            throw new StoreUnavailableException(
                "the commit has begun, but " + it.queue() + " refuses messages now", true, null);
          }
          return outcome;
        });
  }

  @Override
  public CompletableFuture<TransactionOutcome> decide(TransactionId id, Coordinator caller) {
    return beginCommit(id, true, caller);
  }

  @Override
  public CompletableFuture<TransactionOutcome> commit(TransactionId id, Coordinator caller) {
    return beginCommit(id, false, caller);
  }

  /**
   * Begins a commit.
   *
   * @param isHidden whether the messages stay hidden until the next call
   */
  private CompletableFuture<TransactionOutcome> beginCommit(
      TransactionId id, boolean isHidden, Coordinator caller) {
    var call = QueueScripts.BEGIN_COMMIT.call().with("stay_hidden", isHidden);
    return run(id, call.with("coordinator", caller.name()))
        .thenCompose(reply -> {
          List<?> begun = (List<?>) reply;
          if (begun.size() > 1 && begun.get(1) instanceof Long count) {
            return endWithoutMessages(
                id, (String) begun.get(0), count.intValue(), (String) begun.get(2), caller);
          }
          return begun.size() == 1
              ? CompletableFuture.completedFuture(ended((String) begun.get(0)))
              : continueCommit(
                  id,
                  begun.get(0).equals("shown"),
                  TransactionText.messages((String) begun.get(1)),
                  (String) begun.get(2));
        });
  }

  /** Ends a transaction whose messages Redis has lost: by a rollback, unless it is too late. */
  private CompletableFuture<TransactionOutcome> endWithoutMessages(
      TransactionId id, String state, int count, String duplicates, Coordinator caller) {
    if (count == 0 || state.equals("shown")) {
      return end(id, count, duplicates);
    }
    UUID report = UUID.nameUUIDFromBytes(id.toString().getBytes(StandardCharsets.UTF_8));
    return queues
        .redis()
        .report(new LostMessages(count, report.toString(), "a transaction"))
        .thenCompose(
            done -> state.equals("prepared") ? rollBack(id, caller) : end(id, count, duplicates));
  }

  /** Returns how Redis remembers that a transaction has sent so many messages. */
  static String committed(int messages) {
    return COMMITTED + messages;
  }

  static TransactionOutcome ended(String how) {
    return switch (how) {
      case ROLLED_BACK -> new TransactionOutcome.RolledBack();
      case "unknown" -> new TransactionOutcome.Unknown();
      case "heuristic committed" -> new TransactionOutcome.Heuristic(true);
      case "heuristic rolled back" -> new TransactionOutcome.Heuristic(false);
      default -> {
        List<Integer> numbers = Stream.of(how.split(" ")).skip(1).map(Integer::valueOf).toList();
        yield new TransactionOutcome.Committed(
            numbers.getFirst(), numbers.stream().skip(1).sorted().toList());
      }
    };
  }

  /**
   * Puts the messages into their queues and ends the transaction. If all messages were in their
   * queues before, it only ends the transaction: the partitions may no longer remember the
   * messages, and would store them again.
   *
   * @param duplicates what {@link TransactionCommit#duplicates} has returned then
   */
  private CompletableFuture<TransactionOutcome> continueCommit(
      TransactionId id, boolean isProduced, List<TransactedMessage> messages, String duplicates) {
    if (isProduced || messages.isEmpty()) {
      return end(id, messages.size(), duplicates);
    }
    var commit = new TransactionCommit(id, messages);
    return commit
        .produceInto(queues)
        .thenCompose(refusal ->
            refusal.isPresent()
                ? CompletableFuture.completedFuture(refusal.get())
                : run(id, QueueScripts.SHOWN.call().with("duplicates", commit.duplicates()))
                    .thenCompose(done -> commit.forget(scripts, rememberFor))
                    .thenCompose(done -> end(id, messages.size(), commit.duplicates())));
  }

  private CompletableFuture<TransactionOutcome> end(
      TransactionId id, int messages, String duplicates) {
    return end(id, committed(messages) + duplicates, Coordinator.NONE)
        .thenApply(RedisTransactions::ended);
  }

  @Override
  public CompletableFuture<TransactionOutcome> rollBack(TransactionId id, Coordinator caller) {
    return end(id, ROLLED_BACK, caller)
        .thenApply(how -> how.startsWith("commit") ? new TransactionOutcome.Ended() : ended(how));
  }

  @Override
  public CompletableFuture<Boolean> forget(TransactionId id) {
    return remove(HEURISTIC, id).thenApply(removed -> (Long) removed == 1);
  }

  /** Ends the transaction, settles its receipts, and returns its outcome. */
  private CompletableFuture<String> end(TransactionId id, String outcome, Coordinator caller) {
    var call = QueueScripts.END.call().with("wanted", outcome).with("outcome_ms", rememberFor);
    return run(id, call.with("coordinator", caller.name()))
        .thenCompose(reply -> {
          String how = (String) ((List<?>) reply).get(0);
          var receipts = TransactionText.receipts((String) ((List<?>) reply).get(1));
          return receipts.isEmpty()
              ? CompletableFuture.completedFuture(how)
              // the outcome is final even if this fails; TransactionKeeper tries again
              : settle(id, how, receipts).handle((done, failure) -> how);
        });
  }

  private CompletableFuture<Object> settle(
      TransactionId id, String outcome, List<TransactedReceipt> receipts) {
    return queues
        .held()
        .end(id, receipts, outcome.startsWith(COMMITTED))
        .thenCompose(done -> remove(RECEIPTS, id));
  }

  /**
   * Ends the transactions again, which returns their outcomes. If an outcome is forgotten, the
   * messages are delivered again.
   */
  @Override
  public void settleReceipts() {
    var unsettled = QueueScripts.UNSETTLED.call().key("ENTRIES", ALL).key("RECEIPTS", RECEIPTS);
    Sweep.each(
        (List<?>) scripts.retryAndWait(unsettled),
        id -> Futures.await(rollBack(TransactionText.id((String) id))));
  }

  /** Runs a call with the id and the keys of {@code transactions.lua}. */
  private CompletableFuture<Object> run(TransactionId id, ScriptCall call) {
    return scripts.runWithRetries(
        call.data("id", id.scoped())
            .key("ENTRIES", ALL)
            .key("MESSAGES", PREFIX + "messages")
            .key("OUTCOME", outcomeKey(id.scoped()))
            .key("RECEIPTS", RECEIPTS)
            .key("HEURISTIC", HEURISTIC));
  }

  private CompletableFuture<Object> remove(String hash, TransactionId id) {
    return scripts.runWithRetries(
        QueueScripts.REMOVE_FIELD.call().key("HASH", hash).data("field", id.scoped()));
  }

  static String outcomeKey(String id) {
    return PREFIX + "ended:" + id;
  }

  @Override
  public List<PreparedTransaction> list(Optional<Owner> owner) {
    return entries(ALL, owner, TransactionText::prepared).stream()
        .sorted(Comparator.comparing(PreparedTransaction::age).reversed())
        .toList();
  }

  @Override
  public List<HeuristicOutcome> heuristicOutcomes(Optional<Owner> owner) {
    return entries(HEURISTIC, owner, TransactionText::heuristic).stream()
        .sorted(Comparator.comparing(HeuristicOutcome::age).reversed())
        .toList();
  }

  private interface EntryParser<T> {
    T parse(String scopedId, String entry, long now);
  }

  private <T> List<T> entries(String hash, Optional<Owner> owner, EntryParser<T> parser) {
    List<?> reply = (List<?>) scripts.retryAndWait(QueueScripts.READ_HASH.call().key("HASH", hash));
    List<?> fields = (List<?>) reply.get(1);
    List<T> all = new ArrayList<>();
    for (int i = 0; i < fields.size(); i += 2) {
      String id = (String) fields.get(i);
      if (owner.isEmpty() || owner.get().equals(TransactionText.id(id).owner())) {
        all.add(parser.parse(id, (String) fields.get(i + 1), (Long) reply.get(0)));
      }
    }
    return all;
  }
}
