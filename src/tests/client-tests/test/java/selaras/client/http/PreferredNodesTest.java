package selaras.client.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import selaras.client.http.wire.Payload;
import selaras.client.http.wire.ScriptedServer;
import selaras.testing.Eventually;

/** Three stand-in nodes, whose responses name them. The test moves the clock. */
@Timeout(120)
final class PreferredNodesTest {
  private static final Duration WAIT = Duration.ofSeconds(30);
  private static final int SILENT = 0;

  private final DelayedTasks tasks = new DelayedTasks(Optional.empty());
  private final AtomicLong clock = new AtomicLong();
  private final StandIn usual = new StandIn("usual", "'role':'follower','cpu_percent':10");
  private final StandIn leader = new StandIn("leader", "'role':'leader'");
  private final StandIn master = new StandIn("master", "'role':'follower','master_epoch':1");
  private final HttpTransport transport = connect(usual, leader, master);

  PreferredNodesTest() throws IOException {}

  private static final class StandIn {
    final ScriptedServer server;
    volatile String report;
    volatile int status = 200;
    volatile String problem = "";

    StandIn(String name, String report) throws IOException {
      this.report = report;
      this.server = new ScriptedServer(call -> serve(call, name));
    }

    private void serve(ScriptedServer.Call call, String name) throws IOException {
      call.body();
      if (call.path().equals("/role")) {
        call.respond(200, json(report));
      } else if (status != SILENT) {
        String fields = "'lock_id':1,'queue':1,'topic':1,'job_id':1,'key':1,'watch_id':1,";
        String own = "'node':'%s','type':'urn:selaras:problem:%s'".formatted(name, problem);
        call.respond(status, json(fields + own));
      }
    }

    private static String json(String fields) {
      return ("{'success':true," + fields + "}").replace('\'', '"');
    }
  }

  private HttpTransport connect(StandIn... nodes) {
    List<URI> addresses = Stream.of(nodes).map(it -> URI.create(it.server.address())).toList();
    return new HttpTransport(
        ServiceNodes.inOrder(addresses), tasks, clock::get, Optional::empty, Optional.empty());
  }

  @AfterEach
  void close() {
    transport.close();
    tasks.close();
    Stream.of(usual, leader, master).forEach(it -> it.server.close());
  }

  private static ApiCall post(String path) {
    return new ApiCall("POST", WrittenCalls.target(path), Payload.parse("{}"));
  }

  private String nodeOf(ApiCall call) {
    return transport.send(call, CallTimeouts.of(WAIT.multipliedBy(3), WAIT)).join().string("node");
  }

  private String send() {
    return nodeOf(post("/queue/produce/a"));
  }

  private void pass(int seconds) {
    clock.addAndGet(Duration.ofSeconds(seconds).toNanos());
  }

  /** Leaves the clock alone, so that no further refresh is under way afterwards. */
  private void refreshUntil(ApiCall call, String node) {
    Eventually.holds(
        node,
        WAIT,
        () -> {
          transport.preferences.refresh().join();
          return nodeOf(call).equals(node);
        });
  }

  private void findMaster() {
    refreshUntil(post("/queue/produce/a"), "master");
  }

  private void passTimeUntil(ApiCall call, String node) {
    Eventually.holds(
        node,
        WAIT,
        () -> {
          pass(10);
          return nodeOf(call).equals(node);
        });
  }

  @ParameterizedTest
  @CsvSource({
    "POST, /lock, {}, leader",
    "POST, /unlock, {}, leader",
    "POST, /queue/ack/a, {}, master",
    "POST, /topic/publish/a, {}, master",
    "GET, /job/a/b, '', master",
    "POST, /cache, {consistency:strict}, master",
    "DELETE, /cache/k?consistency=strict, '', master",
    "POST, /cache, {}, usual",
    "GET, /cache/k, '', usual",
    "POST, /cache/get, {consistency:strict}, usual",
    "POST, /cache-watch/w, {}, usual"
  })
  void eachCall_hasItsNode(String method, String path, String body, String node) {
    findMaster();
    refreshUntil(new ApiCall(method, WrittenCalls.target(path), Payload.parse(body)), node);
  }

  @Test
  void polls_followTheNewestMaster_andDoWithoutOne() {
    ApiCall poll = ApiCall.get(Route.CONSUME.of("a"));
    passTimeUntil(poll, "master");
    leader.report = "'role':'leader','master_epoch':2";
    passTimeUntil(poll, "leader");
    leader.report = "'role':'leader'";
    master.server.close();
    passTimeUntil(poll, "usual");
  }

  @Test
  void leaderThatHasFailed_isLeft_andPreferredAgainLater() {
    assertThat(nodeOf(post("/lock"))).isEqualTo("usual");
    passTimeUntil(post("/lock"), "leader");
    leader.status = 503;
    assertThat(nodeOf(post("/lock"))).isEqualTo("usual");
    leader.status = 200;
    passTimeUntil(post("/lock"), "leader");
  }

  @ParameterizedTest
  @CsvSource({
    "503, redis-unavailable, usual",
    "429, queue-busy, usual",
    "429, too-many-waiters, usual",
    "429, queue-full, master",
    "429, too-many-messages, master"
  })
  void refusal_movesCallsOnlyIfAnotherNodeMayHelp(int status, String problem, String next) {
    findMaster();
    master.status = status;
    master.problem = problem;
    send();
    master.status = 200;
    assertThat(send()).isEqualTo(next);
  }

  @Test
  void silentNode_delaysOneCall_althoughItStillReportsItsRole() {
    findMaster();
    master.status = SILENT;
    transport.send(post("/queue/produce/a"), CallTimeouts.of(WAIT, Duration.ofMillis(100))).join();
    master.status = 200;
    transport.preferences.refresh().join();
    assertThat(send()).isEqualTo("usual");
  }

  @Test
  void saturatedMachine_isLeftUntilItIsCalm() {
    findMaster();
    master.report = "'role':'follower','master_epoch':1,'cpu_percent':95";
    refreshUntil(post("/queue/produce/a"), "usual");
    master.report = "'role':'follower','master_epoch':1,'cpu_percent':10";
    findMaster();
  }

  @Test
  void newClient_connectsToTheOtherNodes_onlyWhenItHasWork() {
    pass(9);
    for (int call = 1; call < PreferredNodes.CALLS_BEFORE_REFRESH; call++) {
      assertThat(send()).isEqualTo("usual");
    }
    assertThat(master.server.calls()).isEmpty();

    Eventually.holds("the master is found", WAIT, () -> send().equals("master"));
  }

  @Test
  void singleAddress_isNeverAskedForItsRole() {
    try (HttpTransport balanced = connect(master)) {
      for (int i = 0; i < 5; i++) {
        pass(10);
        balanced.send(post("/queue/produce/a"), CallTimeouts.of(WAIT)).join();
      }
    }
    assertThat(master.server.calls()).noneMatch(it -> it.path().equals("/role"));
  }
}
