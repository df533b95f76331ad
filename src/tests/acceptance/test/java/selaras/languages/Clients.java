package selaras.languages;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ServerSocketFactory;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.opentest4j.MultipleFailuresError;
import selaras.testing.Certificate;
import selaras.testing.cluster.TestCluster;

/** One driver of each client, for one case. They take its steps side by side. */
final class Clients implements AutoCloseable {
  private static final String OTHER_DRIVER = System.getProperty("selaras.driver");

  private final List<Driver> drivers = new ArrayList<>();
  private final TestCluster cluster;

  interface Step {
    void take(Driver driver) throws Exception;
  }

  Clients(TestCluster cluster) {
    this.cluster = cluster;
  }

  /** Starts the drivers, with a timeout that a busy machine does not reach. */
  Clients start() throws IOException {
    return start(30_000);
  }

  Clients start(int timeoutMillis) throws IOException {
    return start(
        ServerSocketFactory.getDefault(), "http", Map.of("DRIVER_TIMEOUT_MS", "" + timeoutMillis));
  }

  /** Starts drivers as applications, with no proxy between them and the nodes. */
  Clients startDirectly() throws IOException {
    Map<String, String> environment = new HashMap<>(cluster.applicationCredentials().environment());
    environment.put("SELARAS_NODES", cluster.addresses());
    environment.put("DRIVER_TIMEOUT_MS", "30000");
    return start(ServerSocketFactory.getDefault(), "https", environment);
  }

  /** Starts drivers that use a node outside the cluster. */
  Clients startAt(int port) throws IOException {
    Map<String, String> environment = Map.of("DRIVER_TIMEOUT_MS", "30000");
    return start(List.of(port), ServerSocketFactory.getDefault(), "http", environment);
  }

  /** Starts drivers that reach the nodes over TLS with this certificate. */
  Clients startWithTls(Certificate certificate, Map<String, String> environment)
      throws IOException, GeneralSecurityException {
    char[] password = Certificate.PASSWORD.toCharArray();
    KeyStore own = KeyStore.getInstance("PKCS12");
    try (InputStream file = Files.newInputStream(certificate.own())) {
      own.load(file, password);
    }
    KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(own, password);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(keys.getKeyManagers(), null, null);
    return start(tls.getServerSocketFactory(), "https", environment);
  }

  private Clients start(ServerSocketFactory sockets, String scheme, Map<String, String> environment)
      throws IOException {
    List<Integer> ports = TestCluster.NODES.stream().map(cluster::httpPort).toList();
    return start(ports, sockets, scheme, environment);
  }

  private Clients start(
      List<Integer> ports,
      ServerSocketFactory sockets,
      String scheme,
      Map<String, String> environment)
      throws IOException {
    close();
    Path place = OTHER_DRIVER == null ? Packages.place() : Path.of(".");
    Map<String, String> commands =
        OTHER_DRIVER == null ? Packages.drivers() : Map.of("other", OTHER_DRIVER);
    for (Map.Entry<String, String> command : commands.entrySet()) {
      FaultyNetwork network = new FaultyNetwork(ports, sockets);
      ProcessBuilder program = new ProcessBuilder("bash", "-c", "exec " + command.getValue());
      Map<String, String> variables = program.directory(place.toFile()).environment();
      variables.put("SELARAS_NODES", network.addresses(scheme));
      variables.put("SELARAS_TOKEN", cluster.credentials().token());
      variables.putAll(environment);
      drivers.add(new Driver(command.getKey(), program, network));
    }
    return this;
  }

  /** Lets all drivers take a step, and fails with the failures of all. */
  void each(Step step) throws InterruptedException {
    List<Throwable> failures = new CopyOnWriteArrayList<>();
    List<Thread> threads = new ArrayList<>();
    for (Driver driver : drivers) {
      threads.add(Thread.ofPlatform().start(() -> take(step, driver, failures)));
    }
    for (Thread thread : threads) {
      thread.join(); // each wait of a step has its own bound
    }
    if (!failures.isEmpty()) {
      MultipleFailuresError all = new MultipleFailuresError("clients have failed", failures);
      failures.forEach(all::addSuppressed);
      throw all;
    }
  }

  private static void take(Step step, Driver driver, List<Throwable> failures) {
    try {
      step.take(driver);
    } catch (Exception | AssertionError e) {
      failures.add(new AssertionError(e + "\n" + driver, e));
    }
  }

  @Override
  public void close() {
    drivers.forEach(Driver::close);
    drivers.clear();
  }
}
