package selaras.client;

import java.lang.reflect.Type;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import selaras.client.http.Authority;
import selaras.client.http.BearerToken;
import selaras.client.local.ApplicationLoader;

/**
 * The options of a client. Immutable: each {@code with} method returns a changed copy.
 *
 * <pre>{@code
 * Selaras.connect(nodes, Options.defaults().withName("billing").withToken(token))
 * }</pre>
 */
public final class Options {
  private static final Duration SHORTEST_LEASE = Duration.ofMillis(100);
  private static final int LONGEST_NAME = 200;

  private final String name;
  private final Access access;
  private final Duration lease;
  private final Duration timeout;
  private final Program program;
  private final Values values;

  /**
   * How cached values and messages are converted and kept.
   *
   * @param localCache the highest number of copies in the heap
   */
  private record Values(JsonFormat json, int localCache) {}

  /**
   * The authentication between the client and the nodes.
   *
   * @param token the bearer token of the client; empty: none is sent
   * @param authority the certificates that the client trusts; empty: those that the Java platform
   *     trusts
   */
  private record Access(Supplier<Optional<String>> token, Optional<Authority> authority) {}

  /**
   * The executors and the listener that the application provides.
   *
   * @param executor runs responses and listeners; empty: threads of the client
   * @param workers runs message handlers; empty: threads of the client
   * @param onLost called for each lost lock
   */
  private record Program(
      Optional<Executor> executor, Optional<Executor> workers, Consumer<LostLock> onLost) {
    static final Program SILENT = new Program(Optional.empty(), Optional.empty(), lost -> {});
  }

  private Options(
      String name,
      Access access,
      Duration lease,
      Duration timeout,
      Program program,
      Values values) {
    this.name = name;
    this.access = access;
    this.lease = lease;
    this.timeout = timeout;
    this.program = program;
    this.values = values;
  }

  /** Returns the default options. */
  public static Options defaults() {
    // not a constant, since the JSON format keeps the classes of the application that uses it
    return new Options(
        processName(),
        new Access(Optional::empty, Optional.empty()),
        Duration.ofSeconds(20),
        Duration.ofSeconds(10),
        Program.SILENT,
        new Values(JsonFormat.plain(), 0));
  }

  private static String processName() {
    String host = Optional.ofNullable(System.getenv("HOSTNAME")).orElse("java");
    return host + "-" + ProcessHandle.current().pid();
  }

  /**
   * Sets the name of this process, which is shown as the first part of each {@linkplain
   * HeldLock#holderId() holder id}. The default is host name and process id.
   *
   * @param name 1 to 200 characters
   */
  public Options withName(String name) {
    if (name.isBlank() || name.length() > LONGEST_NAME) {
      throw new IllegalArgumentException("name: 1 to " + LONGEST_NAME + " characters");
    }
    return new Options(name, access, lease, timeout, program, values);
  }

  /**
   * Sets the bearer token that is sent with each request. The default is none.
   *
   * @param token the token; space around it, such as the end of the line in its file, is ignored
   */
  public Options withToken(String token) {
    String checked = BearerToken.checked(token);
    return with(new Access(() -> Optional.of(checked), access.authority()));
  }

  /**
   * Sets a supplier of the bearer token, for tokens that change. The supplier is called before each
   * request and must not block. If it throws, the call is tried again; if it returns no valid
   * token, the call fails at once.
   */
  public Options withToken(Supplier<String> token) {
    Objects.requireNonNull(token, "token");
    Supplier<String> bound = ApplicationLoader.ofCaller().supplier(token);
    // an empty token fails like null
    return with(
        new Access(
            () -> Optional.of(Objects.requireNonNullElse(bound.get(), "")), access.authority()));
  }

  /**
   * Sets the certificate authority of nodes with {@code https://} addresses. By default the client
   * trusts the authorities that the Java platform trusts.
   *
   * @param certificate a PEM file, which is read now
   * @throws IllegalArgumentException if the file cannot be read or has no certificate
   */
  public Options withAuthority(Path certificate) {
    return with(new Access(access.token(), Optional.of(Authority.read(certificate))));
  }

  private Options with(Access its) {
    return new Options(name, its, lease, timeout, program, values);
  }

  /**
   * Sets the lease time of locks and messages. If this process dies or loses its connection, other
   * processes wait this long for its locks. The default is 20 s, the minimum 100 ms. A lock is
   * renewed each time a third of its lease has passed. A process that is paused for longer than the
   * lease loses its locks.
   */
  public Options withLease(Duration lease) {
    if (lease.compareTo(SHORTEST_LEASE) < 0) {
      throw new IllegalArgumentException("lease: " + lease + "; at least " + SHORTEST_LEASE);
    }
    return new Options(name, access, lease, timeout, program, values);
  }

  /**
   * Sets the total time for which a call is tried at all nodes before it fails. The default is 10
   * s.
   */
  public Options withTimeout(Duration timeout) {
    if (timeout.isZero() || timeout.isNegative()) {
      throw new IllegalArgumentException("timeout: " + timeout + "; has to be positive");
    }
    return new Options(name, access, lease, timeout, program, values);
  }

  /**
   * Sets the executor that calls the listeners of {@link Selaras#onChange}. By default the client
   * uses threads of its own, and a task that the executor refuses runs on one of those. Responses,
   * timeouts and renewals always do, so that a busy or stopped executor costs no lock.
   */
  public Options withExecutor(Executor executor) {
    return with(new Program(Optional.of(executor), program.workers(), program.onLost()));
  }

  /**
   * Sets the executor that runs message handlers, for example one with virtual threads. By default
   * the client uses threads of its own. The executor needs one thread for each message that is
   * handled at the same time.
   */
  public Options withWorkers(Executor workers) {
    return with(new Program(program.executor(), Optional.of(workers), program.onLost()));
  }

  /**
   * Sets a listener that is called for every lost lock of the client; see {@link HeldLock#onLost}
   * for a single lock.
   *
   * @param listener must not block, since it runs on the thread that detects the loss
   */
  public Options withOnLost(Consumer<LostLock> listener) {
    Consumer<LostLock> bound = ApplicationLoader.ofCaller().listener(listener);
    return with(new Program(program.executor(), program.workers(), bound));
  }

  private Options with(Program its) {
    return new Options(name, access, lease, timeout, its, values);
  }

  /**
   * Sets the JSON conversion of cached values and messages. The default handles records, classes
   * with fields, collections and maps.
   */
  public Options withJson(JsonFormat json) {
    return with(new Values(json, values.localCache()));
  }

  /**
   * Lets the client keep copies of cached values in its own heap, so that a hit needs no call. By
   * default it keeps none.
   *
   * <p>A hit is at most 2 s older than Redis, whatever fails, and never older than what this client
   * has read or written before. When an eviction or a strict write has returned, no client serves
   * the old value. Callers get the same object only if it is immutable, like a string or a record
   * of strings and numbers. Other values are converted from JSON for each caller.
   *
   * @param copies the highest number of copies, whatever their size; 0: none
   */
  public Options withLocalCache(int copies) {
    if (copies < 0) {
      throw new IllegalArgumentException("local cache: " + copies + "; must not be negative");
    }
    return with(new Values(values.json(), copies));
  }

  private Options with(Values its) {
    return new Options(name, access, lease, timeout, program, its);
  }

  String name() {
    return name;
  }

  Supplier<Optional<String>> token() {
    return access.token();
  }

  Optional<Authority> authority() {
    return access.authority();
  }

  Duration lease() {
    return lease;
  }

  Duration timeout() {
    return timeout;
  }

  Optional<Executor> executor() {
    return program.executor();
  }

  Optional<Executor> workers() {
    return program.workers();
  }

  Consumer<LostLock> onLost() {
    return program.onLost();
  }

  /**
   * Returns the defaults for one test client, whose JSON format a framework may replace.
   *
   * @hidden This method is internal.
   */
  @SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
  public static Options ofTestClient() {
    Options defaults = defaults();
    return defaults.withJson(new ReplaceableJson(new AtomicReference<>(defaults.json())));
  }

  private record ReplaceableJson(AtomicReference<JsonFormat> format) implements JsonFormat {
    @Override
    public String write(Object value) {
      return format.get().write(value);
    }

    @Override
    public Object read(String json, Type type) {
      return format.get().read(json, type);
    }

    @Override
    public <T> T readAs(String json, Class<T> type) {
      return format.get().readAs(json, type);
    }
  }

  void adoptJson(Supplier<Options> production) {
    if (json() instanceof ReplaceableJson replaceable) {
      replaceable.format().set(production.get().json());
    }
  }

  JsonFormat json() {
    return values.json();
  }

  int localCache() {
    return values.localCache();
  }
}
