package selaras.cli.bridge;

import com.google.gson.JsonObject;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import selaras.cli.bridge.ForeignQueue.Received;
import selaras.cli.connection.ClusterCalls;
import selaras.cli.connection.Remedies;
import selaras.cli.terminal.CommandFailure;
import selaras.cli.terminal.ExitStatus;
import selaras.cli.terminal.JsonFields;
import selaras.cli.terminal.Terminal;
import selaras.cli.transfer.BatchCommit;
import selaras.cli.transfer.ProgressQueue;
import selaras.units.Units;

/** Carries the messages of one queue of the provider into one of Selaras, on one thread. */
final class QueueBridge {
  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final Pattern REFUSED_ENTRY = Pattern.compile("messages\\[(\\d+)]\\.");

  /**
   * What all queues of a command share.
   *
   * @param selector null for all messages
   * @param idle the time without a message after which a queue is empty; empty to go on for ever
   * @param isEnding whether to end after the present batch
   */
  record Setup(
      Terminal terminal,
      ClusterCalls cluster,
      ForeignProvider provider,
      String selector,
      Optional<Duration> idle,
      BooleanSupplier isEnding) {}

  final String source;
  final String target;
  private final Setup setup;
  private final BridgedIds ids;
  private final AtomicLong moved = new AtomicLong();
  private ProgressQueue progress;
  private int batchMax;
  private boolean hasConnected;
  private boolean hasWarnedOfIds;
  private String trouble = "";

  QueueBridge(Setup setup, String source, String target) {
    this.setup = setup;
    this.source = source;
    this.target = target;
    this.ids = new BridgedIds(target);
  }

  /** Returns how many messages Selaras has got. May be called from any thread. */
  long moved() {
    return moved.get();
  }

  /** Blocks until the work has ended. A bridge that has begun outlasts outages of both sides. */
  void run() {
    batchMax = BatchCommit.sizeFor(setup.cluster(), target);
    progress = new ProgressQueue(setup.cluster(), "bridge." + source + "." + target);
    while (!setup.isEnding().getAsBoolean()) {
      try (var queue =
          new ForeignQueue(setup.provider(), source, setup.selector(), ForeignQueue.MAX_SILENCE)) {
        hasConnected = true;
        carry(queue);
        return;
      } catch (JMSException | JMSRuntimeException e) {
        String cause = e.getMessage() + (e.getCause() == null ? "" : " (" + e.getCause() + ")");
        awaitOrThrow(
            new CommandFailure(
                ExitStatus.UNAVAILABLE, "the broker fails for " + source + ": " + cause));
      }
    }
  }

  private void carry(ForeignQueue queue) throws JMSException {
    long lastMessage = System.nanoTime();
    while (!setup.isEnding().getAsBoolean()) {
      List<Received> batch = queue.receive(batchMax);
      if (batch.isEmpty() && !ids.hasCommitted() && isIdleSince(lastMessage)) {
        batch = lastMessages(queue);
        if (batch.isEmpty()) {
          return;
        }
      }
      if (!batch.isEmpty()) {
        if (!store(batch)) {
          return;
        }
        queue.commit();
        ids.committed(batch);
        lastMessage = System.nanoTime();
      } else if (ids.hasCommitted()) {
        store(List.of()); // so that a later run takes a message that is sent again under its id
      }
      if (!trouble.isEmpty()) {
        setup.terminal().note(source + " moves again");
        trouble = "";
      }
    }
  }

  private boolean isIdleSince(long lastMessage) {
    return System.nanoTime() - lastMessage >= setup.idle().orElse(Units.FOREVER).toNanos();
  }

  /**
   * Returns none only if the broker says that the queue is empty. The receive after that answer
   * gets what a broker that was frozen has sent meanwhile.
   */
  private List<Received> lastMessages(ForeignQueue queue) throws JMSException {
    long begun = System.nanoTime();
    while (true) {
      boolean isLate = System.nanoTime() - begun > ForeignQueue.MAX_SILENCE.toNanos();
      boolean hasWaiting = queue.hasWaitingMessages();
      List<Received> batch = queue.receive(batchMax);
      if (!batch.isEmpty() || !hasWaiting || setup.isEnding().getAsBoolean()) {
        return batch;
      } else if (isLate) {
        throw new JMSException("it has messages that it does not deliver; is the queue paused?");
      }
    }
  }

  /**
   * Returns false if the command ends before Selaras has the batch. The batch is held meanwhile,
   * since the provider would count each rollback as a failed delivery.
   */
  private boolean store(List<Received> batch) {
    if (!hasWarnedOfIds && batch.stream().anyMatch(message -> message.id() == null)) {
      hasWarnedOfIds = true;
      setup
          .terminal()
          .note(
              "warning: "
                  + source
                  + " has messages without a JMSMessageID, which a failure can duplicate");
    }
    List<JsonObject> sent = new ArrayList<>();
    do {
      try {
        progress.advance(present -> {
          ProgressQueue.Step step = ids.step(present, batch);
          sent.clear();
          sent.addAll(step.messages());
          return step;
        });
        ids.stored();
        moved.addAndGet(sent.size());
        return true;
      } catch (RuntimeException e) {
        awaitOrThrow(withMessageId(Remedies.of(e).orElseThrow(() -> e), sent));
      }
    } while (!setup.isEnding().getAsBoolean());
    return false;
  }

  private CommandFailure withMessageId(CommandFailure failure, List<JsonObject> sent) {
    Matcher entry = REFUSED_ENTRY.matcher(failure.getMessage());
    if (!entry.find()) {
      return failure;
    }
    JsonObject properties =
        JsonFields.object(sent.get(Integer.parseInt(entry.group(1))), "properties");
    return new CommandFailure(
        "%s refuses the message %s: %s. See docs/reference/moving.md#a-message-that-cannot-move"
            .formatted(
                target, JsonFields.text(properties, "JMSMessageID"), entry.replaceFirst("")));
  }

  private void awaitOrThrow(CommandFailure failure) {
    if (!failure.mayPass() || !hasConnected || setup.idle().isPresent()) {
      throw failure;
    }
    if (trouble.isEmpty()) {
      trouble = failure.getMessage();
      setup.terminal().note("warning: " + source + " waits: " + trouble);
    }
    ClusterCalls.pause(PAUSE);
  }
}
