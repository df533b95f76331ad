package selaras.client.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SNIMatcher;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.client.http.socket.Address;
import selaras.client.http.socket.Network;
import selaras.client.http.wire.Exchange;
import selaras.client.http.wire.Payload;
import selaras.client.http.wire.Request;
import selaras.client.http.wire.ScriptedServer;
import selaras.client.http.wire.ScriptedServer.Call;
import selaras.client.http.wire.ScriptedServer.Script;
import selaras.testing.Certificate;
import selaras.testing.Eventually;

/** Tests the HTTP code with servers on this machine. All names resolve to loopback addresses. */
@Timeout(120)
@Tag("faults")
final class WireClientTest {
  private static final Duration WAIT = Duration.ofSeconds(30);
  private static final Script ECHO = call -> call.respond(200, textOf(call));
  private static final Request GET = new Request("GET", "/a", Map.of(), Payload.NONE);
  private static final String PLAIN = "plain";

  @TempDir static Path directory;
  private static Certificate certificate;

  private final List<AutoCloseable> toClose = new ArrayList<>();
  private final List<String> serverNames = new CopyOnWriteArrayList<>();
  private volatile List<String> addresses = List.of("127.0.0.1");
  private volatile ProxySelector proxies;
  private Optional<SSLContext> trust = Optional.of(certificate.trusting());
  private Address node;
  private WireClient client;

  @BeforeAll
  static void makeCertificate() {
    certificate = Certificate.in(directory);
  }

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable each : toClose.reversed()) {
      each.close();
    }
  }

  private <T extends AutoCloseable> T closedLater(T resource) {
    toClose.add(resource);
    return resource;
  }

  private void connect(String address) {
    Network network =
        new Network(trust) {
          @Override
          protected List<InetAddress> resolve(String host) throws UnknownHostException {
            if (addresses.isEmpty()) {
              throw new UnknownHostException(host);
            }
            List<InetAddress> all = new ArrayList<>();
            for (String each : addresses) {
              all.add(InetAddress.getByName(each));
            }
            return all;
          }

          @Override
          protected ProxySelector proxies() {
            return proxies;
          }
        };
    node = Address.of(URI.create(address));
    client =
        closedLater(new WireClient(List.of(node), network, Thread.ofPlatform().daemon().factory()));
  }

  /**
   * Starts a server, and a client for it.
   *
   * @param protocol {@link #PLAIN} or a version of TLS
   */
  private ScriptedServer start(String protocol, Script script) throws Exception {
    boolean isPlain = protocol.equals(PLAIN);
    ScriptedServer server = isPlain ? at("127.0.0.1", 0, script) : secure(protocol, script);
    connect((isPlain ? "http" : "https") + "://127.0.0.1:" + server.port());
    return server;
  }

  private ScriptedServer at(String address, int port, Script script) throws IOException {
    return closedLater(
        new ScriptedServer(new ServerSocket(port, 100, InetAddress.getByName(address)), script));
  }

  private ScriptedServer secure(String protocol, Script script)
      throws IOException, GeneralSecurityException {
    char[] password = Certificate.PASSWORD.toCharArray();
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(KeyStore.getInstance(certificate.own().toFile(), password), password);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), null, null);
    SSLServerSocket door =
        (SSLServerSocket)
            context
                .getServerSocketFactory()
                .createServerSocket(0, 100, InetAddress.getByName("127.0.0.1"));
    SSLParameters parameters = door.getSSLParameters();
    parameters.setProtocols(new String[] {protocol});
    parameters.setSNIMatchers(
        List.of(
            new SNIMatcher(0) {
              @Override
              public boolean matches(SNIServerName name) {
                return serverNames.add(new SNIHostName(name.getEncoded()).getAsciiName());
              }
            }));
    door.setSSLParameters(parameters);
    return closedLater(new ScriptedServer(door, script));
  }

  private Exchange send(Request request) {
    return client.send(node, Exchange.of(request, Exchange.UNLIMITED));
  }

  private String post(String body) {
    return send(post("/a", body)).response().join().body();
  }

  private static String textOf(Call call) throws IOException {
    String body = call.body();
    return body.isEmpty()
        ? ""
        : JsonParser.parseString(body).getAsJsonObject().get("text").getAsString();
  }

  private static Request post(String path, String text) {
    JsonObject body = new JsonObject();
    body.addProperty("text", text);
    return new Request("POST", path, Map.of(), Payload.of(body));
  }

  private void assertNotSent(String reason) {
    assertThatThrownBy(() -> post("a"))
        .cause()
        .isInstanceOf(ConnectException.class)
        .hasMessageContaining(reason);
  }

  @ParameterizedTest
  @ValueSource(strings = {PLAIN, "TLSv1.2", "TLSv1.3"})
  void bodiesOfAllSizes_arriveWhole_onFewConnections(String protocol) throws Exception {
    ScriptedServer server = start(protocol, ECHO);
    for (int size : new int[] {1, 16_384, 70_000, 6 << 20, 1, 1, 1, 1}) {
      String body = "0123456789".repeat(size / 10 + 1).substring(0, size);
      assertThat(post(body).equals(body)).as("%d bytes", size).isTrue();
    }
    // a response can come before the thread that has written its request lets go
    assertThat(server.accepted()).isLessThan(server.calls().size());
  }

  @Test
  void largeRequest_leavesNoLargeNativeBufferWithItsThreads() throws Exception {
    start(PLAIN, call -> call.answer(200, ""));
    BufferPoolMXBean direct =
        ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
            .filter(pool -> pool.getName().equals("direct"))
            .findAny()
            .orElseThrow();
    long before = direct.getMemoryUsed();
    post("x".repeat(16 << 20));
    assertThat(direct.getMemoryUsed() - before).isLessThan(8 << 20);
  }

  @ParameterizedTest
  @ValueSource(strings = {PLAIN, "TLSv1.3"})
  void serverDoesNotRead_otherRequestsGoOn(String protocol) throws Exception {
    CountDownLatch reads = new CountDownLatch(1);
    ScriptedServer server =
        start(
            protocol,
            call -> {
              if (call.path().equals("/blocked")) {
                reads.await();
              }
              call.respond(200, "" + textOf(call).length());
            });
    Exchange blocked = send(post("/blocked", "x".repeat(16 << 20)));
    Eventually.holds("begun", WAIT, () -> server.calls().size() == 1);
    assertThat(post("abc")).isEqualTo("3");
    reads.countDown();
    assertThat(blocked.response().join().body()).isEqualTo("" + (16 << 20));
  }

  /** The server says that it closes, since a request can be out before the response is read. */
  @ParameterizedTest
  @ValueSource(ints = {1, 16 << 20})
  void refusalBeforeTheEndOfTheRequest_isTheResponse(int length) throws Exception {
    start(
        PLAIN,
        call -> {
          call.write("HTTP/1.1 413 \r\nConnection: close\r\nContent-Length: 9\r\n\r\ntoo large");
          call.in().readAllBytes();
        });
    assertThat(post("x".repeat(length))).isEqualTo("too large");
    assertThat(post("x".repeat(length))).isEqualTo("too large");
  }

  @ParameterizedTest
  @ValueSource(strings = {PLAIN, "TLSv1.2", "TLSv1.3"})
  void responseThatEndsWithItsConnection_isRead(String protocol) throws Exception {
    start(
        protocol,
        call -> {
          call.write("HTTP/1.0 200 OK\r\n\r\n" + textOf(call));
          call.socket().close();
        });
    assertThat(post("one")).isEqualTo("one");
    assertThat(post("two")).isEqualTo("two");
  }

  @ParameterizedTest
  @ValueSource(strings = {PLAIN, "TLSv1.3"})
  void interruptedCaller_doesNotBreakTheConnection(String protocol) throws Exception {
    start(protocol, ECHO);
    post("opens");
    Thread.currentThread().interrupt();
    Exchange exchange = send(post("/a", "b"));
    assertThat(Thread.interrupted()).isTrue();
    assertThat(exchange.response().join().body()).isEqualTo("b");
  }

  @ParameterizedTest
  @ValueSource(strings = {PLAIN, "TLSv1.3"})
  void cancelledIdleAndLastConnections_areClosed(String protocol) throws Exception {
    ScriptedServer server =
        start(
            protocol,
            call -> {
              if (call.head().startsWith("POST")) {
                ECHO.run(call);
              }
            });
    Exchange silent = send(GET);
    Eventually.holds("sent", WAIT, () -> server.calls().size() == 1);
    silent.response().cancel(true);
    Eventually.holds("the cancelled one is closed", WAIT, () -> server.open() == 0);

    post("a");
    Eventually.holds(
        "the idle one is closed",
        WAIT,
        () -> {
          client.sweep(System.nanoTime() + TimeUnit.MINUTES.toNanos(1));
          return server.open() == 0;
        });

    Exchange last = send(GET);
    Eventually.holds("sent", WAIT, () -> server.calls().size() == 3);
    client.close();
    assertThat(last.response()).isCompletedExceptionally();
    Eventually.holds("the last one is closed", WAIT, () -> server.open() == 0);
    assertNotSent("closed");
  }

  @ParameterizedTest
  @ValueSource(strings = {PLAIN, "TLSv1.3"})
  void eventStream_isReadOnlyAsFastAsItsListenerTakesIt(String protocol) throws Exception {
    ScriptedServer server =
        start(
            protocol,
            call -> {
              if (call.head().startsWith("POST")) {
                ECHO.run(call);
              } else {
                call.write("HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\n");
                call.write("Transfer-Encoding: chunked\r\n\r\n3\r\none\r\n");
              }
            });
    BlockingQueue<String> parts = new LinkedBlockingQueue<>();
    CompletableFuture<Void> taken = new CompletableFuture<>();
    Exchange stream =
        Exchange.withEvents(
            GET,
            bytes -> {
              parts.add(new String(bytes, UTF_8));
              return taken;
            });
    client.send(node, stream);
    assertThat(parts.take()).isEqualTo("one");
    server.calls().getFirst().write("3\r\ntwo\r\n0\r\n\r\n");
    assertThat(post("other")).isEqualTo("other");
    assertThat(parts).isEmpty();
    taken.complete(null);
    assertThat(parts.take()).isEqualTo("two");
    assertThat(stream.response().join().status()).isEqualTo(200);
  }

  @Test
  void nameWithUnderscoreAndBasePath_areInTheRequest() throws Exception {
    ScriptedServer server = at("127.0.0.1", 0, ECHO);
    connect("http://shop_selaras_1:" + server.port() + "/api/sel%20aras/");
    post("a");
    assertThat(server.calls().getFirst().head())
        .startsWith("POST /api/sel%20aras/a HTTP/1.1\r\nHost: shop_selaras_1:" + server.port());
  }

  @Test
  void ipv6Address_isReached() throws Exception {
    assumeTrue(NetworkInterface.getByInetAddress(InetAddress.getByName("::1")) != null);
    ScriptedServer server = at("::1", 0, ECHO);
    addresses = List.of("::1");
    connect("http://[::1]:" + server.port());
    assertThat(post("a")).isEqualTo("a");
    assertThat(server.calls().getFirst().head()).contains("Host: [::1]:" + server.port());
  }

  @Test
  void name_isResolvedForEachConnection() throws Exception {
    String last = "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: 3\r\n\r\nold";
    int port = at("127.0.0.1", 0, call -> call.write(last)).port();
    at(secondLoopback(), port, call -> call.answer(200, "new"));
    connect("http://selaras:" + port);
    addresses = List.of();
    assertNotSent("UnknownHostException: selaras");
    addresses = List.of("127.0.0.1");
    assertThat(send(GET).response().join().body()).isEqualTo("old");
    addresses = List.of(secondLoopback());
    assertThat(send(GET).response().join().body()).isEqualTo("new");
  }

  private static String secondLoopback() {
    assumeTrue(System.getProperty("os.name").equals("Linux"), "others have only 127.0.0.1");
    return "127.0.0.2";
  }

  @Test
  void addressesThatRefuseOrAreSilent_areSkipped() throws Exception {
    int port = at("127.0.0.1", 0, ECHO).port();
    fillBacklog(closedLater(new ServerSocket(port, 1, InetAddress.getByName(secondLoopback()))));
    addresses = List.of("127.0.0.3", secondLoopback(), "127.0.0.1");
    connect("http://selaras:" + port);
    assertThat(post("a")).isEqualTo("a");

    addresses = List.of(secondLoopback());
    connect("http://selaras:" + port);
    assertNotSent("no connection within");
  }

  /** Linux drops the packets for a socket whose backlog is full, like a machine that is gone. */
  private void fillBacklog(ServerSocket door) {
    assertThatThrownBy(
            () -> {
              for (int i = 0; i < 10; i++) {
                closedLater(new Socket()).connect(door.getLocalSocketAddress(), 200);
              }
            })
        .isInstanceOf(SocketTimeoutException.class);
  }

  @Test
  void addressThatFails_isLeftForTheNextOne() throws Exception {
    int port = at("127.0.0.1", 0, call -> call.answer(503, "failing")).port();
    at(secondLoopback(), port, call -> call.answer(200, "well"));
    addresses = List.of("127.0.0.1", secondLoopback());
    connect("http://selaras:" + port);
    Eventually.holds("moved", WAIT, () -> post("a").equals("well"));
  }

  @Test
  void proxy_getsTheWholeAddress() throws Exception {
    ScriptedServer proxy = proxy(ECHO);
    connect("http://selaras:8001/base");
    assertThat(post("a")).isEqualTo("a");
    assertThat(proxy.calls().getFirst().path()).isEqualTo("http://selaras:8001/base/a");
  }

  private ScriptedServer proxy(Script script) throws IOException {
    ScriptedServer proxy = at("127.0.0.1", 0, script);
    proxies = ProxySelector.of(InetSocketAddress.createUnresolved("proxy", proxy.port()));
    return proxy;
  }

  @Test
  void selectorOfProxiesReturnsNull_nodeIsCalledDirectly() throws Exception {
    start(PLAIN, ECHO);
    proxies =
        new ProxySelector() {
          @Override
          public List<Proxy> select(URI uri) {
            return null;
          }

          @Override
          public void connectFailed(URI uri, SocketAddress address, IOException why) {}
        };
    assertThat(post("a")).isEqualTo("a");
  }

  @Test
  void deleteWithoutBody_hasNoLength() throws Exception {
    ScriptedServer server = start(PLAIN, ECHO);
    send(new Request("DELETE", "/a", Map.of(), Payload.NONE)).response().join();
    assertThat(server.calls().getFirst().head()).doesNotContain("Content-");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "HTTP/1.1 200 Connection established\r\nContent-Length: 9999999999\r\n\r\n",
        "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 200 OK\r\n\r\n",
        "HTTP/1.0 200\n\n"
      })
  void proxy_tunnelsTls(String consent) throws Exception {
    ScriptedServer server = start("TLSv1.3", ECHO);
    ScriptedServer proxy = proxy(call -> tunnel(call, server.port(), consent));
    assertThat(post("a")).isEqualTo("a");
    assertThat(proxy.calls().getFirst().head()).startsWith("CONNECT 127.0.0.1:" + server.port());
    assertThat(server.calls().getFirst().path()).isEqualTo("/a");
  }

  private static void tunnel(Call call, int port, String consent) throws IOException {
    try (Socket far = new Socket("127.0.0.1", port)) {
      call.write(consent);
      Thread.ofVirtual()
          .start(() -> {
            try {
              far.getInputStream().transferTo(call.socket().getOutputStream());
            } catch (IOException ended) {
              // the other direction ends too
            }
          });
      call.in().transferTo(far.getOutputStream());
    }
  }

  @Test
  void proxyThatRefusesTheTunnel_isNamed() throws Exception {
    start("TLSv1.3", ECHO);
    proxy(call -> call.respond(407, "who?"));
    assertNotSent("through the proxy");
    assertNotSent("status 407");
  }

  @Test
  void proxyWithAnInvalidResponse_getsNoRequest() throws Exception {
    start("TLSv1.3", ECHO);
    proxy(call -> call.write("hello\r\n\r\n"));
    assertNotSent("not an HTTP/1.1 response");
    proxy(call -> call.write("HTTP/1.1 200 " + "x".repeat(70_000)));
    assertNotSent("too large");
  }

  @Test
  void certificateForAnotherHost_isRefused_afterTheNameWasSent() throws Exception {
    ScriptedServer server = secure("TLSv1.3", ECHO);
    connect("https://selaras:" + server.port());
    assertNotSent("matching selaras");
    assertThat(serverNames).contains("selaras");
    assertThat(server.calls()).isEmpty();
  }

  @Test
  void certificateOfAnUnknownAuthority_isRefused() throws Exception {
    trust = Optional.empty();
    ScriptedServer server = start("TLSv1.3", ECHO);
    assertNotSent("SSLHandshakeException");
    assertThat(server.calls()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
  void serverChangesItsKeys_connectionGoesOn(String protocol) throws Exception {
    start(
        protocol,
        call -> {
          String body = textOf(call);
          ((SSLSocket) call.socket()).startHandshake();
          call.respond(200, body);
        });
    for (String body : List.of("one", "two", "three")) {
      assertThat(post(body)).isEqualTo(body);
    }
  }
}
