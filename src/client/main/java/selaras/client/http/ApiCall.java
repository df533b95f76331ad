package selaras.client.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonObject;
import java.net.URLEncoder;
import java.util.UUID;
import selaras.client.http.wire.Payload;

/**
 * A request that can be sent to any node, and repeated as often as needed.
 *
 * @param path the encoded path with its query
 * @param ownId the request id that {@link #withRequestId} has added, or an empty string
 */
public record ApiCall(String method, String path, Payload payload, String ownId, int credit) {
  /**
   * Shows whether a node can serve locks. It is not {@code /health}: if the node runs in the same
   * server as the application, that would run the application's health check again.
   */
  public static final ApiCall HEALTH = get("/locks?limit=1");

  public ApiCall(String method, String path, String body) {
    this(method, path, Payload.of(body));
  }

  public ApiCall(String method, String path, Payload payload) {
    this(method, path, payload, "", 0);
  }

  /** Returns the JSON body, or an empty string. */
  public String body() {
    return payload.text();
  }

  /** Returns this consume call with the number of messages that a link may push for it. */
  public ApiCall withCredit(int messages) {
    return new ApiCall(method, path, payload, ownId, messages);
  }

  public static ApiCall get(String path) {
    return new ApiCall("GET", path, "");
  }

  public static ApiCall post(String path, JsonObject body) {
    return new ApiCall("POST", path, body.toString());
  }

  public static ApiCall put(String path, JsonObject body) {
    return new ApiCall("PUT", path, body.toString());
  }

  public static ApiCall delete(String path) {
    return new ApiCall("DELETE", path, "");
  }

  /**
   * Returns this call with a new request id, in its body if it has one and else in its query. The
   * call then takes effect once, however many nodes the transport sends it to. The transport may
   * replace the id, so the result is for one {@link Transport#send}.
   */
  public ApiCall withRequestId() {
    String id = randomId();
    String body = payload.template();
    if (body.isEmpty()) {
      return new ApiCall(
          method,
          path + (path.contains("?") ? "&" : "?") + "request_id=" + id,
          payload,
          id,
          credit);
    }
    String members = body.substring(0, body.length() - 1) + (body.equals("{}") ? "" : ",");
    return new ApiCall(
        method, path, payload.withTemplate(members + "\"request_id\":\"" + id + "\"}"), id, credit);
  }

  /** Returns this call with another id in the place of its own. */
  ApiCall withOwnId(String id) {
    return payload.template().isEmpty()
        ? new ApiCall(method, replaceOwnId(path, id), payload, id, credit)
        : new ApiCall(
            method, path, payload.withTemplate(replaceOwnId(payload.template(), id)), id, credit);
  }

  private String replaceOwnId(String text, String id) {
    int at = text.lastIndexOf(ownId);
    return text.substring(0, at) + id + text.substring(at + ownId.length());
  }

  static String randomId() {
    return UUID.randomUUID().toString().replace("-", "");
  }

  /** Encodes a name for use as a segment of a path or as a value of a query. */
  public static String encoded(String name) {
    return URLEncoder.encode(name, UTF_8).replace("+", "%20");
  }

  /** Returns whether a second attempt has no effect of its own. A consume leases more messages. */
  boolean isIdempotent() {
    return !path.startsWith("/queue/consume/");
  }

  /**
   * Returns the call for a further attempt. A poll then does not wait, since the message that it
   * would wait for may be leased to the attempt before, until the poll has ended and is withdrawn.
   */
  ApiCall repeated() {
    return isIdempotent() || !path.contains("&poll_id=")
        ? this
        : new ApiCall(
            method, path.replaceFirst("&wait_ms=\\d+", "&wait_ms=0"), payload, ownId, credit);
  }

  boolean isChange() {
    return !method.equals("GET") && !path.equals("/cache/get") && isIdempotent();
  }

  /** Returns whether the call changes locks, which only the leader does. */
  boolean isOfLocks() {
    return method.equals("POST")
        && (path.startsWith("/lock") || path.equals("/unlock") || path.startsWith("/semaphore/"));
  }

  @Override
  public String toString() {
    return method + " " + path;
  }
}
