package selaras.client.job;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.Optional;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.http.Names;
import selaras.client.http.Target;
import selaras.client.messaging.MessageOptions;
import selaras.client.messaging.RoomWait;

/** Creates one join, has a block add its parts, and then seals it. */
final class JoinCreation {
  private final JobClient calls;
  private final JoinHandle join;

  /** Tells this join from an earlier one with its id, whose parts may still have records. */
  private final String identity;

  /** Whether a retry finds this join again, so that a failure has to leave it open. */
  private final boolean isNamed;

  JoinCreation(JobClient calls, JoinOptions options) {
    this.calls = calls;
    JsonObject body = options.members.deepCopy();
    Optional<String> name = nameOf(options);
    this.isNamed = name.isPresent();
    String id = name.orElseGet(() -> newId(options));
    options.lastStep.ifPresent(step -> addMessage(body, options.queue, step, id));
    ApiCall put = ApiCall.put(Target.of("/join/{}/{}", options.queue, id), body);
    Answer created =
        calls.successful(
            calls.await(RoomWait.repeat(calls.messaging.timeout(), () -> calls.send(put))));
    boolean isDuplicate = isNamed && created.body().has("duplicate");
    Optional<String> lastStepId = JobInfo.text(body, "job_id").filter(any -> !isDuplicate);
    this.join = new JoinHandle(calls, options.queue, id, isDuplicate, lastStepId);
    this.identity = join + (isNamed ? " " + join.read().get("created_at") : "");
  }

  /** Only one join can have a last step with a given id, so that id names the join too. */
  private static Optional<String> nameOf(JoinOptions options) {
    return options.id.or(() ->
        options.lastStep.flatMap(step -> step.options().ownId()).map(own -> beside(own, "join")));
  }

  /** Returns an id in the partition that the last step needs. */
  private static String newId(JoinOptions options) {
    return options
        .lastStep
        .flatMap(step -> step.options().toMessageOptions().jobId())
        .orElseGet(Names::random);
  }

  /** Returns an id that chooses the same partition as another one. */
  private static String beside(String id, String suffix) {
    boolean hasBraces = id.startsWith("{") && id.lastIndexOf('}') > 1;
    return hasBraces ? id + "-" + suffix : "{" + id + "}" + suffix;
  }

  private void addMessage(JsonObject body, String queue, JoinOptions.LastStep step, String joinId) {
    MessageOptions options = step.options().toMessageOptions(any -> beside(joinId, "then"));
    body.asMap().putAll(calls.interceptors().onSend(queue, options).members().asMap());
    body.add("message", calls.conversions.json().apply(step.message()));
  }

  <E extends Exception> JoinHandle run(JoinParts.Block<E> block) throws E {
    return run(block, join::cancel);
  }

  /** A failure cancels only the last step, since the parts are the work of others. */
  JobHandle runAfter(List<? extends JobHandle> earlier) {
    Runnable abandon =
        () -> {
          join.lastStep().cancel();
          seal();
        };
    return run(all -> earlier.forEach(all::add), abandon).lastStep();
  }

  private <E extends Exception> JoinHandle run(JoinParts.Block<E> block, Runnable abandon)
      throws E {
    JoinParts parts = new JoinParts(join, identity);
    try {
      block.addTo(parts);
      parts.finish();
    } catch (Throwable failure) {
      parts.discard();
      if (!isNamed) {
        abandonAfter(failure, abandon);
      }
      throw failure;
    }
    seal();
    return join;
  }

  private void seal() {
    calls.call(ApiCall.post(join.target("/seal")));
  }

  /** A join that cannot be cancelled stays unsealed, and expires at its deadline. */
  private static void abandonAfter(Throwable failure, Runnable abandon) {
    boolean wasInterrupted = Thread.interrupted();
    try {
      abandon.run();
    } catch (RuntimeException e) {
      failure.addSuppressed(e);
    } finally {
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
