package selaras.client.memory;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Stream;
import selaras.client.memory.StoredMessage.State;

/**
 * Chooses the messages of one consume call, one after the other. The caller delivers each before it
 * asks for the next.
 *
 * <p>A message of a group of JMS joins the chain of its key only when a consumer comes to it. It is
 * delivered if it is the first there, or if the consumer holds the one before it.
 */
final class DeliveryOrder {
  private final MessageStates states;
  private final QueueTerms terms;
  private final DeliveryPace pace;
  private final ConsumeRequest request;
  private final long now;

  /** The messages of groups that the consumer holds, and those that wait directly behind them. */
  private final Set<StoredMessage> held = new HashSet<>();

  private final Queue<StoredMessage> followers =
      new PriorityQueue<>(Comparator.comparingLong(message -> message.sequence));

  private StoredMessage latest;
  private int ofLatestKey;

  DeliveryOrder(
      MessageStates states, QueueTerms terms, DeliveryPace pace, ConsumeRequest request, long now) {
    this.states = states;
    this.terms = terms;
    this.pace = pace;
    this.request = request;
    this.now = now;
    if (request.followsGroups()) {
      ConsumeRequest.Consumer consumer = request.consumer().orElseThrow();
      consumer.behind().stream()
          .flatMap(id -> states.withId(id).stream())
          .filter(it -> it.state == State.LEASED)
          .filter(it -> it.holder.filter(its -> its.name().equals(consumer.name())).isPresent())
          .forEach(this::hold);
    }
  }

  Optional<StoredMessage> next() {
    return terms.ordersOnlyGroups() ? nextAmongGroups() : nextAmongKeys();
  }

  private Optional<StoredMessage> nextAmongKeys() {
    Optional<StoredMessage> follower =
        latest != null && ofLatestKey < request.perKey()
            ? states.behind(latest).filter(this::mayFollow)
            : Optional.empty();
    ofLatestKey = follower.isPresent() ? ofLatestKey + 1 : 1;
    latest = follower.or(() -> firstReady(Long.MAX_VALUE)).orElse(null);
    return Optional.ofNullable(latest);
  }

  private Optional<StoredMessage> nextAmongGroups() {
    while (true) {
      StoredMessage follower = followers.peek();
      Optional<StoredMessage> ready =
          firstReady(follower == null ? Long.MAX_VALUE : follower.rankAtDefaultPriority());
      if (ready.isEmpty() ? follower == null : !ready.get().isOfGroup()) {
        return ready;
      }
      StoredMessage next = ready.orElseGet(followers::remove);
      if (ready.isPresent() ? joinGroup(next) : mayFollow(next)) {
        if (request.followsGroups()) {
          hold(next);
        }
        return Optional.of(next);
      }
    }
  }

  private void hold(StoredMessage message) {
    held.add(message);
    if (request.selector().isEmpty()) {
      states.behind(message).ifPresent(followers::add);
    }
  }

  /** Puts a ready message into the chain of its group. Returns whether it can be delivered. */
  private boolean joinGroup(StoredMessage message) {
    List<StoredMessage> chain = states.chainOf(message);
    if (message.isChained) {
      // a selector that gets the first of some returned messages has to see the others too
      if (request.selector().isPresent()
          && chain.stream().skip(1).allMatch(it -> it.wasDelivered && it.state != State.LEASED)) {
        states.unchainBehind(message);
      }
      return true;
    }
    boolean isFree = chain.isEmpty() || held.contains(chain.get(chain.size() - 1));
    states.appendToChain(message);
    return isFree;
  }

  private boolean mayFollow(StoredMessage message) {
    return message.state == State.WAITING
        && message.due <= now
        && message.expires > now
        && message.failures() < terms.deliveries()
        && pace.admits(message, states.in(State.LEASED), now);
  }

  private Optional<StoredMessage> firstReady(long maxRank) {
    Optional<StoredMessage> first = firstInTurn(maxRank);
    while (first.filter(this::losesItsPlace).isPresent()) {
      states.moveToBack(first.get());
      first = firstInTurn(maxRank);
    }
    return first;
  }

  private Optional<StoredMessage> firstInTurn(long maxRank) {
    Stream<StoredMessage> allowed =
        states.in(State.READY).stream()
            .filter(it -> it.matches(request.selector()))
            .filter(it -> pace.admits(it, states.in(State.LEASED), now));
    return (request.selector().isPresent() ? allowed.findFirst() : pace.firstInTurn(allowed))
        .filter(it -> it.rank() <= maxRank);
  }

  private boolean losesItsPlace(StoredMessage message) {
    return request.backAfter() > 0
        && message.deliveries >= request.backAfter()
        && message.place == message.ownPlace();
  }
}
