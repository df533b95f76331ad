package selaras.client.http;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import selaras.client.http.wire.Response;
import selaras.link.PushedMessage;

/**
 * The response of a node that has decided a call, either with a success or with a refusal.
 *
 * @param body the JSON document of the response; a problem document unless {@link #isSuccess}
 * @param retryAfter the pause that the service requests before a retry, or zero
 * @param firstSent the time at which the first attempt was sent, by the clock of the transport
 * @param sent the time at which the attempt was sent that this response belongs to
 */
public record Answer(
    int status,
    JsonObject body,
    Duration retryAfter,
    long firstSent,
    long sent,
    List<PushedMessage> pushed) {
  static final int UNAVAILABLE = 503;

  private static final List<String> LIMITS_OF_NODE =
      List.of("queue-busy", "too-many-calls", "too-many-waiters", "too-many-large-bodies");

  /** Creates a response that has its messages, if any, in its body. */
  public Answer(int status, JsonObject body, Duration retryAfter, long firstSent, long sent) {
    this(status, body, retryAfter, firstSent, sent, List.of());
  }

  /**
   * Reads a response. Returns empty if it does not come from the service, but for example from a
   * proxy in front of it.
   */
  static Optional<Answer> of(ApiCall call, Response response, long firstSent, long sent) {
    try {
      JsonObject body = JsonParser.parseString(response.body()).getAsJsonObject();
      int status = response.status();
      return Optional.of(
              new Answer(status, body, retryAfter(response), firstSent, sent, response.pushed()))
          .filter(any -> OwnResponses.includes(call, status, body));
    } catch (JsonParseException | IllegalStateException e) {
      return Optional.empty();
    }
  }

  private static Duration retryAfter(Response response) {
    // the service sends seconds, never a date
    return response
        .retryAfter()
        .filter(text -> text.matches("\\d{1,5}"))
        .map(text -> Duration.ofSeconds(Long.parseLong(text)))
        .orElse(Duration.ZERO);
  }

  public boolean isSuccess() {
    return status / 100 == 2;
  }

  /** Returns whether the service is older or configured for smaller batches than this one. */
  public boolean refusesBatch() {
    return status == 400 || status == 404 || status == 405;
  }

  /**
   * Returns whether this is a problem of the given type, for example {@code not-held}. An
   * {@linkplain #isUnknownPath unknown path} is of no type, since it says nothing about the subject
   * of the call.
   */
  public boolean isProblem(String type) {
    return !isSuccess() && string("type").equals(OwnResponses.PROBLEM + type) && !isUnknownPath();
  }

  /** Returns whether the key, queue, lock or transaction of the call does not exist. */
  public boolean isNotFound() {
    return status == 404 && !isUnknownPath();
  }

  /** Returns whether the node is older than the call, or its address has a wrong base path. */
  boolean isUnknownPath() {
    return status == 404 && string("detail").equals("no such path");
  }

  /** Returns a string member of the document, or an empty string if it is absent or null. */
  public String string(String member) {
    return body.get(member) instanceof JsonPrimitive it ? it.getAsString() : "";
  }

  /** Returns the status, the title and the detail of a problem. */
  public String description() {
    return status + " " + string("title") + ": " + string("detail");
  }

  public long number(String member) {
    return body.get(member).getAsLong();
  }

  /**
   * Returns the response for one entry of a call with several: its result if there are results, or
   * else this response, which then holds for all entries.
   */
  public Answer part(int entry) {
    if (!body.has("results")) {
      return this;
    }
    JsonObject result = body.getAsJsonArray("results").get(entry).getAsJsonObject();
    int its = result.get("success").getAsBoolean() ? status : result.get("status").getAsInt();
    return new Answer(its, result, retryAfter, firstSent, sent);
  }

  /** Returns this response with the type of its problem, which the result of an entry lacks. */
  public Answer asProblem() {
    if (!isSuccess() && !body.has("type")) {
      body.addProperty("type", OwnResponses.PROBLEM + string("title").replace(' ', '-'));
    }
    return this;
  }

  /**
   * Returns whether this is the response to a retry, so that an earlier attempt may have been
   * carried out.
   */
  public boolean isToRepetition() {
    return sent != firstSent;
  }

  /** Returns whether the failure is of something that all nodes depend on. */
  public boolean isOfWholeCluster() {
    return isProblem("redis-unavailable") || isProblem("no-quorum");
  }

  /** Returns whether the call has met a limit that each node counts for itself. */
  boolean isLimitOfNode() {
    return status == 429 && LIMITS_OF_NODE.stream().anyMatch(this::isProblem);
  }

  /** Returns false for a failure that another attempt may not have. */
  public boolean isDecision() {
    return status < 500 && status != 408;
  }

  /**
   * Returns whether the refusal is for this moment or this token, so another attempt may differ.
   */
  public boolean isPassingRefusal() {
    return isUnauthorized() || status == 429;
  }

  /** A subscription then tries another node, which may know the token. */
  public boolean isUnauthorized() {
    return status == 401;
  }

  /** Returns whether a call that was not decided may have changed something. */
  public boolean mayHaveBeenApplied() {
    return status != UNAVAILABLE
        || !body.has("may_have_been_applied")
        || body.get("may_have_been_applied").getAsBoolean();
  }
}
