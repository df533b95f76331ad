package selaras.web.queue;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import selaras.access.rules.NameKind;
import selaras.access.rules.Right;
import selaras.queue.pool.LivePool;
import selaras.queue.pool.PoolDescription;
import selaras.queue.pool.PoolDescription.Member;
import selaras.web.http.JsonAnswer;
import selaras.web.http.NameChecks;

/**
 * Describes worker pools, with only the queues that the caller may look at.
 *
 * @param wanted a queue that the pools must have, and which each of them lists first
 */
record PoolAnswers(NameChecks rights, Optional<String> wanted) {
  private static final int MAX_QUEUES_NAMED = 5;

  List<JsonAnswer> of(List<LivePool> pools) {
    var byName = Comparator.comparing(PoolDescription::name).thenComparing(PoolDescription::id);
    return pools.stream()
        .sorted(Comparator.comparing(LivePool::description, byName))
        .flatMap(it -> describe(it).stream())
        .toList();
  }

  private Optional<JsonAnswer> describe(LivePool pool) {
    PoolDescription its = pool.description();
    List<Member> queues = visibleQueues(pool);
    if (queues.stream().noneMatch(this::isWanted)) {
      return Optional.empty();
    }
    return Optional.of(
        new JsonAnswer()
            .with("name", its.name())
            .with("principal", its.principal().isEmpty() ? null : its.principal())
            .with("address", its.address())
            .with("concurrency", its.concurrency())
            .with("in_flight", queues.stream().mapToLong(pool::inFlightOf).sum())
            .with("subscribed_ago_ms", pool.subscribedAgo().toMillis())
            .with("queue_count", queues.size())
            .with(
                "queues",
                queues.stream().limit(MAX_QUEUES_NAMED).map(it -> queue(pool, it)).toList()));
  }

  private boolean isWanted(Member member) {
    return wanted.map(member.queue()::equals).orElse(true);
  }

  private List<Member> visibleQueues(LivePool pool) {
    return pool.description().queues().stream()
        .filter(it -> rights.may(Right.LOOK, NameKind.QUEUE, it.queue()))
        .sorted(
            Comparator.comparing(this::isWanted)
                .thenComparingLong(pool::inFlightOf)
                .thenComparingInt(Member::priority)
                .thenComparingInt(Member::weight)
                .reversed())
        .toList();
  }

  private static JsonAnswer queue(LivePool pool, Member member) {
    return new JsonAnswer()
        .with("queue", member.queue())
        .with("priority", member.priority())
        .with("weight", member.weight())
        .with("in_flight", pool.inFlightOf(member));
  }
}
