package selaras.cli.init;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import selaras.cli.cluster.Secrets;
import selaras.cli.terminal.CommandFailure;
import selaras.cli.terminal.Terminal;
import selaras.testing.Processes;

/**
 * Checks the files that {@code init} writes. ThreeMachinesIT and ManualTrialIT run clusters from
 * them.
 */
@Tag("faults")
final class InitCommandTest {
  private static final String NODES = "a.example,10.0.0.12,[fd00:0::13]";

  /** Stands in for root and systemd on the machine 10.0.0.12. */
  private static final String FUNCTIONS =
      """
      id() { [ "$1" = -u ] && echo 0; }
      ip() { case $* in *10.0.0.12) echo found ;; esac; }
      useradd() { :; }
      systemctl() { case $* in show*) echo 0 ;; *) echo "systemctl $*" ;; esac; }
      journalctl() { cat $ROOT/journal; }
      getent() { cat $ROOT/hosts; }
      sleep() { :; }
      install() { command install $(echo " $*" | sed 's/ -o [^ ]*//'); }
      """;

  @TempDir private static Path shared;
  private static Path cluster;
  private static String output;

  @TempDir private Path directory;

  @BeforeAll
  static void write() {
    cluster = shared.resolve("cluster");
    output = init(cluster, "--nodes", NODES, "--sentinel-port=26379");
  }

  private static String init(Path out, String... options) {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    InitCommand command =
        new InitCommand(new Terminal(InputStream.nullInputStream(), text, text, () -> false));
    CommandLine parser = new CommandLine(command);
    parser.getCommandSpec().addOption(OptionSpec.builder("--nodes").type(String.class).build());
    List<String> words = new ArrayList<>(List.of(options));
    words.addAll(List.of("--out", out.toString()));
    parser.parseArgs(words.toArray(String[]::new));
    command.run();
    return text.toString(UTF_8);
  }

  private static String read(String file) throws IOException {
    return Files.readString(cluster.resolve(file));
  }

  @Test
  void files_areForTheirOwnerAlone_andTheOutputHasNoSecret() throws IOException {
    try (Stream<Path> files = Files.walk(cluster)) {
      for (Path file : files.toList()) {
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
            .as("%s", file)
            .endsWith("------");
      }
    }
    assertThat(cluster.toFile().list())
        .containsExactlyInAnyOrder(
            "ca.crt", "ca.key", "app.token", "operator.token", "node-1", "node-2", "node-3");
    assertThat(output).contains("node-2 is for 10.0.0.12").doesNotContainPattern("[0-9a-f]{64}");
  }

  @Test
  void tokens_areKnownToEachNodeByTheirDigests() throws IOException {
    assertThat(read("node-3/tokens").lines())
        .containsExactly(
            "app client " + Secrets.digest(read("app.token").strip()),
            "ops operator " + Secrets.digest(read("node-1/cli.token").strip()));
  }

  @Test
  void certificate_isOfTheAuthority_andForItsMachine() throws Exception {
    X509Certificate own = certificate(cluster.resolve("node-2/node.crt"));
    own.verify(certificate(cluster.resolve("ca.crt")).getPublicKey());
    own.checkValidity();
    assertThat(own.getSubjectAlternativeNames()).containsExactly(List.of(7, "10.0.0.12"));
    assertThat(own.getBasicConstraints()).as("it can issue no certificate").isNegative();
  }

  private static X509Certificate certificate(Path file) throws Exception {
    try (InputStream in = Files.newInputStream(file)) {
      return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
    }
  }

  @Test
  void redis_isOnEachMachine_withOnePasswordAndTls() throws IOException {
    assertThat(read("node-1/selaras.conf").lines()).contains("redis.own.address=a.example:6379");
    assertThat(read("node-3/selaras.conf").lines())
        .contains("node.id=node-3", "api.bind.host=fd00::13", "redis.own.address=[fd00::13]:6379")
        .contains("redis.own.config.file=redis.conf", "redis.tls.enabled=true");
    assertThat(read("node-3/redis.conf").lines()).contains("maxmemory 1gb");
    assertThat(read("node-3/redis.password")).isEqualTo(read("node-1/redis.password"));
  }

  @Test
  void severalMachines_haveTheSamePorts_andTheStateOfTheService() throws IOException {
    assertThat(read("node-3/selaras.conf"))
        .contains(
            "=node-1=a.example:8001:9001,node-2=10.0.0.12:8001:9001,node-3=[fd00::13]:8001:9001\n")
        .contains("api.tls.port=8443\n")
        .doesNotContain("selaras.data");
    assertThat(output).doesNotContain("trial");
  }

  @Test
  void oneMachine_hasPortsAndAStateForEachNode_andNothingToInstall() throws IOException {
    Path out = directory.resolve("my trial").toAbsolutePath();
    String said = init(out, "--nodes=localhost,LOCALHOST,localhost");
    for (int n = 1; n <= 3; n++) {
      Path node = out.resolve("node-" + n);
      assertThat(Files.readAllLines(node.resolve("selaras.conf")))
          .contains(
              "cluster.nodes=node-1=localhost:8001:9001,node-2=localhost:8002:9002,node-3=localhost:8003:9003",
              "console.nodes=node-1=https://localhost:8443,node-2=https://localhost:8444,node-3=https://localhost:8445",
              "api.tls.port=" + (8442 + n),
              "redis.own.address=localhost:" + (6379 + n),
              "selaras.data='" + node.resolve("data") + "'");
      assertThat(node.resolve("install.sh")).doesNotExist();
    }
    assertThat(said)
        .contains("but not that of the machine", "takes about a minute")
        .contains("export SELARAS_CONF='" + out + "'/node-1/selaras.conf")
        .contains("https://localhost:8443,https://localhost:8444,https://localhost:8445")
        .doesNotContain("install.sh");
  }

  @Test
  void oneMachine_refusesADirectoryThatItsSettingsCannotName() {
    Path out = directory.resolve("a' #b");
    assertThatThrownBy(() -> init(out, "--nodes=a,a,a")).hasMessageContaining("has a quote");
    assertThat(out).doesNotExist();
  }

  @Test
  void sentinelPort_isAccepted_withANote() {
    assertThat(output).contains("--sentinel-port has no effect");
    assertThat(cluster.resolve("node-1")).isDirectoryNotContaining("glob:**sentinel*");
  }

  @Test
  void existingRedis_getsNoServers() throws Exception {
    Path password = Files.writeString(directory.resolve("password"), "secret\n");
    Path out = directory.resolve("out");
    init(
        out,
        "--nodes=a.example,b.example,c.example",
        "--redis=rediss://r.example:6380",
        "--redis-password-file=" + password);
    Path node = out.resolve("node-2");
    assertThat(node).isDirectoryNotContaining("glob:**redis.conf");
    assertThat(node.resolve("redis.password")).hasContent("secret");
    assertThat(Files.readAllLines(node.resolve("selaras.conf")))
        .contains("redis.uri='rediss://r.example:6380'", "redis.password.file=redis.password");
    assertThat(certificate(node.resolve("node.crt")).getSubjectAlternativeNames())
        .containsExactly(List.of(2, "b.example"));
  }

  @Test
  void directoryThatExists_isLeftAsItIs() throws IOException {
    String key = read("ca.key");
    assertThatThrownBy(() -> init(cluster, "--nodes", NODES))
        .hasMessageContaining("nothing is overwritten");
    assertThat(read("ca.key")).isEqualTo(key);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --http-port=8002                                | three or five machines
          --nodes=10.0.0.1,10.0.0.2                       | three or five machines
          --nodes=10.0.0.1,10.0.0.2,                      | is not the IP address
          --nodes=10.0.0.1,10.0.0.2,10.0.0.256            | is not the IP address
          --nodes=10.0.0.1,10.0.0.2,0.0.0.0               | is not the IP address
          --nodes=10.0.0.1,10.0.0.2,10.0.0.3:8001         | ports have their own options
          --nodes=10.0.0.1,fd00::2,fd00:0::2              | is named twice
          --nodes=a,a,b                                   | a is named twice
          --nodes=a,a,a,a,a,a,a                           | three or five times
          --nodes=a,a,a --https-port=8003                 | --https-port of node-1 and --http-port of node-3 are both 8003
          --nodes=a,a,a,a,a --redis-port=8997             | --raft-port of node-1 and --redis-port of node-5 are both 9001
          --nodes=a,a,a --raft-port=65534                 | --raft-port of node-3 is 65536
          --from=missing                                  | missing
          --from=. --redis-port=7000                      | leave out --redis-port
          --nodes=a,b,c --redis=http://r                  | --redis must be
          --nodes=a,b,c --raft-port=8001                  | must differ
          --nodes=a,b,c --https-port=443                  | from 1024
          --nodes=a,b,c --redis-password-file=password    | belongs to --redis
          """)
  void wrongOptions_areRefusedBeforeAnythingIsWritten(String options, String reason) {
    Path out = directory.resolve("out");
    assertThatThrownBy(() -> init(out, options.split(" ")))
        .isInstanceOf(CommandFailure.class)
        .hasMessageContaining(reason);
    assertThat(out).doesNotExist();
  }

  /** Makes the directory of the test a machine with the release and Redis. */
  private void prepareMachine(String journal) throws IOException {
    Path conf = Files.createDirectories(directory.resolve("opt/selaras/conf"));
    Files.copy(Path.of("payara/release/selaras.conf"), conf.resolve("selaras.conf"));
    program("opt/selaras/bin/selaras", "");
    program("opt/selaras/systemd/selaras.service", "");
    program("bin/redis-server", "echo Redis server v=7.0.15");
    Files.createDirectories(directory.resolve("etc/systemd/system"));
    Files.writeString(directory.resolve("journal"), journal);
  }

  @Test
  void install_ofAServiceThatDoesNotStayUp_failsWithItsLog() throws Exception {
    prepareMachine("redis has ended with the status 1, and is started again");
    assertThat(install("node-2"))
        .contains("redis has ended", "does not stay up")
        .doesNotContain("Started");
  }

  @Test
  void install_putsTheFilesInPlaceOnce_andOnlyOnItsMachine() throws Exception {
    prepareMachine("");
    Path conf = directory.resolve("opt/selaras/conf");
    Path units = directory.resolve("etc/systemd/system");

    assertThat(install("node-3")).contains("not an address of this machine");
    assertThat(units).isEmptyDirectory();
    assertThat(install("node-2")).contains("--now selaras\n", "Started");

    assertThat(conf.resolve("selaras.conf"))
        .content()
        .startsWith(read("node-2/selaras.conf"))
        .endsWith("redis.own.program=" + directory.toAbsolutePath() + "/bin/redis-server\n");
    assertThat(conf.toFile().list())
        .contains("tokens", "cli.token", "node.key", "node.crt", "ca.crt", "redis.conf");
    assertThat(units.toFile().list()).containsExactly("selaras.service");
    assertThat(install("node-2")).contains("has settings already").doesNotContain("systemctl");
  }

  @ParameterizedTest
  @CsvSource({
    "10.0.0.12 STREAM a.example, Started",
    "10.0.0.11 STREAM a.example, not an address of this machine",
    "127.0.1.1 STREAM a.example, correct that line of",
    "'', finds no address"
  })
  void install_forAHostName_checksItsAddress(String hosts, String result) throws Exception {
    prepareMachine("");
    Files.writeString(directory.resolve("hosts"), hosts);
    assertThat(install("node-1")).contains(result);
  }

  private void program(String name, String command) throws IOException {
    Path file = directory.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, "#!/bin/sh\n" + command + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }

  /** Runs the script of a folder, with the directory of the test in place of the root. */
  private String install(String node) throws Exception {
    String script =
        read(node + "/install.sh").replaceAll("([ =])/(etc|opt|usr/share)/", "$1\\$ROOT/$2/");
    ProcessBuilder shell =
        new ProcessBuilder("sh", "-c", FUNCTIONS + script, cluster.resolve(node) + "/install.sh");
    shell.environment().put("ROOT", directory.toAbsolutePath().toString());
    shell.environment().put("PATH", directory.toAbsolutePath() + "/bin:" + System.getenv("PATH"));
    return Processes.output(shell, Duration.ofMinutes(1));
  }
}
