package selaras.client.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.client.InMemoryCluster;
import selaras.client.Selaras;
import selaras.client.http.Answer;

/** A consumer goes on after an exception at any of its steps. */
@Timeout(60)
final class ConsumeLoopTest {
  private static final Duration WAIT = Duration.ofSeconds(30);

  private final Selaras client = new InMemoryCluster().connect();
  private final BlockingQueue<String> handled = new LinkedBlockingQueue<>();

  @AfterEach
  void close() {
    client.close();
  }

  /** Has no room during a poll, like a consumer of Jakarta Messaging, and throws once. */
  private final class Failing implements Recipient {
    private final String step;
    private final AtomicBoolean hasThrown = new AtomicBoolean();
    private volatile boolean isPolling;

    Failing(String step) {
      this.step = step;
    }

    private void reach(String reached) {
      if (reached.equals(step) && !hasThrown.getAndSet(true)) {
        throw new NoClassDefFoundError("as a test");
      }
    }

    @Override
    public int room(int unsettled) {
      reach("room");
      int room = isPolling ? 0 : 1;
      isPolling = true;
      return room;
    }

    @Override
    public Optional<Duration> timeLeft() {
      reach("timeLeft");
      return Optional.empty();
    }

    @Override
    public void start(Handover handover) {
      reach("start");
      handled.add(handover.message().json());
      handover.message().acknowledge();
    }

    @Override
    public void polled(Answer answer, Throwable failure) {
      isPolling = false;
      reach("polled");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"room", "timeLeft", "start", "polled"})
  void recipientThrows_loopGoesOn(String step) throws InterruptedException {
    client.sendAll("orders", List.of(1, 2));
    LoopSettings settings =
        new LoopSettings("test", System.getLogger("selaras.client"), 1, WAIT, WAIT);
    ConsumeLoop loop =
        new ConsumeLoop(client.messaging().source("orders"), settings, new Failing(step));
    loop.wake();
    assertThat(List.of(handled.take(), handled.take())).containsExactlyInAnyOrder("1", "2");
    loop.stop();
  }

  @Test
  void exceptionOfAHandlerCannotBeDescribed_workerGoesOn() throws InterruptedException {
    client.sendAll("orders", List.of("1", "2"));
    client.listen(
        "orders",
        1,
        String.class,
        message -> {
          if (message.equals("1")) {
            throw new IllegalStateException() {
              @Override
              public String getMessage() {
                throw new UnsupportedOperationException("as a test");
              }
            };
          }
          handled.add(message);
        });
    assertThat(handled.take()).isEqualTo("2");
  }
}
