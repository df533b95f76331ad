package selaras.backup.redis;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import selaras.async.Futures;
import selaras.backup.KeyChunk;
import selaras.store.StoreUnavailableException;
import selaras.store.redis.LuaScript;
import selaras.store.redis.RedisScripts;
import selaras.store.redis.ScriptCall;

/** Writes chunks into Redis, several in one round trip. */
final class ChunkLoader implements KeyChunk.Sink {
  private static final LuaScript RESTORE = LuaScript.load("backup/restore");
  private static final int MAX_CALLS = 200;
  private static final int MAX_BYTES = 256 << 10;

  private final RedisScripts scripts;
  private final List<ScriptCall> calls = new ArrayList<>();
  private long bytes;

  ChunkLoader(RedisScripts scripts) {
    this.scripts = scripts;
  }

  @Override
  public void accept(KeyChunk chunk) {
    // calls of one round trip can overtake each other when Redis redirects them
    if (chunk.offset() > 0 || calls.size() == MAX_CALLS || bytes >= MAX_BYTES) {
      flush();
    }
    List<Object> args =
        new ArrayList<>(
            List.of(chunk.type().name(), chunk.expiresAt(), chunk.offset(), chunk.size()));
    args.addAll(chunk.words());
    calls.add(new ScriptCall(RESTORE, List.of(chunk.key()), args));
    bytes += chunk.bytes();
  }

  /** Blocks until Redis has acknowledged all chunks. */
  void flush() {
    List<CompletableFuture<Object>> replies = scripts.runAll(calls);
    for (int i = 0; i < calls.size(); i++) {
      if (!resultOf(calls.get(i), replies.get(i)).equals(1L)) {
        throw new StoreUnavailableException(
            "Redis has lost a part of " + calls.get(i).keys().getFirst(), false, null);
      }
    }
    calls.clear();
    bytes = 0;
  }

  private Object resultOf(ScriptCall call, CompletableFuture<Object> reply) {
    try {
      return Futures.await(reply);
    } catch (StoreUnavailableException e) {
      return Futures.await(scripts.runWithRetries(call));
    }
  }
}
