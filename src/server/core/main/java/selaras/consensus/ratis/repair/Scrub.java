package selaras.consensus.ratis.repair;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import java.util.function.Consumer;
import selaras.async.Background;
import selaras.async.Rounds;
import selaras.async.Task;

/**
 * Rereads the files in the background, so that damage is repaired while the peers are there. It
 * takes at most half a percent of the time, unless a follower needs the files.
 */
final class Scrub implements AutoCloseable {

  private static final int SHORT_PAUSE_FACTOR = 4;
  private static final int LONG_PAUSE_FACTOR = 200;

  /** A finding counts when it is made this often in a row, since Ratis changes the files. */
  private static final int SIGHTINGS = 3;

  /** One pass over the files, which returns its finding. */
  interface Check {
    Optional<String> run() throws IOException;
  }

  private final Background timer = Background.serial();
  private final Rounds task = timer.standby(Task.RAFT_SCRUB, this::round);
  private final Check check;
  private final Consumer<String> found;

  private Optional<String> finding = Optional.empty();
  private int sightings;
  private long endedAt = System.nanoTime();
  private long tookNanos;
  private volatile boolean isDamaged;

  /**
   * @param found called after each pass for as long as the damage lasts
   */
  Scrub(Check check, Consumer<String> found) {
    this.check = check;
    this.found = found;
  }

  void start() {
    timer.repeat(
        Task.SCRUB_SCHEDULE,
        () -> {
          if (hasRested(LONG_PAUSE_FACTOR)) {
            hurry();
          }
        });
  }

  void hurry() {
    task.wake();
  }

  boolean isDamaged() {
    return isDamaged;
  }

  private boolean hasRested(int factor) {
    return System.nanoTime() - endedAt >= factor * tookNanos;
  }

  private boolean round() {
    if (!hasRested(SHORT_PAUSE_FACTOR)) {
      return true;
    }
    long begun = System.nanoTime();
    try {
      Optional<String> next = check.run();
      sightings = next.equals(finding) ? Math.min(sightings + 1, SIGHTINGS) : 1;
      finding = next;
    } catch (NoSuchFileException renamedOrPurged) {
      return true;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      endedAt = System.nanoTime();
      // a pass during which the disk hung must not suspend the checks for days
      tookNanos = Math.min(endedAt - begun, Task.SCRUB_SCHEDULE.pause().toNanos());
    }
    isDamaged = finding.isPresent() && sightings == SIGHTINGS;
    if (isDamaged) {
      found.accept(finding.orElseThrow());
    }
    return finding.isPresent() && !isDamaged;
  }

  @Override
  public void close() {
    timer.closeWith(() -> {}); // an interrupted read would look like damage
  }
}
