package selaras.client.job;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import selaras.client.http.Names;
import selaras.client.messaging.MessageOptions;

/**
 * Adds parts to a join. They are sent in batches, soon after they were added. So a method may block
 * while a batch is sent or a queue is full, and may throw for an earlier part. After such a
 * failure, the block or the handler that adds the parts fails, even if it catches the exception.
 * Safe for use by many threads.
 */
public final class JoinParts {
  /** The contents whose repetitions are counted. Later parts are told apart by their order. */
  private static final int MAX_COUNTED = 100_000;

  private final JobClient calls;
  private final PartBatches batches;
  private final String origin;
  private final Map<Long, Long> repetitions = new HashMap<>();
  private long uncounted;

  /** The code that adds the parts of a new join. */
  @FunctionalInterface
  public interface Block<E extends Exception> {
    /**
     * The join is sealed when this method returns. If it throws, a join without a chosen id is
     * cancelled.
     */
    void addTo(JoinParts parts) throws E;
  }

  /**
   * @param origin is the same whenever the same code adds its parts again, and differs otherwise
   */
  JoinParts(JoinHandle join, String origin) {
    this.calls = join.calls;
    this.batches = new PartBatches(join);
    this.origin = origin;
  }

  /**
   * Adds a new job as a part. Its id follows from its content and from the join or the job that
   * adds it, so a second delivery of that job adds no part twice. The same content twice in one
   * delivery makes two parts.
   */
  public JobHandle submit(String queue, Object message) {
    return submit(queue, message, JobOptions.defaults());
  }

  /**
   * Adds a new job with options as a part. If its id exists, that job becomes the part, and the
   * handle {@linkplain JobHandle#isDuplicate says so}.
   */
  public JobHandle submit(String queue, Object message, JobOptions options) {
    Objects.requireNonNull(queue, "queue");
    JsonElement content = calls.conversions.json().apply(message);
    MessageOptions all =
        options.requireNoFence().toMessageOptions(its -> defaultId(queue, content, its));
    JsonObject part = calls.interceptors().onSend(queue, all).members();
    part.addProperty("queue", queue);
    part.add("message", content);
    return new JobHandle(calls, queue, all.jobId().orElseThrow(), batches.add(part));
  }

  /** Adds an existing job or another join as a part. It counts even if it has ended already. */
  public void add(JobHandle job) {
    JsonObject part = new JsonObject();
    part.addProperty("queue", job.queue());
    part.addProperty("job_id", job.storedId());
    batches.add(part);
  }

  private String defaultId(String queue, JsonElement content, MessageOptions options) {
    String hash =
        Names.hash(
            String.join("\n", origin, queue, options.key().orElse(""), sorted(content).toString()));
    long number = numberOf(HexFormat.fromHexDigitsToLong(hash, 0, 16));
    return JobOptions.placed(options, hash.substring(0, 32) + (number == 1 ? "" : "." + number));
  }

  /** Sorts the members of all objects, since a map may have another order in another process. */
  private static JsonElement sorted(JsonElement json) {
    if (json instanceof JsonObject object) {
      JsonObject copy = new JsonObject();
      new TreeMap<>(object.asMap()).forEach((name, value) -> copy.add(name, sorted(value)));
      return copy;
    }
    if (json instanceof JsonArray array) {
      JsonArray copy = new JsonArray();
      array.forEach(item -> copy.add(sorted(item)));
      return copy;
    }
    return json;
  }

  private synchronized long numberOf(long content) {
    return repetitions.size() < MAX_COUNTED || repetitions.containsKey(content)
        ? repetitions.merge(content, 1L, Long::sum)
        : --uncounted;
  }

  /** Blocks until all parts are stored. No more can be added. */
  void finish() {
    batches.close();
    batches.flush();
  }

  /** Drops the parts that have not been sent. No more can be added. */
  void discard() {
    batches.fail(new IllegalStateException("the part was not sent, since its sender has failed"));
  }
}
