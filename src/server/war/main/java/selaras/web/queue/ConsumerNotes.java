package selaras.web.queue;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import selaras.queue.Consume;
import selaras.queue.consumer.RecentConsumers;
import selaras.queue.consumer.RecentConsumers.Identity;
import selaras.queue.policy.ConsumerName;
import selaras.web.http.Call;

/** Notes who consumes, so that operators see who holds a message. Thread-safe. */
@Singleton
public class ConsumerNotes {
  @Inject private RecentConsumers consumers;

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

  void noteHeartbeat(Call call, ConsumerName consumer) {
    consumers.note(call.name(), caller(call, "poll", "").named(consumer));
  }
}
