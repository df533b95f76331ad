package selaras.client.memory;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import selaras.access.Owner;
import selaras.async.Futures;
import selaras.client.memory.Trial.Lease;
import selaras.client.memory.call.CallArguments;
import selaras.client.memory.call.Reply;
import selaras.queue.HiddenQueue;
import selaras.queue.Produce;
import selaras.queue.ProduceOutcome;
import selaras.queue.transaction.TransactedMessage;
import selaras.queue.transaction.TransactedReceipt;
import selaras.queue.transaction.TransactionId;
import selaras.queue.transaction.TransactionOutcome;
import selaras.topic.SubscriptionDefinition;
import selaras.topic.TopicChange;

/** The steps that store messages: in queues, through a topic, and in transactions. */
final class ProducerSteps {
  private ProducerSteps() {}

  record Send(int queue, List<Draft> drafts) implements Step {
    @Override
    public void run(Trial trial) {
      begin(trial).run();
    }

    /** Makes the call in Redis, and returns the comparison of its answer. */
    Runnable begin(Trial trial) {
      Produce command = command(trial, drafts);
      var answer = trial.node().work.produce(trial.name(queue), command);
      return () -> compare(trial, command, Futures.await(answer));
    }

    private void compare(Trial trial, Produce command, List<ProduceOutcome> outcomes) {
      for (int part : trial.partsOf(queue)) {
        List<Integer> places =
            IntStream.range(0, drafts.size())
                .filter(i -> trial.partFor(queue, drafts.get(i).key()) == part)
                .boxed()
                .toList();
        if (!places.isEmpty()) {
          assertThat(places.stream().map(outcomes::get).map(ProducerSteps::shown).toList())
              .isEqualTo(inModel(trial, part, places.stream().map(drafts::get).toList()));
        }
      }
      if (command.requestId().isPresent()
          && outcomes.stream().allMatch(ProduceOutcome.Produced.class::isInstance)) {
        trial.repeatable.add(() ->
            assertThat(Futures.await(trial.node().work.produce(trial.name(queue), command)))
                .isEqualTo(outcomes));
      }
      if (drafts.stream().anyMatch(it -> !it.name().isEmpty())) {
        trial.forgetTurns();
      }
    }

    private static List<String> inModel(Trial trial, int part, List<Draft> its) {
      Reply reply = trial.ask("produce", part, body(its));
      return reply.status() == 200
          ? reply.body().getAsJsonArray("results").asList().stream()
              .map(it -> shown(it.getAsJsonObject()))
              .toList()
          : Collections.nCopies(its.size(), shown(reply.body()));
    }
  }

  private static Produce command(Trial trial, List<Draft> drafts) {
    return new Produce(
        drafts.stream().map(Draft::forRedis).toList(), trial.requestId(), Optional.empty());
  }

  private static JsonObject body(List<Draft> drafts) {
    return Trial.json("messages", drafts.stream().map(Draft::forModel).toList());
  }

  private static String shown(ProduceOutcome outcome) {
    return switch (outcome) {
      case ProduceOutcome.Produced it -> "stored #" + Trial.sequenceOf(it.messageId());
      case ProduceOutcome.Duplicate it -> "duplicate #" + Trial.sequenceOf(it.messageId());
      case ProduceOutcome.QueueFull it -> "queue full";
      default -> outcome.toString();
    };
  }

  private static String shown(JsonObject result) {
    return result.has("title")
        ? result.get("title").getAsString()
        : (result.has("duplicate") ? "duplicate #" : "stored #")
            + Trial.sequenceOf(result.get("message_id").getAsString());
  }

  record Publish(List<Draft> drafts) implements Step {
    @Override
    public void run(Trial trial) {
      Produce command = command(trial, drafts);
      assertThat(Futures.await(trial.node().topics.publish(trial.topic(), command)))
          .hasOnlyElementsOfType(ProduceOutcome.Produced.class);
      trial.topics.call(
          Trial.call("POST", body(drafts), "topic", "publish", trial.topic()), trial.now());
    }
  }

  record Subscribe(int queue, String filter, boolean dropsOldest) implements Step {
    @Override
    public void run(Trial trial) {
      String name = trial.name(queue);
      var wanted = new SubscriptionDefinition(name, filter).droppingOldest(dropsOldest);
      assertThat(
              trial.node().topics.subscribe(Owner.NOBODY, trial.topic(), name, true, any -> wanted))
          .isInstanceOf(TopicChange.Done.class);
      trial
          .topics
          .subscribe(trial.topic(), trial.modelName(queue), filter)
          .setDropsOldest(dropsOldest);
    }
  }

  record Unsubscribe(int queue) implements Step {
    @Override
    public void run(Trial trial) {
      String name = trial.modelName(queue);
      trial.node().topics.unsubscribe(trial.topic(), trial.name(queue));
      trial.topics.call(
          Trial.call("DELETE", new JsonObject(), "topic", trial.topic(), "subscriptions", name),
          trial.now());
    }
  }

  /**
   * Sends messages and acknowledges deliveries, at once or as a prepared transaction.
   *
   * @param queue -1 for the topic
   */
  record Transact(
      boolean prepares, int queue, List<Draft> drafts, List<Integer> picks, Report report)
      implements Step {
    @Override
    public void run(Trial trial) {
      List<Lease> leases =
          picks.stream()
              .flatMap(pick -> trial.lease(pick).stream())
              .distinct()
              .sorted(Comparator.comparingInt(Lease::queue))
              .toList();
      if (drafts.isEmpty() && leases.isEmpty()) {
        return;
      }
      String id = trial.newId();
      CallArguments call =
          Trial.call(prepares ? "PUT" : "POST", work(trial, leases), "transactions", id);
      Supplier<TransactionOutcome> inRedis = inRedis(trial, id, leases);
      TransactionOutcome outcome = inRedis.get();
      Reply reply = Trial.replyOf(() -> trial.transactions.call(call, trial.now()));
      int status = reply.status();
      assertThat(outcome).isInstanceOf(expected(status));
      compareDuplicates(outcome, reply);
      if (status == 200 && prepares) {
        trial.prepared.add(id);
      } else if (status == 200) {
        trial.repeatable.add(() -> assertThat(inRedis.get()).isEqualTo(outcome));
      }
      trial.forgetTurns();
    }

    private Class<?> expected(int status) {
      return switch (status) {
        case 200 ->
            prepares ? TransactionOutcome.Prepared.class : TransactionOutcome.Committed.class;
        case 409 -> TransactionOutcome.NotLatest.class;
        default -> TransactionOutcome.Refused.class;
      };
    }

    private Supplier<TransactionOutcome> inRedis(Trial trial, String word, List<Lease> leases) {
      var id = new TransactionId(Owner.NOBODY, word);
      List<TransactedMessage> messages =
          drafts.stream()
              .map(it ->
                  new TransactedMessage(
                      queue < 0 ? HiddenQueue.of(trial.topic()) : trial.name(queue), it.forRedis()))
              .toList();
      List<TransactedReceipt> receipts =
          leases.stream()
              .map(it ->
                  new TransactedReceipt(trial.name(it.queue()), it.receipt(), report.result(it)))
              .toList();
      return () ->
          Futures.await(
              prepares
                  ? trial.node().transactions.prepare(id, messages, receipts)
                  : trial.node().transactions.commitAtOnce(id, messages, receipts));
    }

    private JsonObject entry(Trial trial, Draft draft) {
      JsonObject entry = draft.forModel();
      if (queue < 0) {
        entry.addProperty("topic", trial.topic());
      } else {
        entry.addProperty("queue", trial.modelName(trial.partFor(queue, draft.key())));
      }
      return entry;
    }

    private JsonObject entry(Trial trial, Lease lease) {
      JsonObject entry = report.acknowledgement(lease);
      entry.addProperty("queue", trial.modelName(lease.queue()));
      return entry;
    }

    private JsonObject work(Trial trial, List<Lease> leases) {
      List<JsonObject> messages = drafts.stream().map(it -> entry(trial, it)).toList();
      List<JsonObject> receipts = leases.stream().map(it -> entry(trial, it)).toList();
      return Trial.json("messages", messages, "receipts", receipts);
    }
  }

  private static void compareDuplicates(TransactionOutcome outcome, Reply inModel) {
    if (outcome instanceof TransactionOutcome.Committed it) {
      assertThat(it.duplicates())
          .as("the places of the jobs that were duplicates")
          .isEqualTo(
              inModel.body().get("duplicates") instanceof JsonArray all
                  ? all.asList().stream().map(JsonElement::getAsInt).toList()
                  : List.of());
    }
  }

  record EndTransaction(int pick, boolean commits) implements Step {
    @Override
    public void run(Trial trial) {
      Trial.pick(trial.prepared, pick).ifPresent(word -> end(trial, word));
    }

    private void end(Trial trial, String word) {
      trial.prepared.remove(word);
      var id = new TransactionId(Owner.NOBODY, word);
      Reply reply =
          trial.transactions.call(
              commits
                  ? Trial.call("POST", new JsonObject(), "transactions", word, "commit")
                  : Trial.call("DELETE", new JsonObject(), "transactions", word),
              trial.now());
      Runnable inRedis =
          commits
              ? () ->
                  assertThat(Futures.await(trial.node().transactions.commit(id)))
                      .isInstanceOfSatisfying(
                          TransactionOutcome.Committed.class, it -> compareDuplicates(it, reply))
              : () -> assertThat(Futures.await(trial.node().transactions.rollBack(id))).isTrue();
      inRedis.run();
      trial.repeatable.add(inRedis);
      trial.forgetTurns();
    }
  }

  /** Repeats an earlier call under its request id, as a client does that has got no response. */
  record Repeat(int pick) implements Step {
    @Override
    public void run(Trial trial) {
      trial.catchUp();
      Trial.pick(trial.repeatable.reversed(), pick).ifPresent(Runnable::run);
    }
  }
}
