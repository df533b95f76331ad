package selaras.web.queue;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import selaras.access.Role;
import selaras.access.rules.NameKind;
import selaras.access.rules.Right;
import selaras.async.Futures;
import selaras.content.QueueOption;
import selaras.queue.BlockingCallLimit;
import selaras.queue.Partition;
import selaras.queue.QueueAdmin;
import selaras.queue.QueueCatalog;
import selaras.queue.QueueLimits;
import selaras.queue.QueueStats;
import selaras.queue.limit.Backlog;
import selaras.queue.limit.Backlogs;
import selaras.store.StoreUnavailableException;
import selaras.store.outage.Gaps;
import selaras.survey.QueueSurvey;
import selaras.survey.SharedSurveys;
import selaras.web.http.Call;
import selaras.web.http.ChecksRights;
import selaras.web.http.JsonAnswer;
import selaras.web.http.NameChecks;
import selaras.web.http.Problem;
import selaras.web.http.Query;
import selaras.web.http.Reads;
import selaras.web.http.RequiresRole;

/**
 * The operations on all queues. One lists them with their statistics, where {@code ?after=} is the
 * last name on the previous page, and {@code ?max=} is the maximum number of queues on a page.
 */
@Path("/queues")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
public class QueuesResource {
  /**
   * The maximum number of requests for lists that run at once. Each may read the statistics of
   * thousands of partitions.
   */
  private static final int MAX_AT_ONCE = 8;

  /** How long a list waits for its order, and how long other calls wait for the first survey. */
  private static final Duration ORDER_PATIENCE = Duration.ofSeconds(1);

  private static final Duration SURVEY_PATIENCE = Duration.ofSeconds(5);

  private final BlockingCallLimit lists = new BlockingCallLimit(MAX_AT_ONCE, "listing queues");
  @Inject private QueueCatalog catalog;
  @Inject private QueueAdmin admin;
  @Inject private Backlogs backlogs;
  @Inject private QueueLimits limits;
  @Inject private QueueRequests requests;
  @Inject private SharedSurveys surveys;

  @GET
  @RequiresRole(Role.READER)
  @ChecksRights
  @Reads(query = "max after contains order skip awaited")
  public JsonAnswer list(@Context Call call) {
    Query query = call.query();
    int max = requests.entries(query);
    String after = query.optionalName("after").orElse("");
    Optional<String> part = query.optionalName("contains");
    boolean isByName = query.choice("order", "name", "attention").equals("name");
    int skip = (int) query.optionalNumber("skip", 0, Integer.MAX_VALUE - (long) max).orElse(0);
    if (!isByName && !after.isEmpty()) {
      throw Problem.badMember("after", "needs the order by name; use skip instead");
    }
    boolean showsAwaited = query.choice("awaited", "false", "true").equals("true");
    if (isByName && showsAwaited) {
      throw Problem.badMember("awaited", "needs the order by attention");
    }
    Optional<QueueSurvey> survey = isByName ? Optional.empty() : surveyIfAvailable();
    Set<String> asked =
        survey.filter(any -> showsAwaited).map(QueueSurvey::awaited).orElse(Set.of());
    return lists.run(() -> {
      List<String> names =
          names(call.rights(), part, after, isByName ? skip + max : Integer.MAX_VALUE).toList();
      Set<String> awaited = new HashSet<>(matching(asked.stream(), call.rights(), part).toList());
      names.forEach(awaited::remove); // created since the survey
      List<String> all = Stream.concat(names.stream(), awaited.stream()).sorted().toList();
      List<String> ordered = survey.map(it -> it.byAttention(all)).orElse(names);
      Set<String> unattended = survey.map(QueueSurvey::unattended).orElse(Set.of());
      Gaps gaps = Gaps.allowed();
      List<String> shown = ordered.stream().skip(skip).limit(max).toList();
      var page = entries(shown, unattended, awaited, gaps);
      return PartialLists.withGaps(JsonAnswer.success().with("queues", page), call.rights(), gaps);
    });
  }

  /** Without a survey, a list is still useful in the order of its names. */
  private Optional<QueueSurvey> surveyIfAvailable() {
    var latest = surveys.latest(ORDER_PATIENCE).exceptionally(failure -> Optional.empty());
    return lists.run(latest::join).map(it -> it.survey().queues());
  }

  /** An unavailable queue is listed without figures, so no name is ever missing. */
  private List<JsonAnswer> entries(
      List<String> queues, Set<String> unattended, Set<String> awaited, Gaps gaps) {
    List<Partition> partitions = catalog.partitionsOfAll(queues);
    Map<String, QueueStats> stats = admin.stats(partitions, gaps);
    Map<String, Backlog> fullness = new HashMap<>();
    List<Partition> available =
        partitions.stream().filter(it -> stats.containsKey(it.queue())).toList();
    backlogs.survey(available, gaps).backlogs().forEach(it -> fullness.put(it.queue(), it));
    Set<String> unavailable = gaps.reasons().keySet();
    List<JsonAnswer> entries = new ArrayList<>();
    for (String queue : queues) {
      JsonAnswer entry =
          new JsonAnswer()
              .with("queue", queue)
              .withFlag("no_consumer", unattended.contains(queue))
              .withFlag("awaited", awaited.contains(queue));
      if (!unavailable.contains(queue)) { // a queue that is being deleted has not been read
        gaps.read(queue, () -> fullness.computeIfAbsent(queue, backlogs::ofQueue))
            .ifPresent(it ->
                LimitAnswers.withBacklog(
                    QueueAdminAnswers.stats(
                        entry, queue, stats.getOrDefault(queue, QueueStats.NONE)),
                    it));
      }
      entries.add(entry);
    }
    return entries;
  }

  /** Names the queues and topics that are full or nearly so, and limits that are too high. */
  @GET
  @Path("limits")
  @RequiresRole(Role.READER)
  @ChecksRights
  @Reads(query = "partial")
  public JsonAnswer limits(@Context Call call) {
    return lists.run(() ->
        PartialLists.ifAccepted(
            call, gaps -> LimitAnswers.survey(backlogs.survey(gaps).of(call.rights()::seesQueue))));
  }

  /** Lists the worker pools, as of the latest survey. */
  @GET
  @Path("pools")
  @RequiresRole(Role.READER)
  @ChecksRights
  @Reads(query = "queue")
  public JsonAnswer pools(@Context Call call) {
    Optional<String> queue = call.query().optionalName("queue");
    queue.ifPresent(it -> call.require(Right.LOOK, NameKind.QUEUE, it));
    SharedSurveys.Aged latest = latestSurvey();
    return JsonAnswer.success()
        .with("age_ms", latest.age().toMillis())
        .with("pools", new PoolAnswers(call.rights(), queue).of(latest.survey().queues().pools()));
  }

  /** Lists what queues and topics have discarded lately, as of the latest survey. */
  @GET
  @Path("discards")
  @RequiresRole(Role.READER)
  @ChecksRights
  public JsonAnswer discards(@Context Call call) {
    SharedSurveys.Aged latest = latestSurvey();
    return JsonAnswer.success()
        .with("age_ms", latest.age().toMillis())
        .with("discards", DiscardAnswers.recent(latest.survey(), call.rights()));
  }

  private SharedSurveys.Aged latestSurvey() {
    return lists
        .run(() -> Futures.await(surveys.latest(SURVEY_PATIENCE)))
        .orElseThrow(
            () -> new StoreUnavailableException("the queues are still being read", false, null));
  }

  /** Describes the options of a queue definition, so that a user interface can display them. */
  @GET
  @Path("options")
  @RequiresRole(Role.READER)
  @ChecksRights
  public JsonAnswer options(@Context Call call) {
    return JsonAnswer.success()
        .with("options", QueueOption.all().stream().map(QueuesResource::describe).toList());
  }

  private static JsonAnswer describe(QueueOption option) {
    return new JsonAnswer()
        .with("name", option.field())
        .with("kind", option.kind().name().toLowerCase(Locale.ROOT))
        .with("label", option.label());
  }

  /** Returns the names of a page. */
  private Stream<String> names(NameChecks rights, Optional<String> part, String after, int max) {
    boolean showsAll = part.isEmpty() && !rights.caller().isLimited();
    List<String> names = catalog.names(after, showsAll ? max : limits.queuesMax());
    return matching(names.stream(), rights, part).limit(max);
  }

  /** A search ignores the case of letters. */
  private static Stream<String> matching(
      Stream<String> names, NameChecks rights, Optional<String> part) {
    String wanted = part.orElse("").toLowerCase(Locale.ROOT);
    return names
        .filter(rights::seesQueue)
        .filter(name -> name.toLowerCase(Locale.ROOT).contains(wanted));
  }
}
