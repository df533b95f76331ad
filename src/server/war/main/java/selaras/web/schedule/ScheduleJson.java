package selaras.web.schedule;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import selaras.access.rules.NameKind;
import selaras.access.rules.Right;
import selaras.queue.NewMessage;
import selaras.queue.property.MessageProperty;
import selaras.schedule.LastJob;
import selaras.schedule.Schedule;
import selaras.schedule.ScheduleDefinition;
import selaras.schedule.ScheduleState;
import selaras.schedule.ScheduledJobIds;
import selaras.schedule.Timetables;
import selaras.schedule.Timing;
import selaras.store.UpgradeGate;
import selaras.store.UpgradeLevel;
import selaras.temporary.TemporaryName;
import selaras.temporary.TemporaryRefusedException;
import selaras.web.http.Body;
import selaras.web.http.Call;
import selaras.web.http.JsonAnswer;
import selaras.web.http.NameChecks;
import selaras.web.http.Problem;
import selaras.web.http.RequestLimits;
import selaras.web.queue.MessageTemplates;

/** Reads the definitions of schedules from requests, and describes schedules. Thread-safe. */
@Singleton
class ScheduleJson {
  /** The members that {@link #definition} reads. */
  static final String MEMBERS =
      "cron zone every_ms queue topic missed missed_after_ms skip_while_open job unique_name "
          + MessageTemplates.MEMBERS;

  private static final Duration MAX_MISSED_AFTER = Duration.ofDays(366);

  @Inject private MessageTemplates messages;
  @Inject private Timetables timetables;
  @Inject private RequestLimits limits;
  @Inject private UpgradeGate upgrade;

  ScheduleDefinition definition(Body body) {
    ScheduleDefinition.Destination destination = destination(body);
    requireSending(body.call(), destination);
    boolean skipsWhileOpen = body.flag("skip_while_open");
    if (skipsWhileOpen && destination.isTopic()) {
      throw Problem.badMember("skip_while_open", "needs a queue, since a topic has many copies");
    }
    String missed = body.choice("missed", "once", "all", "skip");
    return new ScheduleDefinition(
        timing(body),
        destination,
        ScheduleDefinition.unique(message(body), uniqueName(body)),
        ScheduleDefinition.Missed.valueOf(missed.toUpperCase(Locale.ROOT)),
        time(body, "missed_after_ms", MAX_MISSED_AFTER)
            .orElse(ScheduleDefinition.DEFAULT_MISSED_AFTER),
        skipsWhileOpen,
        startsJobs(body, destination));
  }

  private Optional<String> uniqueName(Body body) {
    Optional<String> name = body.optionalName("unique_name");
    if (name.isPresent()) {
      if (!body.flag("job")) {
        throw Problem.badMember("unique_name", "only a job can be unique, so it needs job");
      }
      upgrade.require(UpgradeLevel.RELEASE_0_11, "schedules with a unique name");
    }
    return name;
  }

  private boolean startsJobs(Body body, ScheduleDefinition.Destination destination) {
    if (!body.flag("job")) {
      return false;
    } else if (destination.isTopic()) {
      throw Problem.badMember("job", "needs a queue; a topic has no jobs");
    }
    Optional<String> place = body.optionalName("key").or(() -> body.optionalName("unique_name"));
    int excess = ScheduledJobIds.maxLength(body.call().name(), place) - limits.nameChars();
    if (excess > 0) {
      throw Problem.badMember(
          "job",
          "job ids contain the schedule's name and its key or unique name; shorten them by "
              + excess
              + " characters");
    }
    return true;
  }

  /** Throws a 403 unless the caller could send there itself. */
  static void requireSending(Call call, ScheduleDefinition.Destination to) {
    call.require(Right.SEND, to.isTopic() ? NameKind.TOPIC : NameKind.QUEUE, to.name());
  }

  /** Reads a time of at least a second, since the nodes look at schedules about that often. */
  private static Optional<Duration> time(Body body, String member, Duration max) {
    return body.optionalNumber(member, Timing.Every.SHORTEST.toMillis(), max.toMillis()).stream()
        .mapToObj(Duration::ofMillis)
        .findFirst();
  }

  private static ScheduleDefinition.Destination destination(Body body) {
    boolean isTopic = body.has("topic");
    if (isTopic == body.has("queue")) {
      throw Problem.badMember("queue", "or topic is required, but not both");
    }
    String name = body.name(isTopic ? "topic" : "queue");
    if ((isTopic ? TemporaryName.TOPIC : TemporaryName.QUEUE).matches(name)) {
      throw TemporaryRefusedException.unsupported(
          "a schedule cannot send to a temporary queue or topic");
    }
    return new ScheduleDefinition.Destination(name, isTopic);
  }

  private Timing timing(Body body) {
    if (body.has("cron") == body.has("every_ms")) {
      throw Problem.badMember("cron", "or every_ms is required, but not both");
    }
    if (body.has("every_ms")) {
      if (body.has("zone")) {
        throw Problem.badMember("zone", "needs cron, since an interval is the same in all zones");
      }
      return new Timing.Every(time(body, "every_ms", Timing.Every.LONGEST).orElseThrow());
    }
    Timing timing = new Timing.Cron(body.name("cron"), zone(body));
    try {
      timetables.of(timing);
      return timing;
    } catch (IllegalArgumentException e) {
      throw Problem.badMember("cron", e.getMessage());
    }
  }

  private static ZoneId zone(Body body) {
    String id = body.optionalName("zone").orElse("UTC");
    try {
      return ZoneId.of(id);
    } catch (DateTimeException e) {
      throw Problem.badMember("zone", id + " is not a time zone; give one such as Europe/Berlin");
    }
  }

  private NewMessage message(Body body) {
    NewMessage message = messages.read(body);
    if (message.bytes() > ScheduleDefinition.MAX_MESSAGE_BYTES) {
      throw Problem.tooLarge("message", message.bytes(), ScheduleDefinition.MAX_MESSAGE_BYTES);
    }
    List<String> own = ScheduleDefinition.OWN_PROPERTIES;
    int max = MessageProperty.MAX_PER_MESSAGE - own.size();
    if (message.properties().size() > max
        || !Collections.disjoint(message.properties().keySet(), own)) {
      throw Problem.badMember(
          "properties", "must have at most " + max + " fields, and none of " + own);
    }
    return message;
  }

  /** Adds a schedule, and its latest job if the caller may look at that job's queue. */
  JsonAnswer write(JsonAnswer answer, Schedule schedule, NameChecks rights) {
    return write(answer, schedule)
        .with(
            "last_job",
            schedule
                .state()
                .lastJob()
                .filter(it -> rights.may(Right.LOOK, NameKind.QUEUE, it.queue()))
                .map(ScheduleJson::describe)
                .orElse(null));
  }

  private static JsonAnswer describe(LastJob job) {
    return new JsonAnswer()
        .with("queue", job.queue())
        .with("job_id", job.id())
        .with("state", job.state())
        .with("reason", job.reason().isEmpty() ? null : job.reason())
        .with("error", job.error().isEmpty() ? null : job.error())
        .withPositive("ended_at", job.endedAt());
  }

  /** Adds all that was declared, under the same names, and then the state. */
  JsonAnswer write(JsonAnswer answer, Schedule schedule) {
    answer.with("schedule", schedule.name());
    write(answer, schedule.definition());
    ScheduleState state = schedule.state();
    ScheduleState.History history = state.history();
    return answer
        .with("paused", state.isPaused())
        .withPositive("next_at", state.next())
        .withPositive("last_at", history.lastAt())
        .with("last_message_id", history.lastMessageId().isEmpty() ? null : history.lastMessageId())
        .withPositive("skipped_at", history.skippedAt())
        .with("sent", history.sent())
        .with("late_ms", state.lateness(schedule.readAt()).toMillis())
        .with("error", state.error().isEmpty() ? null : state.error());
  }

  void write(JsonAnswer answer, ScheduleDefinition definition) {
    switch (definition.timing()) {
      case Timing.Cron it -> answer.with("cron", it.expression()).with("zone", it.zone().getId());
      case Timing.Every it -> answer.with("every_ms", it.interval().toMillis());
    }
    ScheduleDefinition.Destination destination = definition.destination();
    answer.with(destination.isTopic() ? "topic" : "queue", destination.name());
    MessageTemplates.write(answer, definition.message())
        .with("missed", definition.missed().name().toLowerCase(Locale.ROOT))
        .with("missed_after_ms", definition.missedAfter().toMillis())
        .with("skip_while_open", definition.skipsWhileOpen())
        .withFlag("job", definition.startsJobs())
        .with("unique_name", definition.uniqueName().orElse(null))
        .with("warning", timetables.warning(definition.timing()).orElse(null));
  }
}
