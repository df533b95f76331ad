package selaras.client.memory;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import selaras.access.Owner;
import selaras.client.memory.StoredMessage.State;
import selaras.queue.MessageId;
import selaras.queue.PeekedPage;
import selaras.queue.inspection.MessageInspector;
import selaras.queue.inspection.MessageState;
import selaras.queue.pace.CancelOutcome;
import selaras.queue.pace.QueueControls;
import selaras.selector.Selector;

/** The commands of an operator. */
final class OperatorSteps {
  private OperatorSteps() {}

  record Pause(int queue) implements Step {
    @Override
    public void run(Trial trial) {
      trial.node().controls.pause(Owner.NOBODY, trial.name(queue));
      trial.partsOf(queue).forEach(it -> trial.ask("pause", it, new JsonObject()));
    }
  }

  /**
   * @param key empty for the whole queue
   * @param ticks zero to resume
   */
  record Hold(int queue, String key, int ticks) implements Step {
    @Override
    public void run(Trial trial) {
      if (!key.isEmpty() && trial.model(queue).terms().limits().depth() < RandomSteps.KEYS.size()) {
        return; // the depth also limits the number of held keys
      }
      long millis = ticks * Trial.TICK;
      if (ticks == 0) {
        trial.node().controls.resume(trial.name(queue), Draft.optional(key));
      } else {
        trial
            .node()
            .controls
            .hold(trial.name(queue), Draft.optional(key), Duration.ofMillis(millis));
      }
      for (int part : trial.partsOf(queue)) {
        trial.ask(ticks == 0 ? "resume" : "hold", part, Trial.json("key", key, "hold_ms", millis));
      }
      trial.forgetTurns();
    }
  }

  /**
   * @param name empty for the picked message
   */
  record Cancel(int queue, int pick, String name) implements Step {
    @Override
    public void run(Trial trial) {
      QueueControls controls = trial.node().controls;
      Optional<String> id = Optional.of(trial.newId());
      if (!name.isEmpty()) {
        cancel(trial, () -> controls.cancelNamed(trial.name(queue), name, id), "name", name);
        return;
      }
      for (StoredMessage it : pickAny(trial, queue, pick).stream().toList()) {
        MessageId inRedis = trial.idOf(queue, it);
        cancel(trial, () -> controls.cancel(trial.name(queue), inRedis, id), "message_id", it.id);
      }
    }

    private void cancel(Trial trial, Supplier<CancelOutcome> call, String member, String value) {
      CancelOutcome outcome = call.get();
      List<CancelOutcome> ofParts =
          trial.partsOf(queue).stream()
              .map(part -> trial.ask("cancel", part, Trial.json(member, value)).body())
              .map(it -> it.has("reason") ? it.get("reason").getAsString() : "cancelled")
              .map(it -> CancelOutcome.valueOf(it.toUpperCase(Locale.ROOT)))
              .toList();
      assertThat(outcome).isEqualTo(Collections.min(ofParts));
      trial.repeatable.add(() -> assertThat(call.get()).isEqualTo(outcome));
      trial.forgetTurns();
    }
  }

  private static Optional<StoredMessage> pickAny(Trial trial, int queue, int pick) {
    MessageStates states = trial.model(queue).states();
    return Trial.pick(
        Stream.concat(states.open().stream(), states.in(State.DEAD).stream()).toList(), pick);
  }

  /** Deletes a message in any state, or ends its lease or delay. */
  record Intervene(int queue, int pick, boolean deletes) implements Step {
    @Override
    public void run(Trial trial) {
      pickAny(trial, queue, pick).ifPresent(it -> intervene(trial, it));
      trial.forgetTurns();
    }

    private void intervene(Trial trial, StoredMessage message) {
      MessageInspector inspector = trial.node().inspector;
      MessageId id = trial.idOf(queue, message);
      assertThat(
              deletes
                  ? inspector.delete(trial.name(queue), id, Optional.empty())
                  : inspector.giveBack(trial.name(queue), id, Optional.empty()))
          .isEqualTo(inModel(trial.model(queue), message, trial.now()));
    }

    private MessageInspector.Outcome inModel(InMemoryQueue model, StoredMessage it, long now) {
      if (it.transaction.isPresent()) {
        return MessageInspector.Outcome.IN_TRANSACTION;
      } else if (deletes && it.state == State.DEAD) {
        model.states().remove(it, EndCause.DELETED, now);
      } else if (deletes) {
        model.cancel(it, it.state == State.LEASED ? EndCause.DELETED : EndCause.REQUESTED, now);
      } else if (it.state == State.LEASED) {
        model.handBack(it, now);
      } else if (it.state == State.DELAYED) {
        it.heldUntil = now;
        model.states().release(it, 0);
      } else {
        return MessageInspector.Outcome.WRONG_STATE;
      }
      return MessageInspector.Outcome.DONE;
    }
  }

  record Purge(int queue, boolean messages, boolean deadLetters) implements Step {
    @Override
    public void run(Trial trial) {
      Optional<String> id = Optional.of(trial.newId());
      long expected =
          trial.partsOf(queue).stream()
              .mapToInt(it -> trial.model(it).purge(messages, deadLetters, trial.now()))
              .sum();
      Runnable call =
          () ->
              assertThat(trial.node().admin.purge(trial.name(queue), messages, deadLetters, id))
                  .isEqualTo(expected);
      trial.partsOf(queue).forEach(trial::notePurge);
      call.run();
      trial.repeatable.add(call);
    }
  }

  /**
   * @param pick negative for all dead letters
   */
  record Redrive(int queue, int pick) implements Step {
    @Override
    public void run(Trial trial) {
      InMemoryQueue model = trial.model(queue);
      Optional<StoredMessage> only =
          pick < 0 ? Optional.empty() : Trial.pick(model.states().in(State.DEAD), pick);
      Optional<String> message = only.map(it -> trial.idOf(queue, it).toString());
      Optional<String> id = Optional.of(trial.newId());
      List<Long> expected =
          trial.partsOf(queue).stream()
              .map(trial::model)
              .flatMap(part ->
                  part.redrive(it -> only.map(it::equals).orElse(true), trial.now()).stream())
              .map(it -> it.sequence)
              .toList();
      Runnable call =
          () ->
              assertThat(trial.node().admin.redrive(trial.name(queue), message, id))
                  .map(Trial::sequenceOf)
                  .isEqualTo(expected);
      call.run();
      trial.repeatable.add(call);
    }
  }

  record RedriveToOrigins(int queue) implements Step {
    @Override
    public void run(Trial trial) {
      trial.catchUp();
      Queue<Integer> batches = new ArrayDeque<>();
      int moved = trial.node().redriveToOrigins(trial.name(queue), noting(batches, trial));
      IntSupplier sizes = () -> batches.isEmpty() ? ConsumeRequest.LARGEST_BATCH : batches.remove();
      assertThat(moved)
          .as("the messages that have moved")
          .isEqualTo(
              DeadLetterMoves.toOrigins(
                  trial.model(queue), trial.queues::find, sizes, trial.now()));
      trial.forgetTurns();
    }

    /** Allows each origin. The node asks after it has leased a batch, whose size this notes. */
    private Predicate<String> noting(Queue<Integer> batches, Trial trial) {
      LongSupplier delivered = () -> trial.stats(queue).delivered();
      AtomicLong known = new AtomicLong(delivered.getAsLong());
      return origin -> {
        long before = known.getAndSet(delivered.getAsLong());
        if (known.get() > before) {
          batches.add((int) (known.get() - before));
        }
        return true;
      };
    }
  }

  /** Lists the messages in each state, page by page. */
  record Browse(int queue, int pageSize, String selector) implements Step {
    @Override
    public void run(Trial trial) {
      trial.catchUp();
      Optional<Selector> wanted = Draft.optional(selector).map(Selector::of);
      assertThat(peek(trial, wanted))
          .as("the ready messages")
          .isEqualTo(
              inState(trial, State.READY)
                  .filter(it -> it.matches(wanted))
                  .map(Draft::shown)
                  .toList());
      Map.of(
              State.LEASED,
              MessageState.IN_FLIGHT,
              State.DELAYED,
              MessageState.DELAYED,
              State.WAITING,
              MessageState.WAITING,
              State.DEAD,
              MessageState.DEAD)
          .forEach((state, listed) ->
              assertThat(list(trial, listed))
                  .as("the messages that are %s", listed)
                  .containsExactlyInAnyOrderElementsOf(
                      inState(trial, state).map(Draft::shown).toList()));
      assertThat(trial.node().admin.deadLetters(trial.name(queue), "", 100))
          .map(it -> it.reason().name().toLowerCase(Locale.ROOT) + " " + it.error())
          .isEqualTo(inState(trial, State.DEAD).map(it -> it.reason + " " + it.error).toList());
    }

    private Stream<StoredMessage> inState(Trial trial, State state) {
      return trial.partsOf(queue).stream()
          .flatMap(it -> trial.model(it).states().in(state).stream());
    }

    private List<String> peek(Trial trial, Optional<Selector> wanted) {
      List<String> all = new ArrayList<>();
      Optional<PeekedPage.Cursor> next = Optional.of(PeekedPage.Cursor.START);
      while (next.isPresent()) {
        PeekedPage page = trial.node().admin.peek(trial.name(queue), pageSize, wanted, next.get());
        page.messages().forEach(it -> all.add(Draft.shown(it.message(), it.deliveries())));
        next = page.next();
      }
      return all;
    }

    private List<String> list(Trial trial, MessageState state) {
      List<String> all = new ArrayList<>();
      Optional<String> next = Optional.empty();
      do {
        MessageInspector.Page page =
            trial.node().inspector.list(trial.name(queue), state, next, pageSize);
        page.messages()
            .forEach(it -> all.add(Draft.shown(it.content().message(), it.content().deliveries())));
        next = page.next();
      } while (next.isPresent());
      return all;
    }
  }

  /** Deletes the messages of a queue one by one. */
  record DeleteAll(int queue) implements Step {
    @Override
    public void run(Trial trial) {
      while (trial.model(queue).states().count() > 0) {
        new Intervene(queue, 0, true).run(trial);
      }
    }
  }

  /** Ends all that is open, and deletes the messages one by one. No key of theirs may be left. */
  record EmptyAll() implements Step {
    @Override
    public void run(Trial trial) {
      trial.run(new JoinSteps.Cancel());
      while (!trial.prepared.isEmpty()) {
        trial.run(new ProducerSteps.EndTransaction(0, true));
      }
      trial
          .existing()
          .map(queue -> trial.partsOf(queue).getLast())
          .forEach(queue -> trial.run(new ProducerSteps.Unsubscribe(queue)));
      while (trial.existing().anyMatch(queue -> trial.model(queue).states().count() > 0)) {
        trial.existing().forEach(queue -> trial.run(new DeleteAll(queue)));
      }
      trial.run(new ConsumerSteps.Pass(10, 0, false));
      if (trial.joins.wereUsed()) { // a join whose last step has moved is kept for two weeks
        trial.run(new ConsumerSteps.Pass(2_100, 0, false));
      }
      trial.checkThatNothingIsLeft();
    }
  }
}
