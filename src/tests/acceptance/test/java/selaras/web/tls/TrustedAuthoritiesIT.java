package selaras.web.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static selaras.testing.neighbour.StandIn.answer;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import selaras.pem.PemFile;
import selaras.testing.Certificate;
import selaras.testing.Eventually;
import selaras.testing.Ports;
import selaras.testing.cluster.OwnNode;
import selaras.testing.http.Api;
import selaras.testing.neighbour.Issuer;
import selaras.testing.neighbour.MemoryBucket;
import selaras.testing.neighbour.RealRedis;
import selaras.testing.neighbour.StandIn;

/**
 * A node whose Redis, bucket, STS, issuer of tokens and webhook all have a certificate of a
 * company's own authority. Only a real node shows whom it trusts, since the server has a say.
 */
@Tag("release")
@Tag("own-nodes")
final class TrustedAuthoritiesIT {
  private static final Duration WAIT = Duration.ofMinutes(1);
  private static final MemoryBucket BUCKET = new MemoryBucket();
  private static final Set<String> CALLED_PATHS = ConcurrentHashMap.newKeySet();
  private static final Set<String> SESSION_TOKENS = ConcurrentHashMap.newKeySet();
  private static final AtomicInteger ISSUED_KEYS = new AtomicInteger();

  @TempDir private static Path directory;
  private static Certificate company;
  private static Issuer issuer;
  private static StandIn services;
  private static OwnNode node;
  private static Path nodeDirectory;

  @BeforeAll
  static void start() throws IOException {
    company = Certificate.in(directory);
    issuer = new Issuer();
    services = StandIn.https(company, TrustedAuthoritiesIT::serve);
    int port = Ports.free(1);
    Map<String, String> settings = new HashMap<>();
    settings.put("security.authorities.file", company.pem().toString());
    settings.put("redis.uri", "rediss://127.0.0.1:" + port);
    settings.put("security.mode", "jwt");
    settings.put("mp.jwt.verify.issuer", Issuer.NAME);
    settings.put("mp.jwt.verify.publickey.location", services.url() + "/keys");
    settings.put("queue.webhook.hosts", "127.0.0.1");
    settings.put("pages.s3.url", services.url() + MemoryBucket.PATH);
    settings.put("pages.s3.role", "web_identity");
    settings.put("pages.budget.bytes", "64kb");
    settings.put("AWS_ENDPOINT_URL_STS", services.url() + "/sts");
    settings.put("AWS_EC2_METADATA_DISABLED", "true");
    settings.put("AWS_ROLE_ARN", "arn:aws:iam::1:role/pages");
    settings.put(
        "AWS_WEB_IDENTITY_TOKEN_FILE", "" + Files.writeString(directory.resolve("t"), "t"));
    RealRedis redis =
        RealRedis.with(
            "--tls-port",
            "" + port,
            "--tls-auth-clients",
            "no",
            "--tls-cert-file",
            company.pem().toString(),
            "--tls-key-file",
            company.key().toString());
    node = new OwnNode(settings, redis, it -> nodeDirectory = it);
  }

  @AfterAll
  static void stop() {
    if (node != null) {
      node.close();
    }
    services.close();
    issuer.close();
  }

  private static void serve(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    CALLED_PATHS.add(path);
    switch (path) {
      case "/hook", "/unknown" -> answer(exchange, 204, "");
      case "/sts" -> answer(exchange, 200, keyForTwoSeconds());
      case "/keys" -> {
        try (InputStream keys = URI.create(issuer.keys()).toURL().openStream()) {
          answer(exchange, 200, keys.readAllBytes());
        }
      }
      default -> {
        SESSION_TOKENS.add(exchange.getRequestHeaders().getFirst("x-amz-security-token"));
        BUCKET.handle(exchange);
      }
    }
  }

  private static String keyForTwoSeconds() {
    return """
    <Response><AssumeRoleWithWebIdentityResult><Credentials>
      <AccessKeyId>id</AccessKeyId><SecretAccessKey>secret</SecretAccessKey>
      <SessionToken>token-%d</SessionToken><Expiration>%s</Expiration>
    </Credentials></AssumeRoleWithWebIdentityResult></Response>\
    """
        .formatted(ISSUED_KEYS.incrementAndGet(), Instant.now().plusSeconds(2));
  }

  private static Api operator() {
    return node.api().as(issuer.token("olga", "operator"));
  }

  private static void sendThroughWebhook(String queue, String url) {
    String webhook = "{\"url\":\"%s\"}".formatted(url);
    operator().send("PUT", 1, "/queue/" + queue + "/webhook", "application/json", webhook).ok();
    operator().post(1, "/queue/produce/" + queue, "{\"message\":\"a\"}").ok();
  }

  @Test
  void node_trustsThoseOfJavaAndTheAddedOne_andNoOthers() throws Exception {
    var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init((KeyStore) null);
    var expected =
        Stream.concat(
            authoritiesOf(factory).stream(),
            PemFile.read("added", company.pem()).certificates().stream());
    List<Object> all = List.copyOf(expected.toList());

    Path ofServer = nodeDirectory.resolve("server/config/cacerts.p12");
    factory.init(KeyStore.getInstance(ofServer.toFile(), "changeit".toCharArray()));

    assertThat(authoritiesOf(factory)).hasSameElementsAs(all);
  }

  private static List<Object> authoritiesOf(TrustManagerFactory factory) {
    return List.of(
        (Object[]) ((X509TrustManager) factory.getTrustManagers()[0]).getAcceptedIssuers());
  }

  @Test
  void webhook_isCalled_forACallerWhoseIssuerIsTrusted() {
    sendThroughWebhook("trusted", services.url() + "/hook");

    Eventually.holds("the webhook is called", WAIT, () -> CALLED_PATHS.contains("/hook"));
  }

  @Test
  void webhook_ofAnotherAuthority_getsNothing_andTheLogSaysWhy(@TempDir Path other) {
    try (StandIn unknown = StandIn.https(Certificate.in(other), TrustedAuthoritiesIT::serve)) {
      sendThroughWebhook("untrusted", unknown.url() + "/unknown");

      Eventually.holds(
          "a warning", WAIT, () -> node.log().contains("TLS to the webhook of untrusted fails"));
      assertThat(CALLED_PATHS).doesNotContain("/unknown");
    }
  }

  @Test
  void bucket_getsPages_withTheRenewedKeysOfARole() {
    String message = "{\"message\":\"%s\"}".formatted("a".repeat(50_000));

    Eventually.holds(
        "pages are written, and a second key is used",
        WAIT,
        () -> {
          operator().post(1, "/queue/produce/deep", message).ok();
          return SESSION_TOKENS.size() > 1
              && BUCKET.objects.keySet().stream().anyMatch(it -> it.endsWith(".page"));
        });
  }

  @Test
  void node_withAFileThatHasNoCertificate_doesNotStart() {
    Map<String, String> settings = Map.of("security.authorities.file", company.key().toString());

    assertThatThrownBy(() -> new OwnNode(settings).close())
        .hasMessageContaining("security.authorities.file");
  }
}
