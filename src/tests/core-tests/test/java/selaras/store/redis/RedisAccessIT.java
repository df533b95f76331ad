package selaras.store.redis;

import static java.util.concurrent.CompletableFuture.runAsync;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import selaras.ManualPage;
import selaras.failover.redis.RedisServerAccess;
import selaras.lock.MirrorStore;
import selaras.queue.ProduceOutcome.Produced;
import selaras.store.StoreUnavailableException;
import selaras.testing.Certificate;
import selaras.testing.Eventually;
import selaras.testing.Ports;
import selaras.testing.Processes;
import selaras.testing.neighbour.RealRedis;

/**
 * Tests with a Redis that requires a user of its access control list, and another one that requires
 * TLS.
 */
class RedisAccessIT {
  private static final String SECRET = "s3cret";

  private static final ManualPage MANUAL = ManualPage.of("docs/reference/redis.md");

  /** The rules in the manual, which must allow everything that a node does. */
  private static final String RULES =
      MANUAL
          .code("ACL SETUSER")
          .strip()
          .replace("ACL SETUSER selaras ", "")
          .replace(">password", ">" + SECRET);

  @TempDir private static Path directory;
  private static RealRedis guarded;
  private static RealRedis encrypted;
  private static Certificate certificate;
  private static int tlsPort;

  @BeforeAll
  static void start() {
    guarded = RealRedis.with("--requirepass", "different");
    try (Jedis operator = new Jedis(guarded.uri())) {
      operator.auth("different");
      operator.aclSetUser("selaras", RULES.split(" "));
    }
    certificate = Certificate.in(directory);
    tlsPort = Ports.free(1);
    encrypted =
        RealRedis.with(
            "--tls-port", Integer.toString(tlsPort),
            "--tls-cert-file", certificate.pem().toString(),
            "--tls-key-file", certificate.key().toString(),
            "--tls-ca-cert-file", certificate.pem().toString());
  }

  @AfterAll
  static void stop() {
    guarded.close();
    encrypted.close();
  }

  private static RedisStore store(Map<String, String> keys) {
    return new RedisStore(RedisBackedNode.settings(keys), Runnable::run);
  }

  private static Map<String, String> login(String password) {
    return Map.of(
        "redis.uri", guarded.uri().toString(), "redis.user", "selaras", "redis.password", password);
  }

  private Map<String, String> tls(String... more) {
    Map<String, String> keys = new HashMap<>();
    keys.put("redis.uri", "rediss://127.0.0.1:" + tlsPort);
    for (int i = 0; i < more.length; i += 2) {
      keys.put(more[i], more[i + 1]);
    }
    return keys;
  }

  private Map<String, String> mutualTls() {
    return tls(
        "redis.tls.truststore",
        certificate.trusted().toString(),
        "redis.tls.truststore.password",
        Certificate.PASSWORD,
        "redis.tls.keystore",
        certificate.own().toString(),
        "redis.tls.keystore.password",
        Certificate.PASSWORD);
  }

  @Test
  void user_ofTheList_doesAllThatANodeDoes() {
    worksWith(login(SECRET));
  }

  @Test
  void passwordInTheUri_letsIn() {
    String uri = "redis://selaras:" + SECRET + "@127.0.0.1:" + guarded.port();
    try (RedisStore store = store(Map.of("redis.uri", uri))) {
      assertThat(store.isReachable()).isTrue();
      assertThat(store.setup().toString()).doesNotContain(SECRET);
    }
  }

  private static void worksWith(Map<String, String> keys) {
    try (RedisBackedNode one = new RedisBackedNode("node-1", keys);
        RedisBackedNode two = new RedisBackedNode("node-2", keys)) {
      assertThat(one.produce("orders", "1", Optional.empty())).isInstanceOf(Produced.class);
      assertThat(two.take("orders", 10)).containsExactly("1");
      assertThat(two.catalog.names("", 10)).containsExactly("orders");
      one.liveNodes.announce();
      assertThat(one.mirror.draft(1).publish(new MirrorStore.AsOf(1, 1, 1))).isTrue();
      one.put("a", "1", Optional.empty());
      two.get("a");
      one.put("a", "2", Optional.empty());
      Eventually.holds("the write is heard", () -> "2".equals(two.get("a")));
      assertThat(one.store.isReachable()).isTrue();
    }
  }

  @Test
  void wrongOrNoPassword_unavailableAndNoSecretIsTold() {
    notLetIn(login("wrong-" + SECRET), "wrong-" + SECRET);
    notLetIn(Map.of("redis.uri", guarded.uri().toString()), "different");
  }

  @Test
  void wrongPassword_ofACluster_refusedByItsName() {
    Map<String, String> keys =
        Map.of("redis.cluster.nodes", "127.0.0.1:" + guarded.port(), "redis.password", "wrong");
    try (RedisStore store = store(keys)) {
      Eventually.holds(
          "the refusal names the key",
          () ->
              catchThrowable(() -> store.call(redis -> redis.get("a")))
                  .getMessage()
                  .contains("check redis.password: WRONGPASS"));
    }
  }

  private static void notLetIn(Map<String, String> keys, String secret) {
    try (RedisStore store = store(keys)) {
      assertThat(store.isReachable()).isFalse();
      assertThatThrownBy(() -> store.call(redis -> redis.get("selaras:a")))
          .isInstanceOf(StoreUnavailableException.class)
          .hasMessageNotContaining(secret);
    }
  }

  @Test
  void tls_bothCertificatesTrusted_works() {
    worksWith(mutualTls());
  }

  /** The timeouts are far longer than the test's wait, so a close must not wait for one. */
  @Test
  void tls_connectionsToASilentServer_closeWithoutATimeout() {
    Duration hour = Duration.ofHours(1);
    Map<String, String> keys = mutualTls();
    keys.put("redis.timeout_ms", "" + hour.toMillis());
    var access = new RedisServerAccess(RedisBackedNode.settings(keys), hour);
    var probe = access.probe("127.0.0.1:" + tlsPort);
    probe.ping();
    RedisStore store = store(keys);
    assertThat(store.isReachable()).isTrue();

    encrypted.pause();
    try {
      assertThat(runAsync(probe::close)).succeedsWithin(Duration.ofMinutes(1));
      assertThat(runAsync(store::close)).succeedsWithin(Duration.ofMinutes(1));
    } finally {
      encrypted.resume();
    }
  }

  @Test
  void tls_authorityImportedAsTheManualSays_works() throws Exception {
    Files.copy(certificate.pem(), directory.resolve("ca.crt"));
    String bin = Path.of(System.getProperty("java.home"), "bin").toString();
    String command = bin + "/" + MANUAL.code("keytool");
    Processes.output(
        new ProcessBuilder("bash", "-c", command).directory(directory.toFile()),
        Duration.ofMinutes(1));
    Map<String, String> keys = mutualTls();
    keys.put("redis.tls.truststore", directory.resolve("trust.p12").toString());
    keys.put("redis.tls.truststore.password", "secret");
    worksWith(keys);
  }

  @Test
  void tls_authorityInAPemFile_isTrusted() {
    Map<String, String> keys = mutualTls();
    keys.remove("redis.tls.truststore");
    keys.put("redis.tls.authority", certificate.pem().toString());
    worksWith(keys);
  }

  @Test
  void tls_noCertificateOfOurOwn_notLetIn() {
    notLetIn(
        tls(
            "redis.tls.truststore",
            certificate.trusted().toString(),
            "redis.tls.truststore.password",
            Certificate.PASSWORD),
        Certificate.PASSWORD);
  }

  @Test
  void tls_serverNotTrustedOrOfAnotherName_notSpokenTo() {
    notLetIn(tls(), Certificate.PASSWORD);
    Map<String, String> otherName = mutualTls();
    otherName.put("redis.uri", "rediss://localhost:" + tlsPort);
    notLetIn(otherName, Certificate.PASSWORD);
    otherName.put("redis.tls.verify_host", "false");
    try (RedisStore store = store(otherName)) {
      assertThat(store.isReachable()).isTrue();
    }
  }

  /** Closing a TLS socket writes a last record, which must not block either. */
  @Test
  void tls_redisIsSilentDuringALargeWrite_theCallEnds() {
    String beyondTheBuffers = "x".repeat(6 << 20);
    Map<String, String> keys = mutualTls();
    keys.put("redis.timeout_ms", "200"); // this write gets 55 of them
    try (RedisStore store = store(keys)) {
      Eventually.holds("it has a connection", store::isReachable);
      encrypted.pause();

      assertThat(runAsync(() -> store.call(redis -> redis.set("selaras:a", beyondTheBuffers))))
          .failsWithin(Duration.ofMinutes(1))
          .withThrowableOfType(ExecutionException.class)
          .havingCause()
          .isInstanceOfSatisfying(
              StoreUnavailableException.class, it -> assertThat(it.mayHaveHappened()).isTrue());
    } finally {
      encrypted.resume();
    }
  }
}
