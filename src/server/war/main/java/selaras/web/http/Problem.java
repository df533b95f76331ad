package selaras.web.http;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import selaras.access.LimitReached;
import selaras.access.Role;
import selaras.store.Fence;

/**
 * An exception that is sent to the client as a problem document of RFC 9457, with {@code "success":
 * false} and members that help the client to react. Resource methods throw it, and {@link
 * ProblemMapper} turns it into the response.
 */
public final class Problem extends RuntimeException {
  private static final String REALM = "Bearer realm=\"selaras\"";

  private final transient JsonAnswer members = new JsonAnswer();
  private final int status;
  private final String title;
  private final transient Map<String, String> headers = new LinkedHashMap<>();

  private Problem(int status, String title, String detail) {
    super(detail, null, false, false);
    this.status = status;
    this.title = title;
    headers.put("Content-Type", "application/problem+json");
    members
        .with("success", false)
        .with("type", "urn:selaras:problem:" + title.replace(' ', '-'))
        .with("title", title)
        .with("status", status)
        .with("detail", detail);
  }

  public int status() {
    return status;
  }

  public String title() {
    return title;
  }

  public static Problem of(int status, String title, String detail) {
    return new Problem(status, title, detail);
  }

  /** Returns a 400 for a member of the request that is missing or invalid. */
  public static Problem badMember(String member, String detail) {
    return of(400, "bad request", member + ": " + detail).with("member", member);
  }

  /** Returns a 413 for a member of the request that is over its size limit. */
  public static Problem tooLarge(String member, long bytes, long limitBytes) {
    return of(413, "too large", member + ": " + bytes + " bytes; at most " + limitBytes)
        .with("member", member)
        .with("limit_bytes", limitBytes);
  }

  /** Returns the 401 for a request without a token. */
  public static Problem missingToken() {
    return of(401, "unauthorized", "this needs a bearer token").header("WWW-Authenticate", REALM);
  }

  public static Problem invalidToken() {
    return of(401, "unauthorized", "the token is unknown, invalid or expired")
        .header("WWW-Authenticate", REALM + ", error=\"invalid_token\"");
  }

  /** Returns the 403 for a caller without the role. */
  public static Problem missingRole(Role needed) {
    return forbidden("this needs the role " + needed.word()).with("role", needed.word());
  }

  /** Returns the 403 for a caller whose token does not allow the call. */
  public static Problem forbidden(String detail) {
    return of(403, "forbidden", detail)
        .header("WWW-Authenticate", REALM + ", error=\"insufficient_scope\"");
  }

  public static Problem notFound(String detail) {
    return of(404, "not found", detail);
  }

  public static Problem staleFence(Fence fence, long newestToken) {
    return of(409, "stale fencing token", "a newer holder of the lock has shown its token")
        .with(Members.RESOURCE, fence.resource())
        .with(Members.TOKEN, fence.token())
        .with("newest_token", newestToken);
  }

  /** Returns a 429, after which the client may try again in a second. */
  public static Problem tooMany(String what, String detail) {
    return of(429, "too many " + what, detail).retryAfter(1);
  }

  public static Problem tooMany(LimitReached reached) {
    return tooMany(reached.what(), reached.detail())
        .with("principal", reached.principal().orElse(null))
        .with("limit", reached.limit());
  }

  /** Returns a 429 that is not about the request's content, so splitting a batch would not help. */
  static Problem overloaded(String what, String detail) {
    return tooMany(what, detail).with("overloaded", true);
  }

  /** Returns a 503. The client may send the request to another node at once. */
  public static Problem unavailable(String title, String detail, boolean mayHaveBeenApplied) {
    return of(503, title, detail).with("may_have_been_applied", mayHaveBeenApplied).retryAfter(1);
  }

  /** Returns the 503 for a call that a node does not begin, since it stops. */
  public static Problem nodeStops() {
    return unavailable("node stops", "send this call to another node", false);
  }

  /** Returns the 409 for a delayed request whose caller has gone on in its series. */
  public static Problem superseded() {
    return of(
            409,
            "request superseded",
            "a later request of this series has been received, or the messages of this one are no"
                + " longer leased to it")
        .with("member", "request_id");
  }

  /** Returns the 499 for a request whose client has hung up. The client does not receive it. */
  static Problem clientGone() {
    return of(
        499,
        "client closed request",
        "the client closed the connection, so the call was cancelled");
  }

  public Problem with(String name, Object value) {
    members.with(name, value);
    return this;
  }

  public Problem retryAfter(int seconds) {
    return header("Retry-After", Integer.toString(seconds));
  }

  public Problem header(String name, String value) {
    headers.put(name, value);
    return this;
  }

  /** Returns the result for an entry of a batch that is refused, with a member that names it. */
  public JsonAnswer asResult(String member, String value) {
    return new JsonAnswer()
        .with("success", false)
        .with(member, value)
        .with("title", title)
        .with("status", status)
        .with("detail", getMessage());
  }

  /** Adds these members to a result, as far as this problem has them. */
  public JsonAnswer copyTo(JsonAnswer result, String... names) {
    for (String name : names) {
      result.with(name, members.members().get(name));
    }
    return result;
  }

  public WholeResponse response() {
    byte[] text = members.text().getBytes(StandardCharsets.UTF_8);
    return new WholeResponse(status, headers, text);
  }
}
