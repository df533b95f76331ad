package selaras.web.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import selaras.testing.Eventually;
import selaras.testing.cluster.Scrape;
import selaras.testing.cluster.TestCluster;
import selaras.testing.http.Answer;
import selaras.testing.http.Api;

/** The calls for schedules. */
final class ScheduleResourceIT {
  private static final List<String> STATE =
      List.of("success", "schedule", "next_at", "sent", "late_ms");

  private final Api api = TestCluster.shared().api();
  private final String name = "schedule-" + UUID.randomUUID();

  private Answer put(String body) {
    String json = body.replace('\'', '"').replace("NAME", name);
    return api.send("PUT", 1, "/schedule/" + name, "application/json", json);
  }

  private Answer post(String verb) {
    return api.post(1, "/schedule/" + verb + "/" + name, "");
  }

  @AfterEach
  void delete() {
    api.send("DELETE", 1, "/schedule/" + name, "application/json", "").ok();
  }

  @Test
  void wrongDefinition_isRefusedByName() {
    Map.of(
            "'queue':'q'", "cron",
            "'queue':'q','cron':'61 * * * *'", "cron",
            "'queue':'q','cron':'@daily','zone':'Europe/Bonn'", "zone",
            "'queue':'q','cron':'@daily','timezone':'UTC'", "timezone",
            "'queue':'q','every_ms':999", "every_ms",
            "'queue':'q','every_ms':1000,'missed':'some'", "missed",
            "'queue':'q','every_ms':1000,'delay_ms':5", "delay_ms",
            "'queue':'q','every_ms':1000,'properties':{'selaras_schedule':1}", "properties",
            "'queue':'q','topic':'t','every_ms':1000", "queue",
            "'topic':'t','every_ms':1000,'skip_while_open':true", "skip_while_open")
        .forEach((members, member) ->
            assertThat(put("{'message':1," + members + "}").problem(400).string("member"))
                .isEqualTo(member));
    put("{'queue':'q','every_ms':1000,'message':'" + "x".repeat(70_000) + "'}").problem(413);
    Stream.of("pause", "resume", "run").forEach(verb -> post(verb).problem(404));
  }

  @Test
  void listedSchedule_hasAllThatWasDeclared_andCanBeDeclaredAgain() {
    String declared =
        "{'cron':'0 0 1 1 *','zone':'Asia/Jakarta','queue':'NAME','message':{'a':[1,null]},"
            + "'key':'k','priority':9,'ttl_ms':5000,'properties':{'n':{'type':'int','value':3}},"
            + "'missed':'skip','missed_after_ms':2000,'skip_while_open':true,'paused':false}";
    Answer first = put(declared);
    assertThat(first.status()).isEqualTo(201);

    String before = name.substring(0, name.length() - 1);
    var listed =
        Json.createObjectBuilder(
            api.get(1, "/schedules?max=1&after=" + before)
                .json()
                .getJsonArray("schedules")
                .getJsonObject(0));
    STATE.forEach(listed::remove);
    String exported = listed.build().toString();
    assertThat(exported).isEqualTo(declared.replace('\'', '"').replace("NAME", name));

    Answer again = put(exported);
    assertThat(again.status()).isEqualTo(200);
    assertThat(again.text()).isEqualTo(first.text());
  }

  @Test
  void schedule_sendsToATopic_untilItIsPaused_andCanStillBeRun() {
    api.send("PUT", 1, "/topic/" + name + "/subscriptions/" + name, "application/json", "{}").ok();
    put("{'cron':'* * * * * *','topic':'NAME','message':'tick'}");

    Answer message = api.get(1, "/queue/consume/" + name + "?wait_ms=9000").ok();
    assertThat(message.string("message")).isEqualTo("tick");
    assertThat(message.json().getJsonObject("properties").getString("selaras_schedule"))
        .isEqualTo(name);

    assertThat(post("pause").ok().json()).doesNotContainKey("next_at");
    String id = post("run").ok().string("message_id");
    assertThat(api.get(1, "/schedule/" + name).string("last_message_id")).isEqualTo(id);
    assertThat(post("resume").ok().number("next_at")).isPositive();
  }

  @Test
  void scheduleOfAFullQueue_isLateInTheMetrics_andSaysWhy() {
    api.send("PUT", 1, "/queue/" + name, "application/json", "{\"depth_max\":1}").ok();
    put("{'every_ms':1000,'queue':'NAME','message':1}");

    String series = "selaras_schedule_late_seconds{schedule=\"" + name + "\"}";
    Eventually.holds(
        "it is late",
        Duration.ofSeconds(30),
        () -> Scrape.ofAllNodes(api).anyMatch(it -> it.value(series) > 1));
    assertThat(api.get(1, "/schedule/" + name).string("error")).contains("full");
  }
}
