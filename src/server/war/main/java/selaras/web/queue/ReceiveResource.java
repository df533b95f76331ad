package selaras.web.queue;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import selaras.access.Role;
import selaras.async.CallBatch;
import selaras.queue.QueueCatalog;
import selaras.queue.dispatch.ByteWindow;
import selaras.queue.dispatch.CreditGrant;
import selaras.queue.dispatch.Dispatcher;
import selaras.queue.dispatch.GrantResult;
import selaras.queue.policy.ConsumerHeartbeats;
import selaras.queue.subscription.CreditSubscription;
import selaras.queue.subscription.OpenSubscriptions;
import selaras.web.http.Body;
import selaras.web.http.Call;
import selaras.web.http.ChecksRights;
import selaras.web.http.ClientConnection.Notes;
import selaras.web.http.FastPath;
import selaras.web.http.JsonAnswer;
import selaras.web.http.LargeResponses;
import selaras.web.http.Problem;
import selaras.web.http.Reads;
import selaras.web.http.RequiresRole;

/** Serves a subscription, which stays open on a link and ends with its first result over HTTP. */
@Path("/receive")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
public class ReceiveResource {
  private static final String HEARTBEAT = "{}";

  /** Each pool has a lane of its own, and their numbers are positive. */
  private static final int HEARTBEAT_LANE = 0;

  @Inject private OpenSubscriptions subscriptions;
  @Inject private Dispatcher dispatcher;
  @Inject private GrantRequests grants;
  @Inject private QueueCatalog catalog;
  @Inject private ConsumerHeartbeats heartbeats;
  @Inject private LargeResponses largeResponses;

  @POST
  @FastPath
  @RequiresRole(Role.CLIENT)
  @ChecksRights
  @Reads(body = "subscription " + GrantRequests.GRANTS)
  public CompletionStage<JsonAnswer> receive(Body body) {
    body.call().rights().requireTemporaries(); // the least with which any queue can be consumed
    Optional<Notes> notes = body.call().connection().notes();
    List<CreditGrant> credit = grants.all(body);
    return notes.isPresent()
        ? converse(body.call(), body.optionalName("subscription"), credit, notes.get())
        : receiveOnce(body.call(), credit);
  }

  private CompletionStage<JsonAnswer> receiveOnce(Call call, List<CreditGrant> credit) {
    if (credit.isEmpty()) {
      throw Problem.badMember("credit", "is required, unless the call comes over a link");
    }
    Collected collected = new Collected(call.connection().window());
    Queue<GrantResult> results = collected.results;
    CreditSubscription subscription = subscriptions.open(call.owner(), Optional.empty(), collected);
    CompletableFuture<List<GrantResult>> outcome = new CompletableFuture<>();
    CompletableFuture<List<GrantResult>> allowed = call.waitFor(outcome);
    outcome.whenComplete((any, failure) -> subscription.abandon());
    subscription
        .ended()
        .thenRun(() -> {
          if (!outcome.isDone() && !call.connection().isConnected()) {
            outcome.cancel(false);
          }
          // without any result, the node is stopping
          if (results.isEmpty()) {
            outcome.completeExceptionally(Problem.nodeStops());
          } else if (!outcome.complete(List.copyOf(results))) {
            results.forEach(dispatcher::handBack);
          }
        });
    CallBatch.include(() -> {
      orFail(outcome, () -> credit.forEach(it -> GrantRequests.spend(it, subscription)));
      collected.hasResult.thenRun(subscription::close);
    });
    return allowed
        .thenCompose(all ->
            largeResponses.ofMessages(
                call,
                all,
                all.stream().mapToLong(GrantResult::chars).sum(),
                () -> all.forEach(it -> it.reservation().release())))
        .thenApply(new GrantAnswers(catalog, heartbeats, false)::of);
  }

  private CompletionStage<JsonAnswer> converse(
      Call call, Optional<String> id, List<CreditGrant> credit, Notes notes) {
    GrantAnswers answers = new GrantAnswers(catalog, heartbeats, call.attachments().isPresent());
    CompletableFuture<JsonAnswer> outcome = new CompletableFuture<>();
    CreditSubscription subscription =
        subscriptions.open(call.owner(), id, new Noted(call, notes, answers, outcome));
    CompletableFuture<JsonAnswer> allowed = call.waitFor(outcome);
    outcome.whenComplete((any, failure) -> subscription.abandon());
    subscription.ended().thenRun(() -> outcome.complete(answers.of(List.of())));
    subscription.expectHeartbeats();
    orFail(outcome, () -> credit.forEach(it -> GrantRequests.spend(it, subscription)));
    notes.listen(json -> orFail(outcome, () -> take(call, json, subscription, notes)));
    call.connection().endOfWait().thenRun(subscription::close);
    return allowed;
  }

  private void take(Call call, String json, CreditSubscription subscription, Notes notes) {
    subscription.heard();
    if (json.equals(HEARTBEAT)) {
      notes.send(HEARTBEAT_LANE, List.of(), HEARTBEAT, any -> {});
      return;
    }
    Body note = call.note(json);
    note.refuseAllBut("credit end drop");
    grants.all(note).forEach(it -> GrantRequests.spend(it, subscription));
    for (Body end : note.optionalObjects("end", CreditSubscription.MAX_QUEUES)) {
      subscription.end(GrantRequests.pool(end), GrantRequests.number(end));
    }
    note.optionalIds("drop", CreditSubscription.MAX_QUEUES).forEach(subscription::drop);
  }

  /** The results of an HTTP call. */
  private static final class Collected implements CreditSubscription.Client {
    final Queue<GrantResult> results = new ConcurrentLinkedQueue<>();
    final CompletableFuture<Void> hasResult = new CompletableFuture<>();
    private final ByteWindow window;

    Collected(ByteWindow window) {
      this.window = window;
    }

    @Override
    public void accept(GrantResult result) {
      results.add(result);
      hasResult.complete(null);
    }

    /** The connection is asked once, for all results. */
    @Override
    public boolean isConnected() {
      return true;
    }

    @Override
    public ByteWindow window() {
      return window;
    }
  }

  /** Sends results as notes, for as long as the call is open. */
  private final class Noted implements CreditSubscription.Client {
    private final Call call;
    private final Notes notes;
    private final GrantAnswers answers;
    private final CompletableFuture<?> outcome;

    Noted(Call call, Notes notes, GrantAnswers answers, CompletableFuture<?> outcome) {
      this.call = call;
      this.notes = notes;
      this.answers = answers;
      this.outcome = outcome;
    }

    @Override
    public void accept(GrantResult result) {
      try {
        if (isConnected()) {
          var pushed = call.attachments().map(it -> it.readable(GrantAnswers.pushed(result)));
          String json = answers.of(List.of(result)).text();
          notes.send(result.pool(), pushed.orElse(List.of()), json, sent -> end(result, sent));
          return;
        }
      } catch (RuntimeException e) {
        outcome.completeExceptionally(e);
      }
      dispatcher.handBack(result);
    }

    private void end(GrantResult result, boolean mayHaveArrived) {
      if (mayHaveArrived) {
        result.reservation().release();
      } else {
        dispatcher.handBack(result);
      }
    }

    @Override
    public boolean isConnected() {
      return !outcome.isDone();
    }

    @Override
    public ByteWindow window() {
      return call.connection().window();
    }
  }

  private static void orFail(CompletableFuture<?> outcome, Runnable work) {
    try {
      work.run();
    } catch (RuntimeException e) {
      outcome.completeExceptionally(e);
    }
  }
}
