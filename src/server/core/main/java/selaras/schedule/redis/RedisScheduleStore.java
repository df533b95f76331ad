package selaras.schedule.redis;

import com.google.gson.Gson;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import redis.clients.jedis.resps.Tuple;
import selaras.access.Capacity;
import selaras.access.Owner;
import selaras.access.redis.Capacities;
import selaras.schedule.Schedule;
import selaras.schedule.ScheduleState;
import selaras.schedule.ScheduleStore;
import selaras.schedule.Timetable;
import selaras.store.ClusterClock;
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

  private static final LuaScript DUE = LuaScript.load("schedule/due").expendable();
  private static final LuaScript STATES = LuaScript.load("store/read-hash").expendable();
  private static final LuaScript DECLARE = LuaScript.load("schedule/declare");
  private static final LuaScript ADVANCE = LuaScript.load("schedule/advance").alsoWhenFull();
  private static final LuaScript DELETE = LuaScript.load("schedule/delete").alsoWhenFull();

  private static final String PREFIX = "selaras:q:{schedules}:";

  /** The key that exists while a schedule is not paused, or has an open job. */
  private static final String RUNNING = PREFIX + "due";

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
  public String master() {
    return store.masterOf(PREFIX);
  }

  @Override
  public Reading read(String name) {
    return reading(scripts.retryAndWait(call(READ).data("name", name)));
  }

  @Override
  public Reading page(String after, int max) {
    return reading(scripts.retryAndWait(call(READ).data("after", after).with("max", max)));
  }

  @Override
  public Due due(Duration overdue, int max) {
    List<Tuple> first =
        Polling.get(() -> store.call(redis -> redis.zrangeWithScores(RUNNING, 0, 0)));
    long firstDue = first.isEmpty() ? Timetable.NEVER : (long) first.getFirst().getScore();
    long now = store.clock().millis();
    // the master refuses calls if its clock is further from a voted one
    if (first.isEmpty()
        || (store.clock().isVoted() && firstDue - now > 2 * ClusterClock.REFUSED_MILLIS)) {
      return new Due(new Reading(now, List.of()), firstDue);
    }
    List<?> reply =
        (List<?>) scripts.retryAndWait(call(DUE).with("overdue_ms", overdue).with("max", max));
    return new Due(reading(reply.get(1)), (Long) reply.get(0));
  }

  @Override
  public Map<String, Duration> lateness() {
    List<?> reply = (List<?>) scripts.retryAndWait(STATES.call().key("HASH", PREFIX + "states"));
    List<?> fields = (List<?>) reply.get(1);
    Map<String, Duration> all = new HashMap<>();
    for (int i = 0; i < fields.size(); i += 2) {
      all.put((String) fields.get(i), state(fields.get(i + 1)).lateness((Long) reply.get(0)));
    }
    return all;
  }

  @Override
  public Written write(Owner creator, Optional<ScheduleState> before, Schedule after) {
    ScriptCall call =
        call(DECLARE)
            .data("name", after.name())
            .data("definition", GSON.toJson(StoredDefinition.of(after.definition())))
            .data("expected", before.map(GSON::toJson).orElse(""))
            .data("new", GSON.toJson(after.state()))
            .data("due", after.dueAt());
    Object reply = scripts.retryAndWait(Capacities.within(capacity, creator, call));
    return Capacities.limitIn(reply, capacity, creator)
        .<Written>map(Written.OverLimit::new)
        .orElse(reply.equals("done") ? new Written.Done() : new Written.ChangedMeanwhile());
  }

  @Override
  public List<Boolean> advance(List<Advance> advances) {
    ScriptCall call =
        call(ADVANCE)
            .data("names", advances, it -> it.from().name())
            .data("expected", advances, it -> GSON.toJson(it.from().state()))
            .data("new", advances, it -> GSON.toJson(it.to()))
            .data("due", advances, Advance::dueAt);
    return ((List<?>) scripts.retryAndWait(call)).stream().map(it -> it.equals(1L)).toList();
  }

  @Override
  public Optional<Schedule> delete(String name) {
    return reading(scripts.runAndWait(call(DELETE).data("name", name))).schedules().stream()
        .findFirst();
  }

  private static ScriptCall call(LuaScript script) {
    return script
        .call()
        .key("NAMES", PREFIX + "names")
        .key("DEFINITIONS", PREFIX + "definitions")
        .key("STATES", PREFIX + "states")
        .key("DUE", RUNNING)
        .key("CREATORS", PREFIX + "creators");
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
