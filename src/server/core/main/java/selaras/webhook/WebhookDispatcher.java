package selaras.webhook;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import selaras.async.Background;
import selaras.async.Lull;
import selaras.async.Task;
import selaras.lifecycle.NodeState;
import selaras.queue.consumer.LongPolls;
import selaras.queue.dispatch.ByteWindow;
import selaras.store.Polling;
import selaras.store.StoreUnavailableException;

/**
 * Runs a sender for each queue that has a webhook and is owned by this node. At an interval it
 * checks which queues these are, and whether their webhooks have changed. While the owner of a
 * queue changes, two nodes may send its messages; the leases prevent them from sending the same
 * message.
 */
public final class WebhookDispatcher implements AutoCloseable {
  private static final int THREADS = 8;

  /**
   * How long a node that stops waits until the messages of abandoned calls are back in their
   * queues.
   */
  private static final Duration RETURN_TIMEOUT = Duration.ofSeconds(1);

  private final Webhooks webhooks;
  private final AllowedHosts hosts;
  private final Predicate<String> isOwnedHere;
  private final WebhookSender.Shared shared;
  private final ExecutorService threads =
      Executors.newFixedThreadPool(
          THREADS, Thread.ofPlatform().daemon().name("webhooks-", 1).factory());
  private final Background background = Background.parallel();
  private final Map<String, WebhookSender> senders = new HashMap<>();
  private final WebhookCalls calls;
  private boolean stopped;

  /**
   * @param isOwnedHere whether this node sends the messages of the queue with the given name
   * @param state counts webhook calls like the calls of clients, so that a node that stops waits
   *     for both
   */
  public WebhookDispatcher(
      Webhooks webhooks,
      AllowedHosts hosts,
      Predicate<String> isOwnedHere,
      LongPolls longPolls,
      WebhookClient client,
      NodeState state,
      WebhookLimits limits) {
    this.webhooks = webhooks;
    this.hosts = hosts;
    this.isOwnedHere = isOwnedHere;
    this.calls = new WebhookCalls(state, longPolls);
    this.shared =
        new WebhookSender.Shared(
            longPolls, new ByteWindow(), client, calls, limits, threads, background);
    state.endWaitsBy(this::stop);
  }

  public void start(Duration interval, Lull lull) {
    lull.follow(background, Task.WEBHOOKS, interval, this::checkWebhooks);
  }

  /** Returns the number of calls of this node since it started, by their result. */
  public Map<String, Long> counts() {
    return calls.counts();
  }

  private void checkWebhooks() {
    updateSenders(
        Polling.get(webhooks::all).stream()
            .filter(webhook -> isOwnedHere.test(webhook.queue()) && hosts.allows(webhook.url()))
            .toList());
  }

  /** Stops the senders whose webhook was changed or removed, and starts missing senders. */
  private synchronized void updateSenders(List<Webhook> mine) {
    if (stopped) {
      return;
    }
    senders
        .values()
        .removeIf(sender -> {
          boolean over = !mine.contains(sender.webhook());
          if (over) {
            sender.close();
          }
          return over;
        });
    for (Webhook webhook : mine) {
      senders.computeIfAbsent(webhook.queue(), queue -> begin(webhook));
    }
  }

  private WebhookSender begin(Webhook webhook) {
    WebhookSender sender = new WebhookSender(webhook, shared, () -> isCurrent(webhook));
    sender.start();
    return sender;
  }

  /**
   * Checked after messages are leased, so that none goes to a former URL or is signed with a former
   * secret. As a poll, it costs no disk write.
   */
  private boolean isCurrent(Webhook webhook) {
    try {
      return Polling.get(() -> webhooks.get(webhook.queue())).equals(Optional.of(webhook));
    } catch (StoreUnavailableException e) {
      return false;
    }
  }

  /** Stops all senders, so that no more calls begin. */
  private synchronized void stop() {
    stopped = true;
    senders.values().forEach(WebhookSender::close);
    senders.clear();
  }

  /** Stops all senders, and abandons the calls in flight. Other nodes will repeat these calls. */
  @Override
  public void close() {
    stop();
    background.close();
    if (!threads.isShutdown()) {
      CompletableFuture.supplyAsync(calls::abandonAll, threads)
          .thenCompose(Function.identity())
          .completeOnTimeout(null, RETURN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
          .join();
      threads.shutdown();
    }
  }
}
