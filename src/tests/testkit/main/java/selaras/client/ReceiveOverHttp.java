package selaras.client;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.http.Dialogue;
import selaras.client.http.Transport;

/** Lets a stand-in node serve {@code POST /receive} from a cluster in memory. */
public final class ReceiveOverHttp {
  private ReceiveOverHttp() {}

  /** Returns the response to the call, which ends with its first result. */
  public static CompletableFuture<Answer> of(Transport cluster, ApiCall call) {
    JsonArray results = new JsonArray();
    CompletableFuture<Void> hasResult = new CompletableFuture<>();
    Dialogue subscription =
        cluster.open(
            call,
            (note, pushed) -> {
              results.addAll(
                  JsonParser.parseString(note).getAsJsonObject().getAsJsonArray("results"));
              hasResult.complete(null);
            });
    subscription.say(call.payload().text());
    return hasResult
        .thenRun(subscription::endWait)
        .thenCompose(any -> subscription.end())
        .thenApply(ended -> {
          JsonObject body = new JsonObject();
          body.addProperty("success", true);
          body.add("results", results);
          return new Answer(200, body, Duration.ZERO, 0, 0);
        });
  }
}
