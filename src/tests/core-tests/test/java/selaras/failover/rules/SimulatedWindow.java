package selaras.failover.rules;

import java.util.ArrayList;
import java.util.List;

/**
 * The {@code appendfsync} setting of a simulated server; see {@link
 * selaras.store.redis.window.FsyncWindow}. Each tick is one pass of the server's event loop, and
 * the replies of a tick count from its end.
 */
final class SimulatedWindow {
  private final SimulatedServer server;

  /** The connections whose opening was given up by its node, and may still arrive. */
  private final List<Integer> lateOpenings = new ArrayList<>();

  private boolean isOpen;

  /** Whether a rewrite has left unsynced writes to a background thread. */
  private boolean hasUnsyncedFile;

  /** The number of the opener's connection; all earlier ones are closed. */
  private int opener;

  /** The number of the first connection of this run. */
  private int firstOpener;

  SimulatedWindow(SimulatedServer server) {
    this.server = server;
  }

  boolean allowsSync() {
    return !isOpen && !hasUnsyncedFile;
  }

  /** Returns the number of a new connection, which displaces all others. */
  int take() {
    close();
    return ++opener;
  }

  void dismissOpener() {
    opener++;
  }

  /** Returns whether the server has run the opening. */
  boolean open(int connection, Flaw flaw) {
    boolean isConnected =
        flaw == Flaw.EARLIER_OPENERS_STAY ? connection >= firstOpener : connection == opener;
    boolean isRun = isConnected && (server.isMaster || flaw == Flaw.REPLICAS_GET_WINDOWS);
    isOpen |= isRun;
    return isRun;
  }

  void openLate(int connection) {
    lateOpenings.add(connection);
  }

  void close() {
    isOpen = false;
  }

  void crash() {
    isOpen = false;
    hasUnsyncedFile = false;
    lateOpenings.clear();
    firstOpener = ++opener + 1;
  }

  /** A late opening comes where it does harm: last in its pass, while the server gets writes. */
  void endPass(FailoverSimulation world) {
    if (!lateOpenings.isEmpty() && (server.isMaster || server.link != null) && world.chance(0.05)) {
      open(lateOpenings.removeFirst(), world.flaw);
    }
    if (world.flaw == Flaw.REWRITES_IN_WINDOWS) {
      hasUnsyncedFile = hasUnsyncedFile ? world.chance(0.8) : isOpen && world.chance(0.05);
    }
    server.syncIfAllowed();
  }
}
