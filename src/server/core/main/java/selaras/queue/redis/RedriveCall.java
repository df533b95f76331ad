package selaras.queue.redis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import selaras.async.Futures;
import selaras.memory.PartitionQuota;
import selaras.memory.Verdict;
import selaras.memory.Write;
import selaras.page.PagedText;
import selaras.queue.MessageId;
import selaras.queue.Ordering;
import selaras.queue.Partition;
import selaras.queue.QueueBusyException;
import selaras.queue.QueueDefinition;
import selaras.queue.QueueLimits;
import selaras.queue.move.redis.JobHead;
import selaras.queue.paging.PageSlice;
import selaras.queue.paging.PageTexts;
import selaras.queue.policy.ByteLimits;
import selaras.store.redis.ScriptCall;

/**
 * One call that makes new messages of dead letters. It blocks. A new message has a new sequence, so
 * the text of a paged dead letter passes through Redis like that of a send, and waits for room.
 */
final class RedriveCall {
  /** The maximum number of dead letters that one script redrives. */
  private static final int AT_ONCE = 100;

  private static final Duration MAX_WAIT_FOR_ROOM = Duration.ofSeconds(3);
  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(50);

  /** Pages may be merged between two scripts, but hardly so often. */
  private static final int MAX_READS = 10;

  private final PartitionScripts scripts;
  private final String queue;
  private final QueueDefinition definition;
  private final RequestId request;
  private final QueueLimits limits;
  private final RedisQueueCatalog catalog;
  private final List<String> sent = new ArrayList<>();
  private Duration waitLeft = MAX_WAIT_FOR_ROOM;

  RedriveCall(
      PartitionScripts scripts,
      String queue,
      QueueDefinition definition,
      RequestId request,
      QueueLimits limits,
      RedisQueueCatalog catalog) {
    this.scripts = scripts;
    this.queue = queue;
    this.definition = definition;
    this.request = request;
    this.limits = limits;
    this.catalog = catalog;
  }

  /**
   * Redrives the first few of these dead letters, and returns their new ids. It stops at one that
   * is gone.
   *
   * @param ids of one partition, in ascending order
   * @param link the join of which the reruns of jobs are parts, or empty
   */
  List<String> some(List<MessageId> ids, String link) {
    var which =
        QueueScripts.REDRIVE
            .call()
            .with("link", link)
            .data("only", ids, MessageId::sequence)
            .data("randoms", ids, MessageId::random);
    run(new Partition(queue, ids.getFirst().partition()), which, request.id());
    return result();
  }

  /** Returns the new ids. It ends early at the limit of a call, or if Redis has no room. */
  List<String> all(long untilMillis) {
    PartitionCalls.inTurn(
        definition.partitionsOf(queue), () -> !sent.isEmpty(), it -> allOf(it, untilMillis));
    return result();
  }

  private List<String> result() {
    if (sent.isEmpty() && waitLeft.isNegative()) {
      throw new QueueBusyException(
          "this queue's Redis memory quota is filled by message bodies that have not"
              + " been paged out yet, or Redis is too short of memory for a dead letter of"
              + " this size");
    }
    return sent;
  }

  /** Goes on until no dead letter is left that existed at the start. */
  private void allOf(Partition partition, long untilMillis) {
    String last = "";
    int before = -1;
    for (int run = 0; sent.size() > before && sent.size() < limits.redriveMax(); run++) {
      before = sent.size();
      int most = Math.min(AT_ONCE, limits.redriveMax() - sent.size());
      var which = QueueScripts.REDRIVE.call().with("last", last).with("max", most);
      last = run(partition, which.data("until_ms", untilMillis), request.part(run));
    }
  }

  /**
   * Redrives some dead letters, and returns the last sequence when the first run began.
   *
   * @param which the arguments that choose the dead letters
   */
  private String run(Partition partition, ScriptCall which, String answerId) {
    ScriptCall call =
        which
            .with("by_key", definition.ordering() == Ordering.KEY)
            .rememberedIn(
                PartitionKeys.answer(partition, "redrive", answerId), limits.rememberFor());
    List<PageSlice> wanted = List.of();
    Map<String, JobHead> heads = new HashMap<>();
    for (int reads = 0; reads < MAX_READS; ) {
      List<PageTexts> held = read(wanted);
      long bytes = textsOf(held).stream().mapToLong(PagedText::bytes).sum();
      if (!awaitRoom(partition, bytes)) {
        return "";
      }
      catalog.memory().noteStored(catalog.masterOf(partition), bytes);
      ScriptCall whole =
          PagedReplies.withTexts(
              PagedReplies.withHeld(limited(partition, call), held), textsOf(held));
      List<String> ids = List.copyOf(heads.keySet());
      List<?> words =
          (List<?>)
              scripts.runAndWait(
                  partition, whole.data("ids", ids).data("heads", ids, id -> heads.get(id).text()));
      String first = (String) words.getFirst();
      if (first.startsWith("read ")) {
        wanted = PageSlice.parseAll(first.substring("read ".length()));
        reads++;
      } else if (first.equals("jobs")) {
        heads.putAll(
            scripts.jobHeads(partition, words.stream().skip(1).map(String.class::cast).toList()));
        reads++;
      } else if (first.equals("again")) {
        reads = 0;
      } else if (!first.equals("no memory")) {
        words.stream().skip(1).forEach(word -> sent.add(partition.index() + "-" + word));
        return first;
      } else if (!pause()) {
        return "";
      }
    }
    throw new QueueBusyException("the pages of the dead letters keep changing");
  }

  private ScriptCall limited(Partition partition, ScriptCall call) {
    PartitionQuota quota = catalog.memoryOf(partition.queue(), definition).quotaOf(partition);
    var share = ByteLimits.Share.of(quota, true);
    // the last letter of a script goes beyond bytes_max
    return call.with("bytes_max", Math.min(limits.batchBytes(), quota.allowances().callBytes() / 2))
        .withIf(share.countsTexts() && share.bytes() > 0, "texts_max", share.bytes());
  }

  private List<PageTexts> read(List<PageSlice> slices) {
    return slices.stream()
        .map(it -> Futures.await(scripts.paged().texts().read(it)).only(it.sequences()))
        .toList();
  }

  private static List<PagedText> textsOf(List<PageTexts> held) {
    return held.stream().flatMap(it -> it.all().stream()).toList();
  }

  /** The share does not see to this, since each of many partitions takes one script beyond it. */
  private boolean awaitRoom(Partition partition, long bytes) {
    while (catalog.memory().on(catalog.masterOf(partition)).verdict(Write.MOVE, bytes)
        == Verdict.DELAY) {
      if (!pause()) {
        return false;
      }
    }
    return true;
  }

  /** Returns false if this call has waited long enough. */
  private boolean pause() {
    waitLeft = waitLeft.minus(BETWEEN_LOOKS);
    LockSupport.parkNanos(waitLeft.isNegative() ? 0 : BETWEEN_LOOKS.toNanos());
    return !waitLeft.isNegative();
  }
}
