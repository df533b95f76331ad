package selaras.cli.transfer;

import java.time.Duration;
import java.util.List;
import selaras.cli.connection.ClusterCalls;
import selaras.cli.terminal.CommandFailure;
import selaras.cli.terminal.ExitStatus;
import selaras.cli.terminal.JsonFields;

/** Refuses a move during an upgrade from 0.4, whose nodes cannot keep the order after a kill. */
final class UpgradeCheck {
  /** A node that has just started learns the releases of the others within this time. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(3);

  private static final Duration PAUSE = Duration.ofMillis(200);

  private UpgradeCheck() {}

  static void require(ClusterCalls cluster) {
    long start = System.nanoTime();
    while (List.of("", "0.4")
        .contains(JsonFields.text(cluster.get("/cluster/members"), "release"))) {
      if (System.nanoTime() - start > MAX_WAIT.toNanos()) {
        throw new CommandFailure(
            ExitStatus.UNAVAILABLE,
            "messages can be moved as soon as all members of the cluster run release 0.5 or later");
      }
      ClusterCalls.pause(PAUSE);
    }
  }
}
