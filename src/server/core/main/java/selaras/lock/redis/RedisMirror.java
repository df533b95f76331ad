package selaras.lock.redis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import selaras.cluster.NodeId;
import selaras.lock.MirrorStore;
import selaras.lock.table.ResourceView;
import selaras.store.Polling;
import selaras.store.redis.LuaScript;
import selaras.store.redis.RedisStore;
import selaras.store.redis.ScriptCall;

/**
 * The mirror as a hash in Redis with one field per resource in use, and a second hash that says who
 * wrote it.
 *
 * <p>Each write has a number, and a change is carried out only if the mirror has the number of the
 * previous write. In this way a loss is noticed: a change does nothing after a FLUSHALL, after a
 * restart from an older file, after a failover to a replica that lags, or if there is another
 * writer. It also does nothing if it arrives late, from a call that was given up long ago.
 *
 * <p>Not thread-safe. The timeouts and exceptions are those of {@link RedisStore}.
 */
public final class RedisMirror implements MirrorStore {
  private static final LuaScript CHANGE = LuaScript.load("lock/change").expendable();
  private static final LuaScript ADD = LuaScript.load("lock/add").expendable();
  private static final LuaScript PUBLISH = LuaScript.load("lock/publish").expendable();

  /**
   * How long a draft may be idle between two pages. After that, Redis deletes it, so a draft that
   * was given up does not stay.
   */
  private static final Duration DRAFT_LIFE = Duration.ofMinutes(1);

  private final String self;
  private final RedisStore store;

  /** The key of the hash with the resources, one field each. */
  private final String locks;

  /** The key of the hash that says who wrote the mirror, and which log entry it has reached. */
  private final String state;

  /** The number of the last write that was tried. No number is used twice. */
  private long number;

  /** The state of that write; null before the first. */
  private AsOf tried;

  /** The number of the last write that is known to have been carried out. */
  private long done;

  /**
   * @param key the key of the hash with the resources. The other keys contain it in braces, which
   *     are the hash tag of Redis Cluster, so that all keys are in one slot.
   */
  public RedisMirror(NodeId self, RedisStore store, String key) {
    this.self = self.value();
    this.store = store;
    if (!key.matches("[^{}]+")) {
      throw new IllegalArgumentException("lock.mirror.key must be a string without braces: " + key);
    }
    this.locks = key;
    this.state = "{" + key + "}:state";
  }

  @Override
  public boolean change(AsOf asOf, Page page) {
    boolean isCheck =
        page.inUse().isEmpty() && page.free().isEmpty() && asOf.equals(tried) && done == number;
    ScriptCall call =
        (isCheck ? call(CHANGE, asOf) : write(CHANGE, asOf))
            .data("previous", done)
            .data("resources", fields(page))
            .data("free", List.copyOf(page.free()));
    return isCheck ? Polling.get(() -> isDone(call)) : isDone(call);
  }

  @Override
  public Draft draft(long term) {
    String draft = "{%s}:draft:%s:%d:%d".formatted(locks, self, term, ++number);
    return new RedisDraft(term, draft);
  }

  /** Returns a call with the writer, the state that the mirror reaches, and a new number. */
  private ScriptCall write(LuaScript script, AsOf asOf) {
    number++;
    tried = asOf;
    return call(script, asOf);
  }

  private ScriptCall call(LuaScript script, AsOf asOf) {
    return script
        .call()
        .key("MIRROR", locks)
        .key("STATE", state)
        .with("leader", self)
        .data("term", asOf.term())
        .data("index", asOf.index())
        .data("log_time_ms", asOf.logMillis())
        .data("number", number);
  }

  private boolean isDone(ScriptCall write) {
    boolean isDone = store.scripts().runAndWait(write).equals(1L);
    if (isDone) {
      done = number;
    }
    return isDone;
  }

  private static List<String> fields(Page page) {
    List<String> fields = new ArrayList<>();
    for (ResourceView view : page.inUse()) {
      fields.add(view.resource());
      fields.add(MirroredResource.of(view, page.logMillis()).toJson());
    }
    return fields;
  }

  private final class RedisDraft implements Draft {
    private final String term;
    private final String key;
    private int resources;

    RedisDraft(long term, String key) {
      this.term = Long.toString(term);
      this.key = key;
    }

    @Override
    public boolean add(Page page) {
      var call = ADD.call().key("STATE", state).key("DRAFT", key).with("draft_ms", DRAFT_LIFE);
      resources += page.inUse().size();
      return store
          .scripts()
          .runAndWait(call.data("term", term).data("resources", fields(page)))
          .equals(1L);
    }

    @Override
    public boolean publish(AsOf asOf) {
      return isDone(write(PUBLISH, asOf).key("DRAFT", key).with("added", resources));
    }
  }
}
