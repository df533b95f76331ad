package selaras.client.messaging;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import selaras.client.http.Answer;
import selaras.client.http.NoAnswerException;
import selaras.client.messaging.TransactionalQueues.Outgoing;
import selaras.client.temporary.TemporaryKind;

/**
 * The commit of a transaction that has no other resources, in one call.
 *
 * @param reason why the transaction was not committed, or why that is not known
 * @param answer the response, if there was a call and a node has responded
 */
public record LocalCommit(Outcome outcome, String reason, Optional<Answer> answer) {
  private static final LocalCommit DONE = new LocalCommit(Outcome.COMMITTED, "", Optional.empty());

  /** How a commit has ended. */
  public enum Outcome {
    COMMITTED,
    ROLLED_BACK,
    /** No node has responded in time. Either all the work takes effect, or none of it. */
    UNKNOWN
  }

  /** Returns the response, if the service has refused the commit. */
  public Optional<Answer> refusal() {
    return answer.filter(it -> !it.isSuccess());
  }

  /** Returns the places of the messages that were not stored, since their jobs existed. */
  public Set<Integer> duplicates() {
    JsonObject body = answer.map(Answer::body).orElseGet(JsonObject::new);
    if (body.get("duplicates") instanceof JsonArray places) {
      return places.asList().stream().map(JsonElement::getAsInt).collect(Collectors.toSet());
    }
    return body.has("duplicate") ? Set.of(0) : Set.of();
  }

  /**
   * Commits the work. Blocks until a node has taken it or the time of the call is over. Unless the
   * outcome is {@code COMMITTED}, the caller has to give the received messages back, which does no
   * harm if they were acknowledged after all.
   */
  public static LocalCommit run(TransactionalQueues queues, TransactedWork work) {
    if (work.isEmpty()) {
      return DONE;
    }
    work.stopExtending();
    LocalCommit commit = isSingle(work) ? plain(queues, work) : whole(queues, work);
    if (commit.outcome == Outcome.COMMITTED) {
      work.leaveToService();
    }
    return commit;
  }

  /**
   * A single message or receipt is atomic by itself, so Redis need not keep an outcome for each.
   * But only a transaction takes the receipt of a temporary queue that has ended.
   */
  private static boolean isSingle(TransactedWork work) {
    return work.messageCount() + work.receivedCount() == 1
        && work.received().stream().noneMatch(MessageLease::isFromTemporaryQueue);
  }

  private static LocalCommit plain(TransactionalQueues queues, TransactedWork work) {
    if (work.receivedCount() == 1) {
      return await(queues.acknowledge(work.received().get(0)));
    }
    Outgoing message = work.messages().get(0);
    LocalCommit commit = await(queues.send(message));
    TemporaryKind kind = message.isTopic() ? TemporaryKind.TOPIC : TemporaryKind.QUEUE;
    // any transaction drops a message for a temporary destination that has ended
    boolean isDropped =
        commit.refusal().filter(Answer::isNotFound).isPresent() && kind.names(message.queue());
    return isDropped ? DONE : commit;
  }

  private static LocalCommit whole(TransactionalQueues queues, TransactedWork work) {
    AtomicReference<String> id = new AtomicReference<>();
    LocalCommit commit =
        await(
            queues.untilRoom(() -> {
              // a refused transaction stays refused, so each attempt has a new id
              if (id.getAndSet("local-" + UUID.randomUUID()) != null) {
                work.received().forEach(MessageLease::extendIfDue);
              }
              return queues.commitAtOnce(id.get(), work);
            }));
    if (commit.outcome == Outcome.UNKNOWN) {
      queues.rollBack(
          id.get()); // frees the received messages if a node has died while it held them
    }
    return commit;
  }

  private static LocalCommit await(CompletableFuture<Answer> call) {
    try {
      return of(call.join());
    } catch (CancellationException e) {
      return new LocalCommit(Outcome.UNKNOWN, "the client was closed", Optional.empty());
    } catch (CompletionException e) {
      if (e.getCause() instanceof NoAnswerException none) {
        Outcome outcome = none.mayHaveBeenApplied() ? Outcome.UNKNOWN : Outcome.ROLLED_BACK;
        return new LocalCommit(outcome, none.getMessage(), Optional.empty());
      }
      throw e;
    }
  }

  private static LocalCommit of(Answer answer) {
    return answer.isSuccess()
        ? new LocalCommit(Outcome.COMMITTED, "", Optional.of(answer))
        : new LocalCommit(
            Outcome.ROLLED_BACK, TransactionalQueues.reason(answer), Optional.of(answer));
  }
}
