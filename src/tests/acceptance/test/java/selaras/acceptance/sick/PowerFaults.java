package selaras.acceptance.sick;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import selaras.testing.Pause;
import selaras.testing.cluster.Hardware;

/** Cuts the power of machines under load. */
final class PowerFaults {
  /**
   * Syncs hang for this long before the cut, which exposes a response that does not wait for them.
   */
  private static final Duration LAST_SYNC = Duration.ofMillis(400);

  /** What the disk has of the sectors that were written but not synced. */
  private enum Tear {
    FIRST_PART,
    ZEROS,
    SOME_SECTORS
  }

  private PowerFaults() {}

  static Injury cut(Episode episode, List<Host> victims, boolean tears) throws IOException {
    episode.depositAt(episode.anyHost());
    // the master goes last, since it sends its replicas nothing while its sync hangs
    for (Host host : victims) {
      if (host != episode.roles().master()) {
        host.hardware().setSyncs(Hardware.Syncs.HANGING);
      }
    }
    Pause.of(LAST_SYNC);
    victims.forEach(host -> host.hardware().setSyncs(Hardware.Syncs.HANGING));
    Pause.of(LAST_SYNC);
    return switchOffAndOn(episode, victims, tears);
  }

  /**
   * The master, or every machine, loses power while a replica has a write that the master lacks.
   */
  static Injury cutInWindow(Episode episode) throws IOException {
    episode.depositAt(episode.anyHost());
    Health health = episode.health();
    var master = new AtomicReference<Host>();
    health.await(
        "the master hangs in a window",
        () -> {
          master.set(health.rolesSeenBy(episode.anyHost()).master());
          return health.overlapsSyncs(master.get()) && hangsInWindow(episode, master.get());
        });
    Pause.of(LAST_SYNC);
    Random random = episode.random();
    List<Host> victims = random.nextBoolean() ? episode.site().hosts() : List.of(master.get());
    switchOffAndOn(episode, victims, random.nextBoolean());
    return Injury.of(master.get());
  }

  /** Lets the syncs work again if the first one to hang was not that of a window. */
  private static boolean hangsInWindow(Episode episode, Host master) {
    try {
      int before = master.redisCommands().length();
      master.hardware().setSyncs(Hardware.Syncs.HANGING);
      Pause.of(LAST_SYNC.dividedBy(4));
      String written = master.redisCommands();
      String end = written.substring(Math.max(0, written.length() - 4_000));
      if (written.length() > before && episode.anyExcept(master).redisCommands().contains(end)) {
        return true;
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    master.hardware().restoreSyncs();
    return false;
  }

  private static Injury switchOffAndOn(Episode episode, List<Host> victims, boolean tears)
      throws IOException {
    Host.freeze(victims);
    for (Host host : victims) {
      Chart.note(episode.name(host) + " lost writes to " + cutOne(episode, host, tears));
    }
    for (Host host : victims) {
      host.switchOn();
    }
    return Injury.of(episode.any(victims));
  }

  private static List<String> cutOne(Episode episode, Host host, boolean tears) throws IOException {
    List<StoredFile> files = host.logs();
    host.cutPower();
    List<String> losses = new ArrayList<>();
    for (StoredFile written : files) {
      Optional<StoredFile> stored = StoredFile.read(written.path());
      if (stored.map(written::differsFrom).orElse(true)) {
        String loss = written.kind();
        if (tears && stored.isPresent() && wasWrittenInPlace(stored.get(), written)) {
          Tear tear = episode.any(List.of(Tear.values()));
          Files.write(written.path(), torn(stored.get().bytes(), written, tear, episode.random()));
          loss += " " + tear;
        }
        losses.add(loss);
      }
    }
    host.disk().flush();
    return losses;
  }

  private static boolean wasWrittenInPlace(StoredFile stored, StoredFile written) {
    return stored.inode() == written.inode() && stored.bytes().length <= written.bytes().length;
  }

  /** Each sector is either old or new, so nothing that was synced is ever changed. */
  private static byte[] torn(byte[] stored, StoredFile written, Tear tear, Random random) {
    byte[] bytes = Arrays.copyOf(stored, written.bytes().length);
    int first = Arrays.mismatch(stored, written.bytes());
    int last = random.nextInt(first, Math.max(first + 1, written.usedLength()));
    for (int at = first - first % StoredFile.SECTOR; at < bytes.length; at += StoredFile.SECTOR) {
      if (tear == Tear.FIRST_PART && at > last) {
        return Arrays.copyOf(bytes, Math.max(at, stored.length));
      }
      if (tear == Tear.FIRST_PART || (tear == Tear.SOME_SECTORS && random.nextBoolean())) {
        System.arraycopy(
            written.bytes(), at, bytes, at, Math.min(StoredFile.SECTOR, bytes.length - at));
      }
    }
    return bytes;
  }
}
