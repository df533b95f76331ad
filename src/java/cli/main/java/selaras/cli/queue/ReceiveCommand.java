package selaras.cli.queue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import selaras.cli.connection.ClusterCalls;
import selaras.cli.connection.Remedies;
import selaras.cli.process.ProgramOptions;
import selaras.cli.process.Signals;
import selaras.cli.terminal.CommandFailure;
import selaras.cli.terminal.Counts;
import selaras.cli.terminal.ExitStatus;
import selaras.cli.terminal.JsonFields;
import selaras.cli.terminal.Terminal;
import selaras.cli.terminal.ValueFormat;
import selaras.client.handler.ConsumerLabel;
import selaras.client.http.Answer;
import selaras.client.messaging.ConsumeLoop;
import selaras.client.messaging.Handover;
import selaras.client.messaging.LoopSettings;
import selaras.client.messaging.MessageLease;
import selaras.client.messaging.MessageOptions;
import selaras.client.messaging.MessageSource;
import selaras.client.messaging.Recipient;
import selaras.client.messaging.TypedProperties;
import selaras.units.Units;

/** Takes messages from a queue, and writes each or runs a program for it. */
@Command(
    description = "Receives messages and prints each as a line, or runs a command for each.",
    showEndOfOptionsDelimiterInUsageHelp = true,
    footer = {
      "%nThe command gets the message as its standard input. Its exit status 0 acknowledges the",
      "message. After any other, the message is delivered again, or becomes a dead letter."
    })
final class ReceiveCommand implements Callable<Integer>, Recipient {
  private static final int MAX_WORKERS = 100;
  private static final int MAX_BATCH = 100;
  private static final Duration MAX_POLL = Duration.ofSeconds(5);
  private static final Duration MAX_LAST_WRITE = Duration.ofSeconds(3);

  private final Terminal terminal;
  private final ClusterCalls cluster;
  private final CompletableFuture<Void> end = new CompletableFuture<>();
  private final AtomicLong received = new AtomicLong();

  /** The messages that count toward {@code --count}: those received, and those about to be. */
  private final AtomicLong taken = new AtomicLong();

  private final AtomicInteger working = new AtomicInteger();
  private volatile long lastWork;
  private volatile boolean anyFailed;
  private volatile String signal;
  private ExecutorService threads;
  private MessageProgram program;
  private ConsumeLoop loop;

  @Parameters(index = "0", paramLabel = "QUEUE")
  String queue;

  @Parameters(index = "1..*", paramLabel = "COMMAND", description = "A program and its arguments.")
  List<String> command = List.of();

  @Option(names = "--count", paramLabel = "N", description = "Exits after N messages.")
  Long count;

  @Option(
      names = "--wait",
      paramLabel = "TIME",
      description = "Exits after this long without a message (forever).")
  Duration wait = Units.FOREVER;

  @Option(
      names = "--workers",
      paramLabel = "N",
      description = "How many commands run at a time (1).")
  int workers = 1;

  @Mixin SelectorOption selector;
  @Mixin ProgramOptions options;

  ReceiveCommand(Terminal terminal, ClusterCalls cluster) {
    this.terminal = terminal;
    this.cluster = cluster;
  }

  @Override
  public Integer call() {
    checkOptions();
    cluster.find(QueueCommands.path("", queue)); // the loop would retry a wrong address for ever
    threads = Executors.newFixedThreadPool(workers);
    Duration pollWait = Collections.min(List.of(wait.dividedBy(4), MAX_POLL));
    LoopSettings settings =
        new LoopSettings(
            queue, System.getLogger("selaras.cli"), atOnce(), pollWait, cluster.timeout());
    MessageSource source =
        cluster.messages(queue, options.lease()).withSelector(selector.checked());
    program = new MessageProgram(terminal, cluster.options(), queue, command, options.grace());
    loop =
        new ConsumeLoop(
            command.isEmpty() ? source : source.named(ConsumerLabel.NONE), settings, this);
    Signals.onEnding(this::onSignal);
    Signals.on("USR1", program::signal);
    lastWork = System.nanoTime();
    loop.wake();
    try {
      end.join();
    } finally {
      loop.stop();
      awaitEnd(loop.allSettled());
      threads.shutdown();
    }
    return exitStatus();
  }

  /** Waits for all commands, but only briefly for an output that nobody reads. */
  private void awaitEnd(CompletableFuture<?> settled) {
    if (command.isEmpty() && signal != null) {
      settled.completeOnTimeout(null, MAX_LAST_WRITE.toMillis(), TimeUnit.MILLISECONDS).join();
    } else {
      settled.join();
    }
  }

  private void checkOptions() {
    options.requireSeparator(command);
    if (workers < 1 || workers > MAX_WORKERS || (workers > 1 && command.isEmpty())) {
      throw CommandFailure.usage("--workers must be 1 to " + MAX_WORKERS + ", and needs a command");
    }
    if (count != null && count < 1) {
      throw CommandFailure.usage("--count must be at least 1");
    }
  }

  private int exitStatus() {
    if (signal != null) {
      return Signals.exitStatus(signal);
    } else if (count != null && received.get() < count) {
      throw new CommandFailure(
          ExitStatus.NOT_FOUND, "received " + received + " of " + Counts.of(count, "message"));
    }
    return anyFailed ? ExitStatus.FAILED : ExitStatus.OK;
  }

  /** The first signal lets the commands that run come to their end. Further ones are passed on. */
  private void onSignal(String name) {
    boolean isFurther;
    synchronized (this) { // each signal has a thread of its own
      isFurther = signal != null;
      signal = name;
    }
    end.complete(null);
    if (isFurther) {
      program.interrupt(name);
    } else if (program.isRunning()) {
      terminal.note("waiting for the command to end; a second signal is passed on to it");
    }
  }

  /** Ends at a refusal, or when the wait is over. Until then, a worker outlasts every outage. */
  @Override
  public void polled(Answer answer, Throwable failure) {
    boolean isOver = working.get() == 0 && System.nanoTime() - lastWork >= wait.toNanos();
    if (failure != null) {
      if (isOver && !(failure instanceof CancellationException)) {
        end.completeExceptionally(failure);
      }
    } else if (!answer.isSuccess()) {
      if (isOver || answer.status() != 429) {
        end.completeExceptionally(Remedies.ofProblem(answer.status(), answer.body()));
      }
    } else if (isOver
        && !ConsumeLoop.isUnconfirmed(answer)
        && MessageSource.receipts(answer).isEmpty()) {
      end.complete(null);
    }
  }

  private int atOnce() {
    return command.isEmpty() ? MAX_BATCH : workers;
  }

  @Override
  public int room(int unsettled) {
    long left = count == null ? Long.MAX_VALUE : count - taken.get();
    boolean writes = command.isEmpty() && unsettled > 0;
    return end.isDone() || writes ? 0 : (int) Math.min(left, atOnce() - unsettled);
  }

  @Override
  public void start(Handover handover) {
    working.incrementAndGet();
    taken.incrementAndGet();
    threads.execute(() -> run(handover));
  }

  private void run(Handover handover) {
    boolean hasRun = handover.run(this::handle);
    lastWork = System.nanoTime();
    working.decrementAndGet();
    if (!hasRun) {
      taken.decrementAndGet();
      loop.wake();
    }
  }

  private void handle(MessageLease message) {
    if (end.isDone()) {
      message.giveBackUntried();
      return;
    }
    boolean isLast = count != null && received.incrementAndGet() == count;
    try {
      if (command.isEmpty()) {
        write(message);
      } else if (!program.handle(message, () -> signal != null)) {
        anyFailed = true;
      }
      if (isLast) {
        end.complete(null);
      }
    } catch (RuntimeException e) {
      end.completeExceptionally(e);
      message.giveBackUntried();
    }
  }

  private void write(MessageLease message) {
    JsonElement content = JsonParser.parseString(message.json());
    JsonObject shown =
        JsonFields.of(
            "message_id",
            message.id(),
            "key",
            message.key().orElse(null),
            "job_id",
            message.jobId().orElse(null),
            "deliveries",
            message.deliveries(),
            "priority",
            message.priority() == MessageOptions.DEFAULT_PRIORITY ? null : message.priority(),
            "expires_at",
            message.expiresAt().map(Instant::toEpochMilli).orElse(null),
            "message",
            content);
    TypedProperties.addTo(shown, message.properties());
    terminal.result(shown, ValueFormat.text(content));
    message.acknowledge();
  }
}
