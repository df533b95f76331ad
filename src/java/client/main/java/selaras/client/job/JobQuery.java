package selaras.client.job;

import static java.util.stream.Collectors.joining;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import selaras.client.http.ApiCall;
import selaras.client.http.CallTimeouts;
import selaras.client.http.Target;

/**
 * Selects jobs in order to list or rerun them. Requires 0.8 nodes. Immutable: each filter method
 * returns a changed copy.
 *
 * <pre>{@code
 * selaras.jobs("reports").since(lastNight).withError("timeout").rerunAll();
 * }</pre>
 */
public final class JobQuery {
  private static final int PAGE_SIZE = 200;

  /** A node works on one page for up to two seconds, so another one is not called before this. */
  private static final Duration BEFORE_NEXT_NODE = Duration.ofSeconds(5);

  private final JobClient calls;
  private final String queue;
  private final Target list;

  /**
   * Selects the jobs of a queue, or those of all queues if its name is empty.
   *
   * @hidden This constructor is internal. Applications call {@code Selaras.jobs}.
   */
  @SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
  public JobQuery(JobClient calls, String queue) {
    this(calls, queue, Target.of("/job-list"));
  }

  private JobQuery(JobClient calls, String queue, Target list) {
    this.calls = calls;
    this.queue = queue;
    this.list = list;
  }

  /**
   * Selects states. By default, a list has all finished jobs, and a rerun takes the failed ones.
   */
  public JobQuery inState(JobInfo.State state, JobInfo.State... others) {
    return with(
        "state",
        EnumSet.of(state, others).stream()
            .map(it -> it.name().toLowerCase(Locale.ROOT))
            .collect(joining(",")));
  }

  /** Selects jobs that ended at or after this time. For an open job, its creation time counts. */
  public JobQuery since(Instant time) {
    return with("since", time.toEpochMilli());
  }

  /** Selects jobs that ended at or before this time. For an open job, its creation time counts. */
  public JobQuery until(Instant time) {
    return with("until", time.toEpochMilli());
  }

  /** Selects jobs whose ids start with this text. */
  public JobQuery withIdPrefix(String prefix) {
    return with("id_prefix", prefix);
  }

  /** Selects jobs whose errors contain this text, ignoring case. */
  public JobQuery withError(String text) {
    return with("error", text);
  }

  private JobQuery with(String parameter, Object value) {
    return new JobQuery(
        calls, queue, list.with(parameter, Objects.requireNonNull(value, parameter)));
  }

  /** Returns the matching jobs, newest first. The stream fetches them page by page. */
  public Stream<ListedJob> list() {
    return rows(list, PAGE_SIZE).map(job -> ListedJob.of(calls, job));
  }

  private Stream<JsonObject> rows(Target filter, int pageSize) {
    return pages(filter.with("queue", queue).with("max", pageSize), ApiCall::get)
        .flatMap(page -> page.getAsJsonArray("jobs").asList().stream())
        .map(JsonElement::getAsJsonObject);
  }

  /**
   * {@linkplain JobHandle#rerun Reruns} the matching jobs that have not been rerun yet, and returns
   * once the new jobs are queued. Joins are repaired first, and then the oldest failures go first.
   * Jobs that fail during the call are left out. Requires the manage permission.
   *
   * @throws IllegalStateException if this query is not limited to one queue
   */
  public RerunSummary rerunAll() {
    if (queue.isEmpty()) {
      throw new IllegalStateException("a rerun needs a queue; use jobs(queue)");
    }
    // A request whose response is lost is sent again, and must not find the reruns that have
    // failed.
    Target matches = list.with("state", list.query().getOrDefault("state", "failed"));
    return RerunSummary.of(
        rows(matches, 1)
            .findFirst()
            .map(newest ->
                newest.get(newest.has("ended_at") ? "ended_at" : "created_at").getAsLong())
            .map(until ->
                new Target("/jobs/{}/rerun", List.of(queue), list.query()).with("until", until))
            .map(it -> pages(it, ApiCall::post).toList())
            .orElse(List.of()));
  }

  private Stream<JsonObject> pages(Target first, Function<Target, ApiCall> method) {
    return Stream.iterate(
        fetch(method.apply(first)),
        Objects::nonNull,
        page ->
            page.has("next")
                ? fetch(method.apply(first.with("after", page.get("next").getAsString())))
                : null);
  }

  private JsonObject fetch(ApiCall call) {
    var timeouts =
        CallTimeouts.of(calls.messaging.timeout().plus(BEFORE_NEXT_NODE), BEFORE_NEXT_NODE);
    return calls.successful(calls.await(calls.messaging.transport().send(call, timeouts))).body();
  }
}
