package selaras.client.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.http.CallTimeouts;
import selaras.client.http.DelayedTasks;
import selaras.client.http.Dialogue;
import selaras.client.http.EventReader;
import selaras.client.http.ServerEvent;
import selaras.client.http.SharedCalls;
import selaras.client.http.Transport;
import selaras.client.memory.subscription.InMemorySubscription;
import selaras.client.messaging.MessageSource.Receipt;
import selaras.client.receive.SharedSubscription;

/** A node may hold an acknowledgement only if nobody is waiting for it. */
final class BackgroundAcknowledgementTest {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Receipt RECEIPT = new Receipt("receipt", HOUR.toNanos());

  private final List<Boolean> flags = new ArrayList<>();
  private final DelayedTasks timers = new DelayedTasks(Optional.of(never -> {}));
  private final SharedCalls<Receipt> calls =
      new MessageSource(
              new SharedSubscription(new Recording(), timers, () -> 0), "orders", HOUR, HOUR)
          .acknowledgements;

  private final class Recording implements Transport {
    @Override
    public CompletableFuture<Answer> send(ApiCall call, CallTimeouts timeouts) {
      flags.add(call.payload().members().has("background"));
      return new CompletableFuture<>();
    }

    @Override
    public Dialogue open(ApiCall call, Dialogue.Listener listener) {
      return new InMemorySubscription(this, listener);
    }

    @Override
    public EventReader follow(ApiCall call, Consumer<ServerEvent> listener) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void close() {}
  }

  @AfterEach
  void close() {
    timers.close();
  }

  @Test
  void call_isMarked_onlyIfAllItsReceiptsAre() {
    calls.sendSoon(RECEIPT.inBackground());
    calls.send(RECEIPT);
    calls.sendSoon(RECEIPT.inBackground());
    calls.sendWaiting();
    assertThat(flags).containsExactly(false, true);
  }

  @Test
  void fullBatch_isNotMarked() {
    for (int i = 0; i < MessageSource.MAX_BATCH; i++) {
      calls.sendSoon(RECEIPT.inBackground());
    }
    assertThat(flags).containsExactly(false);
  }
}
