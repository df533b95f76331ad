package selaras.client.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import selaras.access.Owner;
import selaras.async.Futures;
import selaras.client.memory.StoredMessage.State;
import selaras.client.memory.Trial.Lease;
import selaras.queue.Consume;
import selaras.queue.Delivery;
import selaras.queue.Message;
import selaras.queue.MessageId;
import selaras.queue.MessageTerms;
import selaras.queue.QueueBusyException;
import selaras.queue.inspection.MessageState;
import selaras.queue.policy.ConsumerName;
import selaras.queue.policy.PollWithdrawnException;
import selaras.queue.policy.StandbyException;
import selaras.selector.Selector;

/**
 * A consume call.
 *
 * @param lease in ticks; zero removes the messages at once
 * @param consumer a program, a slash and a number; or empty. The program {@code jms} follows groups
 *     and allows a take-over
 * @param isRepeatable whether it has a request id, with which no batch is leased
 */
record Receive(
    int queue,
    int max,
    int lease,
    String selector,
    String consumer,
    int perKey,
    int backAfter,
    boolean isRepeatable)
    implements Step {
  static Receive one(int queue) {
    return new Receive(queue, 1, 1, "", "", 1, 0, false);
  }

  static ConsumerName nameOf(String consumer) {
    return ConsumerName.of(Owner.NOBODY, consumer, consumer.startsWith("jms"));
  }

  static ConsumeRequest.Consumer modelOf(String consumer, List<String> behind) {
    boolean isSerial = consumer.startsWith("jms");
    return new ConsumeRequest.Consumer(consumer, isSerial, isSerial, behind);
  }

  @Override
  public void run(Trial trial) {
    var _ = deliveries(trial);
  }

  List<Delivery> deliveries(Trial trial) {
    return begin(trial).get();
  }

  /** Makes the call in Redis. The result compares the deliveries, and returns them. */
  Supplier<List<Delivery>> begin(Trial trial) {
    InMemoryQueue model = trial.model(queue);
    boolean isSingle = model.terms().hasSingleConsumer();
    if (isSingle && !selector.isEmpty()) {
      // a selector without a match does not ask for the turn
      return new Receive(queue, max, lease, "", consumer, 1, 0, isRepeatable).begin(trial);
    }
    if (!isSingle && !consumer.isEmpty()) {
      new ConsumerSteps.Heartbeat(queue, consumer, false).run(trial); // so it need not stand by
    }
    Map<Integer, List<StoredMessage>> behind = new HashMap<>();
    trial.partsOf(queue).forEach(part -> behind.put(part, prepare(trial, part)));
    Consume command = command(trial, behind);
    var answer = trial.node().work.consume(trial.name(queue), command);
    return () -> finish(trial, command, behind, await(trial, answer));
  }

  /** Returns the last message that the consumer holds of each group. */
  private List<StoredMessage> prepare(Trial trial, int part) {
    InMemoryQueue model = trial.model(part);
    if (model.states().open().stream().anyMatch(it -> it.isChained && it.expires <= trial.now())) {
      trial.sweep(part); // until the housekeeping comes, such a message may hold up its key
    }
    model.endWhatIsDue(trial.now());
    if (max > 1 && selector.isEmpty()) {
      PageMoves.prepareBatch(trial, part, lease == 0);
    }
    return lastHeldOfGroups(model);
  }

  private List<Delivery> finish(
      Trial trial,
      Consume command,
      Map<Integer, List<StoredMessage>> behind,
      Optional<List<Delivery>> answer) {
    List<Delivery> got = answer.orElse(List.of());
    List<Lease> leases = new ArrayList<>();
    for (int part : partsInTurn(trial, command)) {
      int index = trial.partition(part).index();
      List<Delivery> its =
          got.stream().filter(it -> it.receipt().messageId().partition() == index).toList();
      if (leases.size() < max) {
        int room = max - leases.size();
        room =
            PageMoves.mayCutBatch(trial, part, lease == 0) ? Math.clamp(its.size(), 1, room) : room;
        ConsumeRequest request = request(command, behind.get(part), room, its);
        boolean hasTurn = trial.model(part).claimTurn(request.consumer(), trial.now());
        assertThat(answer.isPresent())
            .as("it has the turn")
            .isEqualTo(hasTurn || consumer.isEmpty());
        leases.addAll(
            compare(part, command, its, hasTurn ? inModel(trial, part, request, its) : List.of()));
      }
    }
    assertThat(leases).map(Lease::receipt).isEqualTo(got.stream().map(Delivery::receipt).toList());
    trial.leases.addAll(leases);
    if (isRepeatable && isRemembered(trial, got)) {
      trial.repeatable.add(() -> repeat(trial, command, got, leases));
    }
    return got;
  }

  private List<Integer> partsInTurn(Trial trial, Consume command) {
    List<Integer> parts = trial.partsOf(queue);
    return parts.size() == 1
            || trial.node().firstPartition(trial.name(queue), command.requestId().orElseThrow())
                == 0
        ? parts
        : parts.reversed();
  }

  private List<StoredMessage> lastHeldOfGroups(InMemoryQueue model) {
    Map<Optional<String>, StoredMessage> last = new LinkedHashMap<>();
    for (StoredMessage leased : model.states().in(State.LEASED)) {
      model.states().chainOf(leased).stream()
          .filter(it -> it.state == State.LEASED && it.isOfGroup())
          .filter(it -> it.holder.filter(its -> its.name().equals(consumer)).isPresent())
          .forEach(it -> last.put(it.key, it));
    }
    return consumer.startsWith("jms") ? List.copyOf(last.values()) : List.of();
  }

  private Consume command(Trial trial, Map<Integer, List<StoredMessage>> behind) {
    List<MessageId> ids = new ArrayList<>();
    behind.forEach((part, its) -> its.forEach(it -> ids.add(trial.idOf(part, it))));
    return new Consume(
            max,
            Optional.of(Duration.ofMillis(Math.max(1, lease) * Trial.TICK)),
            lease == 0,
            Optional.of(trial.newId()).filter(any -> isRepeatable || behind.size() > 1))
        .inOrder(perKey, backAfter)
        .selecting(Draft.optional(selector).map(it -> Selector.of(it + padding(trial))))
        .by(
            Consume.Caller.of(
                Owner.NOBODY,
                Optional.of(trial.newId()),
                Draft.optional(consumer)
                    .map(it -> new Consume.Named(nameOf(it), it.startsWith("jms"), ids))));
  }

  /** A new long selector begins with what the node knows from earlier ones. */
  private String padding(Trial trial) {
    return max == 2 ? " ".repeat(Selector.MAX_FILTER_CHARS + trial.leases.size()) : "";
  }

  /** A selector may get fewer messages than it could, but never none. */
  private ConsumeRequest request(
      Consume command, List<StoredMessage> behind, int room, List<Delivery> got) {
    return new ConsumeRequest(
        selector.isEmpty() ? room : Math.clamp(got.size(), 1, room),
        lease * Trial.TICK,
        command.caller().pollId(),
        command.selector(),
        Draft.optional(consumer)
            .map(it -> modelOf(it, behind.stream().map(its -> its.id).toList())),
        command.order().perKey(),
        backAfter);
  }

  /** Returns empty if the consumer has to stand by. */
  private Optional<List<Delivery>> await(Trial trial, CompletableFuture<List<Delivery>> answer) {
    try {
      return Optional.of(Futures.await(answer));
    } catch (StandbyException e) {
      return Optional.empty();
    } catch (QueueBusyException e) {
      assertThat(hasAllLeases(trial)).as("a queue that is busy has all its leases").isTrue();
      return Optional.of(List.of());
    }
  }

  private boolean hasAllLeases(Trial trial) {
    return trial.partsOf(queue).stream()
        .map(trial::model)
        .anyMatch(it -> it.states().in(State.LEASED).size() >= it.terms().limits().inFlight());
  }

  private List<StoredMessage> inModel(
      Trial trial, int part, ConsumeRequest request, List<Delivery> got) {
    FairTurns turns = trial.turns(part);
    turns.follow(got.stream().map(it -> Trial.sequenceOf(it.message().id())).toList());
    List<StoredMessage> taken = trial.model(part).consume(request, trial.now());
    if (!selector.isEmpty() || perKey > 1) {
      turns.forget(); // these take messages out of turn
    }
    if (!selector.isEmpty() && !got.isEmpty()) {
      passFurtherMatches(trial, part, request);
    }
    return taken;
  }

  /** After its last delivery, a selector may have made matches wait, or dead letters of them. */
  private void passFurtherMatches(Trial trial, int part, ConsumeRequest request) {
    InMemoryQueue model = trial.model(part);
    MessageStates states = model.states();
    for (StoredMessage it : List.copyOf(states.in(State.READY))) {
      boolean mayWait = it.isOfGroup() && !it.isChained && !states.chainOf(it).isEmpty();
      boolean mayDie = it.failures() >= model.terms().deliveries();
      if ((mayWait || mayDie) && it.matches(request.selector())) {
        MessageState state =
            trial
                .node()
                .inspector
                .find(trial.name(part), trial.idOf(part, it))
                .orElseThrow()
                .state();
        if (mayWait && state == MessageState.WAITING) {
          states.appendToChain(it);
        } else if (mayDie && state == MessageState.DEAD) {
          states.bury(it, EndCause.MAX_DELIVERIES, trial.now());
        }
      }
    }
  }

  private List<Lease> compare(
      int part, Consume command, List<Delivery> got, List<StoredMessage> expected) {
    assertThat(got.stream().map(it -> Draft.shown(it.message(), it.deliveries())).toList())
        .as("the deliveries")
        .isEqualTo(expected.stream().map(Draft::shown).toList());
    List<Lease> leases = new ArrayList<>();
    for (int i = 0; i < got.size(); i++) {
      StoredMessage message = expected.get(i);
      if (lease > 0) {
        assertThat(got.get(i).checkpoint())
            .isEqualTo(message.job.flatMap(JobRecord::checkpoint).orElse(""));
      }
      leases.add(
          new Lease(
              part, message, lease == 0 ? "none" : message.receipt, got.get(i).receipt(), command));
    }
    return leases;
  }

  /** A partition remembers that it was empty, but not that it has refused the call. */
  private boolean isRemembered(Trial trial, List<Delivery> got) {
    return (!got.isEmpty() && trial.partsOf(queue).size() == 1)
        || (selector.isEmpty()
            && !trial.model(queue).terms().hasSingleConsumer()
            && !hasAllLeases(trial));
  }

  /** A repetition gets the messages that it still holds, and none that another one could have. */
  private void repeat(Trial trial, Consume command, List<Delivery> got, List<Lease> leases) {
    List<Delivery> again;
    try {
      again =
          withoutNames(
              await(trial, trial.node().work.consume(trial.name(queue), command)).orElseThrow());
    } catch (PollWithdrawnException refused) {
      assertThat(trial.withdrawnPolls).contains(command.caller().pollId().orElseThrow());
      return;
    }
    List<Delivery> first = withoutNames(got);
    assertThat(again).allMatch(first::contains);
    for (int i = 0; i < got.size(); i++) {
      Lease it = leases.get(i);
      boolean isOpen = it.message().state != State.GONE && it.message().state != State.DEAD;
      if (isOpen || lease == 0) {
        assertThat(again.contains(first.get(i)))
            .as("the repetition has %s", got.get(i).receipt())
            .isEqualTo(lease == 0 || trial.isValid(it));
      }
    }
  }

  /** A leased message loses its name to a later one. */
  private static List<Delivery> withoutNames(List<Delivery> all) {
    List<Delivery> nameless = new ArrayList<>();
    for (Delivery delivery : all) {
      Message it = delivery.message();
      MessageTerms terms = it.terms().named(Optional.empty());
      var message =
          new Message(it.id(), it.content(), it.key(), it.trace(), it.properties(), terms);
      nameless.add(new Delivery(message, delivery.receipt(), 0, 0));
    }
    return nameless;
  }
}
