package selaras.client.memory;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import selaras.client.memory.JobRecord.Status;

/**
 * Writes jobs, joins and their parts into responses.
 *
 * @param epoch the milliseconds since 1970 at which the clock of the service was zero
 */
record JobReplies(long epoch) {
  static JsonObject state(String queue, JobRecord job) {
    JsonObject json = withState(new JobKey(queue, job.id).json(), job.status());
    addText(json, "duplicate_of", job.status().isDuplicate() ? job.status().value() : "");
    job.cancelMark().ifPresent(any -> json.addProperty("cancel_requested", true));
    return json;
  }

  JsonObject whole(String queue, JobRecord job) {
    Status status = job.status();
    JsonObject json = withValue(state(queue, job), status);
    if (!status.progress().isEmpty()) {
      json.add("progress", JsonParser.parseString(status.progress()));
    }
    job.join().ifPresent(it -> addJoin(json, it));
    addText(json, "message_id", job.join().map(InMemoryJoin::messageId).orElse(job.messageId()));
    json.addProperty("deliveries", status.deliveries());
    json.addProperty("created_at", epoch + job.created);
    if (status.deliveries() > 0) {
      json.addProperty("started_at", epoch + status.started());
    }
    if (job.hasEnded()) {
      json.addProperty("ended_at", epoch + job.ended());
    }
    job.book.previousRun(job.id).ifPresent(it -> json.addProperty("rerun_of", it));
    job.book
        .nextRun(job.id)
        .ifPresent(it -> {
          json.addProperty("rerun_as", it);
          json.addProperty("latest_run", job.book.latestRun(it));
        });
    job.book.firstRun(job.id).ifPresent(it -> json.add("first_run", firstRun(it)));
    JsonArray joins = new JsonArray();
    job.partOf().forEach(it -> joins.add(it.name.json()));
    if (!joins.isEmpty()) {
      json.add("part_of", joins);
    }
    return json;
  }

  private JsonObject firstRun(JobRecord job) {
    JsonObject json = new JsonObject();
    json.addProperty("job_id", job.id);
    json.addProperty("message_id", job.messageId());
    json.addProperty("created_at", epoch + job.created);
    return json;
  }

  private void addJoin(JsonObject json, InMemoryJoin join) {
    JsonObject counts = join.parts.counts();
    counts.addProperty("open", join.parts.open());
    json.add("progress", counts);
    JsonObject facts = new JsonObject();
    facts.addProperty("sealed", join.isSealed());
    facts.addProperty("fail_fast", join.terms.failsFast());
    facts.addProperty("deadline_at", epoch + join.terms.deadline());
    facts.addProperty("changed_at", epoch + join.changed());
    addText(facts, "job_id", join.terms.message().flatMap(MessageContent::jobId).orElse(""));
    json.add("join", facts);
  }

  static JsonObject part(InMemoryParts.Part part) {
    JsonObject json = part.name().json();
    json.addProperty("place", part.place());
    if (part.isOpen()) {
      json.addProperty("state", "open");
      return json;
    }
    Status outcome = part.job().status();
    withState(json, outcome);
    return withValue(json, outcome);
  }

  private static JsonObject withState(JsonObject json, Status status) {
    json.addProperty("state", status.state());
    addText(json, "reason", status.reason());
    return json;
  }

  private static JsonObject withValue(JsonObject json, Status status) {
    if (status.hasSucceeded() && !status.value().isEmpty()) {
      json.add("result", JsonParser.parseString(status.value()));
    } else if (!status.isDuplicate()) {
      addText(json, "error", status.value());
    }
    return json;
  }

  private static void addText(JsonObject json, String member, String text) {
    if (!text.isEmpty()) {
      json.addProperty(member, text);
    }
  }
}
