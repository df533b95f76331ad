package selaras.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.testing.cluster.TestCluster;
import selaras.testing.http.Answer;
import selaras.testing.http.Api;

/** A call with a mistaken member is refused before it changes anything. */
final class MistakenMembersIT {
  private final String name = "m-" + UUID.randomUUID();

  /** Only JAX-RS chooses between types with preferences. */
  @ParameterizedTest
  @ValueSource(strings = {"*/*", Api.ONLY_JAX_RS})
  void call_withItsOwnMemberMisspelt_changesNothing(String acceptedTypes) {
    Api api = TestCluster.shared().api().accepting(acceptedTypes);
    String lock = "{\"resource_id\":\"%s\",\"holder_id\":\"h\",\"%s\":600000}";
    String batch = "{\"messages\":[{\"message\":1},{\"message\":2,\"delay\":5}]}";

    Answer refused = api.post(1, "/lock", lock.formatted(name, "ttl")).problem(400);
    api.post(1, "/queue/produce/" + name, batch).problem(400);
    api.get(1, "/queue/consume/" + name + "?waitMs=5").problem(400);

    assertThat(refused.string("member")).isEqualTo("ttl");
    assertThat(refused.string("detail")).contains("ttl_ms");
    assertThat(api.get(1, "/lock/" + name).ok().json().getJsonArray("holders")).isEmpty();
    assertThat(api.get(1, "/queue/stats/" + name).ok().number("depth")).isZero();
    api.post(1, "/lock", lock.formatted(name, "comment")).ok();
  }

  @Test
  void operatorsCall_withAnUnknownMember_deletesNothing() {
    Api api = TestCluster.shared().api();
    String purge = "/queue/purge/" + name;
    api.post(1, "/queue/produce/" + name, "{\"messages\":[{\"message\":1},{\"message\":2}]}").ok();
    String receipt = api.get(1, "/queue/consume/" + name).ok().string("receipt");
    api.post(1, "/queue/nack/" + name, "{\"receipt\":\"%s\",\"dead\":true}".formatted(receipt))
        .ok();

    api.post(1, purge, "{\"dead\":true}").problem(400);
    api.post(1, purge + "?what=dead", "{}").problem(400);
    api.post(1, purge, "{\"what\":\"dead\",\"all\":true}").problem(400);
    api.post(1, "/queue/redrive/" + name, "{\"messageId\":\"x\"}").problem(400);
    api.send("DELETE", 1, "/queue/" + name, "application/json", "{\"dead\":true}").problem(400);

    Answer stats = api.get(1, "/queue/stats/" + name).ok();
    assertThat(stats.number("depth")).isOne();
    assertThat(stats.number("dead")).isOne();
    assertThat(api.post(1, purge, "{\"all\":true}").ok().number("purged")).isEqualTo(2);
  }
}
