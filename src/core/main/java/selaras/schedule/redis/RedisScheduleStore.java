package selaras.schedule.redis;

import com.google.gson.Gson;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import selaras.access.Capacity;
import selaras.access.Owner;
import selaras.async.Futures;
import selaras.schedule.Schedule;
import selaras.schedule.ScheduleState;
import selaras.schedule.ScheduleStore;
import selaras.schedule.Timetable;
import selaras.store.Polling;
import selaras.store.redis.LuaScript;
import selaras.store.redis.RedisScripts;
import selaras.store.redis.RedisStore;
import selaras.store.redis.ScriptCall;

/**
 * The schedules in five keys of one hash slot. A definition is the JSON of a {@link
 * StoredDefinition}, and a state that of a {@link ScheduleState}. Thread-safe.
 */
public final class RedisScheduleStore implements ScheduleStore {
  private static final LuaScript READ = LuaScript.load("schedule/read").expendable();
  private static final LuaScript PAGE = LuaScript.load("schedule/page").expendable();
  private static final LuaScript DUE = LuaScript.load("schedule/due").expendable();
  private static final LuaScript STATES = LuaScript.load("schedule/states").expendable();
  private static final LuaScript DECLARE = LuaScript.load("schedule/declare");
  private static final LuaScript ADVANCE = LuaScript.load("schedule/advance").alsoWhenFull();
  private static final LuaScript DELETE = LuaScript.load("schedule/delete").alsoWhenFull();

  private static final List<String> KEYS =
      Stream.of("names", "definitions", "states", "due", "creators")
          .map(part -> "selaras:q:{schedules}:" + part)
          .toList();

  /** The key that exists while a schedule is not paused. */
  private static final String RUNNING = KEYS.get(3);

  private static final Gson GSON = new Gson();

  private final RedisStore store;
  private final RedisScripts scripts;
  private final Capacity capacity;

  public RedisScheduleStore(RedisStore store, Capacity capacity) {
    this.store = store;
    this.scripts = store.scripts();
    this.capacity = capacity;
  }

  @Override
  public Reading read(String name) {
    return reading(run(READ, List.of(name)));
  }

  @Override
  public Reading page(String after, int max) {
    return reading(run(PAGE, List.of(after, max)));
  }

  @Override
  public Due due(Duration overdue, int max) {
    if (!Polling.get(() -> store.call(redis -> redis.exists(RUNNING)))) {
      return new Due(new Reading(0, List.of()), Timetable.NEVER);
    }
    List<?> reply = (List<?>) run(DUE, List.of(overdue.toMillis(), max));
    return new Due(reading(reply.get(1)), (Long) reply.get(0));
  }

  @Override
  public Map<String, Duration> lateness() {
    List<?> reply = (List<?>) run(STATES, List.of());
    List<?> fields = (List<?>) reply.get(1);
    Map<String, Duration> all = new HashMap<>();
    for (int i = 0; i < fields.size(); i += 2) {
      all.put((String) fields.get(i), state(fields.get(i + 1)).lateness((Long) reply.get(0)));
    }
    return all;
  }

  @Override
  public Written write(Owner creator, Optional<ScheduleState> before, Schedule after) {
    List<?> args =
        List.of(
            after.name(),
            GSON.toJson(StoredDefinition.of(after.definition())),
            before.map(GSON::toJson).orElse(""),
            GSON.toJson(after.state()),
            after.state().next(),
            capacity.max(),
            creator.principal(),
            capacity.of(creator));
    return switch ((String) run(DECLARE, args)) {
      case "done" -> new Written.Done();
      case "too many" -> new Written.OverLimit(capacity.full());
      case "share" -> new Written.OverLimit(capacity.overShare(creator));
      default -> new Written.ChangedMeanwhile();
    };
  }

  @Override
  public List<Boolean> advance(List<Advance> advances) {
    List<Object> args = new ArrayList<>();
    for (Advance it : advances) {
      args.add(it.from().name());
      args.add(GSON.toJson(it.from().state()));
      args.add(GSON.toJson(it.to()));
      args.add(it.dueAt());
    }
    return ((List<?>) run(ADVANCE, args)).stream().map(it -> it.equals(1L)).toList();
  }

  @Override
  public Optional<Schedule> delete(String name) {
    return reading(scripts.runAndWait(DELETE, KEYS, List.of(name))).schedules().stream()
        .findFirst();
  }

  private Object run(LuaScript script, List<?> args) {
    return Futures.await(scripts.runWithRetries(new ScriptCall(script, KEYS, args)));
  }

  private static Reading reading(Object reply) {
    List<?> rows = (List<?>) reply;
    long now = (Long) rows.getFirst();
    return new Reading(
        now, rows.stream().skip(1).map(row -> schedule((List<?>) row, now)).toList());
  }

  private static Schedule schedule(List<?> row, long now) {
    StoredDefinition stored = GSON.fromJson((String) row.get(1), StoredDefinition.class);
    return new Schedule((String) row.get(0), stored.definition(), state(row.get(2)), now);
  }

  private static ScheduleState state(Object json) {
    return GSON.fromJson((String) json, ScheduleState.class);
  }
}
