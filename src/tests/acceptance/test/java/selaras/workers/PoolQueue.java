package selaras.workers;

import jakarta.json.Json;
import java.util.Locale;
import selaras.client.queue.PoolShare;

/** The queues that a pool under test has beside its main one, which has the default share. */
enum PoolQueue {
  URGENT(PoolShare.defaults().withPriority(1)),
  HEAVY(PoolShare.defaults().withWeight(3)),
  LIMITED(PoolShare.defaults().withPriority(1).withConcurrency(2)),
  MISSING(PoolShare.defaults().withPriority(2)),
  FORBIDDEN(PoolShare.defaults().withPriority(2));

  /** Covers all of them but the forbidden one. */
  static final String PERMISSION = "send and consume queues contract-*";

  @SuppressWarnings("ImmutableEnumChecker") // a record of numbers
  final PoolShare share;

  PoolQueue(PoolShare share) {
    this.share = share;
  }

  String kind() {
    return name().toLowerCase(Locale.ROOT);
  }

  String nameBeside(String main) {
    return main.replace("contract", this == FORBIDDEN ? kind() : "contract-" + kind());
  }

  /** Returns the worker options of each queue, by its name. */
  static String jsonBeside(String main) {
    var all = Json.createObjectBuilder();
    for (PoolQueue queue : values()) {
      all.add(
          queue.nameBeside(main),
          Json.createObjectBuilder()
              .add("concurrency", Math.min(queue.share.concurrency(), WorkerUnderTest.HANDLERS))
              .add("priority", queue.share.priority())
              .add("weight", queue.share.weight()));
    }
    return all.build().toString();
  }
}
