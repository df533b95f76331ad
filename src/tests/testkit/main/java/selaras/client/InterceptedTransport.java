package selaras.client;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.http.CallTimeouts;
import selaras.client.http.Dialogue;
import selaras.client.http.EventReader;
import selaras.client.http.ServerEvent;
import selaras.client.http.Transport;
import selaras.client.memory.subscription.InMemorySubscription;

/** Lets a test delay, lose, refuse or record each call of a client. */
public record InterceptedTransport(Transport real, Hook hook) implements Transport {
  /** Responds to a call, with or without passing it on. */
  public interface Hook {
    CompletableFuture<Answer> send(ApiCall call, Supplier<CompletableFuture<Answer>> passOn);
  }

  public static Selaras connect(InMemoryCluster cluster, Options options, Hook hook) {
    return Selaras.over(
        (tasks, clock) -> new InterceptedTransport(cluster.transport(tasks, clock), hook), options);
  }

  @Override
  public CompletableFuture<Answer> send(ApiCall call, CallTimeouts timeouts) {
    return hook.send(call, () -> real.send(call, timeouts));
  }

  @Override
  public Dialogue open(ApiCall call, Dialogue.Listener listener) {
    return new InMemorySubscription(this, listener);
  }

  @Override
  public EventReader follow(ApiCall call, Consumer<ServerEvent> listener) {
    return real.follow(call, listener);
  }

  @Override
  public void close() {
    real.close();
  }
}
