package selaras.connector;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;

/** Lets a stand-in node answer {@code POST /receive}. */
final class GrantResults {
  private GrantResults() {}

  /** Returns a response whose only result gives the first grant this body for its queue. */
  static String of(HttpExchange call, String body) throws IOException {
    JsonObject grant =
        JsonParser.parseString(new String(call.getRequestBody().readAllBytes(), UTF_8))
            .getAsJsonObject()
            .getAsJsonArray("credit")
            .get(0)
            .getAsJsonObject();
    return """
    {"success": true, "results": [{"pool": %s, "number": %s, "waited_ms": 0, "responses": [
      {"queue": "orders", "status": 200, "body": %s}]}]}\
    """
        .formatted(grant.get("pool"), grant.get("number"), body);
  }
}
