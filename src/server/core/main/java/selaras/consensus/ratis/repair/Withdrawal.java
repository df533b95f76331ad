package selaras.consensus.ratis.repair;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import selaras.consensus.ratis.storage.RaftDirectory;
import selaras.damage.Damage;

/**
 * Takes this node out of the cluster, and asks for a restart once the disk works. While it does
 * not, the process stays, so that it can say why and is not started over and over. Thread-safe.
 */
public final class Withdrawal implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(Withdrawal.class.getName());
  private static final Duration PROBE_PAUSE = Duration.ofSeconds(1);

  /** The number of probes in a row that a disk must pass after a failure. */
  private static final int PROBES = 3;

  private final CompletableFuture<Void> restartDue = new CompletableFuture<>();

  private final AtomicReference<String> reason = new AtomicReference<>();
  private final CountDownLatch closed = new CountDownLatch(1);
  private final RaftDirectory directory;
  private final int neededBytes;
  private final Runnable stopServer;

  /**
   * @param neededBytes the free space without which a restart would fail
   */
  public Withdrawal(RaftDirectory directory, int neededBytes, Runnable stopServer) {
    this.directory = directory;
    this.neededBytes = neededBytes;
    this.stopServer = stopServer;
  }

  public void whenRestartIsDue(Runnable listener) {
    restartDue.thenRun(listener);
  }

  public Optional<String> reason() {
    return Optional.ofNullable(reason.get());
  }

  public void afterFailure(Throwable cause) {
    begin(
        "this node cannot write to raft.dir ("
            + cause.getMessage()
            + "), and restarts when the disk works again",
        this::awaitDisk);
  }

  void afterDamage(Damage damage) {
    begin("this node restarts to be repaired: " + damage.cause(), () -> setAside(damage));
  }

  void afterLostAddition() {
    begin("this node restarts, because a change of leader has interrupted its addition", () -> {});
  }

  private void begin(String why, Runnable preparation) {
    if (closed.getCount() > 0 && reason.compareAndSet(null, why)) {
      LOG.log(Level.ERROR, why);
      Thread.ofPlatform()
          .daemon()
          .name("raft-withdrawal")
          .start(() -> {
            stopServer.run();
            preparation.run();
            if (closed.getCount() > 0) {
              restartDue.complete(null);
            }
          });
    }
  }

  private void setAside(Damage damage) {
    try {
      directory.setAside(damage);
    } catch (IOException e) {
      LOG.log(Level.ERROR, "cannot set the Raft files aside; the next start checks them again", e);
      awaitDisk();
    }
  }

  private void awaitDisk() {
    int passed = 0;
    try {
      while (passed < PROBES && !closed.await(PROBE_PAUSE.toMillis(), TimeUnit.MILLISECONDS)) {
        passed = directory.accepts(passed == PROBES - 1 ? neededBytes : 1) ? passed + 1 : 0;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    closed.countDown();
  }
}
