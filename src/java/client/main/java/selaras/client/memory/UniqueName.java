package selaras.client.memory;

import com.google.gson.JsonObject;
import java.util.Optional;
import selaras.client.memory.StoredMessage.State;
import selaras.client.memory.call.CallArguments;

/** The name of a unique job, and the rule by which it joins another job. */
record UniqueName(String name, boolean endsAtStart, boolean keepsRecord) {
  static Optional<UniqueName> of(CallArguments message) {
    if (!(message.members().get("name") instanceof JsonObject fields)) {
      return Optional.empty();
    }
    CallArguments options = message.with(fields);
    boolean endsAtStart = options.optionalName("until").equals(Optional.of("started"));
    return Optional.of(new UniqueName(options.name("unique"), endsAtStart, options.flag("record")));
  }

  /** Returns the job to join, if there is one. */
  Optional<JobRecord> holderIn(MessageStates states, long now) {
    return states
        .named(name)
        .filter(it -> it.transaction.isEmpty() && (it.state == State.LEASED || it.expires > now))
        .flatMap(it -> it.job)
        .filter(job -> job.cancelMark().isEmpty() && !(endsAtStart && hasStarted(job)));
  }

  private static boolean hasStarted(JobRecord job) {
    return job.status().deliveries() > 0 || job.checkpoint().isPresent();
  }
}
