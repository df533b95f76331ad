package selaras.schedule.redis;

import java.time.Duration;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import selaras.queue.MessageTerms;
import selaras.queue.NewMessage;
import selaras.queue.property.MessageProperty;
import selaras.queue.property.PropertyType;
import selaras.schedule.ScheduleDefinition;
import selaras.schedule.Timing;

/**
 * The definition of a schedule as it is stored, in JSON. So the names of the components must stay.
 *
 * @param cron null for an interval, like the zone
 * @param key null for none
 * @param startsJobs null unless it is true, which keeps the format of 0.7
 * @param uniqueName null for none, which keeps the format of 0.10
 */
record StoredDefinition(
    String cron,
    String zone,
    long everyMs,
    String destination,
    boolean isTopic,
    String body,
    String key,
    int priority,
    long ttlMs,
    List<StoredProperty> properties,
    String missed,
    long missedAfterMs,
    boolean skipsWhileOpen,
    Boolean startsJobs,
    String uniqueName) {
  record StoredProperty(String name, String type, String text, String label) {
    static StoredProperty of(Map.Entry<String, MessageProperty> named) {
      MessageProperty it = named.getValue();
      return new StoredProperty(named.getKey(), it.type().word(), it.text(), it.label());
    }

    MessageProperty property() {
      return new MessageProperty(PropertyType.named(type).orElseThrow(), text, label);
    }
  }

  static StoredDefinition of(ScheduleDefinition definition) {
    NewMessage message = definition.message();
    Timing timing = definition.timing();
    return new StoredDefinition(
        timing instanceof Timing.Cron it ? it.expression() : null,
        timing instanceof Timing.Cron it ? it.zone().getId() : null,
        timing instanceof Timing.Every it ? it.interval().toMillis() : 0,
        definition.destination().name(),
        definition.destination().isTopic(),
        message.body(),
        message.key().orElse(null),
        message.terms().priority(),
        message.terms().timeToLive().toMillis(),
        message.properties().entrySet().stream().map(StoredProperty::of).toList(),
        definition.missed().name(),
        definition.missedAfter().toMillis(),
        definition.skipsWhileOpen(),
        definition.startsJobs() ? true : null,
        definition.uniqueName().orElse(null));
  }

  ScheduleDefinition definition() {
    Map<String, MessageProperty> byName = new LinkedHashMap<>();
    properties.forEach(it -> byName.put(it.name(), it.property()));
    NewMessage message =
        new NewMessage(body, Optional.ofNullable(key), Duration.ZERO, Optional.empty())
            .withProperties(byName)
            .withTerms(MessageTerms.of(priority, Duration.ofMillis(ttlMs)));
    return new ScheduleDefinition(
        cron == null
            ? new Timing.Every(Duration.ofMillis(everyMs))
            : new Timing.Cron(cron, ZoneId.of(zone)),
        new ScheduleDefinition.Destination(destination, isTopic),
        ScheduleDefinition.unique(message, Optional.ofNullable(uniqueName)),
        ScheduleDefinition.Missed.valueOf(missed),
        Duration.ofMillis(missedAfterMs),
        skipsWhileOpen,
        startsJobs != null);
  }
}
