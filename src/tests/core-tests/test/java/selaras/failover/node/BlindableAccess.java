package selaras.failover.node;

import java.io.IOException;
import java.io.OutputStream;
import selaras.failover.Position;
import selaras.failover.rules.ServerState;
import selaras.failover.rules.Sighting;
import selaras.failover.rules.Step;

/** One node's access to the servers, whose probes a test can make fail. Thread-safe. */
final class BlindableAccess implements ServerAccess {
  private final ServerAccess real;
  private volatile boolean isBlind;
  private volatile boolean canConnect = true;
  private volatile boolean canSteer = true;
  private volatile String hidden = "";

  BlindableAccess(ServerAccess real) {
    this.real = real;
  }

  void setBlind(boolean isBlind) {
    this.isBlind = isBlind;
  }

  /** Connections that are open keep working. */
  void setCanConnect(boolean canConnect) {
    this.canConnect = canConnect;
  }

  /** Without steps on the servers, no election can end. */
  void setCanSteer(boolean canSteer) {
    this.canSteer = canSteer;
  }

  private void requireConnection() {
    if (!canConnect) {
      throw new UnreachableException("TLS fails", Sighting.Absence.BRIEF, null);
    }
  }

  /** Makes the probes of one server fail, as if it had ended. */
  void hide(String server) {
    hidden = server;
  }

  @Override
  public Probe probe(String server) {
    requireConnection();
    Probe probe = real.probe(server);
    return new Probe() {
      @Override
      public Reading read() {
        requireSight();
        return probe.read();
      }

      @Override
      public void ping() {
        requireSight();
        probe.ping();
      }

      @Override
      public boolean isUnchanged() {
        requireSight();
        return probe.isUnchanged();
      }

      private void requireSight() {
        if (isBlind) {
          throw new UnreachableException("it does not answer", Sighting.Absence.BRIEF, null);
        }
        if (server.equals(hidden)) {
          throw new UnreachableException("it refuses connections", Sighting.Absence.LOST, null);
        }
      }

      @Override
      public void close() {
        probe.close();
      }
    };
  }

  @Override
  public Hold hold(String server) {
    requireConnection();
    Hold hold = real.hold(server);
    return new Hold() {
      @Override
      public ServerState take(Step.OnServer step) {
        if (!canSteer) {
          throw new UnreachableException("it does not answer", Sighting.Absence.BRIEF, null);
        }
        return hold.take(step);
      }

      @Override
      public void close() {
        hold.close();
      }
    };
  }

  @Override
  public void export(String server, Position position, OutputStream out) throws IOException {
    real.export(server, position, out);
  }
}
