package selaras.queue.redis;

import selaras.store.redis.LuaScript;

/** The Lua scripts of the queue, one for each operation. */
final class QueueScripts {
  /**
   * The maximum number of messages that one script makes ready again: this many whose lease has
   * ended, and as many whose delay has ended.
   */
  static final int DUE_AT_ONCE = 256;

  static final LuaScript PRODUCE = LuaScript.load("queue/produce");
  static final LuaScript PUBLISH = LuaScript.load("topic/publish");
  static final LuaScript TOPIC_DEPTH =
      LuaScript.load("transaction/topic-depth").alsoWhenFull().expendable();
  static final LuaScript TOPIC_ROOM =
      LuaScript.load("transaction/topic-room").alsoWhenFull().expendable();
  static final LuaScript CONSUME = LuaScript.load("queue/consume").alsoWhenFull();
  static final LuaScript ACK = LuaScript.load("queue/ack").alsoWhenFull();
  static final LuaScript NACK = LuaScript.load("queue/nack").alsoWhenFull();
  static final LuaScript EXTEND = LuaScript.load("queue/extend").alsoWhenFull();
  static final LuaScript END_LEASE = LuaScript.load("queue/end-lease").alsoWhenFull();
  static final LuaScript HAND_BACK = LuaScript.load("queue/hand-back").alsoWhenFull();
  static final LuaScript WITHDRAW = LuaScript.load("queue/withdraw").alsoWhenFull();
  static final LuaScript HEARTBEAT = LuaScript.load("queue/heartbeat").alsoWhenFull().expendable();
  static final LuaScript HOLD = LuaScript.load("queue/hold").alsoWhenFull();
  static final LuaScript END_HOLD = LuaScript.load("queue/end-hold").alsoWhenFull();
  static final LuaScript FORGET = LuaScript.load("queue/forget").alsoWhenFull();

  static final LuaScript SWEEP = LuaScript.load("queue/sweep").alsoWhenFull().expendable();
  static final LuaScript STATS = LuaScript.load("queue/stats").expendable();
  static final LuaScript PEEK = LuaScript.load("queue/peek").alsoWhenFull().expendable();
  static final LuaScript LIST_READY =
      LuaScript.load("queue/list-ready").alsoWhenFull().expendable();
  static final LuaScript SEARCH = LuaScript.load("queue/search").alsoWhenFull().expendable();
  static final LuaScript WAKE = LuaScript.load("queue/wake").alsoWhenFull().expendable();
  static final LuaScript PURGE = LuaScript.load("queue/purge").alsoWhenFull();
  static final LuaScript REMOVE = LuaScript.load("queue/remove").alsoWhenFull();
  static final LuaScript DEAD = LuaScript.load("queue/dead").expendable();
  static final LuaScript MOVED = LuaScript.load("queue/moved").alsoWhenFull();
  static final LuaScript DELETE_LETTER = LuaScript.load("queue/delete-letter").alsoWhenFull();
  static final LuaScript REDRIVE = LuaScript.load("queue/redrive").alsoWhenFull();

  static final LuaScript DEFINITION = LuaScript.load("queue/definition").expendable();
  static final LuaScript REGISTER = LuaScript.load("queue/register");
  static final LuaScript UNUSED = LuaScript.load("queue/unused").alsoWhenFull().expendable();
  static final LuaScript RETIRE = LuaScript.load("queue/retire").alsoWhenFull();
  static final LuaScript RETIRED = LuaScript.load("queue/retired").alsoWhenFull().expendable();
  static final LuaScript DEFINE = LuaScript.load("queue/define");
  static final LuaScript REPLACE = LuaScript.load("queue/replace").alsoWhenFull();
  static final LuaScript DELETE = LuaScript.load("queue/delete").alsoWhenFull();

  static final LuaScript QUEUE_ROOM =
      LuaScript.load("transaction/queue-room").alsoWhenFull().expendable();
  static final LuaScript COUNT_LATEST = LuaScript.load("transaction/count-latest");
  static final LuaScript COMMIT_DIRECTLY = LuaScript.load("transaction/commit-directly");
  static final LuaScript COMMIT_RECEIPTS = COMMIT_DIRECTLY.alsoWhenFull();
  static final LuaScript PREPARE = LuaScript.load("transaction/prepare");

  /** For a transaction without messages, since acknowledgements free memory. */
  static final LuaScript PREPARE_RECEIPTS = PREPARE.alsoWhenFull();

  static final LuaScript BEGIN_COMMIT = LuaScript.load("transaction/begin-commit").alsoWhenFull();
  static final LuaScript SHOWN = LuaScript.load("transaction/shown").alsoWhenFull();
  static final LuaScript END = LuaScript.load("transaction/end").alsoWhenFull();
  static final LuaScript SETTLED = LuaScript.load("transaction/settled").alsoWhenFull();
  static final LuaScript FORGET_OUTCOME = LuaScript.load("transaction/forget").alsoWhenFull();
  static final LuaScript UNSETTLED = LuaScript.load("transaction/unsettled").expendable();
  static final LuaScript LIST = LuaScript.load("transaction/list").expendable();

  private QueueScripts() {}
}
