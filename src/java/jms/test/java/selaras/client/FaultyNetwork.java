package selaras.client;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.http.CallTimeouts;
import selaras.client.http.DelayedTasks;
import selaras.client.http.Dialogue;
import selaras.client.http.EventReader;
import selaras.client.http.NoAnswerException;
import selaras.client.http.Route;
import selaras.client.http.ServerEvent;
import selaras.client.http.Transport;
import selaras.client.memory.subscription.InMemorySubscription;

/** The way to a cluster in memory, on which a test can lose calls. Thread-safe. */
public final class FaultyNetwork {
  /** What happens to a call. */
  public enum Fault {
    /** It fails at once, as if no node were running. */
    UNREACHABLE,
    /** It does not arrive, and fails when its time is over. */
    SILENCE,
    /** It is carried out, but its response is lost. */
    LOST_RESPONSE,
    /** It is carried out, but its response arrives only with the repair. */
    LATE_RESPONSE,
    /** The cluster refuses it. */
    REFUSAL
  }

  private record Rule(String path, Fault fault, CompletableFuture<Void> repaired) {}

  private final List<ApiCall> affected = new CopyOnWriteArrayList<>();
  private volatile Rule rule;

  /** Returns a client whose calls take this way. */
  public Selaras connect(InMemoryCluster cluster, Options options) {
    return Selaras.over((tasks, clock) -> new Way(cluster.transport(tasks, clock), tasks), options);
  }

  /** Applies a fault to all calls whose path begins with this text, until {@link #repair}. */
  public void fail(String path, Fault fault) {
    rule = new Rule(path, fault, new CompletableFuture<>());
  }

  public void repair() {
    Rule ended = rule;
    rule = null;
    if (ended != null) {
      ended.repaired().complete(null);
    }
  }

  /** Returns the calls that have met a fault. */
  public List<ApiCall> affected() {
    return List.copyOf(affected);
  }

  private final class Way implements Transport {
    private final Transport cluster;
    private final DelayedTasks tasks;

    Way(Transport cluster, DelayedTasks tasks) {
      this.cluster = cluster;
      this.tasks = tasks;
    }

    @Override
    public CompletableFuture<Answer> send(ApiCall call, CallTimeouts timeouts) {
      Rule now = rule;
      if (now == null || !call.target().toString().startsWith(now.path())) {
        return cluster.send(call, timeouts);
      }
      affected.add(call);
      return switch (now.fault()) {
        case UNREACHABLE -> CompletableFuture.failedFuture(new NoAnswerException("" + call, false));
        case SILENCE -> failedLater(call, timeouts);
        case LOST_RESPONSE -> withoutResponse(call, timeouts);
        case LATE_RESPONSE ->
            cluster.send(call, timeouts).thenCombine(now.repaired(), (answer, done) -> answer);
        case REFUSAL ->
            cluster.send(ApiCall.get(Route.CONSUME.of("any").with("max", -1)), timeouts);
      };
    }

    private CompletableFuture<Answer> failedLater(ApiCall call, CallTimeouts timeouts) {
      CompletableFuture<Answer> answer = new CompletableFuture<>();
      tasks.after(timeouts.total(), () -> lose(call, answer));
      return answer;
    }

    private CompletableFuture<Answer> withoutResponse(ApiCall call, CallTimeouts timeouts) {
      CompletableFuture<Answer> answer = new CompletableFuture<>();
      cluster.send(call, timeouts).thenRun(() -> lose(call, answer));
      return answer;
    }

    private static void lose(ApiCall call, CompletableFuture<Answer> answer) {
      answer.completeExceptionally(new NoAnswerException("" + call, true));
    }

    @Override
    public Dialogue open(ApiCall call, Dialogue.Listener listener) {
      return new InMemorySubscription(this, listener);
    }

    @Override
    public EventReader follow(ApiCall call, Consumer<ServerEvent> listener) {
      return cluster.follow(call, listener);
    }

    @Override
    public void close() {
      cluster.close();
    }
  }
}
