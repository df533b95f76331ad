package selaras.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import selaras.testing.Eventually;
import selaras.testing.Ports;
import selaras.testing.Processes;
import selaras.testing.neighbour.RealRedis;

/**
 * Tests how {@code bin/selaras} runs a real Redis beside a node. A shell stands in for the node;
 * ThreeMachinesIT has real ones.
 */
@Tag("faults")
final class SupervisorTest {
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final String VERDICT = "cluster-config-file";
  private static final String COMMANDS = "appendonlydir/appendonly.aof.1.incr.aof";
  private static final String PASSWORD = "a \"b\\ #c";

  /** The node takes a moment to stop, and then says whether its Redis is still there. */
  private static final String SCRIPT =
      """
      set -euo pipefail
      say() { printf '%s\\n' "$*"; }
      fail() { say "error: $*" >&2; exit 1; }
      HERE=payara
      for part in settings redis redis-settings redis-files redis-log supervisor; do . payara/node/$part.sh; done
      RESTART_SECONDS=0
      run_node() {
        trap 'sleep 0.5; kill -0 $(cat $DATA/redis.pid) && touch $DATA/stopped-first; exit' TERM
        touch $DATA/serving
        while sleep 0.1; do :; done
      }
      check_own_redis
      supervise
      """;

  private final int port = Ports.free(1);
  private final ProcessBuilder script = new ProcessBuilder("bash", "-c", SCRIPT);
  private final Map<String, String> settings = script.environment();
  private Process service;

  @TempDir private Path data;

  @BeforeEach
  void configure() throws IOException {

    settings.keySet().retainAll(List.of("PATH"));
    settings.putAll(RedisFilesTest.KEEPER);
    settings.put("REDIS_OWN_PROGRAM", "" + RealRedis.binary());
    settings.put("CLUSTER_NODES", "a=localhost:1:2,b=localhost:3:4,c=localhost:5:6");
    settings.put("DATA", data.toAbsolutePath().toString());
    settings.put("API_BIND_HOST", "localhost");
    settings.put("REDIS_OWN_ADDRESS", "localhost:" + port);
    settings.put("REDIS_PASSWORD", PASSWORD);
    configureRedis("maxmemory 10mb\nAppendFsync \"always\"\nsave ''");
  }

  private void configureRedis(String lines) throws IOException {
    Path file = Files.writeString(data.resolve("redis.conf"), lines);
    settings.put("REDIS_OWN_CONFIG_FILE", file.toString());
  }

  @AfterEach
  void stop() throws InterruptedException {
    if (service != null) {
      service.destroy();
      assertThat(service.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
    }
  }

  private void start() throws IOException {
    service = script.redirectErrorStream(true).redirectOutput(data.resolve("log").toFile()).start();
    Eventually.holds("Redis answers", PATIENCE, () -> !setting("port").isEmpty());
    Eventually.holds("the node runs", PATIENCE, () -> Files.exists(data.resolve("serving")));
  }

  @Test
  void redis_hasTheOperatorsSettings_andThoseThatKeepMessagesSafe() throws IOException {
    start();
    assertThat(setting("maxmemory")).isEqualTo("10485760");
    assertThat(setting("appendfsync")).isEqualTo("always");
    assertThat(setting("replicaof")).isEqualTo("127.0.0.1 0");
    assertThat(setting("masterauth")).isEqualTo(PASSWORD);
    assertThat(Path.of(setting("dir"))).isEqualTo(data.resolve("redis").toRealPath());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          maxmemory 32MB                                                | 2097152   | 268435456
          maxmemory 1gb                                                 | 67108864  | 536870912
          maxmemory 1mb;maxmemory "16g"                                 | 268435456 | 8000000000
          repl-backlog-size 3mb;client-output-buffer-limit slave 1g 0 0 | 3145728   | 1000000000
          """)
  void buffersOfReplicas_followTheMemory_unlessTheOperatorSetsThem(
      String lines, String backlog, String changes) throws IOException {
    configureRedis(lines.replace(';', '\n'));
    start();
    assertThat(setting("repl-backlog-size")).isEqualTo(backlog);
    assertThat(setting("client-output-buffer-limit")).contains("slave " + changes + " 0 0");
  }

  @ParameterizedTest
  @CsvSource({
    "maxmemory 32mb, 64",
    "maxmemory 100mb, 100",
    "maxmemory 1gb, 256",
    "maxmemory 32mb;auto-aof-rewrite-min-size 8mb, 8"
  })
  void rewriteThreshold_followsTheMemory_unlessTheOperatorSetsIt(String lines, long megabytes)
      throws IOException {
    configureRedis(lines.replace(';', '\n'));
    start();
    assertThat(setting("auto-aof-rewrite-min-size")).isEqualTo("" + (megabytes << 20));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          APPENDFSYNC everysec          | appendfsync must be always
          no-appendfsync-on-rewrite yes | no-appendfsync-on-rewrite must be no
          slaveof 127.0.0.1 1           | slaveof must be 127.0.0.1 0
          save 900 1                    | save must be ""
          port 1                        | port follows from redis.own.address
          requirepass other             | requirepass follows from redis.password
          ACLFILE users.acl             | aclfile is not supported
          """)
  void lineThatTheOperatorMayNotChange_isRefusedByName(String line, String reason)
      throws Exception {
    configureRedis("# mine\r\n\r\n  " + line);
    assertThat(Processes.output(script, PATIENCE))
        .startsWith("error: " + data.resolve("redis.conf") + ", line 3: " + reason)
        .doesNotContain(PASSWORD);
  }

  @Test
  void lineOfAnIncludedFile_isRefusedToo() throws Exception {
    Path other = Files.writeString(data.resolve("more.inc"), "maxmemory-policy allkeys-lru");
    configureRedis("include \"" + data.resolve("*.inc") + "\"");
    assertThat(Processes.output(script, PATIENCE))
        .startsWith("error: " + other + ", line 1: maxmemory-policy must be noeviction");
  }

  @Test
  void redis_whoseLogEndsWithZeros_startsWithAllThatItHadConfirmed() throws Exception {
    start();
    write();
    stop();
    Path log = data.resolve("redis/" + COMMANDS);
    String torn = "*3\r\n$3\r\nSET\r\n$4\r\ntorn\r\n$4\r\nab" + "\0".repeat(5_000);
    Files.writeString(log, torn, StandardOpenOption.APPEND);

    start();

    try (Jedis redis = connect()) {
      Eventually.holds("the data", PATIENCE, () -> redis.keys("*").equals(Set.of("confirmed")));
    }
    assertThat(Files.readString(data.resolve("log"))).contains("ended with 5000 zeros");
    assertThat(setting(VERDICT)).isEqualTo("selaras-uncertain");
  }

  @Test
  void killedKeeper_isReplaced_andAKilledRedisRestartsVerified() throws Exception {
    start();
    ProcessHandle first = keeper();
    first.destroyForcibly();
    write();
    Path checksums = data.resolve("redis/checksums");
    Eventually.holds("another keeper", PATIENCE, () -> !keeper().equals(first));
    Files.delete(checksums);
    Eventually.holds("it works", PATIENCE, () -> Files.exists(checksums));
    write();
    ProcessHandle killed = process("redis");

    killed.destroyForcibly();

    Eventually.holds("it runs again", PATIENCE, () -> !process("redis").equals(killed));
    awaitKeys(1);
    assertThat(setting(VERDICT)).isEqualTo("selaras-verified");
    ProcessHandle last = keeper();
    stop();
    assertThat(last.isAlive()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"'', redis", "dir DATA/own;logfile log, own"})
  void filesWithoutChecksums_thatRedisRefuses_areSetAside(String lines, String folder)
      throws Exception {
    Path directory = Files.createDirectory(data.resolve(folder));
    configureRedis(lines.replace("DATA", data.toAbsolutePath().toString()).replace(';', '\n'));
    start();
    write();
    stop();
    Files.delete(directory.resolve("checksums"));
    Path log = directory.resolve(COMMANDS);
    Files.writeString(log, Files.readString(log).replace("SET", "SDT"));

    start();

    awaitKeys(0);
    assertThat(directory.resolve("damaged/000002-redis-files/" + COMMANDS))
        .content()
        .contains("SDT");
  }

  private void write() {
    try (Jedis redis = connect()) {
      redis.replicaofNoOne();
      redis.set("confirmed", "yes");
    }
  }

  private void awaitKeys(long count) {
    Eventually.holds(
        count + " keys",
        PATIENCE,
        () -> {
          try (Jedis redis = connect()) {
            return redis.dbSize() == count;
          }
        });
  }

  private ProcessHandle keeper() {
    return process("redis/keeper")
        .children()
        .filter(it -> it.info().command().orElse("").endsWith("java"))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void redis_withoutAMaster_saysSoOnceAndReportsNoError() throws Exception {
    start();
    Path log = data.resolve("log");
    Eventually.holds("it waits", PATIENCE, () -> contentOf(log.toFile()).contains("Waiting for"));
    stop();
    assertThat(log).content().containsOnlyOnce("Waiting for").doesNotContain("Error condition");
  }

  @Test
  void redis_withFilesFromOtherEditors_hasTheirSettings() throws IOException {
    configureRedis("\uFEFF# mine\rmaxmemory 10mb\r\n");
    Path password = Files.writeString(data.resolve("password"), "\uFEFF" + PASSWORD + "\r\n");
    settings.put("REDIS_PASSWORD_FILE", password.toString());
    settings.remove("REDIS_PASSWORD");
    start();
    assertThat(setting("maxmemory")).isEqualTo("10485760");
  }

  @ParameterizedTest
  @CsvSource({"node, redis", "redis, node"})
  void killedProgram_isStartedAgain_andTheOtherGoesOn(String killed, String other)
      throws Exception {
    settings.put("LOG_FORMAT", "json");
    start();
    ProcessHandle victim = process(killed);
    ProcessHandle survivor = process(other);

    victim.destroyForcibly();

    Eventually.holds("it runs again", PATIENCE, () -> !process(killed).equals(victim));
    Eventually.holds("Redis answers", PATIENCE, () -> !setting("port").isEmpty());
    assertThat(process(other)).isEqualTo(survivor);
    assertThat(Files.readAllLines(data.resolve("log")))
        .allMatch(line -> line.matches("\\{\"Timestamp\":.*\"}"))
        .anyMatch(line -> line.contains(killed + " has ended with the status 137"));
  }

  @Test
  void stop_endsTheNodeFirst_andThenRedis() throws Exception {
    start();
    ProcessHandle redis = process("redis");
    stop();
    assertThat(service.exitValue()).isZero();
    assertThat(data.resolve("stopped-first")).exists();
    assertThat(redis.isAlive()).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          REDIS_OWN_ADDRESS     | ''      | needs redis.own.address
          REDIS_OWN_CONFIG_FILE | missing | cannot be read
          REDIS_OWN_PROGRAM     | missing | install Redis 7 or Valkey
          REDIS_OWN_PROGRAM     | true    | is neither Redis 7
          REDIS_PASSWORD        | ''      | needs redis.password
          REDIS_PASSWORD        | ${A}    | cannot name a variable
          REDIS_USER            | ann     | redis.user must be empty
          REDIS_TLS_ENABLED     | true    | the node's certificate
          """)
  void wrongSetting_isRefused(String variable, String value, String reason) throws Exception {
    settings.put(variable, value);
    assertThat(Processes.output(script, PATIENCE)).startsWith("error: ").contains(reason);
  }

  @Test
  void lineThatRedisRefuses_isNamed() throws Exception {
    configureRedis("maxmemroy 1gb");
    assertThat(Processes.output(script, PATIENCE)).startsWith("error: ").contains("maxmemroy");
  }

  private String setting(String name) {
    try (Jedis redis = connect()) {
      return redis.configGet(name).get(name);
    }
  }

  private Jedis connect() {
    var login =
        DefaultJedisClientConfig.builder().serverDefaultProtocol().password(PASSWORD).build();
    return new Jedis("127.0.0.1", port, login);
  }

  private ProcessHandle process(String name) {
    try {
      String pid = Files.readString(data.resolve(name + ".pid"));
      return ProcessHandle.of(Long.parseLong(pid.strip())).orElseThrow();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
