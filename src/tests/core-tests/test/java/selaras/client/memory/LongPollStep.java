package selaras.client.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import selaras.access.Capacity;
import selaras.access.PrincipalShare;
import selaras.async.Futures;
import selaras.client.memory.ConsumerSteps.Settle;
import selaras.client.memory.ConsumerSteps.Verb;
import selaras.queue.Consume;
import selaras.queue.Delivery;
import selaras.queue.LeaseCommand;
import selaras.queue.LeaseOutcome;
import selaras.queue.Produce;
import selaras.queue.ProduceOutcome;
import selaras.queue.WorkQueue;
import selaras.queue.consumer.ConsumeOutcome;
import selaras.queue.consumer.LongPolls;
import selaras.queue.dispatch.ByteWindow;
import selaras.queue.dispatch.DispatchLimits;
import selaras.queue.dispatch.Dispatcher;
import selaras.queue.dispatch.ReadyNotifications;

/**
 * A consumer waits, and its wait ends while a poll takes the first of two messages for it. The
 * consumer asks again at once, and has to get them in their order.
 */
record LongPollStep(int queue, Ending ending, Draft first, Draft second) implements Step {
  private static final Duration LONG = Duration.ofMinutes(1);

  /** How long a call is kept from its answer, so that whatever could overtake it does. */
  private static final long DELAY_MILLIS = 10;

  enum Ending {
    TIME_OUT,
    ENDED_BY_CLIENT,
    HANG_UP,
    NODE_STOPS
  }

  @Override
  public void run(Trial trial) {
    trial.catchUp();
    HeldCalls calls = new HeldCalls(trial, queue);
    Capacity waiters = Capacity.ofNode("waiters", 10, PrincipalShare.WHOLE);
    var limits = new DispatchLimits(waiters, waiters, LONG, 10, 1 << 20, 1 << 20);
    try (var dispatcher = new Dispatcher(calls, calls, limits, calls)) {
      List<String> received = receive(trial, calls, dispatcher);
      assertThat(received)
          .as("the order in which one consumer gets its messages")
          .doesNotContain(second.body());
    }
  }

  /** Returns the first message that the consumer gets after the poll has taken {@code first}. */
  private List<String> receive(Trial trial, HeldCalls calls, Dispatcher dispatcher) {
    var isConnected = new AtomicBoolean(true);
    var endOfWait = new CompletableFuture<Void>();
    Consume command = new Consume(1, Optional.empty(), false, Optional.empty());
    Duration wait = ending == Ending.TIME_OUT ? Duration.ofMillis(1) : LONG;
    if (!Receive.one(queue).deliveries(trial).isEmpty()) {
      return List.of();
    }
    var polls = new LongPolls(dispatcher, calls);
    var connection = new LongPolls.Connection(isConnected::get, endOfWait, new ByteWindow());
    CompletableFuture<ConsumeOutcome> outcome =
        polls.consume(trial.name(queue), command, wait, connection);
    CompletableFuture<List<Delivery>> poll = calls.nextConsume();
    new ProducerSteps.Send(queue, List.of(first, second)).run(trial);
    List<Delivery> taken = Receive.one(queue).deliveries(trial);
    if (taken.isEmpty()) {
      poll.complete(taken);
      return List.of();
    }
    switch (ending) {
      case TIME_OUT -> {}
      case ENDED_BY_CLIENT -> endOfWait.complete(null);
      case NODE_STOPS -> Thread.startVirtualThread(dispatcher::close);
      case HANG_UP -> {
        isConnected.set(false);
        outcome =
            polls.consume(trial.name(queue), command, LONG, new LongPolls.Connection(() -> true));
      }
    }
    calls.runCallbacksFor(DELAY_MILLIS);
    List<Delivery> received = outcome.isDone() ? Receive.one(queue).deliveries(trial) : null;
    poll.complete(taken);
    calls.answerUntil(outcome);
    if (calls.hasReturnedFirst) {
      return List.of(); // the queue has chosen among both, and may let keys take turns
    } else if (received == null) {
      received =
          outcome.getNow(null) instanceof ConsumeOutcome.Delivered it ? it.deliveries() : List.of();
    }
    return received.stream().map(it -> MessageFacts.nameOf(it.message().body())).toList();
  }

  /** Keeps the calls and callbacks of the long polls, until the thread of the test runs them. */
  private static final class HeldCalls implements WorkQueue, ReadyNotifications, Executor {
    private final Trial trial;
    private final int queue;
    private final BlockingQueue<CompletableFuture<List<Delivery>>> consumes =
        new LinkedBlockingQueue<>();
    private final BlockingQueue<Runnable> callbacks = new LinkedBlockingQueue<>();
    private final BlockingQueue<Runnable> returns = new LinkedBlockingQueue<>();

    private boolean hasReturned;

    /** Whether the latest poll began after a message had been handed back. */
    boolean hasReturnedFirst;

    HeldCalls(Trial trial, int queue) {
      this.trial = trial;
      this.queue = queue;
    }

    CompletableFuture<List<Delivery>> nextConsume() {
      return Objects.requireNonNull(take(consumes, LONG.toMillis()), "no poll has begun");
    }

    void runCallbacksFor(long millis) {
      for (Runnable it; (it = take(callbacks, millis)) != null; ) {
        it.run();
      }
    }

    /** Answers polls before returns, until the consumer has its outcome or the queue is empty. */
    void answerUntil(CompletableFuture<?> outcome) {
      long end = System.nanoTime() + LONG.toNanos();
      boolean isEmpty = false;
      for (runCallbacksFor(0);
          !((outcome.isDone() || isEmpty) && returns.isEmpty());
          runCallbacksFor(0)) {
        assertThat(System.nanoTime() - end).as("the wait ends").isNegative();
        CompletableFuture<List<Delivery>> poll = take(consumes, DELAY_MILLIS);
        if (poll != null) {
          List<Delivery> taken = Receive.one(queue).deliveries(trial);
          isEmpty = taken.isEmpty();
          poll.complete(taken);
        } else if (!returns.isEmpty()) {
          hasReturned = true;
          returns.remove().run();
        }
      }
    }

    private static <T> T take(BlockingQueue<T> from, long millis) {
      try {
        return from.poll(millis, TimeUnit.MILLISECONDS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException(e);
      }
    }

    @Override
    public CompletableFuture<List<Delivery>> consume(String name, Consume command) {
      var answer = new CompletableFuture<List<Delivery>>();
      hasReturnedFirst = hasReturned;
      consumes.add(answer);
      return answer;
    }

    @Override
    public CompletableFuture<List<LeaseOutcome>> settleAll(
        String name, List<LeaseCommand> commands) {
      return Futures.all(commands.stream().map(it -> settle(name, it)).toList());
    }

    @Override
    public CompletableFuture<LeaseOutcome> settle(String name, LeaseCommand command) {
      var answer = new CompletableFuture<LeaseOutcome>();
      returns.add(() -> {
        assertThat(command).isInstanceOf(LeaseCommand.HandBack.class);
        trial.leases.stream()
            .filter(it -> it.receipt().toString().equals(command.receipt()))
            .forEach(
                it -> new Settle(0, Verb.HAND_BACK, 0, "", Report.NONE).begin(trial, it).run());
        answer.complete(LeaseOutcome.DONE);
      });
      return answer;
    }

    @Override
    public void execute(Runnable callback) {
      callbacks.add(callback);
    }

    @Override
    public void listen(String name) {}

    @Override
    public void ignore(String name) {}

    @Override
    public CompletableFuture<List<ProduceOutcome>> produce(String name, Produce command) {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<Integer> withdraw(String name, Consume.Withdrawal command) {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<List<LeaseOutcome>> ackAll(
        String name,
        List<String> receipts,
        Map<String, String> results,
        Optional<String> requestId) {
      throw new UnsupportedOperationException();
    }
  }
}
