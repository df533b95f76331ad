package selaras.schedule;

import java.util.List;
import java.util.Optional;
import selaras.access.Owner;
import selaras.queue.Produce;

/**
 * A schedule as it was read.
 *
 * @param readAt the time of the store when it was read
 */
public record Schedule(
    String name, ScheduleDefinition definition, ScheduleState state, long readAt) {
  /** Returns the command that produces the message of a time. */
  Produce produce(long time, String requestId) {
    return new Produce(
        List.of(definition.messageAt(name, time)),
        Optional.of(requestId),
        Optional.empty(),
        new Owner(state.principal()));
  }

  Schedule with(ScheduleState other) {
    return new Schedule(name, definition, other, readAt);
  }
}
