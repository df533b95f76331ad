package selaras.client.cache;

import static selaras.client.json.PlainJson.member;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.http.CallTimeouts;
import selaras.client.http.LogLimit;
import selaras.client.http.Names;
import selaras.client.http.Route;

/**
 * The calls that read and write the entries of one named cache. No method blocks. Thread-safe.
 *
 * <p>Each entry has the generation in which it was stored, and is valid as long as that is the
 * present one. The generation is an entry of its own, and removing it empties the cache.
 */
public final class NamedEntries {
  private static final Logger LOG = System.getLogger("selaras.client");
  private static final CallTimeouts QUICK = CallTimeouts.of(Duration.ofSeconds(1));
  private static final int TOO_MANY = 429;

  /** How often a reader tries to begin a generation. */
  private static final int MAX_ATTEMPTS = 3;

  private final String generationKey;
  private final String prefix;
  private final CacheCalls calls;
  private final CallTimeouts patient;
  private final UnaryOperator<Answer> successful;
  private final LogLimit logLimit = new LogLimit();

  /**
   * Creates it for a name.
   *
   * @param timeout the timeout of strict calls
   * @param successful throws the exception for a refusal
   */
  public NamedEntries(
      String name, CacheCalls calls, Duration timeout, UnaryOperator<Answer> successful) {
    this.generationKey = "::" + name;
    this.prefix = name + "::";
    this.calls = calls;
    this.patient = CallTimeouts.of(timeout);
    this.successful = successful;
  }

  /** The content of an entry; see {@link EntryFormat}. */
  record Content(JsonElement json, String keyId, String type) {}

  /**
   * What a read has found.
   *
   * @param generation empty if the cache is unavailable
   * @param entry the entry or its absence, whose version each eviction changes
   */
  record Found(
      String key, Optional<String> generation, StoredValue entry, Optional<Content> content) {
    static Found nothing(String key) {
      return new Found(key, Optional.empty(), new StoredValue(null, 0, 0), Optional.empty());
    }
  }

  String generationKey() {
    return generationKey;
  }

  /** Returns the generation key that covers a key, if that belongs to a named cache. */
  static String generationKeyOf(String key) {
    int endOfName = key.indexOf("::");
    return endOfName > 0 ? "::" + key.substring(0, endOfName) : key;
  }

  /** Returns the key of an entry. What the service would not accept is replaced by a hash. */
  String entryKey(String key) {
    return Names.accepted(prefix, key);
  }

  /**
   * Reads an entry, and begins a generation if there is none. Fails only if the service refuses.
   *
   * @param isStrict whether to read from Redis, and to wait for the whole timeout of the client
   */
  CompletableFuture<Found> read(String key, boolean isStrict) {
    if (!isStrict) {
      StoredValue generation = calls.peek(generationKey);
      StoredValue entry = generation == null ? null : calls.peek(key);
      Found found = entry == null ? null : found(key, generation, entry);
      // an entry of an earlier generation is a miss
      calls.count(found != null && found.content().isPresent());
      if (found != null) {
        return CompletableFuture.completedFuture(found);
      }
    }
    return read(key, isStrict, isStrict ? patient : QUICK, 1);
  }

  private CompletableFuture<Found> read(
      String key, boolean isStrict, CallTimeouts timeouts, int attempt) {
    Supplier<CompletableFuture<Answer>> read =
        () -> calls.read(List.of(generationKey(), key), isStrict, timeouts);
    return (isStrict ? read.get() : calls.breaker().guard(read))
        .exceptionally(noAnswer -> null)
        .thenCompose(answer ->
            answer == null || answer.status() == TOO_MANY
                ? CompletableFuture.completedFuture(Found.nothing(key))
                : found(key, StoredValue.allOf(successful.apply(answer)), timeouts, attempt));
  }

  private static Found found(String key, StoredValue generation, StoredValue entry) {
    String present = generation.json().getAsString();
    return new Found(key, Optional.of(present), entry, content(entry.json(), present));
  }

  private CompletableFuture<Found> found(
      String key, Map<String, StoredValue> all, CallTimeouts timeouts, int attempt) {
    StoredValue generation = all.get(generationKey());
    StoredValue entry = all.get(key);
    if (generation.isPresent()) {
      return CompletableFuture.completedFuture(found(key, generation, entry));
    }
    String next = Names.random();
    JsonObject first = body(generationKey(), new JsonPrimitive(next), generation.version());
    return writeOrLog(first, timeouts)
        .thenCompose(outcome -> {
          if (outcome == Written.CONFLICT && attempt < MAX_ATTEMPTS) {
            return read(key, true, timeouts, attempt + 1); // another reader was faster
          }
          Optional<String> begun = Optional.of(next).filter(id -> outcome == Written.STORED);
          return CompletableFuture.completedFuture(new Found(key, begun, entry, Optional.empty()));
        });
  }

  private static Optional<Content> content(JsonElement value, String generation) {
    return value instanceof JsonObject stored
            && stored.has("value")
            && member(stored, "generation").equals(generation)
        ? Optional.of(
            new Content(stored.get("value"), member(stored, "key"), member(stored, "type")))
        : Optional.empty();
  }

  /** The outcome of a write. */
  enum Written {
    STORED,
    CONFLICT,
    FAILED
  }

  /** Writes a recomputable entry unless it has changed since a read. A failure is logged. */
  CompletableFuture<Written> write(Found read, Content content, Duration ttl) {
    JsonObject body = body(read, content, ttl);
    body.addProperty("recomputable", true);
    return writeOrLog(body, QUICK);
  }

  /** Writes an entry unless it has changed since a read, so that all nodes serve it afterwards. */
  CompletableFuture<Answer> writeStrictly(Found read, Content content, Duration ttl) {
    JsonObject body = body(read, content, ttl);
    body.addProperty("consistency", "strict");
    // with an id, since a retry must not conflict with the first attempt
    return calls.send(
        read.key(), ApiCall.post(Route.CACHE_PUT.of(), body).withRequestId(), patient);
  }

  /** Returns whether a write has stored its entry, and throws if it was refused. */
  boolean isStored(Answer written) {
    return !written.isProblem("version-conflict") && successful.apply(written).isSuccess();
  }

  private static JsonObject body(Found read, Content content, Duration ttl) {
    JsonObject stored = new JsonObject();
    stored.addProperty("generation", read.generation().orElseThrow());
    stored.add("value", content.json());
    if (!content.keyId().isEmpty()) {
      stored.addProperty("key", content.keyId());
      stored.addProperty("type", content.type());
    }
    JsonObject body = body(read.key(), stored, read.entry().version());
    CacheCalls.expireWithin(ttl, body);
    return body;
  }

  private static JsonObject body(String key, JsonElement value, long version) {
    JsonObject body = new JsonObject();
    body.addProperty("key", key);
    body.add("value", value);
    body.addProperty("if_version", version);
    return body;
  }

  private CompletableFuture<Written> writeOrLog(JsonObject body, CallTimeouts timeouts) {
    return calls
        .send(member(body, "key"), ApiCall.post(Route.CACHE_PUT.of(), body), timeouts)
        .handle((answer, failure) -> {
          if (answer != null && (answer.isSuccess() || answer.isProblem("version-conflict"))) {
            return answer.isSuccess() ? Written.STORED : Written.CONFLICT;
          }
          if (logLimit.allows(System.nanoTime())) {
            String why = answer == null ? failure.getMessage() : answer.description();
            LOG.log(Level.WARNING, "{0} is not cached: {1}", member(body, "key"), why);
          }
          return Written.FAILED;
        });
  }
}
