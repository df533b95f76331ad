package selaras.acceptance.sick;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.acceptance.ledger.Deck;
import selaras.testing.Directories;
import selaras.testing.Processes;
import selaras.testing.Seeds;
import selaras.testing.cluster.Hardware;
import selaras.testing.cluster.InstalledMachine;
import selaras.testing.cluster.UnpackedRelease;

/**
 * Runs the ledger and a lock history through power cuts, damaged files, bad syncs and wrong clocks.
 * The properties {@code selaras.sick.*} are described in docs/internals/tests.md.
 */
@Tag("faults")
@Tag("own-nodes")
class SickMachineIT {
  private static final int FAULTS = Integer.getInteger("selaras.sick.faults", 0);
  private static final String FEW =
      "SLOW_SYNCS,REDIS_FILE_FAVOURED:FLIPPED_BIT,CLOCK_AHEAD,PAGE_FILE,HANGING_SYNCS,"
          + "RAFT_FILE_WHILE_PEER_LAGS:ZEROED_SECTOR,CLOCK_OF_NEW_LEADER,TORN_POWER_CUT_OF_ALL,"
          + "POWER_CUT_IN_WINDOW";
  private static final String KINDS =
      System.getProperty("selaras.sick.kinds", FAULTS == 0 ? FEW : "all");
  private static final String RELEASE = System.getProperty("selaras.sick.release", "");
  private static final boolean SYNCS =
      Boolean.parseBoolean(System.getProperty("selaras.sick.syncs", "true"));

  private record Step(Sickness sickness, Optional<Harm> harm) {}

  @BeforeAll
  static void assumePrerequisites() {
    LoopDisk.assumeAvailable();
    InstalledMachine.assumeRedisIsInstalled();
  }

  @Test
  void cluster_withASickMachine_keepsEverythingAndHealsItself() {
    Seeds.fresh(1).forEach(SickMachineIT::survive);
  }

  private static void survive(long seed) throws Exception {
    List<Step> kinds = Stream.of(KINDS.split(",")).flatMap(SickMachineIT::parse).toList();
    List<Step> steps =
        FAULTS == 0
            ? kinds
            : Deck.deal(kinds, it -> it.sickness().weight(), FAULTS, new Random(seed));
    Path home = Directories.fresh("sick");
    System.out.println("The seed is " + seed + ", and the logs are in " + home);
    UnpackedRelease release =
        RELEASE.isEmpty()
            ? UnpackedRelease.ofThisBuild().onSharedServer()
            : UnpackedRelease.at(Path.of(RELEASE)).prepared();
    try (var site = new Site(release, home.resolve("cluster"));
        var ordeal = new Ordeal(site, seed)) {
      site.start();
      ordeal.start();
      if (!SYNCS) {
        site.hosts().forEach(host -> host.hardware().disableSyncs());
      }
      for (Step step : steps) {
        ordeal.survive(step.sickness(), step.harm());
      }
      ordeal.finish();
    }
  }

  private static Stream<Step> parse(String kind) {
    String[] parts = kind.split(":", 2);
    Optional<Harm> harm = Stream.of(parts).skip(1).findAny().map(Harm::valueOf);
    Stream<Sickness> named =
        switch (parts[0]) {
          case "all" -> Stream.of(Sickness.values());
          case "damage" -> Sickness.damages().stream();
          default -> Stream.of(Sickness.valueOf(parts[0]));
        };
    return named.map(it -> new Step(it, harm));
  }

  /** Without this, the other test could pass on a kernel whose power cuts lose nothing. */
  @Test
  void powerCut_keepsOnlyWhatWasSynced() throws Exception {
    Path home = Directories.fresh("sick");
    var hardware = new Hardware(home);
    try (var disk = new LoopDisk(home)) {
      Path file = disk.root().resolve("log");
      ProcessBuilder sync =
          hardware.attach(new ProcessBuilder("sync", "" + file, "" + disk.root()));
      Files.writeString(file, "synced");
      assertThat(Processes.output(sync, Health.PATIENCE)).isEmpty();
      hardware.disableSyncs();
      Files.writeString(file, " and lost", StandardOpenOption.APPEND);
      assertThat(Processes.output(sync, Health.PATIENCE)).isEmpty();

      disk.cutPower();
      disk.remount();

      assertThat(file).hasContent("synced");
    }
  }
}
