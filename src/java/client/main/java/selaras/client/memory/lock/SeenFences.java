package selaras.client.memory.lock;

import com.google.gson.JsonObject;
import java.util.HashMap;
import java.util.Map;
import selaras.client.memory.call.CallArguments;
import selaras.client.memory.call.Refusal;

/** The newest fencing token that calls have shown for each resource. Not thread-safe. */
public final class SeenFences {
  private final Map<String, Long> newest = new HashMap<>();

  /** Records the fence of a call, if it has one, and refuses the call if the token is outdated. */
  public void check(CallArguments call) {
    if (call.members().get("fence") instanceof JsonObject fence) {
      check(call.with(fence), "");
    } else if (call.members().has("fence.resource_id")) {
      check(call, "fence.");
    }
  }

  private void check(CallArguments fence, String prefix) {
    long token = fence.number(prefix + "fencing_token", 0, 1, Long.MAX_VALUE);
    if (newest.merge(fence.name(prefix + "resource_id"), token, Math::max) > token) {
      throw new Refusal(
          409, "stale fencing token", "a newer holder of the lock has shown its token");
    }
  }
}
