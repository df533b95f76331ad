package selaras.languages;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.languages.Driver.BOUND;
import static selaras.languages.Driver.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import selaras.client.Selaras;
import selaras.compatibility.ReleaseBuild;
import selaras.jms.SelarasConnectionFactory;
import selaras.jms.destination.SelarasQueue;
import selaras.testing.Certificate;
import selaras.testing.Eventually;
import selaras.testing.Ports;
import selaras.testing.cluster.NodeProcess;
import selaras.testing.http.Answer;
import selaras.testing.http.Api;
import selaras.testing.neighbour.RealRedis;
import selaras.web.sns.AwsClients;
import software.amazon.awssdk.services.sqs.SqsClient;

/** The cases of locks, messages, workers and the cache. */
@Tag("faults")
final class ClientCasesIT extends ClientCases {
  private static final String LARGEST = "" + Long.MAX_VALUE;

  @Test
  void lock_heldForLongerThanItsLease_excludesOthersUntilReleased() throws Exception {
    each(driver -> {
      int first = driver.start("lock", "resource:'$',lease_ms:3000," + WAITS);
      long token = number(driver.event("began", 1), "token");
      JsonObject refusal =
          driver.failure(
              driver.start("lock", "resource:'$',wait_ms:4000,work:{}"), "LockTimeoutError");
      assertThat(text(refusal)).contains("locked by another holder");
      int second = driver.start("lock", "resource:'$',wait_ms:50000,work:{fail:'its own error'}");
      awaitWaiters(driver, 1);
      assertThat(api.get(1, "/lock/" + driver.name).text()).contains("driver@");

      driver.run("finish", "");

      driver.result(first);
      assertThat(number(driver.event("began", 2), "token")).isGreaterThan(token);
      Eventually.holds("the end of the work", BOUND, () -> driver.hasAnswered(second));
      assertThat(driver.events("lost")).isEmpty();
      assertThat(holders(driver)).isZero();
    });
  }

  @Test
  void lock_sharedOrSemaphore_admitsAsManyAsItShould() throws Exception {
    each(driver -> {
      for (int i = 0; i < 2; i++) {
        driver.start("lock", "resource:'$',shared:true," + WAITS);
        driver.start("lock", "resource:'$/permits',permits:2," + WAITS);
      }
      driver.event("began", 4);

      driver.failure(driver.start("lock", "resource:'$',wait_ms:0,work:{}"), "LockTimeoutError");
      driver.failure(
          driver.start("lock", "resource:'$/permits',permits:2,wait_ms:0,work:{}"),
          "LockTimeoutError");
    });
  }

  @Test
  void lock_revoked_tellsItsHolder() throws Exception {
    each(driver -> {
      int lock = driver.start("lock", "resource:'$',lease_ms:6000," + WAITS);
      driver.event("began", 1);

      api.send("DELETE", 1, "/lock/" + driver.name, "application/json", "").ok();

      driver.event("lost", 1);
      driver.failure(lock, "LockLostError");
    });
  }

  @Test
  void lock_holderPausedBeyondItsLease_isLostAndFenced() throws Exception {
    each(driver -> {
      int lock = driver.start("lock", "resource:'$',lease_ms:3000," + WAITS);
      String fence = "fence:{resource:'$',token:" + driver.event("began", 1).get("token") + "}";
      driver.run("set", "key:'$',value:'first'," + fence);

      driver.signal("STOP");
      long token = takeLock(driver, 30_000).ok().number("fencing_token");
      post(
              driver,
              "/cache",
              "key:'$',value:'second',fence:{resource_id:'$',fencing_token:" + token + "}")
          .ok();
      driver.signal("CONT");

      driver.failure(lock, "LockLostError");
      driver.event("lost", 1);
      driver.failure(driver.start("set", "key:'$',value:'late'," + fence), "StaleFenceError");
      driver.failure(driver.start("get", "key:'$'," + fence), "StaleFenceError");
      driver.failure(driver.start("delete", "key:'$'," + fence), "StaleFenceError");
      driver.failure(driver.start("send", "to:'$',message:1," + fence), "StaleFenceError");
      assertThat(holders(driver)).as("the lock of the successor").isOne();
    });
  }

  @Test
  void lock_workBlocksTheEventLoop_isKeptOrKnownToBeLost() throws Exception {
    each(driver -> {
      int lock = driver.start("lock", "resource:'$',lease_ms:3000,work:{block_ms:7000}");
      driver.event("began", 1);

      boolean isTaken = takeLock(driver, 5000).status() == 200;

      if (driver.event("unblocked", 1).get("held").getAsBoolean()) {
        assertThat(isTaken).isFalse();
        driver.result(lock);
      } else {
        driver.failure(lock, "LockLostError");
      }
    });
  }

  @Test
  void lock_nodeFallsSilentDuringTheWait_isGrantedThroughAnother() throws Exception {
    each(driver -> {
      takeLock(driver, 0).ok();
      driver.network.refuse(List.of(2, 3));
      int lock = driver.start("lock", "resource:'$',wait_ms:600000,work:{}");
      awaitWaiters(driver, 1);

      driver.network.refuse(List.of());
      driver.network.silence(1);
      post(driver, "/unlock", "resource_id:'$',holder_id:'test'").ok();

      driver.result(lock);
      assertThat(holders(driver)).isZero();
    });
  }

  @Test
  void calls_responseIsLost_takeEffectOnce() throws Exception {
    each(driver -> {
      runLosing(driver, "fencing_token", "lock", "resource:'$',wait_ms:0,work:{}");
      assertThat(holders(driver)).isZero();

      runLosing(driver, "message_id", "send", "to:'$',message:1");
      runLosing(driver, "results", "send_all", "to:'$',messages:[{message:2},{message:3}]");
      assertThat(statistic(driver, "produced")).isEqualTo(3);

      assertThat(runLosing(driver, "version", "compare_and_set", "key:'$',value:1,version:0"))
          .isEqualTo(json("true"));
      assertThat(runLosing(driver, "version", "delete", "key:'$'")).isEqualTo(json("true"));
    });
  }

  @Test
  void sharedCalls_responsesAreLost_takeEffectOnceForEachCaller() throws Exception {
    each(driver -> {
      String sends = "to:'$',messages:" + messages(60, "{" + WAITS + "}");
      assertThat(runLosing(driver, "results", "send_each", sends).getAsJsonArray())
          .hasSize(60)
          .doesNotHaveDuplicates();
      assertThat(statistic(driver, "produced")).isEqualTo(60);

      driver.network.loseResponseTo("receipts");
      driver.run("worker", "queue:'$',concurrency:60,lease_ms:9000");
      driver.event("began", 60);
      Eventually.holds("a shared extension", BOUND, driver.network::hasLostResponse);
      Thread.sleep(Duration.ofSeconds(7));

      driver.network.loseResponseTo("brief");
      driver.run("finish", "");
      awaitStatistic(driver, "acknowledged", 60);
      startRun(driver, 50_000);
      driver.signal("TERM");
      assertThat(driver.exitStatus()).isZero();
      assertThat(driver.network.hasLostResponse()).isTrue();
      assertThat(statistic(driver, "delivered")).isEqualTo(60);
      assertThat(driver.log()).doesNotContain("failed", "lost");
    });
  }

  @Test
  void sharedCall_someAreRefused_failsOnlyThese() throws Exception {
    each(driver -> {
      driver.run("declare_queue", "name:'$',definition:{message_max_bytes:1000}");
      String bad = "{message:1,options:{priority:10}},{message:'" + "a b ".repeat(500) + "'}";
      String all = messages(30, "%d").replace("{message:20}", bad);

      JsonArray results = driver.run("send_each", "to:'$',messages:" + all).getAsJsonArray();

      assertThat(results.get(20).toString()).contains("ProblemError", "request: priority");
      assertThat(results.get(21).toString()).contains("ProblemError", "too large");
      assertThat(results).filteredOn(JsonElement::isJsonPrimitive).hasSize(29);
      assertThat(statistic(driver, "produced")).isEqualTo(29);
    });
  }

  @Test
  void worker_afterADeadProgram_standsByOnlyWithOneHandler() throws Exception {
    each(driver -> {
      driver.run("send_all", "to:'$',messages:" + messages(2, "%d"));
      api.get(1, "/queue/consume/" + driver.name + "?consumer=dead&visibility_ms=600000").ok();

      driver.run("worker", "queue:'$'");
      Eventually.holds("its reason", BOUND, () -> driver.log().contains("stands by"));
      assertThat(driver.events("began")).isEmpty();
      driver.run("worker", "queue:'$',concurrency:2");

      Duration lessThanAStandby = Duration.ofSeconds(20);
      Eventually.holds("a message", lessThanAStandby, () -> !driver.events("began").isEmpty());
    });
  }

  @Test
  void worker_withLists_settlesEachMessage() throws Exception {
    each(driver -> {
      String all = messages(7, "%d").replace("message:3", "message:{work:{reject:'this'}}");
      driver.run("send_all", "to:'$',messages:" + all);

      driver.run("batch_worker", "queue:'$',size:5");

      awaitStatistic(driver, "acknowledged", 6);
      awaitStatistic(driver, "dead", 1);
      assertThat(number(driver.event("list", 1), "size")).isEqualTo(5);
      assertThat(number(driver.event("list", 2), "size")).isEqualTo(2);
    });
  }

  @Test
  void reply_reachesACallerOfJms_andIsDroppedIfThatHasGone() throws Exception {
    each(driver -> {
      driver.run("worker", "queue:'$',reply:'pong'");
      try (Selaras java = cluster.connect();
          JMSContext jms = new SelarasConnectionFactory(java).createContext()) {
        Queue replies = jms.createTemporaryQueue();
        Message request = jms.createTextMessage("ping");
        jms.createProducer().setJMSReplyTo(replies).send(new SelarasQueue(driver.name), request);

        Message reply = jms.createConsumer(replies).receive(BOUND.toMillis());

        assertThat(reply.getBody(String.class)).isEqualTo("pong");
        assertThat(reply.getJMSCorrelationID()).isEqualTo(request.getJMSMessageID());
      }
      String gone = post(driver, "/temporaries", "").ok().string("name");
      post(driver, "/temporaries/delete", "names:['" + gone + "']").ok();
      driver.run("send", "to:'$',message:1,options:{properties:{replyTo:'" + gone + "'}}");
      awaitStatistic(driver, "acknowledged", 2);
      assertThat(statistic(driver, "delivered")).isEqualTo(2);
    });
  }

  @Test
  void worker_responseWithMessageIsLost_getsItAsItsFirstDelivery() throws Exception {
    each(driver -> {
      int body = 987_654_321;
      driver.run("send", "to:'$',message:" + body);
      driver.network.loseMessage(body);

      driver.run("worker", "queue:'$',lease_ms:600000");

      assertThat(number(driver.event("began", 1), "deliveries")).isOne();
      assertThat(driver.network.hasLostResponse()).isTrue();
      awaitStatistic(driver, "acknowledged", 1);
    });
  }

  @Test
  void worker_slowHandlers_keepTheirLeasesAndTakeNoMoreThanTheirNumber() throws Exception {
    each(driver -> {
      driver.run("send_all", "to:'$',messages:" + messages(5, "{" + WAITS + "}"));
      driver.run("worker", "queue:'$',concurrency:3,lease_ms:3000");
      driver.event("began", 3);

      Thread.sleep(Duration.ofSeconds(5));

      assertThat(statistic(driver, "in_flight")).isEqualTo(3);
      assertThat(api.get(1, "/queues/" + driver.name + "/consumers").text()).contains("driver@");
      driver.run("finish", "");
      awaitStatistic(driver, "acknowledged", 5);
      assertThat(statistic(driver, "delivered")).isEqualTo(5);
    });
  }

  @Test
  void worker_handlerFails_followsTheRetryPolicyAndReportsTheError() throws Exception {
    each(driver -> {
      driver.run("declare_queue", "name:'$',definition:{retry_delay_ms:3000}");
      driver.run("update_queue", "name:'$',definition:{max_deliveries:2}");
      driver.run("worker", "queue:'$'");
      long sent = System.nanoTime();
      driver.run("send", "to:'$',message:{work:{fail:'no such customer'}}");

      assertThat(number(driver.event("began", 2), "deliveries")).isEqualTo(2);
      assertThat(Duration.ofNanos(System.nanoTime() - sent)).isGreaterThan(Duration.ofSeconds(3));
      driver.run("send", "to:'$',message:{work:{reject:'hopeless'}}");

      awaitStatistic(driver, "dead", 2);
      assertThat(statistic(driver, "delivered")).isEqualTo(3);
      assertThat(api.get(1, "/queue/dead/" + driver.name).text())
          .contains("Error: no such customer", "Reject: hopeless");
    });
  }

  @Test
  void worker_handlerBlocksTheEventLoop_keepsItsMessageOrKnowsOfTheLoss() throws Exception {
    each(driver -> {
      driver.run("worker", "queue:'$',lease_ms:3000");
      // a send of the driver itself could be answered only after the block
      post(driver, "/queue/produce/$", "message:{work:{block_ms:7000}}").ok();
      driver.event("began", 1);

      Answer taken = api.get(1, "/queue/consume/" + driver.name + "?wait_ms=5000&ack=auto").ok();

      boolean isHeld = driver.event("unblocked", 1).get("held").getAsBoolean();
      assertThat(isHeld && taken.json().containsKey("message_id"))
          .as("two have the message")
          .isFalse();
      driver.run("send", "to:'$',message:'next'");
      assertThat(driver.event("began", 2).get("message")).isEqualTo(json("next"));
    });
  }

  @Test
  void worker_sigterm_finishesItsMessageAndTakesNoOther() throws Exception {
    each(driver -> {
      driver.run("worker", "queue:'$',concurrency:2");
      driver.run("send", "to:'$',message:{" + WAITS + "}");
      driver.event("began", 1);
      int run = startRun(driver, 50_000);

      driver.signal("TERM");
      Thread.sleep(Duration.ofSeconds(2));
      post(driver, "/queue/produce/$", "message:'late'").ok();
      assertThat(driver.hasAnswered(run)).isFalse();
      driver.start("finish", "");

      driver.result(run);
      assertThat(driver.exitStatus()).isZero();
      assertThat(statistic(driver, "acknowledged")).isOne();
      assertThat(consume(driver.name).number("deliveries")).isOne();
    });
  }

  @Test
  void worker_handlerOutlastsTheGrace_isAbortedAndMakesNoDeadLetter() throws Exception {
    each(driver -> {
      driver.run("declare_queue", "name:'$',definition:{max_deliveries:1}");
      driver.run("worker", "queue:'$',lease_ms:600000");
      driver.run("send", "to:'$',message:{" + WAITS + "}");
      driver.event("began", 1);
      startRun(driver, 500);

      driver.signal("TERM");

      assertThat(driver.exitStatus()).isZero();
      assertThat(consume(driver.name).number("deliveries")).isEqualTo(2);
    });
  }

  @Test
  void worker_refusedAtItsStart_endsTheRunWithTheWordsOfTheNode() throws Exception {
    each(driver -> {
      driver.run("worker", "queue:'$',selector:'a ='");

      JsonObject refusal = driver.failure(driver.start("run", "grace_ms:1000"), "ProblemError");

      assertThat(text(refusal)).contains("bad request", "selector");
    });
  }

  @Test
  void send_queueStaysFull_failsAndSaysWhatIsStored() throws Exception {
    clients
        .start(5000)
        .each(driver -> {
          driver.run("declare_queue", "name:'$',definition:{depth_max:2}");

          JsonObject partly =
              driver.failure(
                  driver.start("send_all", "to:'$',messages:" + messages(3, "1")),
                  "PartlySentError");
          JsonObject full =
              driver.failure(driver.start("send", "to:'$',message:1"), "QueueFullError");

          assertThat(text(partly)).contains("2 of 3");
          assertThat(text(full)).contains("limit of 2 messages", "depth_max");
          assertThat(full.get("may_have_been_applied").getAsBoolean()).isFalse();
        });
  }

  @Test
  void send_queueIsFullForAWhile_waitsAndKeepsTheOrder() throws Exception {
    each(driver -> {
      driver.run("declare_queue", "name:'$',definition:{depth_max:40}");
      int batch = driver.start("send_all", "to:'$',messages:" + messages(130, "%d"));
      awaitStatistic(driver, "produced", 40);

      driver.run("worker", "queue:'$'");

      assertThat(driver.result(batch).getAsJsonArray()).hasSize(130).doesNotHaveDuplicates();
      driver.event("began", 130);
      assertThat(driver.events("began").stream().map(it -> it.get("message").getAsInt()))
          .containsExactlyElementsOf(IntStream.range(0, 130).boxed().toList());
    });
  }

  @Test
  void send_tooLarge_isRefusedWithTheWordsOfTheNode() throws Exception {
    each(driver -> {
      for (int megabytes : List.of(2, 20)) {
        int send = driver.start("send", "to:'$',message:'" + "a b ".repeat(megabytes << 18) + "'");
        assertThat(text(driver.failure(send, "ProblemError"))).contains("too large");
      }
    });
  }

  @Test
  void send_withAllOptions_storesThem() throws Exception {
    String trace = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
    each(driver -> {
      String first = "to:'$',message:null,options:{dedup_id:'d',delay_ms:600000}";
      assertThat(driver.run("send", first)).isEqualTo(driver.run("send", first));
      driver.run(
          "send",
          "to:'$',message:1,options:{key:'k',name:'n',priority:0,ttl_ms:600000,"
              + "properties:{a:true},tracestate:'a=b',traceparent:'"
              + trace
              + "'}");

      assertThat(statistic(driver, "delayed")).isOne();
      assertThat(consume(driver.name).text())
          .contains("\"key\":\"k\"", "\"name\":\"n\"", "\"priority\":0", "\"a\":true")
          .contains("expires_at", "a=b", trace);
    });
  }

  @Test
  void schedule_toATopic_reachesTheSubscribedQueue() throws Exception {
    each(driver -> {
      driver.run("subscribe", "topic:'$',queue:'$'");
      driver.run("worker", "queue:'$'");
      driver.run("publish", "to:'$',message:'published'");
      assertThat(driver.event("began", 1).get("message")).isEqualTo(json("published"));

      driver.run(
          "declare_schedule",
          "name:'$',definition:{every_ms:1000,topic:'$',message:'due',key:'k'}");
      try {
        assertThat(driver.event("began", 2).get("key")).isEqualTo(json("k"));
      } finally {
        api.send("DELETE", 1, "/schedule/" + driver.name, "application/json", "").ok();
      }
      assertThat(
              text(
                  driver.failure(
                      driver.start("declare_queue", "name:'$',definition:{max_delivery:1}"),
                      "ProblemError")))
          .contains("max_delivery");
    });
  }

  @Test
  void cache_oddKeysAndLargeIntegers_stayExact() throws Exception {
    each(driver -> {
      for (String key : List.of("key:'$/../a b+c?d#50%ü'", "key:'stats'", "key:'..'")) {
        driver.run(
            "set", key + ",value:" + LARGEST + ",fence:{resource:'$',token:" + LARGEST + "}");
        assertThat(driver.run("get", key).toString()).contains("\"value\":" + LARGEST);
      }
      JsonObject missing = driver.run("get", "key:'$'").getAsJsonObject();
      String swap = "key:'$',value:null,version:" + missing.get("version");

      assertThat(missing.get("found")).isEqualTo(json("false"));
      assertThat(driver.run("compare_and_set", swap)).isEqualTo(json("true"));
      assertThat(driver.run("compare_and_set", swap)).isEqualTo(json("false"));
      assertThat(driver.run("get", "key:'$'").toString()).contains("\"found\":true");
      assertThat(driver.run("delete", "key:'$'")).isEqualTo(json("true"));
      assertThat(driver.run("delete", "key:'$'")).isEqualTo(json("false"));
    });
  }

  record Order(long id, String customer) {}

  @Test
  void messages_ofJavaJmsAndSqs_passThroughUnchanged() throws Exception {
    each(driver -> {
      String back = driver.name + "-back";
      driver.run("worker", "queue:'$',forward_to:'$-back'");
      try (Selaras java = cluster.connect();
          JMSContext jms = new SelarasConnectionFactory(java).createContext();
          SqsClient sqs = AwsClients.of(SqsClient.builder(), cluster.httpPort(1))) {
        java.send(driver.name, new Order(Long.MAX_VALUE, "Grüße \"Ann\""));
        assertThat(consume(back).json().get("message").toString())
            .isEqualTo("{\"id\":" + LARGEST + ",\"customer\":\"Grüße \\\"Ann\\\"\"}");

        String url = sqs.getQueueUrl(it -> it.queueName(driver.name)).queueUrl();
        sqs.sendMessage(it -> it.queueUrl(url).messageBody("<a>ü</a>"));
        assertThat(
                sqs.receiveMessage(it -> it.queueUrl(url + "-back").waitTimeSeconds(20)).messages())
            .singleElement()
            .satisfies(message -> assertThat(message.body()).isEqualTo("<a>ü</a>"));

        jms.createProducer()
            .setProperty("amount", 12)
            .setProperty("account", Long.MAX_VALUE)
            .send(new SelarasQueue(driver.name), new byte[] {1, -2});
        Message bytes = jms.createConsumer(new SelarasQueue(back)).receive(BOUND.toMillis());
        assertThat(bytes.getBody(byte[].class)).containsExactly(1, -2);
        assertThat(bytes.getLongProperty("amount")).isEqualTo(12);
        assertThat(bytes.getLongProperty("account")).isEqualTo(Long.MAX_VALUE);
      }
    });
  }

  @Test
  void tls_trustsOnlyTheOwnAuthority_andCarriesTheToken(@TempDir Path directory) throws Exception {
    Certificate certificate = Certificate.in(directory);
    clients.startWithTls(certificate, Map.of("DRIVER_TIMEOUT_MS", "5000"));
    clients.each(driver -> {
      JsonObject failure =
          driver.failure(driver.start("send", "to:'$',message:1"), "UnavailableError");
      assertThat(failure.get("may_have_been_applied").getAsBoolean()).isFalse();
      assertThat(text(failure)).contains("certificate");
      driver.run("worker", "queue:'$'");
      assertThat(text(driver.failure(driver.start("run", "grace_ms:0"), "UnavailableError")))
          .contains("certificate", "SELARAS_AUTHORITY");
      assertThat(driver.network.authorizations()).isEmpty();
    });

    String authority = certificate.pem().toString();
    clients.startWithTls(
        certificate, Map.of("DRIVER_TIMEOUT_MS", "30000", "SELARAS_AUTHORITY", authority));
    clients.each(driver -> {
      driver.run("lock", "resource:'$',work:{}");
      assertThat(driver.network.authorizations())
          .containsExactly("Authorization: " + cluster.credentials().bearer());
    });
  }

  @Test
  void installedCluster_isReachedWithTheApplicationsTokenAndItsCa() throws Exception {
    clients
        .startDirectly()
        .each(driver -> {
          driver.run("lock", "resource:'$',work:{}");
          driver.run("worker", "queue:'$'");
          driver.run("send_all", "to:'$',messages:" + messages(30, "%d"));
          awaitStatistic(driver, "acknowledged", 30);
        });
  }

  /** The fallback to HTTP hides a broken handshake from all other cases. */
  @Test
  void workers_ofFortyQueues_shareALinkAndOneMoreConnectionPerNode() throws Exception {
    each(driver -> {
      for (int i = 0; i < 40; i++) {
        driver.start("worker", "queue:'$-" + i + "'");
      }
      for (int i = 0; i < 40; i++) {
        driver.start("send", "to:'$-" + i + "',message:1");
      }

      driver.event("began", 40);

      assertThat(driver.network.hasLinkCarriedAMessage()).isTrue();
      assertThat(driver.network.connectionsOpened()).isLessThanOrEqualTo(6);
    });
  }

  @Test
  void workersAndPools_linkBreaksUnderStandingCredit_loseNoAttempt() throws Exception {
    each(driver -> receivesInEveryWay(driver, api));
  }

  @ParameterizedTest
  @CsvSource({"this build, 0", "last release, 0", "last release, 1000"})
  void workersAndPools_withoutLinksOrAtTheLastRelease_loseNoAttempt(
      String build, int linksMax, @TempDir Path home) throws Exception {
    Path root = build.equals("this build") ? Path.of("") : ReleaseBuild.LAST.build();
    int port = Ports.free(2);
    String members = "node-1=127.0.0.1:%d:%d".formatted(port, port + 1);
    Map<String, String> settings = Map.of("api.links.max", "" + linksMax);
    try (RealRedis redis = RealRedis.inMemory();
        var node = new NodeProcess(root, home, "node-1", port, members, redis.uri(), settings)) {
      NodeProcess.awaitReady(List.of(node));
      clients
          .startAt(port)
          .each(driver -> {
            receivesInEveryWay(driver, new Api(port, BOUND));
            assertThat(driver.network.hasLinkCarriedAMessage()).isEqualTo(linksMax > 0);
          });
    }
  }

  private static void receivesInEveryWay(Driver driver, Api node) throws Exception {
    driver.run("worker", "queue:'$-one'");
    driver.run("worker", "queue:'$-many',concurrency:3");
    driver.run("batch_worker", "queue:'$-lists',size:5");
    driver.run("worker", "queue:'$-pooled',pool:2");
    driver.run("worker", "queue:'$-limited',pool:2,concurrency:1");
    List<String> queues = List.of("one", "many", "lists", "pooled", "limited");
    for (String queue : queues) {
      driver.run("send_all", "to:'$-" + queue + "',messages:" + messages(10, "{" + WAITS + "}"));
    }
    driver.event("began", 6);
    driver.network.disconnect();
    driver.run("submit", "to:'$-many',message:{work:{result:7}},options:{job_id:'j'}");
    assertThat(driver.events("began")).as("one for each slot").hasSize(6);

    driver.run("finish", "");

    assertThat(driver.run("result", "queue:'$-many',job_id:'j'")).isEqualTo(json("7"));
    for (String queue : queues) {
      String path = "/queue/stats/" + driver.name + "-" + queue;
      long count = queue.equals("many") ? 11 : 10;
      Eventually.holds(path, BOUND, () -> node.get(1, path).number("acknowledged") == count);
    }
    driver.network.loseMessage(918_273_645);
    node.post(1, "/queue/produce/" + driver.name + "-many", "{\"message\":918273645}").ok();
    driver.event("began", 42);
    assertThat(driver.network.hasLostResponse()).isTrue();
    assertThat(driver.events("began")).hasSize(42).allMatch(it -> number(it, "deliveries") == 1);
    startRun(driver, 50_000);
    driver.signal("TERM");
    assertThat(driver.exitStatus()).isZero();
  }

  private static int startRun(Driver driver, int graceMillis) {
    int run = driver.start("run", "grace_ms:" + graceMillis);
    driver.event("running", 1);
    return run;
  }

  private Answer takeLock(Driver driver, int waitMillis) {
    return post(
        driver, "/lock", "resource_id:'$',holder_id:'test',ttl_ms:60000,wait_ms:" + waitMillis);
  }

  private Answer consume(String queue) {
    return api.get(1, "/queue/consume/" + queue + "?wait_ms=30000&ack=auto").ok();
  }

  private int holders(Driver driver) {
    return api.get(1, "/lock/" + driver.name).ok().json().getJsonArray("holders").size();
  }
}
