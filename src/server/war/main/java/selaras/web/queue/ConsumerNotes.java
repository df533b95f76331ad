package selaras.web.queue;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import selaras.access.rules.NameKind;
import selaras.access.rules.Right;
import selaras.queue.Consume;
import selaras.queue.consumer.RecentConsumers;
import selaras.queue.consumer.RecentConsumers.Identity;
import selaras.queue.dispatch.PooledQueue;
import selaras.queue.policy.ConsumerName;
import selaras.queue.pool.PoolDescription;
import selaras.queue.pool.PoolDescription.Member;
import selaras.queue.pool.PoolDirectory;
import selaras.temporary.TemporaryName;
import selaras.web.http.Call;

/** Notes who consumes, so that operators see who holds a message. Thread-safe. */
@Singleton
public class ConsumerNotes {
  @Inject private RecentConsumers consumers;
  @Inject private PoolDirectory pools;

  /**
   * Returns the caller of a request for messages.
   *
   * @param program what the protocol knows of its program, or an empty text
   */
  public Identity caller(Call call, String protocol, String program) {
    return new Identity(call.principal(), call.request().getRemoteAddr(), protocol, program, "");
  }

  /**
   * Notes a consumer, and returns its command with its mark. A poll with an id gets none, since it
   * may be withdrawn from another address.
   */
  public Consume noted(String queue, Identity caller, Consume command) {
    note(queue, caller, command);
    boolean needsMark =
        command.caller().consumer().isEmpty()
            && command.caller().pollId().isEmpty()
            && !command.autoAck();
    return needsMark ? command.withCallerMark(caller.mark()) : command;
  }

  void note(String queue, Identity caller, Consume command) {
    consumers.note(
        queue, command.caller().consumer().map(it -> caller.named(it.name())).orElse(caller));
  }

  /** Notes a worker pool, without temporary queues and those that it may not consume. */
  void notePool(Call call, int number, long concurrency, Map<PooledQueue, ConsumerName> queues) {
    List<Member> members =
        queues.keySet().stream()
            .filter(it -> !TemporaryName.QUEUE.matches(it.name()))
            .filter(it -> call.rights().may(Right.CONSUME, NameKind.QUEUE, it.name()))
            .map(it -> new Member(it.name(), queues.get(it).mark(), it.priority(), it.weight()))
            .toList();
    if (!members.isEmpty()) {
      // a pool has many handlers, so it is named after their application
      String name = queues.values().iterator().next().label().replaceFirst(":[^:@]*@", "@");
      String address = call.request().getRemoteAddr();
      pools.note(
          new PoolDescription(number, name, call.principal(), address, concurrency, members));
    }
  }

  void noteHeartbeat(Call call, ConsumerName consumer) {
    consumers.note(call.name(), caller(call, "poll", "").named(consumer));
  }
}
