package selaras.client.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import selaras.client.memory.StoredMessage.State;

/**
 * Lets the model follow Redis in the choice of the key whose turn it is, and checks what is
 * promised of that choice: no key has two turns while another one waits for its own.
 */
final class FairTurns implements DeliveryPace.Turns {
  /** For each key that could deliver all the time, the keys that have had a turn since its last. */
  private final Map<Optional<String>, Set<Optional<String>>> overtakers = new HashMap<>();

  private List<Long> delivered = List.of();

  /** Takes the sequences of the messages that Redis has just delivered, in their order. */
  void follow(List<Long> sequences) {
    delivered = sequences;
  }

  @Override
  public StoredMessage next(List<StoredMessage> allowed) {
    Map<Optional<String>, StoredMessage> firsts = new HashMap<>();
    urgent(allowed).forEach(it -> firsts.putIfAbsent(it.key, it));
    StoredMessage next =
        delivered.stream()
            .flatMap(sequence -> firsts.values().stream().filter(it -> it.sequence == sequence))
            .findFirst()
            .orElse(allowed.getFirst());
    overtakers.keySet().retainAll(firsts.keySet());
    overtakers.remove(next.key);
    overtakers.forEach((waiting, keys) ->
        assertThat(keys.add(next.key))
            .as("%s has no second turn before %s", next.key, waiting)
            .isTrue());
    return next;
  }

  private static Stream<StoredMessage> urgent(List<StoredMessage> allowed) {
    return allowed.stream()
        .filter(it -> it.content.priority() == allowed.getFirst().content.priority());
  }

  /** To be called after each step. */
  void noteWaitingKeys(InMemoryQueue queue, long now) {
    MessageStates states = queue.states();
    List<StoredMessage> allowed =
        states.in(State.READY).stream()
            .filter(it -> queue.pace().admits(it, states.in(State.LEASED), now))
            .toList();
    Set<Optional<String>> keys = urgent(allowed).map(it -> it.key).collect(Collectors.toSet());
    overtakers.keySet().retainAll(keys);
    keys.forEach(key -> overtakers.putIfAbsent(key, new HashSet<>()));
  }

  /** To be called when a key may have left the turns for a moment, and so gone to their back. */
  void forget() {
    overtakers.clear();
  }
}
