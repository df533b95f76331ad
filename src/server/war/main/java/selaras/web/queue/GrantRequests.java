package selaras.web.queue;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import selaras.access.rules.NameKind;
import selaras.access.rules.Right;
import selaras.credit.CreditShares;
import selaras.queue.Consume;
import selaras.queue.QueueLimits;
import selaras.queue.consumer.ConsumerLimits;
import selaras.queue.consumer.RecentConsumers.Identity;
import selaras.queue.dispatch.CreditGrant;
import selaras.queue.dispatch.CreditGrant.Certainty;
import selaras.queue.dispatch.PooledQueue;
import selaras.queue.policy.ConsumerName;
import selaras.queue.subscription.CreditSubscription;
import selaras.queue.subscription.OpenSubscriptions;
import selaras.store.UpgradeGate;
import selaras.store.UpgradeLevel;
import selaras.web.http.Body;
import selaras.web.http.Call;
import selaras.web.http.Problem;

/** Reads the grants of subscriptions. An invalid field is answered with a 400. Thread-safe. */
@Singleton
class GrantRequests {
  static final String GRANTS =
      "credit(pool number poll_id max standing wait_ms limits concurrency queues(queue priority weight"
          + " visibility_ms selector consumer takeover follow_groups behind))";

  private static final int MAX_ENTRIES = CreditSubscription.MAX_QUEUES;

  /** On a link, a grant that waits less is a caller's timeout, and not a worker's. */
  private static final Duration MIN_TRUSTING_WAIT = Duration.ofSeconds(2);

  @Inject private QueueRequests requests;
  @Inject private QueueLimits limits;
  @Inject private ConsumerLimits consumerLimits;
  @Inject private ConsumerNotes consumers;
  @Inject private OpenSubscriptions subscriptions;
  @Inject private UpgradeGate upgrade;

  /** Reads all grants of a body or a note, so that none is spent if another is invalid. */
  List<CreditGrant> all(Body body) {
    return body.optionalObjects("credit", MAX_ENTRIES).stream().map(this::grant).toList();
  }

  static void spend(CreditGrant grant, CreditSubscription subscription) {
    try {
      subscription.grant(grant);
    } catch (IllegalArgumentException e) {
      throw Problem.badMember("credit", e.getMessage());
    }
  }

  /**
   * Reads the grant on an acknowledgement, and returns the action that spends it. There is none if
   * its subscription is not on this node. One with queues is left to its note too, since they would
   * be tied to the permissions of a call that is no longer checked.
   */
  Optional<Runnable> carried(Body credit) {
    return subscriptions
        .find(credit.call().owner(), credit.name("subscription"))
        .filter(any -> !credit.has("queues"))
        .map(subscription -> {
          CreditGrant grant = grant(credit);
          return () -> subscription.grantIfKnown(grant);
        });
  }

  static int pool(Body entry) {
    return entry.number("pool", 1, Integer.MAX_VALUE);
  }

  static long number(Body entry) {
    return entry
        .optionalNumber("number", 0, Long.MAX_VALUE)
        .orElseThrow(() -> Problem.badMember(entry.pathOf("number"), "is required"));
  }

  /** The maximum and the wait are cut to this node's limits, which the client cannot know. */
  private CreditGrant grant(Body grant) {
    Call call = grant.call();
    long millis = grant.optionalNumber("wait_ms", 0, Long.MAX_VALUE).orElse(0);
    Duration wait = Duration.ofMillis(Math.min(millis, consumerLimits.waitMax().toMillis()));
    // over HTTP, each call repeats all grants with a short wait, and must not look at every queue
    boolean trusts = call.connection().notes().isEmpty() || wait.compareTo(MIN_TRUSTING_WAIT) >= 0;
    // a 0.10 node could not withdraw its later leases
    boolean isStanding =
        grant.flag("standing")
            && call.attachments().isPresent()
            && upgrade.wasOpen(UpgradeLevel.RELEASE_0_11);
    int most =
        Math.max(
            call.attachments().isPresent() ? consumerLimits.creditMax() : 0, limits.batchMax());
    int max = grant.count("max", 1, Integer.MAX_VALUE);
    return new CreditGrant(
        pool(grant),
        number(grant),
        grant.name("poll_id"),
        isStanding ? max : Math.min(max, most),
        isStanding,
        wait,
        (trusts ? Certainty.TRUSTING : Certainty.VERIFYING).unlessHurried(wait),
        grant.counts("limits", MAX_ENTRIES),
        grant.has("queues") ? Optional.of(queues(grant)) : Optional.empty());
  }

  private List<PooledQueue> queues(Body grant) {
    Map<PooledQueue, ConsumerName> named = new LinkedHashMap<>();
    List<PooledQueue> queues =
        grant.objects("queues", MAX_ENTRIES).stream().map(it -> queue(it, named)).toList();
    grant
        .optionalNumber("concurrency", 1, Long.MAX_VALUE)
        .ifPresent(it -> consumers.notePool(grant.call(), pool(grant), it, named));
    return queues;
  }

  /**
   * A queue with invalid terms is refused by itself, since the others belong to other workers.
   *
   * @param named receives the queue if it is valid and names its consumer
   */
  private PooledQueue queue(Body entry, Map<PooledQueue, ConsumerName> named) {
    String name = entry.optionalText("queue", any -> true).orElse("");
    int priority = (int) entry.optionalNumber("priority", 0, CreditShares.MAX_PRIORITY).orElse(0);
    int weight = entry.count("weight", 1, CreditShares.MAX_WEIGHT);
    try {
      String valid = entry.name("queue");
      Consume terms = requests.subscribed(entry).waiting();
      var queue =
          PooledQueue.checked(name, priority, weight, terms, check(entry.call(), valid, terms));
      terms.caller().consumer().ifPresent(it -> named.put(queue, it.name()));
      return queue;
    } catch (Problem invalid) {
      Consume unused = new Consume(1, Optional.empty(), false, Optional.empty());
      return PooledQueue.checked(
          name,
          priority,
          weight,
          unused,
          () -> {
            throw invalid;
          });
    }
  }

  private Runnable check(Call call, String queue, Consume terms) {
    Identity caller = consumers.caller(call, "poll", "");
    return () -> {
      call.rights().require(Right.CONSUME, NameKind.QUEUE, queue);
      consumers.note(call.unlessForeign(queue), caller, terms);
    };
  }
}
