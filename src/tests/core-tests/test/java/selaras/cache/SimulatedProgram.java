package selaras.cache;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonPrimitive;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import selaras.client.cache.HeapCopies;
import selaras.client.cache.StoredValue;

/**
 * A program of the {@link Simulation}: the real copies of the client, whose calls are simulated.
 * Requests and responses arrive in any order or never, polls are repeated, and the program stops,
 * continues, closes its watch and changes its node. Its clock is a little slow.
 */
final class SimulatedProgram {
  private static final int CAPACITY = 2;
  private static final Duration WAIT = SimulatedNode.SILENCE.dividedBy(3);

  private final String name;
  private final SplittableRandom random;
  private final List<SimulatedNode> nodes;
  private final Timeline timeline;
  private final Flaw flaw;
  private final LongSupplier nanos;
  private final HeapCopies copies;
  private final List<Runnable> requests = new ArrayList<>();
  private final List<Runnable> responses = new ArrayList<>();

  /** The number of the newest state of each key that a caller in this program has seen. */
  private final Map<String, Integer> seen = new HashMap<>();

  private int node;
  private int serial;
  private boolean stalled;

  /** The id of the watch at the node, and the id under which the copies know it. */
  private String watchId;

  private String ownId;
  private long position;

  /** The poll in flight. The response to any other one is ignored. */
  private Object poll;

  SimulatedProgram(
      String name,
      SplittableRandom random,
      List<SimulatedNode> nodes,
      Timeline timeline,
      Flaw flaw,
      LongSupplier nanos) {
    this.name = name;
    this.random = random;
    this.nodes = nodes;
    this.timeline = timeline;
    this.flaw = flaw;
    this.nanos = nanos;
    this.copies = new HeapCopies(CAPACITY, this::ownNanos);
  }

  private long ownNanos() {
    return nanos.getAsLong() - nanos.getAsLong() / Proof.DRIFT;
  }

  void step(String key) {
    int dice = random.nextInt(400);
    if (dice < (stalled ? 3 : 1)) {
      stalled = !stalled;
    } else if (dice < 140) {
      runOne(requests);
    } else if (stalled) {
      return;
    } else if (dice < 280) {
      runOne(responses);
    } else if (dice < 310) {
      read(key);
    } else if (dice < 313) {
      write(key);
    } else if (dice < 314) {
      node = random.nextInt(nodes.size());
    } else if (dice < 315 && random.nextBoolean()) {
      close();
    } else if (poll == null || dice < 319) {
      poll();
    }
  }

  private void runOne(List<Runnable> messages) {
    if (!messages.isEmpty()) {
      Runnable message = messages.remove(random.nextInt(messages.size()));
      if (random.nextInt(30) > 0) {
        message.run();
      }
    }
  }

  /** Sends a request to the program's node, or at times to another one. */
  private void send(Consumer<SimulatedNode> request) {
    int to = random.nextInt(40) == 0 ? random.nextInt(nodes.size()) : node;
    requests.add(() -> {
      if (!nodes.get(to).stalled) {
        request.accept(nodes.get(to));
      }
    });
  }

  private void poll() {
    Object mine = poll = new Object();
    if (watchId == null) {
      String id = name + "-" + ++serial;
      send(at -> {
        boolean isOpen = at.cache.watches().open(id, name, CAPACITY) == Watches.Opening.OPENED;
        respond(mine, () -> use(isOpen ? id : null));
      });
      return;
    }
    String id = watchId;
    long after = position;
    long sent = ownNanos();
    send(at ->
        at.cache
            .watches()
            .poll(id, after, WAIT, requests::add)
            .ifPresentOrElse(
                news -> news.thenAccept(its -> respond(mine, () -> follow(its, sent))),
                () -> respond(mine, () -> use(null))));
  }

  private void respond(Object asked, Runnable response) {
    responses.add(() -> {
      if (poll == asked) {
        poll = null;
        response.run();
      }
    });
  }

  private void use(String id) {
    watchId = id;
    position = 0;
    if (flaw != Flaw.COPIES_OUTLIVE_WATCH || ownId == null) {
      ownId = id;
      copies.useWatch(id);
    }
  }

  private void follow(WatchNews news, long sent) {
    long from = flaw == Flaw.LEASE_FROM_RESPONSE ? ownNanos() : sent;
    copies.follow(ownId, news.keys(), news.all(), from + news.leaseMillis() * 1_000_000);
    position = news.position();
  }

  private void close() {
    String id = watchId;
    use(null);
    poll = null;
    send(at -> at.cache.watches().close(id));
  }

  private void read(String key) {
    if (copies.get(key) != null) {
      return;
    }
    List<String> keys = List.of(key);
    HeapCopies.Read read = copies.begin(keys);
    Optional<String> id = Optional.ofNullable(watchId);
    int floor = seen.getOrDefault(key, 0);
    send(at -> {
      int oldest = timeline.present(key);
      read(at.cache, id.map(its -> watched(its, read)), keys)
          .thenAccept(all -> responses.add(() -> end(read, key, all.get(key), oldest, floor)));
    });
  }

  /** Every third watch is that of a client which releases no keys. */
  private WatchedRead watched(String id, HeapCopies.Read read) {
    if (id.hashCode() % 3 == 0) {
      return new WatchedRead(id, WatchedRead.UNNUMBERED, List.of());
    }
    long number = flaw == Flaw.RELEASES_IN_ORDER_OF_ARRIVAL ? ++serial : read.number();
    return new WatchedRead(id, number, read.released());
  }

  private CompletableFuture<Map<String, ReadOutcome>> read(
      CoherentCache cache, Optional<WatchedRead> watch, List<String> keys) {
    if (flaw == Flaw.READS_FROM_COPIES_OF_NODES) {
      return nodes.get(random.nextInt(nodes.size())).cache.getAll(keys, Long.MAX_VALUE);
    }
    return watch.isPresent()
        ? cache.getAllWatched(watch.get(), keys, Long.MAX_VALUE)
        : cache.getAllStrictly(keys, Long.MAX_VALUE);
  }

  /**
   * @param oldest the state of the key when the request reached the node
   */
  private void end(HeapCopies.Read read, String key, ReadOutcome outcome, int oldest, int floor) {
    HeapCopies.Read ended =
        flaw == Flaw.READS_IN_FLIGHT_UNKNOWN ? copies.begin(List.of(key)) : read;
    if (outcome instanceof ReadOutcome.Found found) {
      var json = new JsonPrimitive(found.value());
      long keep =
          flaw == Flaw.READS_IN_FLIGHT_UNKNOWN && !mayKeepLate(read, found)
              ? 0
              : found.keepMillis();
      copies.end(ended, Map.of(key, new StoredValue(json, found.version(), keep)));
      checkAndRecordSeen(key, timeline.of(key, found.version()), floor);
    } else {
      long version = ((ReadOutcome.Absent) outcome).version();
      copies.end(ended, Map.of(key, new StoredValue(null, version, 0)));
      seen.merge(key, oldest, Math::max);
    }
  }

  /** Keeps a flaw from being caught for another reason: a time to live or a change of watch. */
  private boolean mayKeepLate(HeapCopies.Read read, ReadOutcome.Found found) {
    return found.keepMillis() > 1_000 && read.watchId().equals(Optional.ofNullable(ownId));
  }

  private void write(String key) {
    Put put = Put.of(key, name + "-" + ++serial);
    send(at -> at.cache.put(put).thenAccept(it -> responses.add(() -> written(key, it))));
  }

  private void written(String key, WriteOutcome outcome) {
    if (flaw != Flaw.COPY_OUTLIVES_OWN_WRITE) {
      copies.drop(key);
    }
    seen.merge(key, timeline.of(key, ((WriteOutcome.Written) outcome).version()), Math::max);
  }

  /** Checks the copy that a read would return now, and returns whether there is one. */
  boolean checkHit(String key, String when) {
    StoredValue copy = stalled ? null : copies.get(key);
    if (copy != null) {
      int state = timeline.checkHit(key, copy.version(), nanos.getAsLong(), when + ", " + name);
      checkAndRecordSeen(key, state, seen.getOrDefault(key, 0));
      assertThat(copies.size()).isLessThanOrEqualTo(CAPACITY);
    }
    return copy != null;
  }

  private void checkAndRecordSeen(String key, int state, int floor) {
    assertThat(state)
        .as("stale: %s: state of %s goes backwards", name, key)
        .isGreaterThanOrEqualTo(floor);
    seen.merge(key, state, Math::max);
  }
}
