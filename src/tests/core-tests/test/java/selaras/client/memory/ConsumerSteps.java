package selaras.client.memory;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import selaras.access.Owner;
import selaras.async.Futures;
import selaras.client.memory.StoredMessage.State;
import selaras.client.memory.Trial.Lease;
import selaras.client.memory.call.Reply;
import selaras.queue.Consume;
import selaras.queue.LeaseCommand;
import selaras.queue.LeaseOutcome;

/** What consumers do besides receiving, and the passing of time. */
final class ConsumerSteps {
  private ConsumerSteps() {}

  enum Verb {
    ACK,
    NACK,
    NACK_BY_POLICY,
    EXCUSE,
    REJECT,
    EXTEND,
    HAND_BACK,
    END_LEASE
  }

  /**
   * @param ticks the delay of a nack, or the lease of an extension less one
   */
  record Settle(int pick, Verb verb, int ticks, String error, Report report) implements Step {
    @Override
    public void run(Trial trial) {
      trial.lease(pick).ifPresent(lease -> begin(trial, lease).run());
    }

    /** Makes the call in Redis, and returns the comparison of its answer. */
    Runnable begin(Trial trial, Lease lease) {
      LeaseCommand command = command(lease, trial.requestId());
      var answer = inRedis(trial, lease, command);
      return () -> compare(trial, lease, command, Futures.await(answer));
    }

    private CompletableFuture<LeaseOutcome> inRedis(
        Trial trial, Lease lease, LeaseCommand command) {
      String queue = trial.name(lease.queue());
      Map<String, String> results = verb == Verb.ACK ? report.results(List.of(lease)) : Map.of();
      return results.isEmpty()
          ? trial.node().work.settle(queue, command)
          : trial
              .node()
              .work
              .ackAll(queue, List.of(command.receipt()), results, command.requestId())
              .thenApply(List::getFirst);
    }

    private void compare(Trial trial, Lease lease, LeaseCommand command, LeaseOutcome outcome) {
      if (lease.message().state != State.LEASED) {
        trial.turns(lease.queue()).forget();
      }
      assertThat(outcome).isEqualTo(inModel(trial, lease));
      if (command.requestId().isPresent()) {
        trial.repeatable.add(
            () -> assertThat(Futures.await(inRedis(trial, lease, command))).isEqualTo(outcome));
      }
    }

    private LeaseCommand command(Lease lease, Optional<String> id) {
      String receipt = lease.receipt().toString();
      Duration time = Duration.ofMillis(ticks * Trial.TICK);
      return switch (verb) {
        case ACK -> new LeaseCommand.Ack(receipt, id);
        case NACK -> new LeaseCommand.Nack(receipt, Optional.of(time), error, id);
        case NACK_BY_POLICY -> new LeaseCommand.Nack(receipt, Optional.empty(), error, id);
        case EXCUSE -> new LeaseCommand.Excuse(receipt, error, id);
        case REJECT -> new LeaseCommand.Reject(receipt, error, id);
        case EXTEND ->
            new LeaseCommand.Extend(
                receipt,
                Optional.of(time.plusMillis(Trial.TICK)),
                report.progress(lease),
                checkpoint(lease),
                isUntried(),
                id);
        case HAND_BACK -> new LeaseCommand.HandBack(receipt, id);
        case END_LEASE -> new LeaseCommand.EndLease(receipt, id);
      };
    }

    private String checkpoint(Lease lease) {
      return pick % 3 == 0 ? "" : report.progress(lease);
    }

    private boolean isUntried() {
      return pick % 4 == 0;
    }

    private LeaseOutcome inModel(Trial trial, Lease lease) {
      if (verb == Verb.END_LEASE) {
        InMemoryQueue model = trial.model(lease.queue());
        Optional<StoredMessage> held = model.withReceipt(lease.modelReceipt());
        held.ifPresent(it -> model.endLease(it, InMemoryQueue.LEASE_EXPIRED, trial.now()));
        return held.isPresent() ? LeaseOutcome.DONE : LeaseOutcome.NOT_LATEST;
      }
      JsonObject body =
          switch (verb) {
            case ACK -> report.acknowledgement(lease);
            case NACK -> Trial.json("delay_ms", ticks * Trial.TICK, "error", error);
            case EXCUSE -> Trial.json("excused", true, "error", error);
            case REJECT -> Trial.json("dead", true, "error", error);
            case EXTEND ->
                Trial.json(
                    "visibility_ms",
                    (ticks + 1) * Trial.TICK,
                    "untried",
                    isUntried(),
                    "checkpoint",
                    JsonParser.parseString(checkpoint(lease)),
                    "progress",
                    JsonParser.parseString(report.progress(lease)));
            case HAND_BACK -> Trial.json("untried", true);
            default -> Trial.json("error", error);
          };
      body.addProperty("receipt", lease.modelReceipt());
      String path = verb == Verb.ACK ? "ack" : verb == Verb.EXTEND ? "extend" : "nack";
      return outcome(trial.ask(path, lease.queue(), body));
    }
  }

  private static LeaseOutcome outcome(Reply reply) {
    if (reply.body().has("cancel_requested")) {
      return LeaseOutcome.CANCEL_REQUESTED;
    }
    return reply.status() == 200 ? LeaseOutcome.DONE : LeaseOutcome.NOT_LATEST;
  }

  /** Acknowledges several deliveries in one call: the picked one, and the next of its queue. */
  record AckAll(int pick, int count, boolean isReversed, Report report) implements Step {
    @Override
    public void run(Trial trial) {
      trial.lease(pick).ifPresent(first -> acknowledge(trial, first));
    }

    private void acknowledge(Trial trial, Lease first) {
      List<Lease> following =
          trial.leases.stream()
              .skip(trial.leases.indexOf(first))
              .filter(it -> trial.partsOf(first.queue()).contains(it.queue()))
              .limit(count)
              .toList();
      List<Lease> leases = isReversed ? following.reversed() : following;
      List<String> receipts = leases.stream().map(it -> it.receipt().toString()).toList();
      List<LeaseOutcome> outcomes =
          Futures.await(
              trial
                  .node()
                  .work
                  .ackAll(
                      trial.name(first.queue()),
                      receipts,
                      report.results(leases),
                      Optional.empty()));
      List<LeaseOutcome> expected = new ArrayList<>();
      for (Lease it : leases) {
        expected.add(outcome(trial.ask("ack", it.queue(), report.acknowledgement(it))));
      }
      assertThat(outcomes).isEqualTo(expected);
      trial.forgetTurns();
    }
  }

  /** Returns the messages of the poll that has made the picked delivery. */
  record Withdraw(int pick, boolean keepsPicked) implements Step {
    @Override
    public void run(Trial trial) {
      trial.lease(pick).ifPresent(lease -> withdraw(trial, lease));
    }

    private void withdraw(Trial trial, Lease lease) {
      String poll = lease.command().caller().pollId().orElseThrow();
      var command =
          new Consume.Withdrawal(
              poll,
              keepsPicked ? List.of(lease.receipt().messageId()) : List.of(),
              Owner.NOBODY,
              lease.command().caller().consumer().map(Consume.Named::name));
      trial.withdrawnPolls.add(poll);
      Predicate<String> isKept = it -> keepsPicked && it.equals(lease.modelReceipt());
      assertThat(Futures.await(trial.node().work.withdraw(trial.name(lease.queue()), command)))
          .isEqualTo(
              trial.partsOf(lease.queue()).stream()
                  .mapToInt(it -> trial.model(it).withdraw(poll, isKept, trial.now()))
                  .sum());
    }
  }

  record Heartbeat(int queue, String consumer, boolean hasClosed) implements Step {
    @Override
    public void run(Trial trial) {
      var signs = trial.node().signs;
      var name = Receive.nameOf(consumer);
      Futures.await(
          hasClosed
              ? signs.closed(trial.name(queue), Owner.NOBODY, name, Optional.empty())
              : signs.heartbeat(trial.name(queue), name));
      trial.ask("heartbeat", queue, Trial.json("consumer", consumer, "closed", hasClosed));
    }
  }

  /**
   * @param isUnnoticed whether the next step comes before the housekeeping
   */
  record Pass(int ticks, int millis, boolean isUnnoticed) implements Step {
    @Override
    public void run(Trial trial) {
      trial.pass(ticks * Trial.TICK + millis, isUnnoticed);
    }
  }
}
