package selaras.join.redis;

import static selaras.queue.redis.PartitionCalls.nameOf;
import static selaras.queue.redis.PartitionCalls.storedName;

import com.google.gson.Gson;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import selaras.job.JobName;
import selaras.job.JobState;
import selaras.job.redis.StoredJobs;
import selaras.join.CopyPacer;
import selaras.join.Joins;
import selaras.join.PartReruns;
import selaras.join.PartsPage;
import selaras.memory.Allowances;
import selaras.memory.Verdict;
import selaras.memory.Write;
import selaras.queue.JobIds;
import selaras.queue.Partition;
import selaras.queue.Produce;
import selaras.queue.QueueDefinition;
import selaras.queue.redis.PartitionCalls;
import selaras.queue.redis.PartitionContext;
import selaras.store.redis.LuaScript;
import selaras.store.redis.ScriptCall;

/** One step in the repair of a join, as {@code join/repairs.lua} describes it. Blocks. */
final class RepairStep {
  private static final LuaScript STEP = LuaScript.load("join/repair-step").alsoWhenFull();
  private static final Gson GSON = new Gson();
  private static final int COPIED_AT_ONCE = 500;
  private static final int BEFORE_PARTS = 7;

  private final PartitionCalls calls;
  private final StoredJoin join;
  private final JobName failed;
  private final Set<String> queues;
  private final long after;
  private final boolean isCopied;
  private final long beganMillis;
  private final List<?> openParts;
  private final Map<String, QueueDefinition> definitions = new HashMap<>();

  RepairStep(PartitionCalls calls, Partition home, List<?> step) {
    this.calls = calls;
    join = new StoredJoin(home, (String) step.get(0), (Long) step.get(1));
    failed = new JobName(home.queue(), nameOf((String) step.get(2)));
    queues = Set.of(GSON.fromJson((String) step.get(3), String[].class));
    after = (Long) step.get(4);
    isCopied = step.get(5).equals(1L);
    beganMillis = (Long) step.get(6);
    openParts = step.subList(BEFORE_PARTS, step.size());
  }

  /**
   * A step that cannot be taken now is postponed, so that it does not hold up other joins. Returns
   * whether it was taken.
   */
  boolean run(Joins joins, CopyPacer pacer, PartReruns reruns) {
    boolean isTaken = false;
    try {
      isTaken =
          isCopied ? rerunParts(reruns) : copyParts(joins, pacer, reruns.knownPartsOf(failed));
      return isTaken;
    } finally {
      if (!isTaken) {
        apply(action("pause"));
      }
    }
  }

  private boolean copyParts(Joins joins, CopyPacer pacer, Predicate<PartsPage.Part> isKnown) {
    Optional<PartsPage> page = joins.parts(failed, PartsPage.Which.ALL, after, COPIED_AT_ONCE);
    if (page.isEmpty()) {
      apply(action("abandon"));
      return true;
    }
    List<String> outcomes =
        page.get().parts().stream().map(it -> keptOutcome(it, isKnown)).toList();
    ScriptCall call =
        action("copy")
            .data("names", page.get().parts(), it -> nameOfPart(it.name()))
            .data("outcomes", outcomes)
            .data("last", page.get().next());
    BooleanSupplier copy =
        () -> {
          apply(call);
          return true;
        };
    long bytes = outcomes.stream().mapToLong(String::length).sum();
    Allowances memory = calls.memory().on(calls.masterOf(join.partition()));
    return memory.verdict(Write.REPAIR, bytes) == Verdict.ADMIT
        && (pacer.admitsAtOnce(join.partition(), bytes)
            ? copy.getAsBoolean()
            : pacer.copyInTurn(join.partition(), bytes, copy));
  }

  /** A part whose result was dropped stays open, and gets the result from its own record. */
  private static String keptOutcome(PartsPage.Part part, Predicate<PartsPage.Part> isKnown) {
    return part.outcome()
        .filter(it -> it.state() == JobState.SUCCEEDED && !it.reason().equals("result_dropped"))
        .map(it -> it.state().word() + ":" + it.reason() + ":" + it.value())
        .orElseGet(() -> isKnown.test(part) ? "" : "cancelled:lost:");
  }

  /** Stops at the first part whose queue is full. */
  private boolean rerunParts(PartReruns reruns) {
    var link = new Produce.JoinLink(join.link(), Long.MAX_VALUE, true);
    List<String> names = new ArrayList<>();
    List<String> successors = new ArrayList<>();
    List<String> lost = new ArrayList<>();
    var repair = new PartReruns.Repair(link, join.createdMillis(), beganMillis, queues);
    String last = "0";
    for (int i = 0; i < openParts.size(); i += 2) {
      String name = (String) openParts.get(i);
      Optional<PartReruns.Successor> successor =
          reruns.successorOf(StoredJobs.nameIn(name), repair);
      if (successor.isEmpty()) {
        break;
      } else if (successor.get().isLost()) {
        lost.add(name);
      } else {
        names.add(name);
        successors.add(nameOfPart(successor.get().name()));
      }
      last = (String) openParts.get(i + 1);
    }
    if (names.isEmpty() && lost.isEmpty() && !openParts.isEmpty()) {
      return false;
    }
    apply(action("rename").data("names", names).data("successors", successors));
    lost.addAll(linkAll(successors, link));
    apply(action("advance").data("names", lost).data("last", last));
    return true;
  }

  /** Returns the names of the parts that could not be linked. */
  private List<String> linkAll(List<String> names, Produce.JoinLink link) {
    List<String> missing = new ArrayList<>();
    names.stream()
        .collect(Collectors.groupingBy(StoredJoin::partitionIn))
        .forEach((home, its) -> {
          ScriptCall call = AddPartsCall.LINK.call().data("ids", its, StoredJoin::idIn);
          List<?> words = (List<?>) calls.run(home, PartitionCalls.linked(call, link));
          IntStream.range(0, its.size())
              .filter(i -> !words.get(i).equals("linked"))
              .forEach(i -> missing.add(its.get(i)));
        });
    return missing;
  }

  private String nameOfPart(JobName job) {
    QueueDefinition definition =
        definitions.computeIfAbsent(
            job.queue(),
            queue -> calls.withQueueBlocking(queue, cached -> false, PartitionContext::definition));
    return StoredJoin.prefix(definition.partitionFor(job.queue(), JobIds.routingKey(job.id())))
        + storedName(job.id());
  }

  private ScriptCall action(String name) {
    return join.call(STEP).with("action", name).with("is_copied", isCopied).data("after", after);
  }

  private void apply(ScriptCall action) {
    calls.runLimited(join.partition(), action);
  }
}
