package selaras.workers;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.util.Map;
import selaras.testing.Eventually;
import selaras.testing.http.Api;

/** The queue of a worker under test, as a producer and an operator see it over HTTP. */
record JobQueue(Api api, String name) {
  /** Replaces the definition. By default, a single failed attempt fails a job. */
  void define(Map<String, Long> settings) {
    var definition =
        Json.createObjectBuilder()
            .add("max_deliveries", 1)
            .add("retry_delay_ms", 0)
            .add("visibility_ms", WorkerUnderTest.LEASE.toMillis());
    settings.forEach(definition::add);
    api.send("PUT", 1, "/queue/" + name, "application/json", definition.build().toString()).ok();
  }

  /** Submits the jobs in one request. Their labels are their ids. */
  void submit(RemoteHandlers handlers, Iterable<String> labels) {
    var jobs = Json.createArrayBuilder();
    for (String label : labels) {
      jobs.add(
          Json.createObjectBuilder().add("job_id", label).add("message", handlers.bodyOf(label)));
    }
    String batch = Json.createObjectBuilder().add("messages", jobs).build().toString();
    api.post(1, "/queue/produce/" + name, batch).ok();
  }

  JsonObject job(String id) {
    return api.get(1, "/job/" + name + "/" + id).json();
  }

  String state(String id) {
    return job(id).getString("state");
  }

  String error(String id) {
    return job(id).getString("error", "");
  }

  void awaitState(String id, String state) {
    Eventually.holds(
        () -> state + ": " + job(id), WorkerContract.BOUND, () -> state(id).equals(state));
  }

  void cancel(String id) {
    api.post(1, "/job/" + name + "/" + id + "/cancel", "{}").ok();
  }

  void post(String verb, String body) {
    api.post(1, "/queue/" + verb + "/" + name, body).ok();
  }

  long statistic(String field) {
    return api.get(1, "/queue/stats/" + name).number(field);
  }
}
