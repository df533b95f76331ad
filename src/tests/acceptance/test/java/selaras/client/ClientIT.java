package selaras.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.client.lease.LossReason;
import selaras.testing.Eventually;
import selaras.testing.Pause;
import selaras.testing.cluster.TestCluster;
import selaras.testing.http.Api;

/** Tests the client with a real cluster whose nodes are killed and paused. */
@Tag("faults")
class ClientIT {
  private static final Duration WAIT = Duration.ofSeconds(30);
  private static final int RESOURCES = 3;

  private final TestCluster cluster = TestCluster.shared();
  private final List<Selaras> clients = new ArrayList<>();
  private final String prefix = "client-it-" + System.nanoTime() + "/";

  private Selaras client(Options options) {
    Selaras client = cluster.connect(options);
    clients.add(client);
    return client;
  }

  @AfterEach
  void close() {
    clients.forEach(Selaras::close);
  }

  @Test
  void role_namesTheNodeOfTheMaster_andNoOther() {
    Eventually.holds(
        "only that node reports an epoch",
        WAIT,
        () ->
            TestCluster.NODES.stream()
                .filter(node ->
                    cluster.api().get(node, "/role").ok().json().containsKey("master_epoch"))
                .toList()
                .equals(List.of(cluster.master())));
  }

  @Test
  void lock_leaderIsKilled_staysHeldAndPassesOn() {
    Selaras one = client(Options.defaults().withLease(Duration.ofSeconds(10)));
    Selaras two = client(Options.defaults());
    String resource = prefix + "kept";
    long token;
    try (HeldLock lock = one.lock(resource, WAIT)) {
      int leader = cluster.leader();
      cluster.kill(leader);
      Pause.millis(12_000); // longer than the lease
      lock.check();
      assertThat(two.tryLock(resource)).isEmpty();
      token = lock.token();
    }
    try (HeldLock next = two.lock(resource, WAIT)) {
      assertThat(next.token()).isGreaterThan(token);
    }
  }

  @Test
  void lock_operatorTakesIt_lossIsToldAtOnce() {
    Selaras one = client(Options.defaults().withLease(Duration.ofSeconds(15)));
    String resource = prefix + "forced";
    HeldLock lock = one.lock(resource, WAIT);
    List<LossReason> told = new CopyOnWriteArrayList<>();
    lock.onLost(told::add);
    Pause.millis(7_000); // the client subscribes to events after a third of the lease
    long begun = System.nanoTime();

    cluster.api().send("DELETE", 1, "/lock/" + resource, "application/json", "").ok();

    Eventually.holds("told", Duration.ofSeconds(3), () -> !told.isEmpty());
    System.out.printf("%s after %d ms%n", told, (System.nanoTime() - begun) / 1_000_000);
    // on a busy machine, a refused renewal may have come first
    assertThat(told).hasSize(1).doesNotContain(LossReason.LEASE_EXPIRED);
    assertThat(lock.isHeld()).isFalse();
  }

  @Test
  void everyKindOfLock_isHeldAsAsked() {
    Selaras one = client(Options.defaults());
    Selaras two = client(Options.defaults());
    LockSpec shared = LockSpec.shared(prefix + "page");
    LockSpec permit = LockSpec.permits(prefix + "printers", 1, 2);
    LockSpec both =
        LockSpec.all(LockSpec.exclusive(prefix + "from"), LockSpec.exclusive(prefix + "to"));
    try (HeldLock reader = one.lock(shared, WAIT);
        HeldLock other = one.lock(shared, WAIT);
        HeldLock printer = one.lock(permit, WAIT);
        HeldLock second = two.lock(permit, WAIT);
        HeldLock transfer = one.lock(both, WAIT)) {
      assertThat(List.of(reader, other, printer, second, transfer)).allMatch(HeldLock::isHeld);
      assertThat(one.tryLock(prefix + "page")).isEmpty();
      assertThat(two.tryLock(permit, Duration.ZERO)).isEmpty();
      assertThat(two.tryLock(prefix + "to")).isEmpty();
    }
    assertThat(two.tryLock(both, Duration.ZERO)).isPresent();
  }

  @Test
  void cached_evictedWhileLoaded_oldValueIsNotKept() {
    Selaras one = client(Options.defaults());
    String key = prefix + "user/7";
    Duration ttl = Duration.ofMinutes(1);
    String old =
        one.cached(
            key,
            ttl,
            String.class,
            () -> {
              one.evict(key);
              return "old";
            });
    assertThat(old).isEqualTo("old");
    AtomicInteger loads = new AtomicInteger();
    Loader<String, RuntimeException> loader = () -> "new" + loads.incrementAndGet();
    Eventually.holds(
        "kept",
        () -> {
          int before = loads.get();
          assertThat(one.cached(key, ttl, String.class, loader)).startsWith("new");
          return loads.get() == before;
        });
    one.evict(key);
    assertThat(one.cached(key, ttl, String.class, () -> "newest")).isEqualTo("newest");
  }

  @Test
  void locks_nodesAreKilledAndStandStill_areHeldOnceAndNoCallFails() throws Exception {
    Map<String, Thread> holders = new ConcurrentHashMap<>();
    Map<String, Long> tokens = new ConcurrentHashMap<>();
    AtomicInteger held = new AtomicInteger();
    AtomicInteger closing = new AtomicInteger();
    ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    List<Future<?>> workers = new ArrayList<>();
    for (int worker = 0; worker < 12; worker++) {
      Selaras selaras = client(Options.defaults().withName("worker" + worker));
      String resource = prefix + worker % RESOURCES;
      workers.add(
          threads.submit(() -> {
            while (closing.get() == 0) {
              try (HeldLock lock = selaras.lock(resource, Duration.ofMinutes(2))) {
                assertThat(holders.putIfAbsent(resource, Thread.currentThread())).isNull();
                Long before = tokens.put(resource, lock.token());
                assertThat(lock.token()).isGreaterThan(before == null ? 0 : before);
                held.incrementAndGet();
                Thread.sleep(5);
                lock.check();
                holders.remove(resource);
              }
            }
            return true;
          }));
    }
    int leader = cluster.leader();
    int follower = TestCluster.othersThan(leader).get(0);
    progress("at first", held);
    cluster.pause(follower);
    progress("with a paused follower", held);
    cluster.resume(follower);
    cluster.pause(leader);
    progress("with a paused leader", held);
    cluster.resume(leader);
    progress("with all", held);
    cluster.kill(cluster.leader());
    progress("after the death of a leader", held);
    closing.set(1);
    for (Future<?> worker : workers) {
      worker.get();
    }
    threads.close();
  }

  /** Measures both in turns, since other processes use the machine too. */
  @Test
  void lockAndUnlock_besideBareHttp_areAboutAsFast() {
    Api api = cluster.api();
    int leader = cluster.leader();
    Selaras selaras = cluster.connect(cluster.address(leader), Options.defaults());
    clients.add(selaras);
    long bare = 0;
    long withClient = 0;
    for (int turn = 0; turn < 3; turn++) {
      long bareNow = perTurn(resource -> lockAndUnlock(api, leader, resource));
      long clientNow = perTurn(resource -> selaras.lock(resource, WAIT).close());
      if (turn > 0) { // the first turn is the warm-up
        bare += bareNow;
        withClient += clientNow;
      }
    }
    System.out.printf(
        "lock and unlock: %d times with the client, %d times by bare HTTP%n", withClient, bare);
    assertThat(withClient).isGreaterThan(bare / 2);
  }

  private static void lockAndUnlock(Api api, int node, String resource) {
    String id = "" + UUID.randomUUID();
    String lock = "{\"resource_id\":\"%s\",\"holder_id\":\"%s\",\"request_id\":\"%s\"}";
    String lockId = api.post(node, "/lock", lock.formatted(resource, id, id)).string("lock_id");
    api.post(node, "/unlock", "{\"lock_id\":\"%s\"}".formatted(lockId)).ok();
  }

  private long perTurn(Consumer<String> step) {
    LongAdder done = new LongAdder();
    long end = System.nanoTime() + 1_000_000_000L;
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int thread = 0; thread < 30; thread++) {
        String resource = prefix + "fast" + thread;
        threads.execute(() -> {
          while (System.nanoTime() < end) {
            step.accept(resource);
            done.increment();
          }
        });
      }
    }
    return done.sum();
  }

  private static void progress(String when, AtomicInteger held) {
    int before = held.get();
    long begun = System.nanoTime();
    Eventually.holds("locks " + when, WAIT, () -> held.get() > before + 200);
    System.out.printf("%s: 200 locks in %d ms%n", when, (System.nanoTime() - begun) / 1_000_000);
  }
}
