package selaras.web.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jwt.PlainJWT;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;
import selaras.access.Role;
import selaras.link.RawLink;
import selaras.testing.Eventually;
import selaras.testing.http.Answer;
import selaras.testing.http.Api;
import selaras.testing.http.Browser;
import selaras.testing.http.Http2Greeting;
import selaras.testing.neighbour.Issuer;

/** Requests without a token, with an invalid token and with each role. */
abstract class RoleCalls extends GuardedCalls {
  RoleCalls(GuardedNode node) {
    super(node);
  }

  /** Checks tracing here, since it is on only at the node of this test. */
  @Test
  void call_whereTracingIsOn_isSentAsASpan() {
    ann.get(1, "/cache/" + id);
    Eventually.holds(
        "the span came",
        Duration.ofSeconds(20),
        () -> node.spans().has("GET /cache/") && node.spans().has(id));
  }

  @Test
  void callOverALink_whereTracingIsOn_isSentAsASpan() throws IOException {
    String token = "Authorization: Bearer " + GuardedNode.SECRET + "ann\r\n";
    try (RawLink link = new RawLink(node.httpPort(), token)) {
      assertThat(link.call(RawLink.ask(1, "GET", "/cache/" + id, "")).status()).isEqualTo(404);
    }
    Eventually.holds("the span came", Duration.ofSeconds(20), () -> node.spans().has(id));
  }

  /** Checks that the log also has refused requests and requests for unknown paths. */
  @Test
  void accessLog_namesWhoAskedForWhat() {
    ann.get(1, "/cache/" + id).problem(404);
    nobody.get(1, "/lock/" + id).problem(401);
    ann.get(1, "/none/" + id).problem(404);
    for (String line :
        List.of("ann GET /cache/%s 404", "- GET /lock/%s 401", "ann GET /none/%s 404")) {
      Eventually.holds(line, () -> node.log().contains("127.0.0.1 " + line.formatted(id)));
    }
  }

  @Test
  void anyOperation_withoutAGoodToken_isRefused() {
    Api wrong = node.api().as("wrong");
    for (DocumentedCall operation : operations()) {
      String challenge = call(nobody, operation, 401).header("WWW-Authenticate");
      assertThat(challenge).as(operation.name()).isEqualTo("Bearer realm=\"selaras\"");
      challenge = call(wrong, operation, 401).header("WWW-Authenticate");
      assertThat(challenge).as(operation.name()).contains("invalid_token");
    }
    for (String path : List.of("/metrics", "/metrics?scope=base", "/", "/none", "/docs/%2e%2e/")) {
      assertThat(nobody.get(1, path).status()).as(path).isIn(400, 401);
    }
  }

  @Test
  void anyOperation_byALesserRole_isRefused() {
    Api guest = node.api().as(node.issuer().token("gus", "guests"));
    operations()
        .forEach(operation -> {
          call(guest, operation, 403);
          if (operation.role() != Role.READER) {
            assertThat(call(ann, operation, 403).header("WWW-Authenticate"))
                .contains("insufficient_scope");
          }
          if (operation.role() == Role.OPERATOR) {
            call(alice, operation, 403);
          }
        });
    guest.get(1, "/metrics").problem(403);
  }

  /**
   * Checks that the console keeps the token only for its browser tab, reports what the token does
   * not allow, and shows the owners of locks.
   */
  @Test
  void console_asksForATokenOnce_andSaysWhichRoleIsMissing() {
    Browser.assumeInstalled();
    String wanted = "{\"resource_id\":\"" + id + "\",\"holder_id\":\"a\",\"ttl_ms\":600000}";
    alice.post(1, "/lock", wanted).ok();
    String page = "http://127.0.0.1:" + node.httpPort() + "/console/?page=locks";
    try (Browser browser = new Browser()) {
      browser.open(page);
      browser.await("#token-title", "requires a token");
      browser.focused().sendKeys(GuardedNode.SECRET + "wrong", Keys.ENTER);
      browser.await("#token-refused", "is not valid");
      browser.focused().sendKeys(GuardedNode.SECRET + "ann", Keys.ENTER);
      browser.awaitNo("#token-title", "token");
      browser.await("#feed", "live");
      browser.awaitNo("#locks .trouble", "token");
      assertThat(browser.value("localStorage.length")).isEqualTo(0L);
      String callThatOutlivesItsToken =
          """
          import(new URL('api.js', location)).then(({ send }) => {
            const valid = sessionStorage.getItem('selaras.token');
            sessionStorage.setItem('selaras.token', valid + 'wrong');
            const response = send('GET', '/status');
            sessionStorage.setItem('selaras.token', valid);
            return response;
          }).then((response) => response.status)\
          """;
      assertThat(browser.value(callThatOutlivesItsToken)).isEqualTo(200L);

      browser.open(page);
      browser.await("#feed", "live");
      assertThat(browser.one("#token-title").isDisplayed()).isFalse();
      browser.one("#prefix").sendKeys(id);
      CompletableFuture.supplyAsync(
          () -> bob.post(1, "/lock", wanted.replace("}", ",\"wait_ms\":14000}")));
      browser.await("[data-key='" + id + "'] .holders", "a (alice) #");
      browser.await("[data-key='" + id + "'] .waiters", "1. a (bob), exclusive");
      browser.await("[data-key='" + id + "'] button", "Revoke").click();
      browser.await("#confirm-yes", "Revoke").click();
      browser.await("#journal", "failed: not allowed: the role operator is missing");
    }
    assertThat(ann.get(1, "/lock/" + id).ok().text()).contains("\"holder_id\":\"a\"");
  }

  @Test
  void eachRole_doesWhatItMay() {
    ann.get(1, "/status").ok();
    ann.get(1, "/locks").ok();
    assertThat(ann.get(1, "/metrics").ok().text())
        .contains("selaras_access_refused_total")
        .contains("selaras_certificate_remaining_seconds{key=\"raft.tls.certificate\"}");
    String queue = "/queue/" + id;
    assertThat(olga.send("PUT", 1, queue, "application/json", "{}").status()).isEqualTo(201);
    alice.post(1, "/queue/produce/" + id, "{\"message\":1}").ok();
    ann.get(1, "/queue/peek/" + id).ok();
    olga.send("DELETE", 1, queue, "application/json", "").ok();
    assertThat(node.log()).contains("olga at 127.0.0.1: DELETE " + queue + ", 200");
  }

  /**
   * Checks that a reader cannot send a fencing token, since that could make the tokens of writers
   * stale.
   */
  @Test
  void readWithAFence_isNotForReaders_andLeavesTheTokensOfOthersGood() {
    String put =
        "{\"key\":\"%s\",\"value\":1,\"fence\":{\"resource_id\":\"%s\",\"fencing_token\":1}}";
    alice.post(1, "/cache", put.formatted(id, id)).ok();
    ann.get(1, "/cache/" + id).ok();
    for (String resource : List.of("?fence.resource_id=" + id, "?fence%2Eresource_id=" + id)) {
      String fenced = resource + "&fence.fencing_token=" + Long.MAX_VALUE;
      Answer refused = ann.get(1, "/cache/" + id + fenced);
      assertThat(refused.problem(403).string("role")).isEqualTo("client");
      assertThat(refused.header("WWW-Authenticate")).contains("insufficient_scope");
    }
    alice.post(1, "/cache", put.formatted(id, id)).ok();
    alice.get(1, "/cache/" + id + "?fence.resource_id=" + id + "&fence.fencing_token=2").ok();
    alice.post(1, "/cache", put.formatted(id, id)).problem(409);
  }

  @Test
  void probesAndPages_areForAnybody_withThePolicyOfPages() {
    for (String path :
        List.of("/health", "/health/live", "/health/ready", "/health/locks", "/openapi")) {
      nobody.get(1, path).ok();
    }
    Answer page = nobody.get(1, "/docs/index.html").ok();
    assertThat(page.header("Content-Security-Policy"))
        .contains("default-src 'none'", "frame-ancestors 'none'");
    assertThat(page.header("X-Content-Type-Options")).isEqualTo("nosniff");
    Answer answer = alice.get(1, "/cache/stats").ok();
    assertThat(answer.header("X-Content-Type-Options")).isEqualTo("nosniff");
    assertThat(answer.header("Cache-Control")).isEqualTo("no-store");
  }

  @Test
  void signedToken_letsIn_andAForgedOneDoesNot() {
    node.api().as(node.issuer().token("joe", "client")).post(1, "/lock", lock("")).ok();
    try (Issuer stranger = new Issuer()) {
      forged(stranger.token("joe", "operator"));
    }
    forged(new PlainJWT(Issuer.claims("joe", "operator").build()).serialize());
    Date past = Date.from(Instant.now().minusSeconds(60));
    forged(node.issuer().sign(Issuer.claims("joe", "operator").expirationTime(past).build()));
    forged(node.issuer().sign(Issuer.claims("joe", "operator").issuer("https://else").build()));
  }

  private void forged(String token) {
    assertThat(node.api().as(token).get(1, "/locks").problem(401).header("WWW-Authenticate"))
        .contains("invalid_token");
  }

  @Test
  void largeBody_ofAnyVerb_isNotTaken() {
    String large = "{\"x\":\"" + "x".repeat(4_200_000) + "\"}";
    olga.send("PUT", 1, "/queue/" + id, "application/json", large).problem(413);
    olga.send("DELETE", 1, "/lock/" + id, "application/json", large).problem(413);
    alice.post(1, "/session/none/heartbeat", large).problem(413);
  }

  @Test
  void raftPort_withoutACertificate_doesNotAnswer() throws Exception {
    int port = node.raftPort();
    assertThat(Http2Greeting.overTls(port, node.certificate(), Optional.of(node.certificate())))
        .isTrue();
    assertThat(Http2Greeting.overTls(port, node.certificate(), Optional.empty())).isFalse();
    assertThat(Http2Greeting.inTheClear(port)).isFalse();
  }

  @Test
  void secrets_areNowhereToBeRead() {
    String signed = node.issuer().token("joe", "reader");
    Api joe = node.api().as(signed);
    for (String shown :
        List.of(joe.get(1, "/status").text(), joe.get(1, "/metrics").text(), node.log())) {
      assertThat(shown)
          .doesNotContain(
              GuardedNode.SECRET, signed, GuardedNode.sha256(GuardedNode.SECRET + "olga"));
    }
    assertThat(node.log()).doesNotContain("security.mode=open");
  }

  private static List<DocumentedCall> operations() {
    List<DocumentedCall> all = DocumentedCall.all();
    assertThat(all)
        .extracting(DocumentedCall::role)
        .contains(Role.READER, Role.CLIENT, Role.OPERATOR);
    return all;
  }

  private static Answer call(Api api, DocumentedCall operation, int expected) {
    String path = operation.path().replaceAll("\\{token}", "1").replaceAll("\\{\\w+}", "x");
    Answer answer = api.send(operation.method(), 1, path, "application/json", "{}");
    assertThat(answer.status()).as(operation.name()).isEqualTo(expected);
    return answer;
  }
}
