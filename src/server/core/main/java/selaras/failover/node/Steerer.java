package selaras.failover.node;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import selaras.async.Futures;
import selaras.failover.rules.ServerState;
import selaras.failover.rules.Situation;
import selaras.failover.rules.Steering;
import selaras.failover.rules.Step;

/** Takes the steps that {@link Steering} names, for as long as this node leads. Not thread-safe. */
final class Steerer implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(Steerer.class.getName());

  private final MasterLog log;
  private final ServerAccess access;
  private final Lookout lookout;
  private final SavedData savedData;
  private final Steering steering;
  private final Map<String, ServerAccess.Hold> holds = new HashMap<>();

  /** The latest failure of a step on each server, so that a repeated one is logged once. */
  private final Map<String, String> failures = new HashMap<>();

  Steerer(
      MasterLog log, ServerAccess access, Lookout lookout, SavedData savedData, Duration silence) {
    this.log = log;
    this.access = access;
    this.lookout = lookout;
    this.savedData = savedData;
    this.steering = new Steering(silence);
  }

  /** Takes the next step, and returns whether another one may follow at once. */
  boolean step(Situation now) {
    switch (steering.next(now)) {
      case Step.Wait wait -> {
        return false;
      }
      case Step.ReadLog read -> {
        Futures.await(log.consensus().barrier());
        steering.logWasRead();
      }
      case Step.Write write -> Futures.await(log.write(write.next()));
      case Step.Save save -> steering.done(save, savedData.save(save), lookout.now());
      case Step.OnServer step -> {
        Optional<ServerState> outcome = send(step);
        steering.done(step, outcome, lookout.now());
        if (outcome.isEmpty()) {
          return false;
        }
        lookout.probeSoon();
      }
    }
    return true;
  }

  private Optional<ServerState> send(Step.OnServer step) {
    String server = step.server();
    try {
      if (step instanceof Step.Hold) {
        release(server);
        holds.put(server, access.hold(server));
      }
      if (step instanceof Step.Restart) {
        LOG.log(Level.WARNING, "Redis at {0} is ended, to load its disk at its next start", server);
      }
      if (step instanceof Step.EmptyDisk) {
        LOG.log(Level.WARNING, "Redis at {0} is emptied, to make room for a full copy", server);
      }
      ServerState state = holds.get(server).take(step);
      if (!(step instanceof Step.Hold)) {
        failures.remove(server);
      }
      return Optional.of(state);
    } catch (RuntimeException e) {
      release(server);
      String earlier = failures.put(server, String.valueOf(e.getMessage()));
      if (!String.valueOf(e.getMessage()).equals(earlier)) {
        LOG.log(Level.INFO, "Redis at {0} was not steered: {1}", server, e.getMessage());
      }
      if (earlier != null && step instanceof Step.Hold) {
        lookout.reconnect(server);
      }
      return Optional.empty();
    }
  }

  private void release(String server) {
    Optional.ofNullable(holds.remove(server)).ifPresent(ServerAccess.Hold::close);
  }

  @Override
  public void close() {
    holds.values().forEach(ServerAccess.Hold::close);
  }
}
