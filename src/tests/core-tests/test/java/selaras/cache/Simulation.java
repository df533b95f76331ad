package selaras.cache;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import selaras.cache.Wire.Channel;
import selaras.store.Fence;

/**
 * A simulation of several nodes and one origin, which runs one step at a time. The seed decides
 * everything that happens: calls are carried out and answered in any order, or their responses are
 * lost; messages are late, lost, repeated or out of order; nodes stop and continue; connections are
 * lost; time passes; entries expire. With programs, nodes also die and start again at once.
 */
final class Simulation implements SimulatedNode.World {
  private static final int NODES = 3;
  private static final int PROGRAMS = 3;
  private static final List<String> KEYS = List.of("a", "b", "c|d");
  private static final Partitions PARTITIONS = new Partitions(2);

  /** A timeout: the future is completed at this time, unless it is completed before. */
  private record Limit(CompletableFuture<Void> pending, long atNanos) {}

  private final SplittableRandom random;
  private final List<SimulatedNode> nodes = new ArrayList<>();
  private final List<SimulatedCall<?>> calls = new ArrayList<>();
  private final List<SimulatedCall<?>> orphans = new ArrayList<>();

  /** The next steps of the heartbeats and questions that nodes have sent to the origin. */
  private final List<Runnable> underWay = new ArrayList<>();

  private final SimulatedQuestions questions;
  private final List<Limit> limits = new ArrayList<>();
  private final ModelOrigin origin = new ModelOrigin(PARTITIONS, this::millis, this::publish);
  private final Timeline timeline =
      new Timeline(KEYS, SimulatedNode.SILENCE, key -> origin.version(key));
  private final SimulatedReaders readers = new SimulatedReaders(timeline);
  private final List<SimulatedProgram> programs = new ArrayList<>();
  private final boolean reliable;
  private final Flaw flaw;
  private long programHits;
  private long nanos = 1;
  private int values;
  private long token = 1;

  /**
   * @param reliable whether connected nodes get every message once, and those of a channel in order
   */
  Simulation(long seed, boolean reliable, Flaw flaw) {
    this.random = new SplittableRandom(seed);
    this.reliable = reliable;
    this.flaw = flaw;
    for (int i = 1; i <= NODES; i++) {
      nodes.add(newNode("node-" + i));
    }
    this.questions = new SimulatedQuestions(random, nodes, underWay, this::nanos);
  }

  private SimulatedNode newNode(String name) {
    return new SimulatedNode(name, PARTITIONS, origin, new Wire(random, reliable), flaw, this);
  }

  /** Runs with programs that keep copies, and returns the number of their hits. */
  long runWithPrograms(int steps) {
    for (int i = 1; i <= PROGRAMS; i++) {
      programs.add(
          new SimulatedProgram("program-" + i, random, nodes, timeline, flaw, this::nanos));
    }
    run(steps);
    return programHits;
  }

  void run(int steps) {
    nodes.forEach(this::connect);
    for (int step = 0; step < steps; step++) {
      step();
      stepPrograms();
      runLimits();
      timeline.recordStates(nanos);
      checkHits("step " + step);
    }
    settle();
    checkAgreement();
  }

  @Override
  public long nanos() {
    return nanos;
  }

  private long millis() {
    return nanos / 1_000_000;
  }

  @Override
  public void call(SimulatedCall<?> call) {
    calls.add(call);
  }

  @Override
  public CompletableFuture<Collection<String>> ask(
      SimulatedNode writer, int partition, long sequence) {
    return questions.ask(writer, partition, sequence);
  }

  @Override
  public void limit(CompletableFuture<Void> pending, long nanos) {
    limits.add(new Limit(pending, this.nanos + nanos));
  }

  private void runLimits() {
    limits.stream()
        .filter(limit -> limit.atNanos <= nanos)
        .forEach(limit -> limit.pending.complete(null));
    limits.removeIf(limit -> limit.pending.isDone());
  }

  private void step() {
    SimulatedNode node = nodes.get(random.nextInt(NODES));
    String key = KEYS.get(random.nextInt(KEYS.size()));
    int dice = random.nextInt(200);
    if (dice == 0) {
      node.stalled = !node.stalled;
    } else if (dice < 6) {
      nanos += random.nextInt(8_000_000);
    } else if (dice < 50) {
      runOne(underWay);
    } else if (dice < 80) {
      executeOne();
    } else if (dice < 84) {
      runOne(node.departures);
    } else if (!node.stalled) {
      step(node, key, dice);
    }
  }

  private void stepPrograms() {
    if (programs.isEmpty()) {
      return;
    }
    if (random.nextInt(500) == 0) {
      restart(random.nextInt(NODES));
    }
    // the programs would otherwise make calls faster than the origin carries them out
    executeOne();
    SimulatedNode node = nodes.get(random.nextInt(NODES));
    if (!node.stalled) {
      answerOne(node);
      node.wire.deliverOne();
    }
    timeline.recordStates(nanos);
    programs.get(random.nextInt(PROGRAMS)).step(KEYS.get(random.nextInt(KEYS.size())));
  }

  /** Replaces a node by a new process with the same name, which knows nothing. */
  private void restart(int index) {
    SimulatedNode dead = nodes.get(index);
    dead.connected = false;
    while (calls.stream().anyMatch(call -> call.node == dead)) {
      lose(dead);
    }
    orphans.removeIf(call -> call.node == dead);
    SimulatedNode fresh = newNode(dead.name);
    if (flaw != Flaw.EARLIER_LEASES_FORGOTTEN) {
      fresh.cache.watches().awaitEarlierLeases(Duration.ZERO);
    }
    nodes.set(index, fresh);
    connect(fresh);
  }

  private void step(SimulatedNode node, String key, int dice) {
    if (dice < 105) {
      read(node, key);
    } else if (dice < 113) {
      write(node, key);
    } else if (dice < 115) {
      delete(node, key);
    } else if (dice < 117) {
      lose(node);
    } else if (dice < 118) {
      disconnect(node);
    } else if (dice < 122) {
      connect(node);
    } else if (dice < 130) {
      beat(node);
    } else if (dice < 155) {
      answerOne(node);
    } else {
      node.wire.deliverOne();
      node.wire.deliverOne();
    }
  }

  private void read(SimulatedNode node, String key) {
    switch (random.nextInt(16)) {
      case 0 -> readers.readPresent(node, key, nanos, node.cache.getStrictly(key));
      case 1 -> readers.readPresent(node, key, nanos, node.cache.get(key, held()));
      default -> readers.read(node, key, nanos);
    }
  }

  private void write(SimulatedNode node, String key) {
    OptionalLong ttl =
        random.nextInt(3) == 0 ? OptionalLong.of(1 + random.nextInt(20)) : OptionalLong.empty();
    OptionalLong ifVersion =
        random.nextInt(5) == 0
            ? OptionalLong.of(origin.version(key) + random.nextInt(2))
            : OptionalLong.empty();
    String value = "v" + ++values;
    if (random.nextInt(3) == 0) {
      ifVersion = node.recordFill(key, value);
    }
    Put put = new Put(key, value, ttl, ifVersion, Optional.empty(), fence());
    if (random.nextBoolean()) {
      node.cache.put(put);
    } else {
      writeStrictly(node.cache.putStrictly(put));
    }
  }

  private void delete(SimulatedNode node, String key) {
    Delete delete = new Delete(key, Optional.empty(), fence());
    writeStrictly(node.cache.deleteStrictly(delete));
    SimulatedNode other = nodes.get(random.nextInt(NODES));
    if (other != node && !other.stalled) {
      // one of the two deletions finds no value
      other.cache.delete(delete);
    }
  }

  /**
   * Records, when the strict write is answered, that no reader may get an older state from then on.
   * The last call must be that of this write.
   */
  private void writeStrictly(CompletableFuture<?> answer) {
    SimulatedCall<?> call = calls.getLast();
    answer.thenRun(() -> {
      if (call.sequence() > 0) {
        timeline.recordStrictWrite(call.key, call.state);
      }
    });
  }

  /**
   * Returns a fence in some cases. There may be a newer token by the time the call is carried out.
   */
  private Optional<Fence> fence() {
    return random.nextInt(3) > 0 ? Optional.empty() : Optional.of(held());
  }

  private Fence held() {
    token += random.nextInt(2);
    return new Fence("lock", token);
  }

  private void executeOne() {
    List<SimulatedCall<?>> waiting =
        new ArrayList<>(calls.stream().filter(call -> !call.isExecuted).toList());
    waiting.addAll(orphans);
    if (!waiting.isEmpty()) {
      SimulatedCall<?> call = waiting.get(random.nextInt(waiting.size()));
      timeline.recordStates(nanos);
      call.execute();
      timeline.recordStates(nanos);
      call.state = timeline.present(call.key);
      orphans.remove(call);
    }
  }

  private void answerOne(SimulatedNode node) {
    List<SimulatedCall<?>> done =
        calls.stream().filter(call -> call.node == node && call.isExecuted).toList();
    if (!done.isEmpty()) {
      SimulatedCall<?> call = done.get(random.nextInt(done.size()));
      calls.remove(call);
      call.answer();
      readers.answered(call);
      if (call.sequence() > 0) {
        // a writer has seen this state too, even if its deletion found no value
        node.checkAndRecordSeen(call.key, call.state, call.floor);
      }
    }
  }

  /**
   * Loses the response to a call of the node. If the call was not carried out yet, that can still
   * happen at any later time.
   */
  private void lose(SimulatedNode node) {
    List<SimulatedCall<?>> own = calls.stream().filter(call -> call.node == node).toList();
    if (own.isEmpty()) {
      return;
    }
    SimulatedCall<?> call = own.get(random.nextInt(own.size()));
    calls.remove(call);
    call.lose();
    readers.answered(call);
    if (!call.isExecuted) {
      orphans.add(call);
    }
  }

  /**
   * Begins a heartbeat with the steps of a real node: clock, registration, change numbers, message.
   */
  private void beat(SimulatedNode node) {
    if (!node.connected) {
      return;
    }
    int connectionNumber = node.connectionNumber;
    long began = nanos;
    underWay.add(() -> {
      questions.serves(node, nanos + 2 * SimulatedNode.SILENCE.toNanos());
      underWay.add(() -> sendBeat(node, connectionNumber, began, origin.sequences()));
    });
  }

  private void sendBeat(SimulatedNode node, int connectionNumber, long began, long[] sequences) {
    underWay.add(() -> {
      if (node.connected && node.connectionNumber == connectionNumber) {
        node.wire.send(Channel.BEATS, () -> node.copies.confirmed(began, sequences));
      }
    });
  }

  private void connect(SimulatedNode node) {
    node.connected = true;
  }

  private void disconnect(SimulatedNode node) {
    if (node.connected) {
      node.connected = false;
      node.connectionNumber++;
      node.wire.clear();
      node.copies.disconnected();
    }
  }

  private void publish(ModelOrigin.Message message) {
    String key = message.key();
    String sender = message.sender();
    for (SimulatedNode node : nodes) {
      if (node.connected) {
        switch (message.kind()) {
          case CHANGED ->
              node.wire.send(
                  Channel.CHANGES,
                  () ->
                      node.copies.changed(
                          new Change(key, sender, message.before(), message.sequence())));
          case WRITTEN ->
              node.wire.send(Channel.INVALIDATIONS, () -> node.copies.written(key, sender));
          case READ -> node.wire.send(Channel.LOADS, () -> node.copies.read(key, sender));
        }
      }
    }
  }

  private void runOne(List<Runnable> actions) {
    if (!actions.isEmpty()) {
      actions.remove(random.nextInt(actions.size())).run();
    }
  }

  /** Checks the copy that a read of any key would return now in any node or program that runs. */
  private void checkHits(String when) {
    for (SimulatedProgram program : programs) {
      programHits += KEYS.stream().filter(key -> program.checkHit(key, when)).count();
    }
    for (SimulatedNode node : nodes) {
      for (String key : KEYS) {
        Copy copy = node.stalled ? null : node.copies.get(key);
        if (copy != null) {
          int state =
              timeline.checkHit(
                  key, copy.isAbsence() ? 0 : copy.version(), nanos, when + ", " + node.name);
          if (!copy.isAbsence()) {
            node.checkAndRecordSeen(key, state, node.seen(key));
          }
        }
      }
    }
  }

  /** Completes everything in flight, in random order, and then one heartbeat of every node. */
  private void settle() {
    for (SimulatedNode node : nodes) {
      node.stalled = false;
      connect(node);
    }
    while (isAnythingLeft()) {
      executeOne();
      runOne(underWay);
      for (SimulatedNode node : nodes) {
        answerOne(node);
        runOne(node.departures);
        node.wire.deliverOne();
      }
      timeline.recordStates(nanos);
      checkHits("settling");
    }
    nanos += 2 * SimulatedNode.SILENCE.toNanos();
    runLimits();
    for (SimulatedNode node : nodes) {
      node.copies.confirmed(nanos, origin.sequences());
    }
  }

  private boolean isAnythingLeft() {
    return !calls.isEmpty()
        || !orphans.isEmpty()
        || !underWay.isEmpty()
        || nodes.stream().anyMatch(node -> !node.wire.isEmpty() || !node.departures.isEmpty());
  }

  /**
   * Checks that no reader or strict writer waits, that every copy equals the value at the origin,
   * and that each key has at most one copy in state M or E.
   */
  private void checkAgreement() {
    assertThat(readers.isEmpty()).as("at rest: every reader is answered").isTrue();
    assertThat(nodes).as("at rest").allMatch(node -> node.cache.strictWaiting() == 0);
    for (String key : KEYS) {
      int exclusive = 0;
      for (SimulatedNode node : nodes) {
        Copy copy = node.copies.get(key);
        if (copy != null) {
          assertThat(copy.isAbsence() ? 0 : copy.version())
              .as("stale: at rest: version of %s on %s", key, node.name)
              .isEqualTo(origin.version(key));
          assertThat(copy.value()).as("at rest: %s", key).isEqualTo(origin.value(key));
          exclusive += copy.state() != Mesi.S ? 1 : 0;
        }
      }
      assertThat(exclusive).as("at rest: M or E copies of %s", key).isLessThanOrEqualTo(1);
    }
  }
}
