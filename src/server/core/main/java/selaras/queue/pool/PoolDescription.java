package selaras.queue.pool;

import java.util.List;

/**
 * A worker pool as its client has described it.
 *
 * @param number its number in the client's subscription
 * @param name the name of the client's process
 * @param principal empty if the client has no token
 * @param queues not empty
 */
public record PoolDescription(
    int number,
    String name,
    String principal,
    String address,
    long concurrency,
    List<Member> queues) {
  /**
   * @param mark the mark of the pool's consumer, with which the tokens of its leases begin
   */
  public record Member(String queue, String mark, int priority, int weight) {}

  /** Returns a text that stays the same for as long as the pool keeps its first queue. */
  public String id() {
    return queues.getFirst().mark() + number;
  }
}
