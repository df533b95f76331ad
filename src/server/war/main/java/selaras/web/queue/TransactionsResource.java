package selaras.web.queue;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import selaras.access.Owner;
import selaras.access.Role;
import selaras.access.rules.NameKind;
import selaras.access.rules.Right;
import selaras.async.Futures;
import selaras.queue.HiddenQueue;
import selaras.queue.NewMessage;
import selaras.queue.QueueCatalog;
import selaras.queue.QueueLimits;
import selaras.queue.Receipt;
import selaras.queue.transaction.Coordinator;
import selaras.queue.transaction.TransactedMessage;
import selaras.queue.transaction.TransactedReceipt;
import selaras.queue.transaction.TransactionId;
import selaras.queue.transaction.TransactionOutcome;
import selaras.queue.transaction.Transactions;
import selaras.web.http.Body;
import selaras.web.http.Call;
import selaras.web.http.ChecksRights;
import selaras.web.http.FastPath;
import selaras.web.http.JsonAnswer;
import selaras.web.http.LargeResponses;
import selaras.web.http.Problem;
import selaras.web.http.Reads;
import selaras.web.http.RequiresRole;
import selaras.web.http.UnderOverload;
import selaras.web.http.UnderOverload.Priority;

/**
 * The operations that send and acknowledge messages together: in one call, or in a two-phase commit
 * for coordinators of distributed transactions.
 */
@Path("/transactions")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
public class TransactionsResource {
  private static final String MESSAGES = "messages";
  private static final String RECEIPTS = "receipts";

  private static final String WORK =
      "messages(queue topic "
          + QueueRequests.MESSAGE_OR_JOB
          + ") receipts(queue receipt result moved)";

  @Inject private Transactions transactions;
  @Inject private QueueCatalog catalog;
  @Inject private LargeResponses largeResponses;
  @Inject private QueueLimits limits;
  @Inject private QueueRequests requests;
  @Inject private JobMembers jobs;
  @Inject private ForeignJobs foreignJobs;

  /**
   * Stores the messages, which no consumer receives before the commit, and holds those of the
   * receipts until the end.
   */
  @PUT
  @Path("/{transaction_id}")
  @FastPath
  @Consumes(MediaType.APPLICATION_JSON)
  @RequiresRole(Role.CLIENT)
  @ChecksRights
  @Reads(body = WORK, query = "coordinator when_full")
  public CompletionStage<JsonAnswer> prepare(Body body) {
    TransactionId id = new TransactionId(body.call().owner(), body.call().name());
    Coordinator caller = coordinator(body.call());
    boolean keeps = body.call().query().choice("when_full", "roll_back", "keep").equals("keep");
    return answer(
        id,
        body,
        keeps
            ? transactions.prepareOrKeep(id, messages(body), receipts(body), caller)
            : transactions.prepare(id, messages(body), receipts(body), caller));
  }

  /** Sends the messages and acknowledges the receipts, all of them or none. */
  @POST
  @Path("/{transaction_id}")
  @FastPath
  @Consumes(MediaType.APPLICATION_JSON)
  @RequiresRole(Role.CLIENT)
  @ChecksRights
  @Reads(body = WORK)
  public CompletionStage<JsonAnswer> commitAtOnce(Body body) {
    TransactionId id = new TransactionId(body.call().owner(), body.call().name());
    return answer(id, body, transactions.commitAtOnce(id, messages(body), receipts(body)));
  }

  /**
   * Waits for the end of an oversized call, so that the node keeps its body's share of the heap.
   */
  private static CompletionStage<JsonAnswer> answer(
      TransactionId id, Body body, CompletableFuture<TransactionOutcome> call) {
    if (body.call().isOversized()) {
      Futures.await(call);
    }
    return call.thenApply(outcome -> TransactionAnswers.of(id.word(), outcome));
  }

  /**
   * Reads the messages of a transaction, which may have none if it has receipts. An invalid message
   * refuses the whole transaction, since its messages are sent together or not at all.
   */
  private List<TransactedMessage> messages(Body body) {
    List<TransactedMessage> messages = new ArrayList<>();
    if (body.isList(RECEIPTS, MESSAGES) && !body.isList(MESSAGES, RECEIPTS)) {
      return messages;
    }
    Map<String, Integer> sizes = new HashMap<>();
    for (Body entry : body.objects(MESSAGES, Transactions.ENTRIES_MAX)) {
      String queue = destination(entry, messages.size());
      NewMessage message = requests.message(entry, entry.optionalName("queue"));
      int limit =
          sizes.compute(
              queue,
              (any, known) ->
                  known != null && message.fits(known) ? known : messageBytes(queue, message));
      if (!message.fits(limit)) {
        throw Problem.tooLarge("messages[" + messages.size() + "].message", message.bytes(), limit);
      }
      messages.add(new TransactedMessage(queue, message));
    }
    foreignJobs.requireNone(body.call(), messages);
    return messages;
  }

  private int messageBytes(String queue, NewMessage message) {
    return catalog
        .definition(queue, it -> message.fits(it.messageBytes()))
        .orElse(limits.defaults())
        .messageBytes();
  }

  /** Returns the queue of a message, or the hidden queue of its topic. */
  private String destination(Body entry, int index) {
    if (!entry.has("topic")) {
      return entry.call().require(Right.SEND, NameKind.QUEUE, entry.name("queue"));
    }
    if (entry.has("queue")) {
      throw Problem.badMember("messages[" + index + "].topic", "cannot be combined with queue");
    }
    return HiddenQueue.of(entry.call().require(Right.SEND, NameKind.TOPIC, entry.name("topic")));
  }

  /** Reads the receipts of a transaction, if it has any. All of them must belong to the caller. */
  private List<TransactedReceipt> receipts(Body body) {
    List<TransactedReceipt> receipts = new ArrayList<>();
    Set<String> reread = new HashSet<>();
    if (body.isList(RECEIPTS, MESSAGES)) {
      for (Body entry : body.objects(RECEIPTS, Transactions.ENTRIES_MAX)) {
        String queue = body.call().require(Right.CONSUME, NameKind.QUEUE, entry.name("queue"));
        String text = requests.receipt(entry);
        if (entry.has("result") && reread.add(queue)) {
          catalog.latest(queue); // updates the cached result limit, which no script checks later
        }
        receipts.add(
            Receipt.parse(text)
                .map(receipt ->
                    new TransactedReceipt(queue, receipt, jobs.result(entry, queue, text)))
                .orElseThrow(() -> TransactionAnswers.notLatest(queue)));
      }
    }
    return receipts;
  }

  /**
   * Commits the transaction. With {@code ?visible=later} no consumer receives its messages before
   * another call without it, so that other resources can commit first.
   */
  @POST
  @Path("/{transaction_id}/commit")
  @UnderOverload(Priority.FINISHING)
  @FastPath
  @RequiresRole(Role.CLIENT)
  @ChecksRights
  @Reads(query = "principal visible coordinator")
  public CompletionStage<JsonAnswer> commit(@Context Call call) {
    TransactionId id = id(call);
    boolean isHidden = call.query().choice("visible", "now", "later").equals("later");
    Coordinator caller = coordinator(call);
    return (isHidden ? transactions.decide(id, caller) : transactions.commit(id, caller))
        .thenApply(outcome -> TransactionAnswers.of(id.word(), outcome));
  }

  @DELETE
  @Path("/{transaction_id}")
  @UnderOverload(Priority.FINISHING)
  @FastPath
  @RequiresRole(Role.CLIENT)
  @ChecksRights
  @Reads(query = "principal coordinator")
  public CompletionStage<JsonAnswer> rollBack(@Context Call call) {
    TransactionId id = id(call);
    return transactions
        .rollBack(id, coordinator(call))
        .thenApply(outcome -> TransactionAnswers.rolledBack(id.word(), outcome));
  }

  /** Removes a heuristic outcome, of which the coordinator has learnt. */
  @POST
  @Path("/{transaction_id}/forget")
  @RequiresRole(Role.CLIENT)
  @ChecksRights
  @Reads(query = "principal")
  public CompletionStage<JsonAnswer> forget(@Context Call call) {
    TransactionId id = id(call);
    return transactions
        .forget(id)
        .thenApply(wasKept -> TransactionAnswers.forgotten(id.word(), wasKept));
  }

  private static Coordinator coordinator(Call call) {
    String kind = call.query().choice("coordinator", "none", "xa", "local");
    return Coordinator.valueOf(kind.toUpperCase(Locale.ROOT));
  }

  /**
   * Lists all transactions, or with {@code ?whose=mine} those of the caller, which are all that a
   * limited one sees. The response also has the heuristic outcomes, and the maximum number of
   * messages of one transaction.
   */
  @GET
  @RequiresRole(Role.READER)
  @ChecksRights
  @Reads(query = "whose")
  public CompletionStage<JsonAnswer> list(@Context Call call) {
    boolean isMine = call.query().choice("whose", "all", "mine").equals("mine");
    Optional<Owner> owner =
        isMine || call.caller().isLimited() ? Optional.of(call.owner()) : Optional.empty();
    return largeResponses.ofList(() ->
        JsonAnswer.success()
            .with("messages_max", Transactions.ENTRIES_MAX)
            .with(
                "transactions",
                transactions.list(owner).stream().map(TransactionAnswers::open).toList())
            .with(
                "heuristic",
                transactions.heuristicOutcomes(owner).stream()
                    .map(TransactionAnswers::heuristic)
                    .toList()));
  }

  /**
   * Returns the id of the transaction in the request. Its owner is the caller, or the principal
   * that the request names, which only operators may do.
   */
  private TransactionId id(Call call) {
    Optional<String> principal = call.query().optionalName("principal");
    if (principal.isEmpty()) {
      return new TransactionId(call.owner(), call.name());
    }
    call.require(Role.OPERATOR);
    try {
      return new TransactionId(new Owner(principal.get()), call.name());
    } catch (IllegalArgumentException e) {
      throw Problem.badMember("principal", e.getMessage());
    }
  }
}
