package selaras.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.acceptance.Calls.fresh;

import java.util.Optional;
import selaras.testing.http.Answer;
import selaras.testing.http.Api;

/**
 * A counter in the cache that clients read, increment and write back while they hold a lock. The
 * lock alone does not make this safe: a client that was stopped between its read and its write does
 * not notice that its lease has expired. Thread-safe.
 */
final class GuardedCounter {
  /** The calls that include the fencing token of the lock. */
  enum Guard {
    NOTHING,
    WRITES,
    READS_AND_WRITES
  }

  /** The state of a client between its read and its write. */
  record Turn(String lockId, long token, long read) {}

  private final String lock = fresh("lock");
  private final String key = fresh("counter");
  private final Api api;
  private final Guard guard;

  GuardedCounter(Api api, Guard guard) {
    this.api = api;
    this.guard = guard;
    api.post(1, "/cache", "{\"key\":\"%s\",\"value\":0}".formatted(key)).ok();
  }

  /**
   * Acquires the lock and reads the counter. Starts again if the read is refused because of a newer
   * fencing token.
   */
  Turn begin(PersistentClient client, long leaseMillis) {
    Optional<Turn> turn = Optional.empty();
    while (turn.isEmpty()) {
      turn = read(client, acquire(client, leaseMillis));
    }
    return turn.get();
  }

  private Answer acquire(PersistentClient client, long leaseMillis) {
    return client
        .post(
            "/lock",
            """
            {"resource_id":"%s","holder_id":"%s","ttl_ms":%d,"wait_ms":10000,"request_id":"%s"}\
            """
                .formatted(lock, fresh("holder"), leaseMillis, fresh("lock")))
        .ok();
  }

  private Optional<Turn> read(PersistentClient client, Answer granted) {
    long token = granted.number("fencing_token");
    String query = guard == Guard.READS_AND_WRITES ? query(lock, token) : "";
    Answer answer = client.get("/cache/" + key + query);
    if (answer.status() == 409) {
      checkStale(answer, token);
      return Optional.empty();
    }
    return Optional.of(new Turn(granted.string("lock_id"), token, answer.ok().number("value")));
  }

  /**
   * Writes the value that was read plus one. Returns false if the write is refused because of a
   * newer fencing token.
   */
  boolean write(PersistentClient client, Turn turn) {
    String fence =
        guard == Guard.NOTHING
            ? ""
            : ",\"fence\":{\"resource_id\":\"%s\",\"fencing_token\":%d}"
                .formatted(lock, turn.token());
    Answer answer =
        client.post(
            "/cache",
            "{\"key\":\"%s\",\"value\":%d,\"request_id\":\"%s\"%s}"
                .formatted(key, turn.read() + 1, fresh("put"), fence));
    if (answer.status() == 409) {
      checkStale(answer, turn.token());
      return false;
    }
    answer.ok();
    return true;
  }

  private void checkStale(Answer refused, long token) {
    assertThat(refused.problem(409).string("title")).isEqualTo("stale fencing token");
    assertThat(refused.string("resource_id")).isEqualTo(lock);
    assertThat(refused.number("fencing_token")).isEqualTo(token);
    assertThat(refused.number("newest_token")).isGreaterThan(token);
  }

  /** Releases the lock if this turn still holds it. */
  void end(PersistentClient client, Turn turn) {
    client.post(
        "/unlock",
        "{\"lock_id\":\"%s\",\"request_id\":\"%s\"}".formatted(turn.lockId(), fresh("unlock")));
  }

  /**
   * Returns the value in Redis. A read with a fencing token never uses a cached copy; the token
   * here is for a lock that nobody uses.
   */
  long value() {
    return api.get(1, "/cache/" + key + query(fresh("nobody"), 1)).ok().number("value");
  }

  private static String query(String resource, long token) {
    return "?fence.resource_id=%s&fence.fencing_token=%d".formatted(resource, token);
  }
}
