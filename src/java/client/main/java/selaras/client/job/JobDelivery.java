package selaras.client.job;

import com.google.gson.JsonElement;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import selaras.client.http.Answer;
import selaras.client.job.PartRecord.JoinName;
import selaras.client.json.PlainJson;
import selaras.client.messaging.MessageLease;
import selaras.client.messaging.WatchedJob;
import selaras.content.RerunIds;

/**
 * One delivery of a job or a plain message to a handler that returns a result.
 *
 * @hidden This class is internal.
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
public final class JobDelivery implements RunningJob {
  private static final int MAX_PROGRESS_BYTES = 1 << 10;

  private final JobClient calls;
  private final MessageLease message;

  /** The joins to which the handler adds parts, by their queues and ids. */
  private final Map<JoinName, JoinParts> joins = new ConcurrentHashMap<>();

  private volatile Optional<JsonElement> checkpoint;
  private volatile PartRecord ownRecord;
  private volatile JoinParts ownJoin;
  private volatile boolean hasEnded;

  public JobDelivery(JobClient calls, MessageLease message) {
    this.calls = calls;
    this.message = message;
    this.checkpoint = message.checkpoint();
  }

  /**
   * Runs the handler, stores the parts that it has added, and gives the message its result.
   *
   * @param onFailure see {@link Interceptors#around}
   */
  public void run(Consumer<Throwable> onFailure, Callable<?> handler) throws Exception {
    Object result;
    try {
      result = calls.interceptors().around(message, onFailure, handler);
      hasEnded = true;
      joins.values().forEach(JoinParts::finish);
    } catch (Exception | Error e) {
      hasEnded = true;
      joins.values().forEach(JoinParts::discard);
      throw e;
    }
    if (result != null && id().isPresent()) {
      try {
        message.setResult(calls.conversions.json().apply(result));
      } catch (IllegalArgumentException | StackOverflowError e) {
        message.refuseResult(Objects.requireNonNullElse(e.getMessage(), e.toString()));
      }
    }
  }

  @Override
  public Optional<String> id() {
    return message.jobId();
  }

  @Override
  public void progress(Object progress) {
    message.watch().ifPresent(watch -> watch.report(checked("progress", progress)));
  }

  @Override
  public void checkpoint(Object state) {
    if (id().isEmpty()) {
      return;
    }
    JsonElement json = checked("checkpoint", state);
    if (json.isJsonNull()) {
      throw new IllegalArgumentException("checkpoint: must not be null");
    }
    CompletableFuture<Answer> sent = message.saveCheckpoint(json, calls.messaging.timeout());
    // not interruptible, so that a handler which is asked to stop can still save its position
    sent.exceptionally(failure -> null).join();
    if (!calls.successful(calls.await(sent)).body().has("checkpoint_saved")) {
      throw new UnsupportedOperationException("checkpoints require Selaras 0.8 on all nodes");
    }
    checkpoint = Optional.of(json);
  }

  @Override
  @SuppressWarnings("unchecked") // the caller names the type
  public <T> Optional<T> lastCheckpoint(Type type) {
    return checkpoint.map(it -> (T) calls.conversions.value().apply(PlainJson.textOf(it), type));
  }

  private JsonElement checked(String name, Object value) {
    JsonElement json = calls.conversions.json().apply(value);
    int bytes = json.toString().getBytes(StandardCharsets.UTF_8).length;
    if (bytes > MAX_PROGRESS_BYTES) {
      throw new IllegalArgumentException(
          name + ": " + bytes + " bytes as JSON; at most " + MAX_PROGRESS_BYTES);
    }
    return json;
  }

  @Override
  public boolean isCancelled() {
    return message.watch().filter(WatchedJob::isCancelled).isPresent();
  }

  @Override
  public JoinParts join() {
    if (ownJoin == null) {
      List<JoinName> all =
          id().map(id -> ownRecord(id).joins())
              .filter(it -> !it.isEmpty())
              .orElseThrow(() -> new IllegalStateException(message + " is not part of a join"));
      if (all.size() > 1) {
        throw new IllegalStateException(message + " is a part of several joins; name one: " + all);
      }
      ownJoin = join(all.get(0).queue(), all.get(0).id());
    }
    return ownJoin;
  }

  @Override
  public JoinParts join(String queue, String id) {
    if (hasEnded) {
      throw new IllegalStateException("the handler of " + message + " has ended");
    }
    Optional<PartRecord> rerun = id().filter(RerunIds::isRerun).map(this::ownRecord);
    var named = new JoinName(queue, id);
    return joins.computeIfAbsent(
        rerun.map(it -> it.currentRunOf(named)).orElse(named),
        it -> new JoinParts(calls.join(it.queue(), it.id()), origin(rerun)));
  }

  /**
   * Identifies the first run of this job. The text must stay the same in all releases, because the
   * next delivery may go to a worker with another one.
   */
  private String origin(Optional<PartRecord> rerun) {
    return "%s message %s of %s"
        .formatted(
            rerun.flatMap(it -> it.ofFirstRun("job_id")).or(this::id).orElse(""),
            rerun.flatMap(it -> it.ofFirstRun("message_id")).orElse(message.id()),
            message.queue());
  }

  private PartRecord ownRecord(String id) {
    if (ownRecord == null) {
      ownRecord = new PartRecord(calls.job(message.queue(), id, () -> false).read());
    }
    return ownRecord;
  }

  @Override
  public EndedJoin endedJoin() {
    // a step that is no job may have been sent anew by a move, with another id
    String messageId = message.jobId().isPresent() ? message.id() : "";
    return EndedJoin.of(calls, message.queue(), messageId, message.properties())
        .orElseThrow(() -> new IllegalStateException(message + " was not sent by a join"));
  }
}
