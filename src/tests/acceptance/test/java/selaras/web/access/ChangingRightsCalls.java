package selaras.web.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.Test;
import selaras.client.Options;
import selaras.client.Selaras;
import selaras.testing.Eventually;
import selaras.testing.http.Answer;
import selaras.testing.http.Api;
import selaras.testing.http.Following;
import selaras.testing.neighbour.Issuer;

/** Changes the file of tokens while calls, streams, watches and links are open. */
abstract class ChangingRightsCalls {
  private final SharedNode node;
  private final Api operator;

  ChangingRightsCalls(SharedNode node) {
    this.node = node;
    this.operator = node.operator;
  }

  private static CompletableFuture<Answer> begun(Supplier<Answer> call) {
    return CompletableFuture.supplyAsync(call, Thread::startVirtualThread);
  }

  private static String lock(String name, String more) {
    return "{\"resource_id\":\"" + name + "\",\"holder_id\":\"h\"" + more + "}";
  }

  private void awaitConsumer(String queue) {
    Eventually.holds(
        "a consumer of " + queue,
        () -> operator.get(1, "/queues/" + queue + "/consumers").text().contains("principal"));
  }

  @Test
  void waits_endWhenTheirRightIsTakenAway_andOthersGoOn() {
    Api wanda = node.limit("wanda", "consume and send queues wait-*", "use locks wait-*");
    operator.send("PUT", 1, "/queue/wait-full", "application/json", "{\"depth_max\":1}").ok();
    operator.send("PUT", 1, "/queue/wait-sqs", "application/json", "{}").ok();
    operator.post(1, "/queue/produce/wait-full", "{\"message\":1}").ok();
    operator.post(1, "/lock", lock("wait-lock", "")).ok();
    String form = "Action=ReceiveMessage&QueueUrl=wait-sqs&WaitTimeSeconds=14";
    var refused =
        List.of(
            begun(() ->
                wanda.post(1, "/queue/produce/wait-full", "{\"message\":2,\"wait_ms\":14000}")),
            begun(() -> wanda.get(1, "/queue/consume/wait-poll?wait_ms=14000")),
            begun(() -> wanda.send("POST", 1, "/", "application/x-www-form-urlencoded", form)),
            begun(() -> wanda.post(1, "/lock", lock("wait-lock", ",\"wait_ms\":14000"))));
    var kept = begun(() -> wanda.get(1, "/queue/consume/wait-kept?wait_ms=14000"));
    List.of("wait-poll", "wait-sqs", "wait-kept").forEach(this::awaitConsumer);
    Eventually.holds("a waiter", () -> operator.get(1, "/lock/wait-lock").number("waiting") == 1);

    node.limit("wanda", "consume queue wait-kept");

    for (CompletableFuture<Answer> call : refused) {
      assertThat(call.join().text()).contains("wanda may not");
      assertThat(call.join().status()).isEqualTo(403);
    }
    Eventually.holds("no waiter", () -> operator.get(1, "/lock/wait-lock").number("waiting") == 0);
    operator.post(1, "/queue/produce/wait-kept", "{\"message\":3}").ok();
    assertThat(kept.join().ok().number("message")).isEqualTo(3);
  }

  @Test
  void streams_ofAClientThatBecomesLimited_endOrShowLess() {
    node.replace("carl", List.of(SharedNode.token("carl", "client")));
    Api carl = node.as("carl");
    try (Following messages = carl.follow(1, "/queue/subscribe/stream-queue", "");
        Following oneLock = carl.follow(1, "/lock/stream-foreign/events", "");
        Following allLocks = carl.follow(1, "/locks/events?prefix=stream-", "")) {
      node.limit("carl", "look at lock stream-own");
      Eventually.holds("two have ended", () -> messages.hasEnded() && oneLock.hasEnded());
      String both =
          "{\"resources\":[{\"resource_id\":\"stream-a\"},{\"resource_id\":\"stream-own\"}],\"holder_id\":\"h\"}";
      Eventually.holds(
          "the third has the new rights",
          () -> {
            int before = allLocks.heard().size();
            String id = operator.post(1, "/locks", both).ok().string("lock_id");
            operator.post(1, "/unlock", "{\"lock_id\":\"" + id + "\"}").ok();
            String data = allLocks.await(before + 2).getLast().data();
            return data.contains("stream-own") && !data.contains("stream-a");
          });

      node.replace("carl", List.of());
      Eventually.holds("the stream of a removed token has ended", allLocks::hasEnded);
    }
  }

  @Test
  void lockAndSession_withoutTheRight_canBeReleasedButNotRenewed() {
    Api lena = node.limit("lena", "use locks lease-*");
    String id = lena.post(1, "/lock", lock("lease-1", "")).ok().string("lock_id");
    String session = lena.post(1, "/session", "{\"holder_id\":\"h\"}").ok().string("session_id");
    lena.post(1, "/lock", lock("lease-2", ",\"session_id\":\"" + session + "\"")).ok();

    node.limit("lena", "use lock lease-3");

    String byId = "{\"lock_id\":\"" + id + "\"}";
    assertThat(lena.post(1, "/lock/renew", byId).problem(403).string("name")).isEqualTo("lease-1");
    assertThat(lena.post(1, "/locks/renew", "{\"locks\":[" + byId + "]}").text())
        .contains("lena may not use the lock lease-1");
    lena.post(1, "/session/" + session + "/heartbeat", "").problem(403);
    lena.post(1, "/unlock", byId).ok();
    lena.send("DELETE", 1, "/session/" + session, "application/json", "").ok();
  }

  @Test
  void temporaries_ofATopicThatIsTakenAway_endAtTheirRenewal() {
    Api tina = node.limit("tina", "consume topics feed-*", "consume queues tina.*");
    String lost = tina.post(1, "/temporaries", "{}").ok().string("name");
    String kept = tina.post(1, "/temporaries", "{}").ok().string("name");
    tina.send("PUT", 1, "/topic/feed-1/subscriptions/" + lost, "application/json", "{}").ok();
    tina.send("PUT", 1, "/topic/feed-2/subscriptions/" + kept, "application/json", "{}").ok();
    Answer named =
        tina.post(1, "/subscriptions/tina", "{\"topic\":\"feed-1\",\"shared\":true}").ok();
    String names =
        "{\"names\":[\"%s\",\"%s\",\"%s\"]}".formatted(lost, kept, named.string("consumer"));
    assertThat(tina.post(1, "/temporaries/renew", names).ok().text()).contains("\"ended\":[]");

    node.limit("tina", "consume topic feed-2", "consume queues tina.*");

    assertThat(tina.post(1, "/temporaries/renew", names).ok().text())
        .contains(lost, named.string("consumer"))
        .doesNotContain(kept);
    assertThat(operator.get(1, "/topic/feed-1").ok().text())
        .doesNotContain(lost, named.string("queue"));
  }

  @Test
  void pool_getsNothingFromAQueueThatIsTakenAway_andStillServesTheOthers() {
    Api paula = node.limit("paula", "consume queues pooled-*");
    String queues = "[{\"queue\":\"pooled-lost\",\"priority\":1},{\"queue\":\"pooled-kept\"}]";
    String grant =
        "{\"credit\":[{\"pool\":1,\"number\":1,\"poll_id\":\"p\",\"max\":2,\"queues\":%s}]}";
    operator.post(1, "/queue/produce/pooled-lost", "{\"message\":\"secret\"}").ok();
    operator.post(1, "/queue/produce/pooled-kept", "{\"message\":\"open\"}").ok();

    node.limit("paula", "consume queue pooled-kept");

    assertThat(paula.post(1, "/receive", grant.formatted(queues)).ok().text())
        .contains("paula may not consume from the queue pooled-lost", "\"open\"")
        .doesNotContain("secret");
  }

  @Test
  void sharedSubscription_cannotBeRead_afterEitherPermissionIsRemoved() {
    String[] both = {"consume topic common", "consume queues common.*"};
    Api stays = node.limit("stays", both);
    Api leaves = node.limit("leaves", both);
    String terms = "{\"topic\":\"common\",\"shared\":true,\"ttl_ms\":120000}";
    stays.post(1, "/subscriptions/common", terms).ok();
    String consume =
        "/queue/consume/"
            + leaves.post(1, "/subscriptions/common", terms).ok().string("queue")
            + "?wait_ms=14000";
    operator.post(1, "/topic/publish/common", "{\"message\":7}").ok();

    for (String remaining : both) {
      node.limit("leaves", remaining).get(1, consume).problem(403);
    }

    assertThat(stays.get(1, consume).ok().number("message")).isEqualTo(7);
  }

  @Test
  void stream_endsWhenItsJwtExpires() {
    // the default clock skew keeps it valid for ten seconds longer
    Date expiry = Date.from(Instant.now().minusSeconds(5));
    Api brief =
        node.signed(
            node.issuer.sign(Issuer.claims("brief", "client").expirationTime(expiry).build()));
    try (Following messages = brief.follow(1, "/queue/subscribe/expiring", "")) {
      awaitConsumer("expiring");
      Eventually.holds("the stream has ended", messages::hasEnded);
      brief.get(1, "/role").problem(401);
    }
  }

  @Test
  void revokedTokens_areRefused_andTheirStreamsEnd() {
    Api listed = node.limit("leaky", "consume queue leaked");
    String jwt = node.issuer.token("careless", "client");
    try (Following one = listed.follow(1, "/queue/subscribe/leaked", "");
        Following other = node.signed(jwt).follow(1, "/queue/subscribe/leaked", "")) {
      operator.post(1, "/access/revocations", "{\"principal\":\"leaky\"}").ok();
      operator.post(1, "/access/revocations", "{\"token\":\"" + jwt + "\"}").ok();

      listed.get(1, "/role").problem(401);
      node.signed(jwt).get(1, "/role").problem(401);
      Eventually.holds("both streams have ended", () -> one.hasEnded() && other.hasEnded());
    }
    node.signed(node.issuer.token("careless", "reader")).get(1, "/role").ok();
    for (String mistake :
        List.of("{}", "{\"token\":\"typo\"}", "{\"principal\":\"typo\"}", "{\"sha256\":\"00\"}")) {
      operator.post(1, "/access/revocations", mistake).problem(400);
    }
  }

  @Test
  void revokedDigest_getsAWarning_onlyIfItMatchesNoToken() {
    node.limit("digested", "send queue digested");
    String path = "/access/revocations";
    var revoked = operator.post(1, path, "{\"principal\":\"digested\"}").ok().json();
    String known = revoked.getJsonArray("revoked").getString(0);

    assertThat(operator.post(1, path, "{\"sha256\":\"" + known + "\"}").ok().json())
        .doesNotContainKey("warning");
    assertThat(operator.post(1, path, "{\"sha256\":\"" + "1".repeat(64) + "\"}").ok().text())
        .contains("may still be valid");
  }

  @Test
  void manager_keepsOrRemovesADeadLetterQueue_thatItMayNotSet() {
    Api meg = node.limit("meg", "manage queue patched");
    String path = "/queue/patched";
    String json = "application/json";
    operator.send("PUT", 1, path, json, "{\"dead_letter_queue\":\"foreign\"}").ok();

    assertThat(meg.send("PATCH", 1, path, json, "{\"depth_max\":5}").ok().text())
        .contains("foreign");
    meg.send("PATCH", 1, path, json, "{\"dead_letter_queue\":\"another\"}").problem(403);
    assertThat(meg.send("PATCH", 1, path, json, "{\"dead_letter_queue\":null}").ok().text())
        .doesNotContain("foreign");
  }

  @Test
  void watch_isToldToDropWhatItMayNoLongerRead() {
    Api wes = node.limit("wes", "look at cache keys copy-*");
    String id = wes.post(1, "/cache-watch", "{\"capacity\":9}").ok().string("watch_id");
    wes.post(1, "/cache/get", "{\"keys\":[\"copy-1\",\"copy-2\"],\"watch_id\":\"" + id + "\"}")
        .ok();
    assertThat(wes.post(1, "/cache-watch/" + id, "{}").ok().text()).doesNotContain("copy-");

    node.limit("wes", "look at cache key copy-1");

    assertThat(wes.post(1, "/cache-watch/" + id, "{}").ok().text()).contains("[\"copy-2\"]");
  }

  @Test
  void client_onItsLink_losesAndGainsRights() {
    node.limit("linda", "send to queue link-1");
    Options options = Options.defaults().withToken(SharedNode.secret("linda"));
    try (Selaras linda = Selaras.connect(node.address(), options)) {
      long before = linkCount();
      Eventually.holds(
          "a link is open",
          () -> {
            linda.send("link-1", "a");
            return linkCount() > before;
          });
      node.limit("linda", "send to queue link-2");
      assertThatThrownBy(() -> linda.send("link-1", "b"))
          .hasMessageContaining("linda may not send to the queue link-1");
      linda.send("link-2", "c");
      assertThatThrownBy(() -> linda.lock("link-2", Duration.ZERO))
          .hasMessageContaining("linda may not use the lock link-2");
    }
  }

  @Test
  void worker_thatIsRefused_logsAnError_andBeginsWhenItGetsTheRight() throws Exception {
    node.limit("willy");
    operator.post(1, "/queue/produce/work-1", "{\"message\":\"job\"}").ok();
    var log = new ByteArrayOutputStream();
    var errors = new StreamHandler(log, new SimpleFormatter());
    errors.setLevel(Level.SEVERE);
    Logger.getLogger("").addHandler(errors);
    Options options = Options.defaults().withToken(SharedNode.secret("willy"));
    try (Selaras willy = Selaras.connect(node.address(), options)) {
      var job = new CompletableFuture<String>();
      willy.listen("work-1", 1, String.class, job::complete);
      Eventually.holds(
          "an error",
          () -> {
            errors.flush();
            return log.toString(UTF_8).matches("(?s).*work-1: .* willy may not consume from any.*");
          });
      node.limit("willy", "consume queue work-1");
      assertThat(job.get(15, TimeUnit.SECONDS)).isEqualTo("job");
    } finally {
      Logger.getLogger("").removeHandler(errors);
    }
  }

  private long linkCount() {
    return node.log().lines().filter(line -> line.contains("linda GET /link 101")).count();
  }

  @Test
  void fileWithAMistake_widensNothing_andItsLineIsLogged() {
    Api mia = node.limit("mia", "send to queue typo-1");
    String token = SharedNode.token("mia", "limited");
    node.writePart("mia", List.of(token, "mia may send to queues * except typo-2"));
    Eventually.holds(
        "a warning", () -> node.log().matches("(?s).*tokens, line \\d+: put a comma.*"));
    mia.post(1, "/queue/produce/typo-1", "{\"message\":1}").ok();
    mia.post(1, "/queue/produce/typo-3", "{\"message\":1}").problem(403);
    assertThat(mia.get(1, "/access").flag("outdated")).isTrue();

    node.replace("mia", List.of(token, "mai may send to queue typo-1"));
    mia.post(1, "/queue/produce/typo-1", "{\"message\":1}").problem(403);
    assertThat(node.log())
        .containsPattern("line \\d+: the principal of these permissions has no token");
  }
}
