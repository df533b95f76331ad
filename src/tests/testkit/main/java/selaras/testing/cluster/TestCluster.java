package selaras.testing.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import redis.clients.jedis.Jedis;
import selaras.client.Options;
import selaras.client.Selaras;
import selaras.testing.Credentials;
import selaras.testing.Directories;
import selaras.testing.Eventually;
import selaras.testing.http.Api;
import selaras.testing.neighbour.RealRedis;

/**
 * The release archive as {@code selaras init} installs it and {@code selaras run} runs it, with TLS
 * and tokens. Starting it is expensive, so all tests of a JVM share it: {@link #shared} restarts
 * any part that an earlier test has stopped.
 *
 * <p>Classes without the tag {@code faults} or {@code release} use the cluster at the same time. So
 * each test has names of its own, and a class that disturbs the others or counts their calls is
 * {@code Isolated}.
 */
public final class TestCluster extends ThreeNodes {
  private static final Duration START = Duration.ofMinutes(9);

  private static TestCluster shared;

  private final Installation installation;
  private final List<ControlledMachine> machines;
  private final Api api;
  private boolean hasStarted;
  private volatile Links links;

  private TestCluster() {
    UnpackedRelease release =
        UnpackedRelease.ofThisBuild()
            .onSharedServer()
            .with(SETTINGS)
            .with(redisTimeout())
            .with(Map.of("REDIS_OWN_PROGRAM", "" + RealRedis.binary()));
    Directories.delete(Directories.own("cluster"));
    installation = new Installation(release, Directories.fresh("cluster").resolve("site"));
    api = api(Duration.ofSeconds(15));
    for (int node : NODES) {
      installation.serveApiOnAllAddresses(node);
      credentials().registerAt(httpPort(node));
      credentials().registerAt(httpsPort(node));
    }
    machines = NODES.stream().map(node -> new ControlledMachine(release, folder(node))).toList();
    Runtime.getRuntime()
        .addShutdownHook(new Thread(() -> machines.forEach(ControlledMachine::switchOff)));
  }

  private static Map<String, String> redisTimeout() {
    String millis = System.getProperty("selaras.redis.timeout_ms", "");
    return millis.isEmpty() ? Map.of() : Map.of("REDIS_TIMEOUT_MS", millis);
  }

  /** Returns the shared cluster of this JVM, whose three nodes are ready. */
  public static synchronized TestCluster shared() {
    if (shared == null) {
      shared = new TestCluster();
    }
    if (!shared.hasStarted) {
      shared.awaitFirstStart();
    }
    shared.healLinks();
    if (!shared.isComplete()) {
      shared.up();
    }
    return shared;
  }

  private void awaitFirstStart() {
    await(
        "the first start",
        () -> {
          machines.forEach(ControlledMachine::assertNothingHasExited);
          return isComplete();
        });
    Api secure = installation.api(Duration.ofSeconds(15));
    NODES.forEach(node -> await("HTTPS", () -> secure.get(node, "/locks").status() == 200));
    master();
    hasStarted = true;
  }

  /**
   * Opens all network links, resumes or starts all programs, and waits until the nodes are ready.
   */
  public void up() {
    healLinks();
    for (ControlledMachine machine : machines) {
      machine.signalNode("CONT");
      machine.release("node");
    }
    startRedis();
    await("all nodes are ready", this::isComplete);
    leader();
  }

  /**
   * Returns an operator's client for the {@linkplain #httpPort local port}. Tests open hundreds of
   * connections at once with it, and their TLS handshakes would stall all others.
   */
  @Override
  public Api api() {
    return api;
  }

  /** Does the same with this timeout for each response. */
  public Api api(Duration timeout) {
    return new Api(httpPort(1), timeout).as(credentials().token());
  }

  /** Returns those of the operator, which all helpers use. */
  public Credentials credentials() {
    return installation.operator();
  }

  /** Returns those with the role {@code client}. */
  public Credentials applicationCredentials() {
    return installation.application();
  }

  /** Adds a principal whose token is its name, once, and waits until all nodes know it. */
  public synchronized Credentials admit(String name, String role, String... permissions)
      throws IOException, NoSuchAlgorithmException {
    byte[] hash = MessageDigest.getInstance("SHA-256").digest(name.getBytes(UTF_8));
    var lines = new StringBuilder(name + " " + role + " " + HexFormat.of().formatHex(hash) + "\n");
    List.of(permissions).forEach(it -> lines.append(name + " may " + it + "\n"));
    for (int node : NODES) {
      Path tokens = folder(node).resolve("tokens");
      if (!Files.readString(tokens).contains(lines)) {
        Files.writeString(tokens, lines, StandardOpenOption.APPEND);
      }
    }
    Api its = api.as(name);
    NODES.forEach(
        node -> await("the token of " + name, () -> its.get(node, "/access").status() == 200));
    return new Credentials(name, credentials().authority());
  }

  /** Returns the variables with which a program reaches the nodes. */
  public Map<String, String> environment() {
    Map<String, String> all = new HashMap<>(credentials().environment());
    all.put("SELARAS_NODES", addresses());
    return all;
  }

  public Selaras connect() {
    return connect(Options.defaults());
  }

  public Selaras connect(Options options) {
    return connect(addresses(), options);
  }

  /** Connects to some of the nodes, or to a proxy in front of them. */
  public Selaras connect(String addresses, Options options) {
    return Selaras.connect(addresses, credentials().addTo(options));
  }

  /** Connects to the {@linkplain #master() master} of Redis. */
  public Jedis redis() {
    return installation.redis(master());
  }

  @Override
  public String address(int node) {
    return "https://127.0.0.1:" + httpsPort(node);
  }

  /** Returns the port without TLS, which serves only this machine and needs a token too. */
  public int httpPort(int node) {
    return installation.httpPort(node);
  }

  public int httpsPort(int node) {
    return installation.httpsPort(node);
  }

  /** Returns the directory with the settings, the certificate and the logs of a node. */
  @Override
  public Path folder(int node) {
    return installation.folder(node);
  }

  public PageDirectory pages(int node) {
    return new PageDirectory(folder(node).resolve("data/pages"));
  }

  /**
   * Returns the network between the nodes, in which a test can cut links. Restarts the nodes if
   * they were started without it.
   */
  public synchronized Links links() {
    if (links == null) {
      killAll();
      up();
    }
    return links;
  }

  private void healLinks() {
    if (links != null) {
      links.heal();
    }
  }

  /** Kills a node (SIGKILL). */
  public void kill(int node) {
    machine(node).end("node", ProcessHandle::destroyForcibly);
  }

  /**
   * Kills all nodes. They return with {@link #links}, so that no test has to restart them for that.
   */
  public synchronized void killAll() {
    NODES.forEach(this::kill);
    if (links == null) {
      links = new Links(httpPort(1), installation.raftPort(1));
      NODES.forEach(node -> machine(node).useAddresses(links.nodesSeenBy(node)));
    }
  }

  /** Shuts a node down cleanly. */
  public void stop(int node) {
    resume(node);
    machine(node).end("node", ProcessHandle::destroy);
  }

  /**
   * Starts a node and waits until it is live. It may not be ready yet, for which see {@link #up()}.
   */
  public void start(int node) {
    resume(node);
    machine(node).release("node");
    await("node-" + node + " is live", () -> isLive(node));
  }

  /** Suspends a node: its connections stay open, but it does not respond. */
  public void pause(int node) {
    machine(node).signalNode("STOP");
  }

  public void resume(int node) {
    machine(node).signalNode("CONT");
  }

  /** Kills the Redis of a node. */
  public void killRedis(int node) {
    machine(node).end("redis", ProcessHandle::destroyForcibly);
  }

  /** Kills all three servers of Redis. */
  public void killRedis() {
    NODES.forEach(this::killRedis);
  }

  /** Starts the servers of Redis that are down, and waits until they have loaded their data. */
  public void startRedis() {
    machines.forEach(machine -> machine.release("redis"));
    NODES.forEach(node -> await("the Redis of node-" + node + " answers", () -> hasRedis(node)));
  }

  private boolean hasRedis(int node) {
    try (Jedis redis = installation.redis(node)) {
      return redis.ping().equals("PONG");
    }
  }

  private ControlledMachine machine(int node) {
    return machines.get(node - 1);
  }

  private void await(String what, BooleanSupplier condition) {
    Eventually.holds(() -> what + describe(), START, condition);
  }
}
