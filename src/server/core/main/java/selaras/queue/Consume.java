package selaras.queue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import selaras.access.Owner;
import selaras.queue.consumer.Settlements;
import selaras.queue.policy.ConsumerName;
import selaras.selector.Selector;

/**
 * A command that consumes the next messages of a queue.
 *
 * @param max the maximum number of messages, from 1 to {@link QueueLimits#batchMax}
 * @param visibility the visibility timeout, that is how long the messages stay leased, up to {@link
 *     QueueLimits#visibilityMax}; empty for the setting of the queue
 * @param autoAck whether messages are removed at once (at-most-once delivery) instead of leased
 * @param requestId the same id within {@link QueueLimits#rememberFor} returns the same deliveries
 * @param waits whether the caller repeats the call later if there is no message; an empty response
 *     is then not remembered for the request id
 * @param order how the call departs from the usual order of deliveries
 * @param selector chooses the messages; the others stay in their places. It goes only with the
 *     usual order
 */
public record Consume(
    int max,
    Optional<Duration> visibility,
    boolean autoAck,
    Optional<String> requestId,
    boolean waits,
    Order order,
    Optional<Selector> selector,
    Caller caller,
    Dispatch dispatch) {
  /**
   * What the receipts say about the caller.
   *
   * @param watcher the node that is notified when the deliveries are settled or extended, see
   *     {@link Settlements}; empty for no notification
   * @param pollId a random id, by which the consumer can {@linkplain Withdrawal withdraw} the call
   * @param mark shows operators who holds a message, if the consumer has no name; may be empty
   */
  public record Caller(
      Owner owner, String watcher, Optional<String> pollId, Optional<Named> consumer, String mark) {
    public static Caller of(Owner owner, Optional<String> pollId, Optional<Named> consumer) {
      return new Caller(owner, "", pollId, consumer, "");
    }

    public static Caller of(Owner owner) {
      return of(owner, Optional.empty(), Optional.empty());
    }
  }

  /**
   * A consumer that has a name.
   *
   * @param followsGroups whether it handles messages one after the other, and so may hold several
   *     of one group
   * @param behind the last message that it holds of each group
   */
  public record Named(ConsumerName name, boolean followsGroups, List<MessageId> behind) {}

  /**
   * How a consumer departs from the usual order of deliveries.
   *
   * @param perKey the maximum number of messages with one key that a call leases from a queue
   *     ordered by key
   * @param backAfter the number of deliveries after which a returned message goes behind the other
   *     ready messages; zero if it keeps its place
   */
  public record Order(int perKey, int backAfter) {
    public static final Order USUAL = new Order(1, 0);
  }

  /**
   * What the node's dispatcher adds to a consumer's terms.
   *
   * @param reservedBytes the heap that is set aside for the messages, which they do not exceed; 0
   *     if the caller bounds its memory in another way
   * @param number counts the calls under one poll id, from 0 and below {@link #MAX_CALLS}
   * @param isAdmitted whether the consumer's program has kept asking since the queue let it in
   */
  public record Dispatch(long reservedBytes, int number, boolean isAdmitted) {
    public static final Dispatch NONE = new Dispatch(0, 0, false);
    public static final int MAX_CALLS = 1 << 20;
  }

  /**
   * A command that returns the messages of a poll whose response has not reached the consumer.
   * Their deliveries do not count, and a call of the poll that arrives later leases nothing. It may
   * be repeated.
   *
   * @param from the {@linkplain Dispatch#number number} of the poll's first call that is withdrawn
   * @param except the messages that have arrived from another attempt of the poll; they stay leased
   * @param owner the owner of the poll
   * @param consumer the name that the poll was made with
   */
  public record Withdrawal(
      String pollId,
      int from,
      List<MessageId> except,
      Owner owner,
      Optional<ConsumerName> consumer) {
    public Withdrawal(
        String pollId, List<MessageId> except, Owner owner, Optional<ConsumerName> consumer) {
      this(pollId, 0, except, owner, consumer);
    }
  }

  /** Creates a command for a single call, of a consumer that says nothing about itself. */
  public Consume(
      int max, Optional<Duration> visibility, boolean autoAck, Optional<String> requestId) {
    this(
        max,
        visibility,
        autoAck,
        requestId,
        false,
        Order.USUAL,
        Optional.empty(),
        Caller.of(Owner.NOBODY),
        Dispatch.NONE);
  }

  public Consume by(Caller other) {
    return new Consume(
        max, visibility, autoAck, requestId, waits, order, selector, other, dispatch);
  }

  public Consume withCallerMark(String mark) {
    return by(new Caller(caller.owner, caller.watcher, caller.pollId, caller.consumer, mark));
  }

  public Consume watchedBy(String node) {
    return by(new Caller(caller.owner, node, caller.pollId, caller.consumer, caller.mark));
  }

  public Consume inPoll(String id) {
    return by(
        new Caller(caller.owner, caller.watcher, Optional.of(id), caller.consumer, caller.mark));
  }

  public Consume selecting(Optional<Selector> wanted) {
    return new Consume(max, visibility, autoAck, requestId, waits, order, wanted, caller, dispatch);
  }

  public Consume waiting() {
    return new Consume(
        max, visibility, autoAck, requestId, true, order, selector, caller, dispatch);
  }

  public Consume atMost(int messages) {
    return new Consume(
        messages, visibility, autoAck, requestId, waits, order, selector, caller, dispatch);
  }

  public Consume dispatched(Dispatch how) {
    return new Consume(max, visibility, autoAck, requestId, waits, order, selector, caller, how);
  }

  /**
   * Limits the messages of a key to those of the call, since calls for one message may be combined.
   */
  public Consume inOrder(int perKey, int backAfter) {
    Order wanted = new Order(Math.min(perKey, max), backAfter);
    return new Consume(
        max, visibility, autoAck, requestId, waits, wanted, selector, caller, dispatch);
  }

  /** Returns whether there may be messages for this consumer that no other one could have. */
  public boolean holdsGroups() {
    return caller.consumer.filter(it -> !it.behind().isEmpty()).isPresent();
  }
}
