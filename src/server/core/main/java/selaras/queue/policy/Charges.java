package selaras.queue.policy;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import selaras.access.Owner;
import selaras.memory.Holdings;

/**
 * What each principal is charged for in each queue and topic. A backlog is charged to those who
 * sent it. The creator of a queue pays for the rest: copies from topics, moved messages, job
 * records, and everything in a temporary queue. Immutable.
 */
public final class Charges {
  public static final Charges NONE = new Charges(Map.of(), Map.of());

  private final Map<String, Map<Owner, Holdings>> byQueue = new HashMap<>();
  private final Map<Owner, Holdings> byPrincipal = new HashMap<>();
  private final Map<Owner, Integer> queueCounts = new HashMap<>();
  private final Map<String, String> creators;

  /**
   * @param bySender by queue and then by sender, where the empty name stands for the creator
   * @param creators by queue
   */
  public Charges(Map<String, Map<String, Holdings>> bySender, Map<String, String> creators) {
    this.creators = Map.copyOf(creators);
    bySender.forEach(this::add);
  }

  private void add(String queue, Map<String, Holdings> bySender) {
    Map<Owner, Holdings> here = new HashMap<>();
    bySender.forEach((sender, held) ->
        here.merge(sender.isEmpty() ? creatorOf(queue) : new Owner(sender), held, Holdings::plus));
    here.forEach((principal, held) -> byPrincipal.merge(principal, held, Holdings::plus));
    here.keySet().forEach(principal -> queueCounts.merge(principal, 1, Integer::sum));
    byQueue.put(queue, here);
  }

  private Owner creatorOf(String queue) {
    return new Owner(creators.getOrDefault(queue, ""));
  }

  public Map<Owner, Holdings> byPrincipal() {
    return Collections.unmodifiableMap(byPrincipal);
  }

  public Holdings of(Owner principal) {
    return byPrincipal.getOrDefault(principal, Holdings.NONE);
  }

  /**
   * Returns whose share decides about a message without a sender. That is the creator of the queue,
   * unless its backlog is elsewhere.
   */
  public Owner payerOf(String queue) {
    Owner creator = creatorOf(queue);
    return hasBacklogIn(queue, creator) ? creator : Owner.NOBODY;
  }

  /** Returns the principal with the most messages of those whose backlog is in this queue. */
  public Optional<Owner> mainSenderOf(String queue) {
    return byQueue.getOrDefault(queue, Map.of()).keySet().stream()
        .filter(it -> !it.equals(Owner.NOBODY) && hasBacklogIn(queue, it))
        .max(Comparator.comparingLong(it -> of(it).messages()));
  }

  /**
   * Compares with half of the average, so that spreading a backlog over many queues is no escape.
   */
  private boolean hasBacklogIn(String queue, Owner principal) {
    Holdings here = byQueue.getOrDefault(queue, Map.of()).getOrDefault(principal, Holdings.NONE);
    Holdings all = of(principal);
    long factor = 2L * queueCounts.getOrDefault(principal, 0);
    return here.messages() * factor > all.messages()
        || here.memoryBytes() * factor > all.memoryBytes()
        || here.pagedBytes() * factor > all.pagedBytes();
  }
}
