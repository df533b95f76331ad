package selaras.client.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import selaras.client.http.wire.Payload;
import selaras.content.Content;

final class ApiCallTest {
  @Test
  void requestId_isInTheBodyOrElseInTheQuery_andLeavesTheCallAsItWas() {
    JsonObject body = new JsonObject();
    body.addProperty("b", 1);
    ApiCall post = ApiCall.post(Target.of("/a"), body);

    assertThat(post.withRequestId("x").payload().text())
        .isEqualTo("{\"b\":1,\"request_id\":\"x\"}");
    assertThat(post.payload().text()).isEqualTo("{\"b\":1}");
    assertThat(ApiCall.delete(Target.of("/a").with("b", 1)).withRequestId("x"))
        .hasToString("DELETE /a?b=1&request_id=x");
  }

  @ParameterizedTest
  @CsvSource({
    "/queue/produce/{}, a b/{}?é, /queue/produce/a%20b%2F%7B%7D%3F%C3%A9",
    "/queue/produce/{}, stats, /queue/produce/stats",
    "/cache/{}, stats, /cache/stat%73",
    "/cache/{}, entries, /cache/entrie%73",
    "/lock/{}, renew, /lock/rene%77",
    "/lock/{}, a/events, /lock/a%2Fevent%73",
    "/queue/stats/{}, webhook, /queue/stats/webhoo%6b",
    "/queues/{}/messages, .., /queues/.%2e/messages"
  })
  void name_neverMakesThePathOfAnotherCall(String template, String name, String path) {
    Target target = Target.of(template, name);

    assertThat(target).hasToString(path);
    assertThat(target.segments()).contains(name);
  }

  @Test
  void messages_areWrittenWithTheirContents_andCountTheirEscapes() {
    JsonObject members = new JsonObject();
    members.addProperty("key", "\0".repeat(100));
    var bytes = new Payload.Message(Content.ofBytes(new byte[] {1}), members);
    var json = new Payload.Message(Content.ofJson("[1]"), new JsonObject());
    Payload body = new Payload(new JsonObject(), List.of(bytes, json));

    assertThat(body.text())
        .isEqualTo(
            "{\"messages\":[{\"message\":\"AQ==\",\"key\":\"%s\"},{\"message\":[1]}]}",
            "\\u0000".repeat(100));
    assertThat(body.length()).isBetween(600L, 700L);
  }
}
