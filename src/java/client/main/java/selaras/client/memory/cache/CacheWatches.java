package selaras.client.memory.cache;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import selaras.client.memory.call.CallArguments;
import selaras.client.memory.call.Refusal;
import selaras.client.memory.call.Reply;

/**
 * The watches of clients that keep copies, and the strict writes that wait for them. It gives
 * notices and leases like a node whose proof is always new. Not thread-safe.
 */
public final class CacheWatches {
  private static final long LEASE_MILLIS = 2_000;
  private static final long MAX_WAIT_MILLIS = 5_000;

  private final Map<String, Watch> watches = new HashMap<>();
  private final List<StrictWrite> writes = new ArrayList<>();
  private long lastId;

  /** An order to drop a copy, and the end of the last lease that came without it. */
  private record Notice(String key, long leaseEnd) {}

  private record Poll(CompletableFuture<Reply> answer, long arrived, long due) {}

  private record StrictWrite(CompletableFuture<Reply> answer, Reply reply, String key, long at) {}

  private static final class Watch {
    final Set<String> keys = new HashSet<>();
    final TreeMap<Long, Notice> notices = new TreeMap<>();
    long position;
    long leaseEnd;
    Poll poll;
  }

  public void call(CallArguments call, CompletableFuture<Reply> answer, long now) {
    if (call.path().size() == 1) {
      String id = "watch" + ++lastId;
      watches.put(id, new Watch());
      JsonObject opened = named(id);
      opened.addProperty("silence_ms", LEASE_MILLIS);
      answer.complete(Reply.success(opened));
      return;
    }
    String id = call.lastSegment("watch_id");
    Watch watch = watches.get(id);
    if (watch == null) {
      throw Refusal.notFound("no such watch at this node");
    }
    if (call.method().equals("DELETE")) {
      watches.remove(id);
      answer.complete(Reply.success(named(id)));
    } else {
      watch.notices.headMap(call.number("after", 0, 0, Long.MAX_VALUE), true).clear();
      long wait = watch.leaseEnd > now ? call.number("wait_ms", 0, 0, MAX_WAIT_MILLIS) : 0;
      watch.poll = new Poll(answer, now, now + wait);
    }
  }

  private static JsonObject named(String id) {
    JsonObject body = new JsonObject();
    body.addProperty("watch_id", id);
    return body;
  }

  /** Adds a key to a watch, and returns whether there is such a watch. */
  boolean add(String id, String key) {
    Watch watch = watches.get(id);
    if (watch != null) {
      watch.keys.add(key);
    }
    return watch != null;
  }

  void changed(String key) {
    for (Watch watch : watches.values()) {
      if (watch.keys.remove(key)) {
        watch.notices.put(++watch.position, new Notice(key, watch.leaseEnd));
      }
    }
  }

  /** Sends the reply to a strict write as soon as no client serves an older value. */
  void replyWhenDropped(String key, Reply reply, CompletableFuture<Reply> answer, long now) {
    writes.add(new StrictWrite(answer, reply, key, now));
  }

  /** Sends the responses that are due. */
  public void advance(long now) {
    watches.forEach((id, watch) -> {
      if (watch.poll != null && (watch.poll.due <= now || !watch.notices.isEmpty())) {
        watch.leaseEnd = now + LEASE_MILLIS;
        watch.poll.answer.complete(Reply.success(news(id, watch)));
        watch.poll = null;
      }
    });
    List<StrictWrite> due = writes.stream().filter(write -> dueOf(write) <= now).toList();
    writes.removeAll(due);
    due.forEach(write -> write.answer.complete(write.reply));
  }

  private static JsonObject news(String id, Watch watch) {
    JsonArray keys = new JsonArray();
    watch.notices.values().forEach(notice -> keys.add(notice.key));
    JsonObject news = named(id);
    news.addProperty("position", watch.position);
    news.add("keys", keys);
    // the poll arrived at some time within its millisecond
    news.addProperty("lease_ms", watch.leaseEnd - watch.poll.arrived - 1);
    return news;
  }

  private long dueOf(StrictWrite write) {
    return watches.values().stream()
        .flatMap(watch -> watch.notices.values().stream())
        .filter(notice -> notice.key.equals(write.key))
        .mapToLong(notice -> Math.min(notice.leaseEnd, write.at + LEASE_MILLIS))
        .max()
        .orElse(0);
  }

  /** Returns the next time at which a response is due. */
  public long nextDue() {
    long due = writes.stream().mapToLong(this::dueOf).min().orElse(Long.MAX_VALUE);
    for (Watch watch : watches.values()) {
      due = watch.poll == null ? due : Math.min(due, watch.poll.due);
    }
    return due;
  }
}
