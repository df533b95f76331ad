package selaras.client.temporary;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import selaras.client.local.ApplicationLoader;
import selaras.client.local.Listeners;

/**
 * A temporary queue or topic. It lasts until it is closed, its client is closed, or its lease ends,
 * which the client renews automatically. Safe for use by many threads.
 */
public final class Temporary implements AutoCloseable {
  private final String name;
  private final TemporaryLeases leases;
  private final CompletableFuture<Void> loss = new CompletableFuture<>();

  Temporary(String name, TemporaryLeases leases) {
    this.name = name;
    this.leases = leases;
  }

  /** Returns the name that the cluster has chosen. It is used like that of any queue or topic. */
  public String name() {
    return name;
  }

  /** Returns whether a renewal has shown that it no longer exists, although it was not closed. */
  public boolean isLost() {
    return loss.isDone();
  }

  /**
   * Registers a listener for the loss. If it is already lost, the listener is called at once.
   *
   * @param listener must not block, since it runs on the thread that detects the loss
   */
  public void onLost(Runnable listener) {
    Objects.requireNonNull(listener, "listener");
    Consumer<Temporary> bound = ApplicationLoader.ofCaller().listener(lost -> listener.run());
    loss.thenRun(() -> Listeners.tell(bound, this));
  }

  void lose() {
    loss.complete(null);
  }

  /**
   * Deletes it with its messages and subscriptions. Blocks for three seconds at most: if no node
   * has responded by then, it ends with its lease at the latest. Further calls have no effect.
   */
  @Override
  public void close() {
    leases.close(List.of(this));
  }

  /** Closes several like {@link #close}, with one call for those of one client. */
  public static void closeAll(Collection<Temporary> all) {
    all.stream().collect(Collectors.groupingBy(it -> it.leases)).forEach(TemporaryLeases::close);
  }

  /** Closes several, and blocks for the given time at most for those of each client. */
  public static void closeAll(Collection<Temporary> all, Duration atMost) {
    all.stream()
        .collect(Collectors.groupingBy(it -> it.leases))
        .forEach((leases, some) -> leases.close(some, atMost));
  }

  @Override
  public String toString() {
    return name;
  }
}
