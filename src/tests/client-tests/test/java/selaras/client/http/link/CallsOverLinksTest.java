package selaras.client.http.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import selaras.client.Options;
import selaras.client.Selaras;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.http.CallTimeouts;
import selaras.client.http.DelayedTasks;
import selaras.client.http.Dialogue;
import selaras.client.http.HttpTransport;
import selaras.client.http.NoAnswerException;
import selaras.client.http.Route;
import selaras.client.http.ServiceNodes;
import selaras.client.http.link.LinkNode.Connection;
import selaras.client.http.link.LinkNode.Upgrade;
import selaras.content.Content;
import selaras.link.Frame;
import selaras.link.PushedMessage;
import selaras.testing.Eventually;

/** Counts the connections of a transport, and lets them fail. */
@Timeout(120)
final class CallsOverLinksTest {
  private static final CallTimeouts USUAL = CallTimeouts.of(Duration.ofSeconds(60));
  private static final CallTimeouts PATIENT =
      CallTimeouts.of(Duration.ofHours(3), Duration.ofHours(1));
  private static final ApiCall RECEIVE = ApiCall.post(Route.RECEIVE.of(), new JsonObject());
  private static final PushedMessage PUSHED =
      new PushedMessage("m", "r", 1, "", 4, 0, "", "", List.of(), Content.ofJson("1"), "", "");

  private final LinkNode node = new LinkNode();
  private final LinkNode other = new LinkNode();
  private final DelayedTasks tasks = new DelayedTasks(Optional.empty());
  private final CompletableFuture<Upgrade> consent = new CompletableFuture<>();
  private HttpTransport transport;

  CallsOverLinksTest() throws IOException {}

  @AfterEach
  void close() throws IOException {
    consent.complete(Upgrade.HANG_UP);
    transport.close();
    tasks.close();
    node.close();
    other.close();
  }

  private void connect(LinkNode... nodes) {
    ServiceNodes order = ServiceNodes.inOrder(Stream.of(nodes).map(LinkNode::uri).toList());
    transport =
        new HttpTransport(order, tasks, System::nanoTime, Optional::empty, Optional.empty());
  }

  private CompletableFuture<Answer> send(int chars, CallTimeouts timeouts) {
    JsonObject body = new JsonObject();
    body.addProperty("message", "x".repeat(chars));
    return transport.send(ApiCall.post(Route.PRODUCE.of("a"), body), timeouts);
  }

  private List<Answer> sendMany(int count, int chars, CallTimeouts timeouts) {
    return IntStream.range(0, count).mapToObj(any -> send(chars, timeouts)).toList().stream()
        .map(CompletableFuture::join)
        .toList();
  }

  private static boolean cameOverALink(Answer answer) {
    return answer.body().get("link").getAsBoolean();
  }

  private static Throwable failureOf(CompletableFuture<?> future) {
    return catchThrowable(future::join).getCause();
  }

  private static boolean mayHaveBeenApplied(CompletableFuture<?> future) {
    return ((NoAnswerException) failureOf(future)).mayHaveBeenApplied();
  }

  /** A second address keeps handshakes from overlapping, however slow the machine is. */
  @Test
  void firstCalls_waitForOneLink_andLargeOnesShareASecondConnection() throws IOException {
    connect(node, other);
    other.close(); // or calls that have waited for a second would move there

    assertThat(sendMany(300, 1, PATIENT)).allMatch(CallsOverLinksTest::cameOverALink);
    assertThat(node.connections).hasSize(1);

    assertThat(sendMany(20, 300_000, PATIENT)).noneMatch(CallsOverLinksTest::cameOverALink);
    assertThat(node.connections).hasSize(2);
  }

  @Test
  void slowCall_isNotRepeated_whileItsLinkAnswersPings() {
    connect(node);
    Connection link = node.connections.get((int) send(1, USUAL).join().number("connection") - 1);
    node.script = (connection, frame) -> {};

    var slow = send(1, CallTimeouts.of(Duration.ofSeconds(60), Duration.ofMillis(50)));
    Eventually.holds("pinged twice", () -> link.pings.get() >= 2 && link.frames.size() == 2);
    link.succeed(link.frames.getLast());

    assertThat(slow.join().isToRepetition()).isFalse();
  }

  @Test
  void handshakeOutlastsItsCalls_andServesTheNextOne() {
    node.upgrades = number -> consent.join();
    other.upgrades = number -> Upgrade.IGNORE;
    connect(node, other);
    var early = transport.open(RECEIVE, (json, pushed) -> {});
    assertThat(mayHaveBeenApplied(early.end())).isFalse();
    CallTimeouts brief = CallTimeouts.ofWait(Duration.ofMillis(100));
    assertThat(failureOf(send(1, brief))).isInstanceOf(NoAnswerException.class);

    consent.complete(Upgrade.ACCEPT);

    Answer next = send(1, CallTimeouts.ofWait(Duration.ofSeconds(60))).join();
    assertThat(next.number("connection")).isOne();
  }

  @Test
  void silentNodeBehindOneAddress_isLeft_evenIfNewConnectionsReachItToo() {
    connect(node);
    send(1, USUAL).join();
    int before = node.connections.size();
    node.upgrades = number -> number <= before + 2 ? Upgrade.IGNORE : Upgrade.ACCEPT;
    node.connections.forEach(it -> it.isSilent = true);

    assertThat(sendMany(200, 1, USUAL))
        .allMatch(it -> cameOverALink(it) && it.number("connection") > before + 2);
  }

  @Test
  void failingNodeBehindOneAddress_isLeft() {
    String problem = "{\"type\":\"urn:selaras:problem:no-quorum\"}";
    node.script =
        (connection, frame) -> {
          if (connection.number > 1) {
            connection.succeed(frame);
          } else {
            connection.send(new Frame.Reply(frame.id(), 503, "", false, problem));
          }
        };
    connect(node);

    assertThat(send(1, USUAL).join().isSuccess()).isTrue();
  }

  @ParameterizedTest
  @EnumSource(names = {"REFUSE", "HANG_UP"})
  void gatewayBlocksLinks_fewConnectionsDoTheJob(Upgrade block) {
    node.upgrades = number -> block;
    other.upgrades = node.upgrades;
    connect(node, other);

    assertThat(failureOf(transport.open(RECEIVE, (json, pushed) -> {}).end()))
        .isInstanceOf(NoLinkException.class);
    assertThat(sendMany(300, 1, PATIENT).stream().map(it -> it.number("connection")).distinct())
        .hasSizeLessThanOrEqualTo(6); // the sends have four, and may inherit those of other calls
  }

  @Test
  void gatewaySwallowsTheUpgrade_firstCallUsesHttp() {
    node.upgrades = number -> Upgrade.IGNORE;
    connect(node);

    assertThat(cameOverALink(send(1, USUAL).join())).isFalse();
  }

  @Test
  void linkWasRefused_dialogueDoesNotWaitForTheNextAttempt() {
    node.upgrades = number -> Upgrade.REFUSE;
    connect(node);
    Supplier<CompletableFuture<Answer>> dialogue =
        () -> transport.open(RECEIVE, (json, pushed) -> {}).end();
    assertThat(failureOf(dialogue.get())).isInstanceOf(NoLinkException.class);
    node.upgrades = number -> consent.join();

    Eventually.holds(
        "an upgrade hangs",
        () -> {
          assertThat(dialogue.get()).isCompletedExceptionally();
          return consent.getNumberOfDependents() > 0;
        });

    consent.complete(Upgrade.ACCEPT);
    Eventually.holds("the link is used", () -> dialogue.get().join().isSuccess());
  }

  @Test
  void moreSendersThanSlots_allReachASlowNode() throws IOException {
    Set<String> arrived = ConcurrentHashMap.newKeySet();
    node.script =
        (connection, frame) -> {
          if (frame instanceof Frame.Ask ask) {
            ask.contents().forEach(it -> arrived.add(it.json()));
          }
        };
    connect(node);
    Options patient = Options.defaults().withTimeout(Duration.ofMinutes(1));

    try (var threads = Executors.newVirtualThreadPerTaskExecutor();
        Selaras client = Selaras.connect(node.uri().toString(), patient)) {
      IntStream.range(0, 300).forEach(it -> threads.submit(() -> client.send("a", it)));

      Eventually.holds("all have arrived", () -> arrived.size() == 300);
      threads.shutdownNow();
      node.close();
    }
  }

  @Test
  void programWithFewCalls_opensNoLink() {
    connect(node);
    transport.startingWithHttp();

    assertThat(cameOverALink(send(1, USUAL).join())).isFalse();
    Eventually.holds("a busy one does", () -> cameOverALink(send(1, USUAL).join()));
  }

  @Test
  void dialogue_keepsTheOrderOfEarlyNotes_andHearsEachNoteWithItsMessages() throws Exception {
    node.upgrades = number -> consent.join();
    node.script = (connection, frame) -> {};
    connect(node);
    BlockingQueue<String> heard = new LinkedBlockingQueue<>();
    Dialogue dialogue = transport.open(RECEIVE, (json, pushed) -> heard.add(json + pushed.size()));
    dialogue.say("a");
    dialogue.say("b");
    dialogue.endWait();
    consent.complete(Upgrade.ACCEPT);
    Eventually.holds("said", () -> node.connections.stream().anyMatch(it -> it.frames.size() == 4));
    Connection link =
        node.connections.stream().filter(it -> !it.frames.isEmpty()).findAny().orElseThrow();
    int id = link.frames.getFirst().id();
    assertThat(link.frames.subList(1, 4))
        .containsExactly(new Frame.Note(id, "a"), new Frame.Note(id, "b"), new Frame.EndWait(id));

    link.send(new Frame.Push(id, PUSHED));
    link.send(new Frame.Note(id, "first"));
    link.send(new Frame.Note(id, "second"));
    link.succeed(link.frames.getFirst());

    assertThat(dialogue.end().join().isSuccess()).isTrue();
    assertThat(heard).containsExactly("first1", "second0");
  }

  @Test
  void nodeIsBusyWithHandshakes_dialogueAddsNoneAtAnotherNode() throws IOException {
    Dialogue dialogue;
    try (var busy = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      URI secure = URI.create("https://127.0.0.1:" + busy.getLocalPort());
      ServiceNodes order = ServiceNodes.inOrder(List.of(secure, other.uri()));
      transport =
          new HttpTransport(order, tasks, System::nanoTime, Optional::empty, Optional.empty());
      dialogue = transport.open(RECEIVE, (json, pushed) -> {});

      assertThat(dialogue.end())
          .failsWithin(Duration.ofSeconds(3))
          .withThrowableOfType(TimeoutException.class);
      assertThat(other.connections).isEmpty();
    }

    assertThat(mayHaveBeenApplied(dialogue.end())).isFalse();
  }

  @Test
  void dialogue_thatTheLinkDoesNotOffer_isUnsupported() {
    node.operations = List.of("POST /queue/produce/");
    connect(node);

    assertThat(failureOf(transport.open(RECEIVE, (json, pushed) -> {}).end()))
        .isInstanceOf(NoLinkException.class);
  }

  @Test
  void dialogueBreaks_isNotRepeated_andTheNextOneGoesElsewhere() throws IOException {
    node.script = (connection, frame) -> {};
    connect(node, other);
    Dialogue first = transport.open(RECEIVE, (json, pushed) -> {});
    Eventually.holds("sent", () -> node.connections.stream().anyMatch(it -> !it.frames.isEmpty()));
    assertThat(first.isAtBestNode()).isTrue();

    node.close();

    assertThat(mayHaveBeenApplied(first.end())).isTrue();
    assertThat(first.isAtBestNode()).isFalse();
    assertThat(transport.open(RECEIVE, (json, pushed) -> {}).end().join().isSuccess()).isTrue();
  }

  @Test
  void receiveOverHttp_isNotRepeated_andTheNextOneGoesElsewhere() throws IOException {
    connect(node, other);
    node.close();
    CallTimeouts wait = CallTimeouts.ofWait(Duration.ofSeconds(60));

    assertThat(mayHaveBeenApplied(transport.send(RECEIVE, wait))).isFalse();
    assertThat(cameOverALink(transport.send(RECEIVE, wait).join())).isFalse();
  }
}
