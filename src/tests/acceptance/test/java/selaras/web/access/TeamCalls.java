package selaras.web.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.jms.JMSContext;
import jakarta.jms.JMSSecurityRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;
import selaras.client.Options;
import selaras.client.Selaras;
import selaras.client.WorkerPool;
import selaras.jms.SelarasConnectionFactory;
import selaras.temporary.TemporaryName;
import selaras.testing.Eventually;
import selaras.testing.http.Answer;
import selaras.testing.http.Api;
import selaras.testing.http.Browser;
import selaras.testing.http.Following;
import selaras.testing.neighbour.Issuer;

/** What limited principals do in several steps, or with names that a call does not mention. */
abstract class TeamCalls {
  private static final String QUEUE_ARN = "arn:aws:sqs:us-east-1:000000000000:";
  private static final String MESSAGE = "{\"message\":1}";

  private final SharedNode node;
  private final Api operator;

  TeamCalls(SharedNode node) {
    this.node = node;
    this.operator = node.operator;
  }

  private void put(String path, String body) {
    operator.send("PUT", 1, path, "application/json", body).ok();
  }

  @Test
  void refusal_namesThePrincipalTheRightAndTheName() {
    Answer refusal = node.limit("rita").post(1, "/queue/produce/a%2Fb", MESSAGE).problem(403);
    assertThat(refusal.string("detail")).isEqualTo("rita may not send to the queue a/b");
    assertThat(List.of("principal", "right", "kind", "name").stream().map(refusal::string))
        .containsExactly("rita", "send", "queue", "a/b");
  }

  @Test
  void signedToken_getsTheRightsOfItsGroups_unlessItHasARoleToo() {
    node.replace("groups", List.of("group payments may send to queue signed-1"));
    Map<String, Object> roles = Map.of("roles", List.of("payments"));
    for (String token :
        List.of(
            node.issuer.token("paul", "payments"),
            node.issuer.sign(Issuer.claims("paul").claim("realm_access", roles).build()))) {
      node.signed(token).post(1, "/queue/produce/signed-1", MESSAGE).ok();
      node.signed(token).post(1, "/queue/produce/signed-2", MESSAGE).problem(403);
    }
    node.limit("namesake", "send to queue signed-1");
    node.signed(node.issuer.token("namesake"))
        .post(1, "/queue/produce/signed-1", MESSAGE)
        .problem(403);
    String both =
        node.issuer.sign(Issuer.claims("paul", "client").claim("realm_access", roles).build());
    assertThat(node.signed(both).post(1, "/queue/produce/signed-1", MESSAGE).problem(403).text())
        .contains("paul has a role for all names", "tokens, line ");
    assertThat(operator.get(1, "/access?principal=paul&groups=payments&name=signed-1").ok().text())
        .contains("{\"right\":\"send\",\"allowed\":true,\"rules\":[{\"rule\":\"group payments may")
        .contains("{\"right\":\"look\",\"allowed\":false");
  }

  @Test
  void jwtWithTwoHundredGroups_fitsIntoTheHeaders() {
    String[] groups =
        Stream.generate(() -> UUID.randomUUID().toString()).limit(200).toArray(String[]::new);
    groups[0] = "client";
    String token = node.issuer.token("popular", groups);
    node.signed(token).post(1, "/queue/produce/many-groups", MESSAGE).ok();
    try (HttpClient http = HttpClient.newHttpClient()) {
      var request =
          HttpRequest.newBuilder(URI.create(node.address() + "/access"))
              .header("Authorization", "Bearer " + token)
              .timeout(Duration.ofSeconds(30))
              .build();
      // the first request upgrades the connection to HTTP/2
      http.sendAsync(request, BodyHandlers.discarding()).join();
      var response = http.sendAsync(request, BodyHandlers.discarding()).join();
      assertThat(response.version()).isEqualTo(HttpClient.Version.HTTP_2);
      assertThat(response.statusCode()).isEqualTo(200);
    }
  }

  @Test
  void redrive_returnsNoMessageToAForeignOrigin() {
    for (String origin : List.of("back-own", "foreign-back")) {
      put("/queue/" + origin, "{\"dead_letter_queue\":\"back-dead\"}");
      operator.post(1, "/queue/produce/" + origin, MESSAGE).ok();
      String receipt = operator.get(1, "/queue/consume/" + origin).string("receipt");
      operator
          .post(1, "/queue/nack/" + origin, "{\"receipt\":\"" + receipt + "\",\"dead\":true}")
          .ok();
    }
    Eventually.holds("both have moved", () -> depth("back-dead") == 2);
    Api rob = node.limit("rob", "manage and send to queues back-*");
    String task = "Action=StartMessageMoveTask&SourceArn=" + QUEUE_ARN + "back-dead";
    assertThat(aws(rob, task).text())
        .contains("AccessDenied", "DestinationArn")
        .doesNotContain("foreign");

    Answer done = rob.post(1, "/queue/redrive/back-dead", "{\"to\":\"origin\"}").ok();

    assertThat(done.text()).contains("which you may neither send to nor manage");
    assertThat(List.of(depth("back-own"), depth("foreign-back"), depth("back-dead")))
        .containsExactly(1L, 0L, 1L);
  }

  @Test
  void moveTask_ofALimitedCaller_needsADestination_alsoWithOneSource() {
    put("/queue/single-dead", "{}");
    put("/queue/single-own", "{\"dead_letter_queue\":\"single-dead\"}");
    Api sid = node.limit("sid", "manage and send to queues single-*");
    String task = "Action=StartMessageMoveTask&SourceArn=" + QUEUE_ARN + "single-dead";
    assertThat(aws(sid, task).text()).contains("AccessDenied", "DestinationArn");
    assertThat(aws(sid, task + "&DestinationArn=" + QUEUE_ARN + "single-own").text())
        .contains("TaskHandle");
  }

  private static Answer aws(Api api, String form) {
    return api.send("POST", 1, "/", "application/x-www-form-urlencoded", form);
  }

  @Test
  void consumer_repeatsASubscription_butNeitherMakesNorChangesOne() {
    put("/topic/same/subscriptions/same-1", "{\"filter\":\"a = 1\"}");
    put("/topic/same/subscriptions/foreign-same", "{}");
    Api wim = node.limit("wim", "consume topic same", "consume queues same-*");
    try (Selaras worker =
        Selaras.connect(node.address(), Options.defaults().withToken(SharedNode.secret("wim")))) {
      worker.topic("same").subscribe("same-1", "a = 1");
      for (String queue : List.of("same-1", "same-2", "foreign-same")) {
        assertThatThrownBy(() -> worker.topic("same").subscribe(queue, ""))
            .hasMessageContaining("wim may not manage the queue " + queue);
      }
    }
    String sns =
        "Action=Subscribe&Version=2010-03-31&Protocol=sqs&TopicArn=arn:aws:sns:us-east-1:000000000000:same&Endpoint="
            + QUEUE_ARN;
    assertThat(aws(wim, sns + "same-1").text()).contains("SubscriptionArn");
    assertThat(aws(wim, sns + "same-2").text()).contains("wim may not manage the queue same-2");
    assertThat(operator.get(1, "/topic/same").text()).contains("a = 1").doesNotContain("same-2");
  }

  @Test
  void topicManager_seesAndEndsAStalledForeignSubscription() {
    String subscription = "/topic/stall/subscriptions/foreign-stall";
    put("/queue/foreign-stall", "{\"depth_max\":1}");
    put(subscription, "{}");
    Api owner = node.limit("otto", "manage and send topic stall");
    Api reader = node.limit("rosa", "consume topic stall");
    owner.post(1, "/topic/publish/stall", "{\"messages\":[{\"message\":1},{\"message\":2}]}").ok();

    Eventually.holds(
        "it is shown as full",
        () -> owner.get(1, "/topic/stall").text().contains("\"state\":\"full\""));
    Eventually.holds(
        "it is in the metrics", () -> owner.get(1, "/metrics").text().contains("foreign-stall"));
    assertThat(reader.get(1, "/topic/stall").ok().text()).doesNotContain("foreign-stall");
    reader.send("DELETE", 1, subscription, "application/json", "").problem(403);

    owner.send("DELETE", 1, subscription + "?backlog=discard", "application/json", "").ok();
    assertThat(owner.get(1, "/topic/stall").text())
        .contains("\"depth\":0")
        .doesNotContain("foreign-stall");
    assertThat(operator.get(1, "/queue/stats/foreign-stall").text()).contains("\"depth\":1,");
  }

  @Test
  void topicManager_endsAForeignTemporarySubscription_withoutLearningItsName() {
    String queue = operator.post(1, "/temporaries", "{}").ok().string("name");
    put("/topic/veil/subscriptions/" + queue, "{}");
    Api owner = node.limit("vito", "manage topic veil");
    String alias = TemporaryName.aliasOf(queue);

    assertThat(owner.get(1, "/topic/veil").text()).contains(alias).doesNotContain(queue);
    assertThat(
            owner
                .send("DELETE", 1, "/topic/veil/subscriptions/" + alias, "application/json", "")
                .ok()
                .text())
        .contains("\"removed\":true")
        .doesNotContain(queue);
  }

  @Test
  void revoking_aLockThatIsHeldWithAForeignOne_isRefusedWithoutItsName() {
    String both =
        "{\"resources\":[{\"resource_id\":\"pair-1\"},{\"resource_id\":\"foreign-pair\"}],\"holder_id\":\"h\"}";
    operator.post(1, "/locks", both).ok();
    Api max = node.limit("max", "manage locks pair-*");
    assertThat(max.send("DELETE", 1, "/lock/pair-1", "application/json", "").problem(403).text())
        .contains("max may not manage another lock that is held together with pair-1")
        .doesNotContain("foreign");
    node.limit("max", "manage locks pair-*, foreign-pair");
    max.send("DELETE", 1, "/lock/pair-1", "application/json", "").ok();
  }

  @Test
  void signedToken_inTheGroupLimited_hasOnlyItsLines_andNeedsANameOfItsOwn() {
    node.replace("team", List.of("group team may send to queue team-1"));
    Api tom = node.signed(node.issuer.token("tom", "limited", "client", "team"));
    tom.post(1, "/queue/produce/team-1", MESSAGE).ok();
    tom.post(1, "/queue/produce/team-2", MESSAGE).problem(403);
    node.signed(node.issuer.token("tom", "limited", "client", "taem"))
        .post(1, "/queue/produce/team-1", MESSAGE)
        .problem(403);
    assertThat(
            node.signed(node.issuer.token("olga", "team"))
                .get(1, "/transactions")
                .problem(403)
                .text())
        .contains("olga has the name of a listed token");
  }

  private long depth(String queue) {
    return operator.get(1, "/queue/stats/" + queue).number("depth");
  }

  @Test
  void schedule_thatAnotherHasAimedAtAForeignQueue_isNotRunOrResumed() {
    put("/schedule/aimed", "{\"every_ms\":3600000,\"queue\":\"foreign-aim\",\"message\":1}");
    Api sam = node.limit("sam", "manage schedule aimed");
    sam.post(1, "/schedule/pause/aimed", "").ok();
    sam.post(1, "/schedule/resume/aimed", "").problem(403);
    sam.post(1, "/schedule/run/aimed", "").problem(403);
  }

  @Test
  void definitions_withOneForeignName_changeNothing() {
    Api dora = node.limit("dora", "manage queues file-*");
    String text = "{\"yaml\":\"queues:\\n  file-1: {}\\n  foreign-file: {}\"}";
    assertThat(dora.post(1, "/definitions", text).problem(403).string("detail"))
        .isEqualTo("line 3: queue foreign-file: dora may not manage the queue foreign-file");
    operator.get(1, "/queue/file-1").problem(404);
  }

  @Test
  void pages_areFilledFromBehindForeignNames() {
    for (String name : List.of("page-a", "page-b", "page-c", "page-d", "page-e")) {
      put("/topic/" + name + "/subscriptions/" + name, "{}");
      operator.post(1, "/lock", "{\"resource_id\":\"" + name + "\",\"holder_id\":\"h\"}").ok();
    }
    Api pia = node.limit("pia", "look at queues, topics and locks page-b and page-d");
    for (String list : List.of("/queues?max=1", "/topics?max=1", "/locks?limit=1")) {
      assertThat(pia.get(1, list).text()).contains("page-b").doesNotContain("page-a", "page-d");
      assertThat(pia.get(1, list + "&after=page-b").text())
          .contains("page-d")
          .doesNotContain("page-c", "\"next\"");
    }
  }

  @Test
  void jms_answersOnATemporaryQueue_andKeepsADurableSubscription() throws Exception {
    node.limit("asker", "send to queue jms-questions", "send to topic jms-news");
    Api other =
        node.limit(
            "helper",
            "consume queues jms-questions, helper:*",
            "consume topic jms-news",
            "use lock jms.client-id:helper");
    try (JMSContext asker = jms("asker");
        JMSContext helper = jms("helper")) {
      helper.setClientID("helper");
      var news = helper.createDurableConsumer(helper.createTopic("jms-news"), "all");
      var live = helper.createConsumer(helper.createTopic("jms-news"));
      Queue questions = asker.createQueue("jms-questions");
      Queue replies = asker.createTemporaryQueue();
      asker.createProducer().setJMSReplyTo(replies).send(questions, "ping");
      Message question = helper.createConsumer(questions).receive(10_000);
      helper.createProducer().send(question.getJMSReplyTo(), "pong");
      other.get(1, "/queue/peek/" + replies.getQueueName()).problem(403);
      assertThat(asker.createConsumer(replies).receiveBody(String.class, 10_000)).isEqualTo("pong");

      asker.createProducer().send(asker.createTopic("jms-news"), "new");
      assertThat(news.receiveBody(String.class, 10_000)).isEqualTo("new");
      assertThat(live.receiveBody(String.class, 10_000)).isEqualTo("new");

      assertThatThrownBy(() -> asker.createConsumer(questions).receive(10_000))
          .isInstanceOf(JMSSecurityRuntimeException.class)
          .hasMessageContaining("asker may not consume from the queue jms-questions");
    }
  }

  private JMSContext jms(String principal) {
    return new SelarasConnectionFactory(node.address())
        .createContext(principal, SharedNode.secret(principal));
  }

  @Test
  void poolsAndTotals_coverOnlyThePermittedQueues() {
    Api viewer = node.limit("vera", "look at queues pooled-seen");
    List<String> queues = List.of("pooled-seen", "pooled-secret");
    CountDownLatch end = new CountDownLatch(1);
    node.limit("polly", "consume queues pooled-*");
    try (Selaras client =
            Selaras.connect(
                node.address(), Options.defaults().withToken(SharedNode.secret("polly")));
        WorkerPool pool = client.pool(3);
        Following status = viewer.follow(1, "/status/events", "")) {
      for (String queue : queues) {
        operator.post(1, "/queue/produce/" + queue, MESSAGE).ok();
        pool.listen(queue, Integer.class, message -> end.await());
      }
      String busy = "\"concurrency\":3,\"in_flight\":";
      Eventually.holds(
          "both run",
          Duration.ofSeconds(30),
          () -> operator.get(1, "/queues/pools").text().contains(busy + 2));
      Eventually.holds(
          "one is counted",
          Duration.ofSeconds(30),
          () ->
              status
                  .heard()
                  .toString()
                  .contains("\"queues\":1,\"all\":true,\"depth\":0,\"in_flight\":1"));

      assertThat(viewer.get(1, "/queues/pools").text())
          .contains(busy + 1, "pooled-seen", "\"queue_count\":1")
          .doesNotContain("secret");
      assertThat(status.heard().toString()).doesNotContain("pooled-secret");
      end.countDown();
    }
  }

  @Test
  void console_showsThePrincipalAndItsQueues_andSignsOut() {
    Browser.assumeInstalled();
    List.of("shown-1", "hidden-1").forEach(queue -> put("/queue/" + queue, "{}"));
    node.limit("cora", "look at queues shown-*");
    try (Browser browser = new Browser()) {
      browser.open(node.address() + "/console/");
      browser.await("#token-title", "requires a token");
      browser.focused().sendKeys(SharedNode.secret("cora"), Keys.ENTER);
      browser.await("#principal", "Signed in as cora (limited)");
      browser.await("#feed", "live");
      browser.await("#queues tbody", "shown-1");
      assertThat(browser.one("body").getText()).doesNotContain("hidden-1", "not allowed");
      browser.picture("limited");

      browser.one("#sign-out").click();
      browser.await("#token-title", "requires a token");
      assertThat(browser.value("sessionStorage.getItem('selaras.token')")).isNull();
      assertThat(browser.one("body").getText()).doesNotContain("shown-1", "cora");
    }
  }

  @Test
  @Tag("release")
  void console_showsAndRerunsOnlyThePermittedFailures() {
    Browser.assumeInstalled();
    for (String queue : List.of("failed-own", "failed-seen", "failed-hidden")) {
      operator
          .post(1, "/queue/produce/" + queue, "{\"message\":\"input\",\"job_id\":\"one\"}")
          .ok();
      String receipt = operator.get(1, "/queue/consume/" + queue).ok().string("receipt");
      String nack = "{\"receipt\":\"%s\",\"dead\":true,\"error\":\"in %s\"}";
      operator.post(1, "/queue/nack/" + queue, nack.formatted(receipt, queue)).ok();
    }
    node.limit(
        "edda",
        "look at queues failed-own",
        "look at queues failed-seen",
        "manage queues failed-own");
    try (Browser browser = new Browser()) {
      browser.open(node.address() + "/console/?page=jobs");
      browser.await("#token-title", "requires a token");
      browser.focused().sendKeys(SharedNode.secret("edda"), Keys.ENTER);
      for (String rows : List.of("#failures tbody tr", "#job-list tbody tr")) {
        assertThat(browser.await(rows, "in failed-seen").getText()).doesNotContain("Rerun…");
        assertThat(browser.await(rows, "in failed-own").getText()).contains("Rerun…");
      }
      assertThat(browser.one("body").getText()).doesNotContain("failed-hidden", "not allowed");
      browser.one("#rerun-all").click();
      browser.await("#confirm-title", "Rerun 1 failed job?");
      browser.one("#confirm-yes").click();
      browser.await("#rerun-report", "Queued 1 rerun.");

      browser.open(node.address() + "/console/?queue=failed-seen&job=one");
      browser.await("#job-facts [data-fact=Input]", "input");
      assertThat(browser.one("#job-rerun").isDisplayed()).isFalse();
      assertThat(browser.complaints("status of 403")).isEmpty();
    }
    assertThat(operator.get(1, "/job/failed-seen/one").ok().json()).doesNotContainKey("rerun_as");
  }

  @Test
  @Tag("release")
  void console_leavesOutWhatThePrincipalMayNotSeeOrDo_withoutErrors() {
    Browser.assumeInstalled();
    for (String queue : List.of("looked-at", "sent-to", "kept-from")) {
      put("/queue/" + queue, "{}");
      operator
          .post(1, "/queue/produce/" + queue, "{\"message\":\"secret\",\"job_id\":\"one\"}")
          .ok();
      put("/join/" + queue + "/of-" + queue, "{}");
    }
    node.limit("dina", "look at queues looked-at", "send to queues sent-to");
    String console = node.address() + "/console/";
    try (Browser browser = new Browser()) {
      browser.open(console + "?queue=looked-at");
      browser.await("#token-title", "requires a token");
      browser.focused().sendKeys(SharedNode.secret("dina"), Keys.ENTER);
      browser.await("#queue-messages .content", "secret");
      assertThat(browser.one("body").getText()).doesNotContain("Delete…", "Purge…");
      browser.complaints("");

      browser.open(console + "?page=jobs");
      browser.await("#joins tbody tr:only-child", "of-looked-at");
      browser.open(console + "?queue=looked-at&job=one");
      browser.await("#job-state", "waiting");
      assertThat(browser.one("#job-cancel").isDisplayed()).isFalse();
      browser.open(console + "?queue=sent-to");
      browser.await("#queue-closed", "may not look");
      browser.await("#queue-now .depth", "1");
      assertThat(browser.one("body").getText()).doesNotContain("secret", "not allowed");
      browser.open(console + "?queue=kept-from");
      browser.await("#queue-now .empty", "no permission for this queue");
      browser.open(console + "?queue=kept-from&job=one");
      browser.await("#job .empty", "may not read this job");
      assertThat(browser.complaints("403")).isEmpty();

      browser.open(console + "?queue=sent-to&job=one");
      browser.await("#job .empty", "may not read this job");
      assertThat(browser.one("body").getText()).doesNotContain("not allowed");
    }
  }
}
