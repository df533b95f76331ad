package selaras.connector;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipEntry;
import selaras.connector.sample.Orders;
import selaras.testing.Directories;
import selaras.testing.Eventually;
import selaras.testing.Processes;
import selaras.testing.cluster.ServerProcess;

/**
 * A separate Payara Micro with {@code selaras.rar} and the sample application, which contains the
 * client's jar.
 */
final class BeanServer implements AutoCloseable {
  private static final Duration START = Duration.ofSeconds(120);
  private static final Path HOME = Directories.own("bean-server");
  private static final Path MAIN_JAR = HOME.resolve("main.jar");

  /**
   * The size of the container's pool for the bean {@link Orders}, which is smaller than the
   * concurrency that the bean requests.
   */
  static final int ORDERS_AT_ONCE = 3;

  private static final String POOL =
      """
      <glassfish-ejb-jar><enterprise-beans><ejb>
        <ejb-name>Orders</ejb-name>
        <bean-pool><max-pool-size>%d</max-pool-size></bean-pool>
      </ejb></enterprise-beans></glassfish-ejb-jar>\
      """
          .formatted(ORDERS_AT_ONCE);

  private final Map<String, String> environment;
  private final int port;
  private final List<String> others;
  private Process process;
  private int orders;

  /**
   * @param deployed the archives to deploy before the sample application, including the adapter
   */
  BeanServer(int port, Map<String, String> environment, String... deployed) throws IOException {
    this.port = port;
    this.others = List.of(deployed);
    this.environment = environment;
    Files.createDirectories(HOME.resolve("tmp"));
    packApplication(Map.of());
    pack(BeanServerMain.class);
    start();
  }

  /**
   * Writes the archive of the sample application, for its next deployment.
   *
   * @param files more files in it, with their contents
   */
  static void packApplication(Map<String, String> files) throws IOException {
    try (var war = new JarOutputStream(new FileOutputStream(application()))) {
      for (String type : List.of("Orders", "OneByOne", "Work")) {
        add(war, "WEB-INF/classes/", Orders.class.getPackageName() + "." + type);
      }
      war.putNextEntry(new ZipEntry("WEB-INF/glassfish-ejb-jar.xml"));
      war.write(POOL.getBytes(UTF_8));
      war.putNextEntry(new ZipEntry("WEB-INF/lib/selaras-client.jar"));
      Files.copy(Path.of("target", "selaras-client.jar"), war);
      for (Map.Entry<String, String> file : files.entrySet()) {
        war.putNextEntry(new ZipEntry(file.getKey()));
        war.write(file.getValue().getBytes(UTF_8));
      }
    }
  }

  /** Creates an application of some classes, and returns its path. */
  static String pack(String name, Class<?>... types) throws IOException {
    Path archive = HOME.resolve(name);
    Files.createDirectories(HOME);
    try (var war = new JarOutputStream(Files.newOutputStream(archive))) {
      for (Class<?> type : types) {
        add(war, "WEB-INF/classes/", type.getName());
      }
    }
    return archive.toString();
  }

  private static void add(JarOutputStream jar, String directory, String type) throws IOException {
    String file = type.replace('.', '/') + ".class";
    jar.putNextEntry(new ZipEntry(directory + file));
    try (InputStream bytes = BeanServer.class.getResourceAsStream("/" + file)) {
      bytes.transferTo(jar);
    }
  }

  /**
   * Creates a jar with only the main class, so that the application cannot find its own classes
   * outside of its archive.
   */
  private static void pack(Class<?> main) throws IOException {
    try (var jar = new JarOutputStream(Files.newOutputStream(MAIN_JAR))) {
      add(jar, "", main.getName());
    }
  }

  private static File application() {
    return HOME.resolve("sample.war").toFile();
  }

  private static Path log() {
    return HOME.resolve("server.log");
  }

  /** Starts the server again after {@link #kill()}. Returns when the application is deployed. */
  void start() {
    List<String> line = new ArrayList<>();
    line.add("-Djava.io.tmpdir=" + HOME.resolve("tmp"));
    line.addAll(List.of(BeanServerMain.class.getName(), "" + application()));
    line.addAll(List.of("--port", "" + port));
    others.forEach(other -> line.addAll(List.of("--deploy", "" + Path.of(other).toAbsolutePath())));
    line.addAll(List.of("--deploy", "" + application()));
    ProcessBuilder builder = new ProcessBuilder(ServerProcess.command(HOME, "" + MAIN_JAR, line));
    builder.environment().putAll(environment);
    builder.redirectErrorStream(true).redirectOutput(log().toFile());
    try {
      process = builder.start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    orders = 0;
    await("deployed 0");
  }

  void undeploy() {
    order("undeployed");
  }

  void deploy() {
    order("deployed");
  }

  private void order(String what) {
    String order = what + " " + ++orders;
    try {
      process.outputWriter().write(order + "\n");
      process.outputWriter().flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    await(order);
  }

  private void await(String said) {
    Eventually.holds(
        said,
        START,
        () -> {
          assertThat(process.isAlive()).isTrue();
          assertThat(logged()).doesNotContain("bean server: failed: " + said);
          return logged().contains("bean server: " + said);
        });
  }

  /** Returns the log of the server since its last start. */
  static List<String> logged() {
    try {
      return Files.readAllLines(log());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Kills the process like {@code kill -9}, and returns when it has ended. */
  void kill() {
    Processes.kill(process);
  }

  @Override
  public void close() {
    kill();
  }
}
