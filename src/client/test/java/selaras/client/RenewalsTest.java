package selaras.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.http.CallTimeouts;
import selaras.client.http.EventReader;
import selaras.client.http.ServerEvent;
import selaras.client.http.Transport;

/** Tests the calls by which a process renews many locks. */
final class RenewalsTest {
  private static final Duration LEASE = Duration.ofMillis(3_500);
  private static final int LOCKS = 50;

  private final InMemoryCluster cluster = new InMemoryCluster();
  private final Queue<String> renewals = new ConcurrentLinkedQueue<>();

  /** A transport that records the renewals. */
  private final class Recorded implements Transport {
    private final Transport transport;
    private final boolean renewsMany;

    /**
     * @param renewsMany whether the service knows the call that renews many locks
     */
    Recorded(Transport transport, boolean renewsMany) {
      this.transport = transport;
      this.renewsMany = renewsMany;
    }

    @Override
    public CompletableFuture<Answer> send(ApiCall call, CallTimeouts timeouts) {
      if (call.path().endsWith("/renew")) {
        renewals.add(call.path());
      }
      return call.path().equals("/locks/renew") && !renewsMany
          ? CompletableFuture.completedFuture(
              new Answer(404, new JsonObject(), Duration.ZERO, 0, 0))
          : transport.send(call, timeouts);
    }

    @Override
    public EventReader follow(ApiCall call, Consumer<ServerEvent> listener) {
      return transport.follow(call, listener);
    }

    @Override
    public void close() {
      transport.close();
    }
  }

  private void holdBeyondTheLease(boolean renewsMany) throws InterruptedException {
    Selaras.Service service =
        (tasks, clock) -> new Recorded(cluster.transport(tasks, clock), renewsMany);
    try (Selaras selaras = Selaras.over(service, Options.defaults().withLease(LEASE))) {
      List<HeldLock> locks =
          IntStream.range(0, LOCKS)
              .mapToObj(number -> selaras.tryLock("lock-" + number).orElseThrow())
              .toList();
      Thread.sleep(LEASE.plusMillis(1_400)); // longer than one renewal lasts
      assertThat(locks).allMatch(HeldLock::isHeld);
      assertThat(cluster.holders()).hasSize(LOCKS);
    }
  }

  @Test
  void manyLocks_shareFewCalls() throws InterruptedException {
    holdBeyondTheLease(true);
    assertThat(renewals).hasSizeLessThan(2 * LOCKS).contains("/locks/renew");
  }

  @Test
  void serviceOfAnEarlierRelease_renewsEachLockAlone() throws InterruptedException {
    holdBeyondTheLease(false);
    assertThat(renewals).contains("/locks/renew", "/lock/renew");
  }
}
