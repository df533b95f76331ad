package selaras.client.memory;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import selaras.client.memory.StoredMessage.State;
import selaras.client.memory.call.CallArguments;
import selaras.credit.CreditShares;

/** The queues of a worker pool, which share the credit of its grants. Not thread-safe. */
final class PoolOfQueues {
  private final CreditShares shares = new CreditShares();
  private final Map<List<?>, Member> members = new HashMap<>();

  /** One queue, with what the latest grant asks of it. */
  final class Member extends CreditShares.Share {
    final String name;
    InMemoryQueue queue;
    ConsumeRequest request;
    private int limit;

    private Member(String name, int priority, int weight) {
      super(shares, priority, weight);
      this.name = name;
    }
  }

  /** Returns the queues that a grant does not skip. */
  List<Member> coveredBy(CallArguments grant, Function<String, InMemoryQueue> queues) {
    JsonObject limits =
        grant.members().get("limits") instanceof JsonObject it ? it : new JsonObject();
    List<Member> covered = new ArrayList<>();
    for (JsonElement json : grant.members().getAsJsonArray("queues")) {
      CallArguments entry = grant.with(json.deepCopy());
      entry.members().add("poll_id", grant.members().get("poll_id"));
      String name = entry.name("queue");
      int priority = (int) entry.number("priority", 0, 0, CreditShares.MAX_PRIORITY);
      int weight = (int) entry.number("weight", 1, 1, CreditShares.MAX_WEIGHT);
      Member member =
          members.computeIfAbsent(
              List.of(name, priority, weight), any -> new Member(name, priority, weight));
      member.limit = limits.has(name) ? limits.get(name).getAsInt() : Integer.MAX_VALUE;
      if (member.limit > 0) {
        member.queue = queues.apply(name);
        member.request = ConsumeRequest.of(entry, member.queue.terms());
        covered.add(member);
      }
    }
    return covered;
  }

  /** Spends credit on these queues, and returns the messages of those that had any. */
  Map<Member, List<StoredMessage>> consume(List<Member> covered, int credit, long now) {
    Map<Member, List<StoredMessage>> all = new LinkedHashMap<>();
    List<Member> candidates = new ArrayList<>(covered);
    candidates.removeIf(it -> it.queue.states().in(State.READY).isEmpty());
    for (int left = credit; left > 0 && !candidates.isEmpty(); ) {
      for (var part : shares.divide(left, candidates, it -> it.limit).entrySet()) {
        Member member = part.getKey();
        List<StoredMessage> got = member.queue.consume(member.request.atMost(part.getValue()), now);
        member.used(got.size(), part.getValue(), false);
        member.limit -= got.size();
        left -= got.size();
        if (!got.isEmpty()) {
          all.computeIfAbsent(member, any -> new ArrayList<>()).addAll(got);
        }
        if (got.size() < part.getValue() || member.limit == 0) {
          candidates.remove(member);
        }
      }
    }
    return all;
  }
}
