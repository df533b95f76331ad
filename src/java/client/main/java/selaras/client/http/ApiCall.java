package selaras.client.http;

import com.google.gson.JsonObject;
import selaras.client.http.wire.Payload;
import selaras.client.json.PlainJson;

/**
 * A request that can be sent to any node, and repeated as often as needed. It becomes text only
 * when a connection of HTTP or a link writes it.
 *
 * @param needsId whether the transport has to give it a request id
 */
public record ApiCall(String method, Target target, Payload payload, boolean needsId) {
  /**
   * Shows whether a node can serve locks. It is not {@code /health}: if the node runs in the same
   * server as the application, that would run the application's health check again.
   */
  public static final ApiCall HEALTH = get(Route.LOCKS.of().with("limit", 1));

  /** A call that any running node decides. */
  public static final ApiCall ROLE = get(Route.ROLE.of());

  public ApiCall(String method, Target target, Payload payload) {
    this(method, target, payload, false);
  }

  public static ApiCall get(Target target) {
    return new ApiCall("GET", target, Payload.NONE);
  }

  public static ApiCall post(Target target) {
    return new ApiCall("POST", target, Payload.NONE);
  }

  /** The body must not be changed afterwards. */
  public static ApiCall post(Target target, JsonObject body) {
    return new ApiCall("POST", target, Payload.of(body));
  }

  public static ApiCall put(Target target, JsonObject body) {
    return new ApiCall("PUT", target, Payload.of(body));
  }

  public static ApiCall delete(Target target) {
    return new ApiCall("DELETE", target, Payload.NONE);
  }

  /**
   * Returns a call that gets a new request id at each {@link Transport#send}. It then takes effect
   * once, however many nodes the transport sends it to.
   */
  public ApiCall withRequestId() {
    return new ApiCall(method, target, payload, true);
  }

  /** Returns this call with a request id, in its body if it has one and else in its query. */
  public ApiCall withRequestId(String id) {
    return payload.isNone()
        ? new ApiCall(method, target.with("request_id", id), payload, false)
        : new ApiCall(method, target, payload.with("request_id", id), false);
  }

  public Route route() {
    return target.route();
  }

  /** Returns whether the call waits for a link, which may offer it. */
  boolean suitsLink() {
    return switch (route()) {
      case OTHER, CONSUME, RECEIVE, HOLD, OPEN_WATCH, RENEW_TEMPORARIES -> false;
      default -> true;
    };
  }

  /** Returns whether the caller may be holding locks in a database, as in an XA transaction. */
  boolean holdsOthersUp() {
    return route() == Route.TRANSACTION || route() == Route.COMMIT;
  }

  /** Returns whether a second attempt has no effect of its own. A consume leases more messages. */
  boolean isIdempotent() {
    return route() != Route.CONSUME && route() != Route.RECEIVE;
  }

  boolean isChange() {
    return !method.equals("GET") && route() != Route.CACHE_KEYS && isIdempotent();
  }

  /** Returns whether the call changes locks, which only the leader does. */
  boolean isOfLocks() {
    return switch (route()) {
      case LOCK, LOCKS, SEMAPHORE, RENEW_LOCK, RENEW_LOCKS, UNLOCK -> method.equals("POST");
      default -> false;
    };
  }

  /**
   * Returns whether the call is best served beside the Redis master. Cache reads stay at the usual
   * node, which has the copies, and so do plain writes, which must update those copies.
   */
  boolean prefersMaster() {
    return switch (target.resource()) {
      case "queue", "topic", "job", "join", "transactions", "temporaries", "subscriptions" -> true;
      case "receive" -> true;
      case "cache" -> isChange() && "strict".equals(consistency());
      default -> false;
    };
  }

  private String consistency() {
    return payload.isNone()
        ? target.query().get("consistency")
        : PlainJson.member(payload.members(), "consistency");
  }

  @Override
  public String toString() {
    return method + " " + target;
  }
}
