package selaras.client.schedule;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A schedule, and how far it has come.
 *
 * @param spec all that was declared; it can be declared again, also in another cluster
 * @param next the next time; empty while the schedule is paused
 * @param last the time of the latest message
 * @param sent the number of its messages
 * @param lateness for how long the next time has been due, or messages have been refused
 * @param error why the message of that time was refused; the cluster keeps trying
 */
public record ScheduleStatus(
    String name,
    ScheduleSpec spec,
    boolean isPaused,
    Optional<Instant> next,
    Optional<Instant> last,
    long sent,
    Duration lateness,
    Optional<String> error) {}
