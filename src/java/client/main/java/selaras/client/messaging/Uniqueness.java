package selaras.client.messaging;

import com.google.gson.JsonObject;

/**
 * Makes a job join the open job that has its name, instead of replacing it.
 *
 * @param endsAtStart whether it only joins a job that has not started
 * @param keepsRecord whether joining leaves a record under its own ID that names the other job.
 *     That is needed if the application gets the ID before the cluster has responded
 */
public record Uniqueness(boolean endsAtStart, boolean keepsRecord) {
  /** Returns the value of the message's {@code name} field. */
  public JsonObject json(String name) {
    JsonObject json = new JsonObject();
    json.addProperty("unique", name);
    json.addProperty("until", endsAtStart ? "started" : "finished");
    if (keepsRecord) {
      json.addProperty("record", true);
    }
    return json;
  }
}
