package selaras.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.client.exceptions.RefusedException;
import selaras.testing.Credentials;
import selaras.testing.Eventually;
import selaras.testing.cluster.TestCluster;

/** Tests the client as a part of a large application, with the single address of a real node. */
@Isolated("it counts the client threads of the whole JVM")
@Timeout(180)
final class ClientInApplicationIT {
  private static final Duration WAIT = Duration.ofSeconds(60);
  private static final Executor VIRTUAL = Thread::startVirtualThread;

  private final String name = "application-" + System.nanoTime();
  private final Credentials credentials = TestCluster.shared().credentials();
  private final String secure = TestCluster.shared().address(1);
  private final String plain = "http://127.0.0.1:" + TestCluster.shared().httpPort(1);
  private final Options options = credentials.addTo(Options.defaults()).withTimeout(WAIT);

  /** Defines its own copies of some classes, like the loader of a web application. */
  private static final class WebLoader extends ClassLoader {
    private final String[] prefixes;

    WebLoader(String... prefixes) {
      super(ClientInApplicationIT.class.getClassLoader());
      this.prefixes = prefixes;
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve)
        throws ClassNotFoundException {
      if (List.of(prefixes).stream().noneMatch(name::startsWith)) {
        return super.loadClass(name, resolve);
      }
      Class<?> known = findLoadedClass(name);
      return known == null ? define(name) : known;
    }

    private Class<?> define(String name) throws ClassNotFoundException {
      try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
        if (in == null) {
          throw new ClassNotFoundException(name);
        }
        byte[] bytes = in.readAllBytes();
        return defineClass(name, bytes, 0, bytes.length);
      } catch (IOException e) {
        throw new ClassNotFoundException(name, e);
      }
    }
  }

  /** The client is either a part of the application, or a library of its server. */
  @ParameterizedTest
  @ValueSource(strings = {"selaras.client.,com.google.gson.", "selaras.client.ShortLived"})
  void close_leavesNothingOfTheApplication(String prefixes) throws Exception {
    Eventually.holds(
        () -> "the clients of earlier tests are closed: " + clientThreads(),
        WAIT,
        () -> clientThreads().isEmpty());
    WeakReference<ClassLoader> loader = runApplication(prefixes.split(","));
    // idle threads that were merely left alone would end after ten seconds
    Eventually.holds(
        () -> "threads end: " + clientThreads(),
        Duration.ofSeconds(8),
        () -> clientThreads().isEmpty());
    Eventually.holds(
        "the class loader is collected",
        WAIT,
        () -> {
          collectGarbage();
          return loader.refersTo(null);
        });
  }

  /**
   * Also clears soft references, by a request for more memory than there is. Caches of the JDK keep
   * classes by them for as long as memory is plentiful.
   */
  private static void collectGarbage() {
    long longs = Runtime.getRuntime().maxMemory() / Long.BYTES + 1;
    assumeTrue(longs < Integer.MAX_VALUE - 8, "an array can be larger than the heap");
    assertThatThrownBy(() -> assertThat(new long[(int) longs]).isEmpty())
        .isInstanceOf(OutOfMemoryError.class);
  }

  private static List<Thread> clientThreads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().matches("selaras-(client|handler|lead)-.*"))
        .toList();
  }

  @SuppressWarnings("unchecked") // the class implements it
  private WeakReference<ClassLoader> runApplication(String... prefixes) throws Exception {
    ClassLoader loader = new WebLoader(prefixes);
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    Thread.currentThread().setContextClassLoader(loader);
    try {
      Class<?> main = loader.loadClass(ShortLivedApplication.class.getName());
      ((BiConsumer<String, Credentials>) main.getConstructor().newInstance())
          .accept(secure, credentials);
    } finally {
      Thread.currentThread().setContextClassLoader(before);
    }
    return new WeakReference<>(loader);
  }

  @Test
  void tls_servesCallsLargeValuesAndEvents() {
    List<LockChange> changes = new CopyOnWriteArrayList<>();
    CompletableFuture<String> received = new CompletableFuture<>();
    String large = "ü".repeat(100_000);
    try (Selaras selaras = Selaras.connect(secure, options)) {
      selaras.onChange(name, changes::add);
      selaras.listen(name, 1, String.class, received::complete);
      selaras.send(name, large);
      assertThat(received.join().equals(large)).isTrue();
      Eventually.holds(
          "an event",
          WAIT,
          () -> {
            selaras.lock(name, WAIT).close();
            return !changes.isEmpty();
          });
    }
  }

  @Test
  void wrongBasePath_isNeitherHealthNorAMissNorAnEviction() {
    try (Selaras astray = Selaras.connect(plain + "/api", options)) {
      assertThatThrownBy(() -> astray.evict(name))
          .isInstanceOf(RefusedException.class)
          .hasMessageContaining("no such path");
      assertThat(astray.isReachable()).isFalse();
    }
  }

  @Test
  void hundredsWaitForLocks_aFreeLockIsGranted_andEachGetsItsOwn() {
    int count = 560;
    try (Selaras holder = Selaras.connect(plain, options.withLease(WAIT));
        Selaras selaras = Selaras.connect(plain, options.withLease(WAIT))) {
      List<HeldLock> held =
          IntStream.range(0, count)
              .mapToObj(
                  i -> CompletableFuture.supplyAsync(() -> holder.lock(name + i, WAIT), VIRTUAL))
              .toList()
              .stream()
              .map(CompletableFuture::join)
              .toList();
      AtomicInteger granted = new AtomicInteger();
      List<Thread> waiters =
          IntStream.range(0, count)
              .mapToObj(i -> Thread.startVirtualThread(() -> lockOnce(selaras, name + i, granted)))
              .toList();
      Eventually.holds(
          "all wait",
          WAIT,
          () -> waiters.stream().noneMatch(it -> it.getState() == Thread.State.RUNNABLE));

      selaras.lock(name + "free", Duration.ofSeconds(20)).close();

      assertThat(granted).hasValue(0);
      held.forEach(lock -> VIRTUAL.execute(lock::close));
      Eventually.holds(() -> granted + " granted", WAIT, () -> granted.get() == count);
    }
  }

  private static void lockOnce(Selaras selaras, String resource, AtomicInteger granted) {
    selaras.lock(resource, WAIT.multipliedBy(2)).close();
    granted.incrementAndGet();
  }
}
