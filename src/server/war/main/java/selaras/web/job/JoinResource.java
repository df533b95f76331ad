package selaras.web.job;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import selaras.access.Role;
import selaras.access.rules.NameKind;
import selaras.access.rules.Right;
import selaras.async.Futures;
import selaras.job.JobName;
import selaras.job.Jobs;
import selaras.join.JoinOutcome;
import selaras.join.Joins;
import selaras.join.NewJoin;
import selaras.join.NewPart;
import selaras.join.PartsPage;
import selaras.queue.MessageId;
import selaras.queue.NewMessage;
import selaras.queue.ProduceOutcome;
import selaras.queue.QueueLimits;
import selaras.queue.property.MessageProperty;
import selaras.web.http.Body;
import selaras.web.http.Call;
import selaras.web.http.ChecksRights;
import selaras.web.http.JsonAnswer;
import selaras.web.http.LargeResponses;
import selaras.web.http.Problem;
import selaras.web.http.Query;
import selaras.web.http.Reads;
import selaras.web.http.RequiresRole;
import selaras.web.queue.JobMembers;
import selaras.web.queue.MessageTemplates;

/** The operations that create one join, add its parts, seal it, and list its parts. */
@Path("/join")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
public class JoinResource {
  private static final String ID = "join_id";
  private static final int MAX_PARTS_AT_ONCE = 1_000;

  @Inject private Jobs jobs;
  @Inject private Joins joins;
  @Inject private JobMembers members;
  @Inject private MessageTemplates messages;
  @Inject private QueueLimits limits;
  @Inject private LargeResponses largeResponses;

  @PUT
  @Path("/{queue}/{join_id}")
  @Consumes(MediaType.APPLICATION_JSON)
  @RequiresRole(Role.CLIENT)
  @ChecksRights
  @Reads(body = MessageTemplates.OF_JOB + " deadline_ms fail_fast only_on_success")
  public JsonAnswer create(Body body) {
    JobName name = JobRights.require(Right.SEND, body.call(), ID);
    members.requireJobsIn(name.queue(), "queue");
    var join =
        new NewJoin(
            name,
            message(body, name.queue()),
            body.time("deadline_ms", limits.delayMax()).orElse(NewJoin.DEFAULT_DEADLINE),
            body.flag("fail_fast"),
            body.flag("only_on_success"));
    JoinOutcome outcome = joins.create(join, JobRights.asJoinCaller(body.call()));
    if (outcome instanceof JoinOutcome.Created it) {
      return JobAnswers.named(JsonAnswer.success(), name).withFlag("duplicate", it.isDuplicate());
    }
    throw problem(outcome);
  }

  private Optional<NewMessage> message(Body body, String queue) {
    Optional<NewMessage> message = messages.readFor(queue, body);
    int maxProperties = MessageProperty.MAX_PER_MESSAGE - NewJoin.OUTCOME_PROPERTIES;
    if (message.isEmpty() && (body.has("job_id") || body.flag("only_on_success"))) {
      throw Problem.badMember(body.has("job_id") ? "job_id" : "only_on_success", "needs a message");
    } else if (message.filter(it -> it.properties().size() > maxProperties).isPresent()) {
      throw Problem.badMember(
          "properties",
          "must have at most " + maxProperties + " fields, since the join adds its outcome");
    }
    return message;
  }

  /** Adds {@code parts}. One with a message is sent as a job; any other must be a job already. */
  @POST
  @Path("/{queue}/{join_id}/parts")
  @Consumes(MediaType.APPLICATION_JSON)
  @RequiresRole(Role.CLIENT)
  @ChecksRights
  @Reads(body = "parts(queue " + MessageTemplates.OF_JOB + ")")
  public JsonAnswer add(Body body) {
    JobName name = JobRights.require(Right.SEND, body.call(), ID);
    List<NewPart> parts =
        body.objects("parts", MAX_PARTS_AT_ONCE).stream().map(this::part).toList();
    JoinOutcome outcome = joins.add(name, parts, JobRights.asJoinCaller(body.call()));
    if (!(outcome instanceof JoinOutcome.Added added)) {
      throw problem(outcome);
    }
    List<JsonAnswer> results = new ArrayList<>();
    for (int i = 0; i < parts.size(); i++) {
      results.add(result(parts.get(i).name().id(), added.parts().get(i)));
    }
    return JobAnswers.named(JsonAnswer.success(), name).withResults(results);
  }

  private NewPart part(Body entry) {
    String queue = entry.call().require(Right.SEND, NameKind.QUEUE, entry.name("queue"));
    members.requireJobsIn(queue, entry.pathOf("queue"));
    return new NewPart(new JobName(queue, entry.name("job_id")), messages.readFor(queue, entry));
  }

  private static JsonAnswer result(String id, ProduceOutcome outcome) {
    boolean isDuplicate = outcome instanceof ProduceOutcome.Duplicate;
    return isDuplicate || outcome instanceof ProduceOutcome.Produced
        ? JsonAnswer.success().with("job_id", id).withFlag("duplicate", isDuplicate)
        : MessageTemplates.refusal(outcome).asResult("job_id", id);
  }

  @POST
  @Path("/{queue}/{join_id}/seal")
  @RequiresRole(Role.CLIENT)
  @ChecksRights
  public JsonAnswer seal(@Context Call call) {
    JobName name = JobRights.require(Right.SEND, call, ID);
    return JobAnswers.state(
        JsonAnswer.success(), joins.seal(name).orElseThrow(JoinResource::noSuchJoin));
  }

  /** Keeps the parts for a last step that the caller is about to copy to another queue. */
  @POST
  @Path("/{queue}/{join_id}/keep")
  @RequiresRole(Role.CLIENT)
  @ChecksRights
  @Reads(query = "message_id")
  public JsonAnswer keep(@Context Call call) {
    JobName name = JobRights.requireUnlessManager(Right.CONSUME, call, ID);
    joins.keepFor(
        name,
        MessageId.parse(call.query().name("message_id"))
            .orElseThrow(() -> Problem.badMember("message_id", "is not a message id")));
    return JobAnswers.named(JsonAnswer.success(), name);
  }

  /** Lists parts in the order in which they were added, with their outcomes. */
  @GET
  @Path("/{queue}/{join_id}/parts")
  @RequiresRole(Role.READER)
  @ChecksRights
  @Reads(query = "state after max final_step")
  public CompletionStage<JsonAnswer> parts(@Context Call call) {
    JobName name = JobRights.require(Right.KNOW, call, ID);
    Query query = call.query();
    var which =
        PartsPage.Which.valueOf(
            query.choice("state", "all", "open", "failed").toUpperCase(Locale.ROOT));
    long after = query.optionalNumber("after", 0, Integer.MAX_VALUE).orElse(0);
    int max = query.count("max", limits.batchMax(), MAX_PARTS_AT_ONCE);
    Optional<String> step = query.optionalText("final_step", any -> true);
    return largeResponses.ofList(() -> {
      PartsPage page = joins.parts(name, which, after, max).orElseThrow(JoinResource::noSuchJoin);
      JobRights.requireReading(call, name.queue(), page.creator());
      step.ifPresent(it -> requireSender(name, it));
      return JobAnswers.named(JsonAnswer.success(), name)
          .with("parts", page.parts().stream().map(JobAnswers::part).toList())
          .withPositive("next", page.next());
    });
  }

  /** A final step can outlast its join in a dead-letter queue. */
  private void requireSender(JobName join, String messageId) {
    if (Futures.await(jobs.read(join, false)).filter(it -> it.hasMessage(messageId)).isEmpty()) {
      throw Problem.notFound(
          "the join that sent this message has expired, and its id now belongs to another");
    }
  }

  private static Problem problem(JoinOutcome outcome) {
    if (outcome instanceof JoinOutcome.QueueRefuses it) {
      return MessageTemplates.refusal(it.refusal());
    }
    return switch ((JoinOutcome.Refused) outcome) {
      case NO_SUCH_JOIN -> noSuchJoin();
      case HAS_ENDED ->
          Problem.of(
              409, "join ended", "the outcome of the join is decided, so it takes no more parts");
      case WAITS_FOR_ITSELF ->
          Problem.badMember(
              "parts", "has the join itself or its message, for which it would wait forever");
      case ID_IS_TAKEN -> taken(ID, "belongs to a job that is not a join");
      case ID_OF_MESSAGE_IS_TAKEN -> taken("job_id", "belongs to another job");
    };
  }

  private static Problem taken(String member, String detail) {
    return Problem.of(409, "job exists", member + ": " + detail).with("member", member);
  }

  private static Problem noSuchJoin() {
    return Problem.notFound("no such join");
  }
}
