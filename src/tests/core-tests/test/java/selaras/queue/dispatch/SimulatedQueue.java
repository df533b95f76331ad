package selaras.queue.dispatch;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import selaras.queue.Consume;
import selaras.queue.Delivery;
import selaras.queue.Message;
import selaras.queue.MessageId;
import selaras.queue.Receipt;
import selaras.queue.policy.DoesNotFitException;
import selaras.queue.policy.PollWithdrawnException;

/** A queue as {@code consume.lua} and {@code withdraw.lua} keep it. Its leases never expire. */
final class SimulatedQueue {
  private static final Map<Integer, String> BODIES = new HashMap<>();

  final String name;
  private final Consumer<String> announce;
  private final NavigableMap<Integer, Message> ready = new TreeMap<>();
  private final Map<Integer, Leased> leased = new TreeMap<>();
  private final Set<String> closedPolls = new HashSet<>();
  private int sent;
  private long deliveries;

  private record Leased(Delivery delivery, String poll, int number) {}

  /**
   * @param announce gets the id of a new message, or an empty text
   */
  SimulatedQueue(String name, Consumer<String> announce) {
    this.name = name;
    this.announce = announce;
  }

  static int sequenceOf(Delivery delivery) {
    return Integer.parseInt(delivery.receipt().messageId().sequence());
  }

  void send(int bytes) {
    String id = idOf(++sent).toString();
    String body;
    synchronized (BODIES) {
      body = BODIES.computeIfAbsent(bytes, "1"::repeat);
    }
    ready.put(sent, new Message(id, body, Optional.empty(), Optional.empty(), Map.of()));
    announce.accept(id);
  }

  private static MessageId idOf(int sequence) {
    return new MessageId(0, "" + sequence, "a");
  }

  int sent() {
    return sent;
  }

  boolean isEmpty() {
    return ready.isEmpty() && leased.isEmpty();
  }

  List<Delivery> consume(Consume command) {
    String poll = command.caller().pollId().orElseThrow();
    if (closedPolls.contains(poll)) {
      throw new PollWithdrawnException();
    }
    List<Delivery> taken = new ArrayList<>();
    long bytesLeft = command.dispatch().reservedBytes();
    while (taken.size() < command.max() && !ready.isEmpty()) {
      int size = ready.firstEntry().getValue().content().length();
      if (size > bytesLeft && taken.isEmpty()) {
        throw new DoesNotFitException(size);
      } else if (size > bytesLeft) {
        break;
      }
      bytesLeft -= size;
      var next = ready.pollFirstEntry();
      var receipt = new Receipt(idOf(next.getKey()), 1, "t" + ++deliveries);
      taken.add(new Delivery(next.getValue(), receipt, 0, 0));
      leased.put(next.getKey(), new Leased(taken.getLast(), poll, command.dispatch().number()));
    }
    if (!taken.isEmpty()) {
      taken.add(taken.removeLast().endingCall(ready.isEmpty(), deliveries));
    }
    return taken;
  }

  /** Returns whether the receipt was the latest. */
  boolean acknowledge(Delivery delivery) {
    return isLatest(delivery) && leased.remove(sequenceOf(delivery)) != null;
  }

  private boolean isLatest(Delivery delivery) {
    Leased its = leased.get(sequenceOf(delivery));
    return its != null && its.delivery().equals(delivery);
  }

  void handBack(Delivery delivery) {
    if (acknowledge(delivery)) {
      ready.put(sequenceOf(delivery), delivery.message());
      announce.accept("");
    }
  }

  void withdraw(String poll, int from) {
    closedPolls.add(poll);
    List.copyOf(leased.values()).stream()
        .filter(it -> it.poll().equals(poll) && it.number() >= from)
        .forEach(it -> handBack(it.delivery()));
  }
}
