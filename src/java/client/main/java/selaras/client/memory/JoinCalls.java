package selaras.client.memory;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import selaras.client.memory.InMemoryParts.Part;
import selaras.client.memory.call.CallArguments;
import selaras.client.memory.call.Refusal;
import selaras.client.memory.call.Reply;

/** The calls of the HTTP API for joins, and the work that ends them. Not thread-safe. */
final class JoinCalls {
  private static final long A_DAY = 86_400_000;
  private static final int MOST_PARTS = 1_000;

  /** The joins that have not ended, or have just done so. */
  private final Set<InMemoryJoin> open = new LinkedHashSet<>();

  private final QueueCalls queues;

  JoinCalls(QueueCalls queues) {
    this.queues = queues;
  }

  /** Ends the joins that can end, and cancels their parts. Returns whether there were any. */
  boolean settle(long now) {
    boolean hasWorked = false;
    while (settleEach(now)) {
      hasWorked = true;
    }
    return hasWorked;
  }

  private boolean settleEach(long now) {
    boolean hasWorked = false;
    for (InMemoryJoin join : List.copyOf(open)) {
      hasWorked |= join.settle(now);
      hasWorked |=
          join.cancelParts(
              it -> queues.cancelJob(it.name().queue(), it.job(), EndCause.JOIN_ENDED, now), now);
      if (join.job.hasEnded()) {
        open.remove(join);
      }
    }
    return hasWorked;
  }

  long nextDue() {
    return open.stream()
        .filter(it -> !it.isDecided())
        .mapToLong(it -> it.terms.deadline())
        .min()
        .orElse(Long.MAX_VALUE);
  }

  Reply call(CallArguments call, long now) {
    JobKey name = JobKey.inPath(call, "join_id");
    if (call.method().equals("PUT")) {
      return create(name, call, now);
    }
    InMemoryJoin join =
        queues
            .job(name)
            .flatMap(JobRecord::join)
            .orElseThrow(() -> Refusal.notFound("no such join"));
    if (call.method().equals("GET")) {
      return listParts(join, call);
    } else if (call.lastSegment("verb").equals("parts")) {
      return addParts(join, call, now);
    }
    join.seal(now);
    return Reply.success(JobReplies.state(name.queue(), join.job));
  }

  private Reply create(JobKey name, CallArguments call, long now) {
    JobArguments.requireJobsIn(name.queue(), "queue");
    InMemoryQueue queue = queues.named(name.queue());
    var terms =
        new InMemoryJoin.Terms(
            lastMessage(name, call, queue.terms(), now),
            now + call.number("deadline_ms", A_DAY, 1, MessageContent.LONGEST_DELAY),
            call.flag("fail_fast"),
            call.flag("only_on_success"));
    JsonObject body = name.json();
    Optional<JobRecord> twin = queue.jobs().twin(name.id());
    Optional<String> ofMessage = terms.message().flatMap(MessageContent::jobId);
    if (twin.flatMap(JobRecord::join).isPresent()) {
      body.addProperty("duplicate", true);
    } else if (twin.isPresent()) {
      throw new Refusal(409, "job exists", "join_id: belongs to a job that is not a join");
    } else if (ofMessage
        .filter(it -> it.equals(name.id()) || queue.jobs().twin(it).isPresent())
        .isPresent()) {
      throw new Refusal(409, "job exists", "job_id: belongs to another job");
    } else {
      open(name, terms, now);
    }
    return Reply.success(body);
  }

  InMemoryJoin open(JobKey name, InMemoryJoin.Terms terms, long now) {
    var join = new InMemoryJoin(name, terms, queues.named(name.queue()), now);
    join.job.standFor(join);
    open.add(join);
    return join;
  }

  private static Optional<MessageContent> lastMessage(
      JobKey name, CallArguments call, QueueTerms terms, long now) {
    if (!hasMessage(call)) {
      if (call.members().has("job_id") || call.flag("only_on_success")) {
        String member = call.members().has("job_id") ? "job_id" : "only_on_success";
        throw Refusal.badMember(member, "needs a message");
      }
      return Optional.empty();
    }
    MessageContent message = MessageContent.of(call, terms, now);
    int most = MessageContent.MOST_PROPERTIES - InMemoryJoin.OUTCOME_PROPERTIES;
    if (message.properties().size() > most) {
      throw Refusal.badMember(
          "properties", "must have at most " + most + " fields, since the join adds its outcome");
    }
    JobArguments.requirePlacedWith(message, name.id(), terms);
    return Optional.of(message);
  }

  private static boolean hasMessage(CallArguments call) {
    if (call.members().has("dedup_id")) {
      throw Refusal.badMember("dedup_id", "is not read here; job_id keeps duplicates out");
    } else if (UniqueName.of(call).isPresent()) {
      throw Refusal.badMember(
          "name", "a join cannot submit a unique job; submit it first, and add it as a part");
    }
    for (String member : List.of("key", "name", "delay_ms", "priority", "ttl_ms", "properties")) {
      if (call.members().has(member) && !call.members().has("message")) {
        throw Refusal.badMember(member, "needs a message");
      }
    }
    return call.members().has("message");
  }

  private Reply addParts(InMemoryJoin join, CallArguments call, long now) {
    JsonArray entries = call.members().getAsJsonArray("parts");
    if (entries == null || entries.isEmpty() || entries.size() > MOST_PARTS) {
      throw Refusal.badMember("parts", "must have from 1 to " + MOST_PARTS + " entries");
    }
    List<CallArguments> parts = entries.asList().stream().map(call::with).toList();
    parts.forEach(it -> check(join, it, now));
    Map<InMemoryQueue, Runnable> admissions = new HashMap<>();
    List<JsonObject> results = new ArrayList<>();
    for (CallArguments part : parts) {
      JsonObject result = Reply.resultOf(() -> addPart(join, part, admissions, now).body());
      result.addProperty("job_id", part.name("job_id"));
      results.add(result);
    }
    return Reply.withResults(join.name.json(), results);
  }

  private static JobKey nameOf(CallArguments part) {
    return new JobKey(part.name("queue"), part.name("job_id"));
  }

  /** Throws what refuses all parts of a call. */
  private static void check(InMemoryJoin join, CallArguments part, long now) {
    JobKey name = nameOf(part);
    JobArguments.requireJobsIn(name.queue(), "queue");
    if (hasMessage(part)) {
      var unused = MessageContent.ofAnySize(part, now);
    }
    if (join.isItself(name)) {
      throw Refusal.badMember(
          "parts", "has the join itself or its message, for which it would wait forever");
    } else if (join.isDecided() && join.parts.find(name).map(Part::isOpen).orElse(true)) {
      throw new Refusal(
          409, "join ended", "the outcome of the join is decided, so it takes no more parts");
    }
  }

  private Reply addPart(
      InMemoryJoin join, CallArguments part, Map<InMemoryQueue, Runnable> admissions, long now) {
    JobKey name = nameOf(part);
    boolean isDuplicate = true;
    if (join.parts.find(name).isEmpty()) {
      join.parts.reserve(name);
      if (part.members().has("message")) {
        InMemoryQueue queue = queues.named(name.queue());
        MessageContent message = JobArguments.message(part, name.queue(), queue.terms(), now);
        Runnable admission = admissions.computeIfAbsent(queue, InMemoryQueue::admission);
        isDuplicate = queue.store(message, admission, now).has("duplicate");
      }
      JobRecord job =
          queues
              .find(name.queue())
              .flatMap(it -> it.jobs().find(name.id()))
              .orElseThrow(() -> Refusal.notFound("no such job"));
      join.add(name, job, now);
      if (part.members().has("message") && job.partOf().size() > 1) {
        job.adopt(join);
      }
    }
    JsonObject body = new JsonObject();
    if (isDuplicate) {
      body.addProperty("duplicate", true);
    }
    return Reply.success(body);
  }

  private static Reply listParts(InMemoryJoin join, CallArguments call) {
    Predicate<Part> which =
        switch (call.optionalName("state").orElse("all")) {
          case "all" -> any -> true;
          case "open" -> Part::isOpen;
          case "failed" -> Part::hasFailed;
          default -> throw Refusal.badMember("state", "must be one of [all, open, failed]");
        };
    long most = call.number("max", ConsumeRequest.LARGEST_BATCH, 1, MOST_PARTS);
    List<Part> page =
        join.parts.after(call.number("after", 0, 0, Integer.MAX_VALUE)).stream()
            .filter(which)
            .limit(most)
            .toList();
    JsonArray parts = new JsonArray();
    page.forEach(it -> parts.add(JobReplies.part(it)));
    JsonObject body = join.name.json();
    body.add("parts", parts);
    int last = page.size() == most ? page.get(page.size() - 1).place() : 0;
    if (last > 0 && !join.parts.after(last).isEmpty()) {
      body.addProperty("next", last);
    }
    return Reply.success(body);
  }
}
