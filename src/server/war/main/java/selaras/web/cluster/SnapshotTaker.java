package selaras.web.cluster;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import selaras.access.Caller;
import selaras.async.Futures;
import selaras.consensus.Consensus;
import selaras.consensus.ConsensusMetrics;
import selaras.lock.LockCounters;
import selaras.lock.LockCounters.Count;
import selaras.lock.ReplicatedLocks;
import selaras.lock.table.LockSizes;
import selaras.lock.table.LockViews;
import selaras.store.StoreUnavailableException;
import selaras.survey.SharedSurveys;
import selaras.web.http.JsonAnswer;
import selaras.web.http.Meters;
import selaras.web.http.NameChecks;

/**
 * Takes snapshots of this node and of the cluster. The time for a snapshot is limited by {@code
 * console.patience_ms} and the timeout of Redis. The node asks the others for the console, since
 * their addresses inside a container network do not work in a browser.
 */
@ApplicationScoped
class SnapshotTaker {
  @Inject private StatusResource own;
  @Inject private HealthProbe probe;
  @Inject private SharedSurveys surveys;
  @Inject private StatusFeedLimits limits;
  @Inject private Meters requests;
  @Inject private Consensus consensus;
  @Inject private ReplicatedLocks locks;
  @Inject private LockCounters counters;

  /**
   * Returns the state of this node, and of the cluster as this node sees it. Totals count from the
   * start of the node. If Redis has failed, the queues are missing.
   */
  JsonAnswer take() {
    List<CompletableFuture<JsonAnswer>> asked = probe.ask();
    var survey = surveys.latest(limits.patience());
    JsonAnswer status = own.describe(new NameChecks(Caller.ANYBODY));
    List<JsonAnswer> nodes = asked.stream().map(CompletableFuture::join).toList();
    NodeHealth.addLag(nodes);
    return new JsonAnswer()
        // the time of a monotonic clock, for the time between two snapshots
        .with("at_ms", TimeUnit.NANOSECONDS.toMillis(System.nanoTime()))
        .with("status", status)
        .with("nodes", nodes)
        .with("requests", requests.totals())
        .with("log", log())
        .with("locks", locks())
        .with("queues", queues(survey, new NameChecks(Caller.ANYBODY)));
  }

  /** Returns the text of a snapshot with only the queues that a limited caller sees. */
  String restrict(String text, NameChecks rights) {
    JsonObject snapshot = JsonParser.parseString(text).getAsJsonObject();
    snapshot
        .getAsJsonObject("status")
        .add("queue", JsonParser.parseString(own.queue(rights).text()));
    snapshot.remove("queues");
    JsonAnswer totals = queues(surveys.latest(Duration.ZERO), rights);
    if (totals != null) {
      snapshot.add("queues", JsonParser.parseString(totals.text()));
    }
    return snapshot.toString();
  }

  private JsonAnswer queues(
      CompletableFuture<Optional<SharedSurveys.Aged>> survey, NameChecks rights) {
    try {
      return Futures.await(survey)
          .map(it ->
              new SurveyAnswers(it.survey(), rights, limits.queues())
                  .summary()
                  .with("age_ms", it.age().toMillis()))
          .orElseGet(() -> new JsonAnswer().with("pending", true));
    } catch (StoreUnavailableException e) {
      return null;
    }
  }

  private JsonAnswer log() {
    ConsensusMetrics work = consensus.metrics();
    return new JsonAnswer()
        .with("batches", work.batches())
        .with("commands", work.commands())
        .with("waiting", work.waiting())
        .with("leader_changes", work.leaderChanges())
        .with("elections", work.elections())
        .with("sync_median_ms", work.syncMedianNanos() / 1e6)
        .with("sync_p99_ms", work.syncP99Nanos() / 1e6);
  }

  /** Returns the sizes of the lock table, and the changes while this node was the leader. */
  private JsonAnswer locks() {
    LockSizes sizes = locks.look(LockViews::sizes);
    return new JsonAnswer()
        .with("held", sizes.locks())
        .with("waiting", sizes.waiters())
        .with("sessions", sizes.sessions())
        .with("resources", sizes.resources())
        .with("granted", counters.get(Count.GRANTED))
        .with("released", counters.get(Count.RELEASED))
        .with("expired", counters.get(Count.EXPIRED))
        .with("forced", counters.get(Count.FORCED))
        .with("refused", counters.get(Count.REFUSED))
        .with("deadlocks", counters.get(Count.DEADLOCK));
  }
}
