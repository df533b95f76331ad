package selaras.rerun;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import selaras.job.Job;
import selaras.job.listing.JobCursor;
import selaras.rerun.OldestJobs.Position;

/**
 * How far a bulk rerun has come, and what its current turn has done. Not thread-safe.
 *
 * <p>Between turns it travels as a {@link JobCursor} with the time at which the rerun began.
 */
public final class BulkProgress {
  private static final Pattern STATE =
      Pattern.compile(
          " (JOINS|JOBS|SKIPPING) (\\d{1,14}) (\\d{1,14}) (\\d{1,18}) (\\d{1,18}) (\\d{1,9})"
              + " (true|false) (true|false)");
  private static final int MAX_ERRORS = 10;

  /** The phases in their order. */
  public enum Phase {
    JOINS,
    JOBS,
    /** The queue has stayed full. The remaining jobs are only counted, so that none overtakes. */
    SKIPPING,
    DONE
  }

  private final long beganMillis;
  private final Map<String, RerunOutcome> errors = new LinkedHashMap<>();
  private Phase phase = Phase.JOINS;
  private Position position = Position.START;
  private long rerun;
  private long alreadyRerun;
  private long skipped;

  /** How many jobs after the position have been counted as rerun, and will be seen again. */
  private long countedAhead;

  /** How often it has waited for space since it last got any. */
  private int waits;

  private boolean hasRerunJobs;
  private boolean hasSkippedRepair;

  public BulkProgress(JobCursor cursor) {
    beganMillis = cursor.time();
    Matcher state = STATE.matcher(cursor.queue());
    if (state.matches()) {
      phase = Phase.valueOf(state.group(1));
      position =
          new Position(
              Long.parseLong(state.group(2)),
              Long.parseLong(state.group(3)),
              Long.parseLong(state.group(4)),
              cursor.id());
      countedAhead = Long.parseLong(state.group(5));
      waits = Integer.parseInt(state.group(6));
      hasRerunJobs = Boolean.parseBoolean(state.group(7));
      hasSkippedRepair = Boolean.parseBoolean(state.group(8));
    }
  }

  public long beganMillis() {
    return beganMillis;
  }

  public Phase phase() {
    return phase;
  }

  public Position position() {
    return position;
  }

  public void moveTo(Position next) {
    position = next;
  }

  public void enter(Phase next) {
    phase = next == Phase.JOBS && hasSkippedRepair ? Phase.SKIPPING : next;
    position = next == Phase.JOBS ? Position.START : position;
    waits = 0;
  }

  /** Counts a wait for space, and returns how many there have been in a row. */
  public int noteWait() {
    return ++waits;
  }

  public void noteSpace() {
    waits = 0;
  }

  public void noteRerunJobs() {
    hasRerunJobs = true;
    noteSpace();
  }

  public boolean hasRerunJobs() {
    return hasRerunJobs;
  }

  /** Notes that a repair found no space. The jobs are then skipped, as they may be its parts. */
  public void noteSkippedRepair() {
    hasSkippedRepair = true;
  }

  /** Counts a job that the position is about to pass. */
  public void count(Job job, RerunOutcome outcome) {
    if (!(outcome instanceof RerunOutcome.Started it)) {
      skipped++;
      if (errors.size() < MAX_ERRORS) {
        errors.put(job.name().id(), outcome);
      }
    } else if (!it.isDuplicate()) {
      rerun++;
    } else if (countedAhead > 0) {
      countedAhead--;
    } else {
      alreadyRerun++;
    }
  }

  /** Counts a job that will be seen again, if it has just been rerun. */
  public void countAhead(RerunOutcome outcome) {
    if (outcome instanceof RerunOutcome.Started it && !it.isDuplicate()) {
      rerun++;
      countedAhead++;
    }
  }

  public BulkReruns.Turn turn() {
    String state =
        String.format(
            Locale.ROOT,
            " %s %d %d %d %d %d %b %b",
            phase,
            position.from(),
            position.to(),
            position.rank(),
            countedAhead,
            waits,
            hasRerunJobs,
            hasSkippedRepair);
    return new BulkReruns.Turn(
        rerun,
        alreadyRerun,
        skipped,
        errors,
        phase == Phase.DONE
            ? Optional.empty()
            : Optional.of(new JobCursor(beganMillis, state, position.id())));
  }
}
