package selaras.queue.redis;

import java.time.Duration;
import java.util.List;
import selaras.queue.HiddenQueue;
import selaras.queue.MessageId;
import selaras.queue.QueueDefinition;
import selaras.queue.Receipt;
import selaras.queue.policy.ByteLimits;
import selaras.queue.policy.ByteLimits.Share;
import selaras.queue.policy.RetryPolicy;
import selaras.queue.policy.TimeLimit;
import selaras.store.redis.LuaScript;
import selaras.store.redis.ScriptCall;

/** The Lua scripts of the queue, one for each operation. */
final class QueueScripts {
  /**
   * The maximum number of messages that one script makes ready again: this many whose lease has
   * ended, and as many whose delay has ended.
   */
  static final int DUE_AT_ONCE = 256;

  static final LuaScript PRODUCE = LuaScript.load("queue/produce");
  static final LuaScript ROOM = LuaScript.load("transaction/room").alsoWhenFull().expendable();
  static final LuaScript CONSUME = LuaScript.load("queue/consume").alsoWhenFull().leasing();
  static final LuaScript ACK = LuaScript.load("queue/ack").alsoWhenFull().finishing();
  static final LuaScript RESULT_BACKLOG =
      LuaScript.load("archive/backlog").alsoWhenFull().expendable();
  static final LuaScript SETTLE = LuaScript.load("queue/settle").alsoWhenFull().finishing();
  static final LuaScript WITHDRAW = LuaScript.load("queue/withdraw").alsoWhenFull().undoing();
  static final LuaScript HEARTBEAT =
      LuaScript.load("queue/heartbeat").alsoWhenFull().expendable().finishing();
  static final LuaScript HOLD = LuaScript.load("queue/hold").alsoWhenFull().finishing();
  static final LuaScript END_HOLD = LuaScript.load("queue/end-hold").alsoWhenFull().finishing();
  static final LuaScript FORGET = LuaScript.load("queue/forget").alsoWhenFull().finishing();
  static final LuaScript SWEEP = LuaScript.load("queue/sweep").alsoWhenFull().expendable();
  static final LuaScript FIND_ACTIVE =
      LuaScript.load("queue/find-active").alsoWhenFull().repeatable();
  static final LuaScript FIND_OCCUPIED =
      LuaScript.load("queue/find-occupied").alsoWhenFull().expendable();
  static final LuaScript DEMAND = LuaScript.load("pace/demand").expendable();
  static final LuaScript STATS = LuaScript.load("queue/stats").expendable();
  static final LuaScript DESCRIBE =
      LuaScript.load("inspection/describe").alsoWhenFull().expendable();
  static final LuaScript LIST_READY =
      LuaScript.load("queue/list-ready").alsoWhenFull().expendable();
  static final LuaScript LIST_WAITING =
      LuaScript.load("queue/list-waiting").alsoWhenFull().expendable();
  static final LuaScript SEARCH = LuaScript.load("queue/search").alsoWhenFull().expendable();
  static final LuaScript WAKE = LuaScript.load("queue/wake").alsoWhenFull().expendable();
  static final LuaScript PURGE = LuaScript.load("queue/purge").alsoWhenFull();
  static final LuaScript REMOVE = LuaScript.load("queue/remove").alsoWhenFull();
  static final LuaScript DELETE_LETTERS = LuaScript.load("queue/delete-letters").alsoWhenFull();
  static final LuaScript NOTE_MOVED = LuaScript.load("join/note-moved").alsoWhenFull();
  static final LuaScript NOTE_COPIES = LuaScript.load("rerun/note-copies").alsoWhenFull();
  static final LuaScript BEGIN_RERUN = LuaScript.load("rerun/begin").alsoWhenFull();
  static final LuaScript REDRIVE = LuaScript.load("queue/redrive").alsoWhenFull();
  static final LuaScript DEFINITION = LuaScript.load("queue/definition").expendable();
  static final LuaScript UNUSED = LuaScript.load("queue/unused").alsoWhenFull().expendable();
  static final LuaScript RETIRE = LuaScript.load("queue/retire").alsoWhenFull();
  static final LuaScript READ_HASH = LuaScript.load("store/read-hash").alsoWhenFull().expendable();
  static final LuaScript DEFINE = LuaScript.load("queue/define");
  static final LuaScript REPLACE = LuaScript.load("store/replace").alsoWhenFull();
  static final LuaScript DELETE = LuaScript.load("queue/delete").alsoWhenFull();

  static final LuaScript COUNT_LATEST = LuaScript.load("transaction/count-latest");
  static final LuaScript COMMIT_DIRECTLY = LuaScript.load("transaction/commit-directly");
  static final LuaScript COMMIT_RECEIPTS = COMMIT_DIRECTLY.alsoWhenFull();
  static final LuaScript PREPARE = LuaScript.load("transaction/prepare");

  /** For a transaction without messages, since acknowledgements free memory. */
  static final LuaScript PREPARE_RECEIPTS = PREPARE.alsoWhenFull();

  static final LuaScript BEGIN_COMMIT =
      LuaScript.load("transaction/begin-commit").alsoWhenFull().finishing();
  static final LuaScript SHOWN = LuaScript.load("transaction/shown").alsoWhenFull().finishing();
  static final LuaScript END = LuaScript.load("transaction/end").alsoWhenFull().finishing();
  static final LuaScript REMOVE_FIELD = LuaScript.load("store/remove-field").alsoWhenFull();
  static final LuaScript UNSETTLED = LuaScript.load("transaction/unsettled").expendable();

  private QueueScripts() {}

  /** Adds the limits in bytes of {@code queue/append.lua}, or that of {@code topic/append.lua}. */
  static ScriptCall limited(ScriptCall call, String queue, ByteLimits limits) {
    Share share = limits.share();
    if (HiddenQueue.isOne(queue)) {
      return call.with("bytes_max", limits.ownBytes() > 0 ? limits.ownBytes() : share.bytes());
    }
    return call.with("bytes_max", limits.ownBytes())
        .withIf(share.bytes() > 0, "share", share.bytes())
        .with("pages_history", limits.pagesHistory())
        .with("counts_texts", share.countsTexts())
        .with("counts_ids", share.countsIds());
  }

  /** Returns the call that lets the keys of some answers expire. */
  static ScriptCall forget(List<String> answers, Duration after) {
    return FORGET.call().key("ANSWERS", answers).with("answer_ms", after);
  }

  /** Returns a call that names messages by their receipts. */
  static ScriptCall withReceipts(ScriptCall call, List<Receipt> receipts) {
    return call.data("seqs", receipts, it -> it.messageId().sequence())
        .data("deliveries", receipts, Receipt::delivery)
        .data("tokens", receipts, Receipt::token);
  }

  static ScriptCall deleteLetters(List<MessageId> ids) {
    return DELETE_LETTERS
        .call()
        .data("seqs", ids, MessageId::sequence)
        .data("randoms", ids, MessageId::random);
  }

  /** Adds the time limit and its retry policy to a script that may extend or end leases. */
  static ScriptCall timed(ScriptCall call, QueueDefinition definition) {
    TimeLimit limit = definition.policy().timeLimit();
    if (!limit.isSet()) {
      return call;
    }
    RetryPolicy retry = definition.policy().retry();
    return call.with("time_limit_ms", limit.millis())
        .with("grace_ms", TimeLimit.GRACE.toMillis())
        .with("retry_immediate", retry.immediate())
        .with("retry_first_ms", retry.first().toMillis())
        .with("retry_factor", retry.factor())
        .with("retry_longest_ms", retry.longest().toMillis())
        .with("retry_jitter_percent", retry.jitterPercent());
  }
}
