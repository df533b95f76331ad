package selaras.client;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import selaras.client.exceptions.PartlySentException;
import selaras.client.exceptions.ProblemException;
import selaras.client.exceptions.UnavailableException;
import selaras.client.exceptions.UnknownOutcomeException;
import selaras.client.http.Answer;
import selaras.client.http.Route;
import selaras.client.http.Target;
import selaras.client.http.wire.Payload;
import selaras.client.job.JobClient;
import selaras.client.job.JobHandle;
import selaras.client.job.JobOptions;
import selaras.client.lease.LockFence;
import selaras.client.messaging.MessageOptions;
import selaras.client.messaging.MessageSender;
import selaras.client.messaging.RoomWait;
import selaras.content.Content;

/** Sends the objects of a program as messages or jobs, and reports refusals by exceptions. */
final class Producer {
  /**
   * The fields that choose a partition. Such a message shares no call, since one unavailable
   * partition would fail the messages for all others.
   */
  private static final List<String> ROUTING = List.of("key", "name", "dedup_id", "job_id");

  private final ClientParts parts;
  private final MessageSender sender;
  private final JobClient jobs;

  Producer(ClientParts parts, MessageSender sender, JobClient jobs) {
    this.jobs = jobs;
    this.sender = sender;
    this.parts = parts;
  }

  static Target toQueue(String queue) {
    if (ReplyAddress.isOfTemporary(queue)) {
      return ReplyAddress.targetOf(queue);
    }
    return Route.PRODUCE.of(ClientParts.segment("queue", queue));
  }

  static Target toTopic(String topic) {
    if (ReplyAddress.isOfTemporary(topic)) {
      return ReplyAddress.targetOf(topic);
    }
    return Route.PUBLISH.of(ClientParts.segment("topic", topic));
  }

  String send(Target to, Object message, SendOptions options) {
    return send(to, entry(to, message, options.toMessageOptions()), options.fence())
        .string("message_id");
  }

  JobHandle submit(String queue, Object message, JobOptions options) {
    Target to = toQueue(queue);
    Payload.Message entry = entry(to, message, options.toMessageOptions());
    return handle(queue, entry, send(to, entry, options.fence()));
  }

  private JobHandle handle(String queue, Payload.Message entry, Answer stored) {
    return jobs.stored(queue, entry.members().get("job_id").getAsString(), stored);
  }

  private Answer send(Target to, Payload.Message entry, Optional<LockFence> fence) {
    boolean mayShare = fence.isEmpty() && ROUTING.stream().noneMatch(entry.members()::has);
    Answer answer =
        mayShare
            ? ServiceCalls.await(sender.sendWhenRoom(to, entry)).asProblem()
            : produce(to, List.of(entry), fence).part(0);
    for (String member : List.of("member", "detail")) {
      if (answer.body().has(member)) { // the caller knows nothing of a batch
        answer
            .body()
            .addProperty(member, answer.string(member).replaceAll("messages\\[\\d+]\\.", ""));
      }
    }
    return ServiceCalls.successful(answer);
  }

  /** Returns empty if the temporary of the caller has ended. */
  Optional<String> reply(ReplyAddress to, Object message, SendOptions options) {
    SendOptions all = options.withProperties(to.correlation()).withProperties(options.properties());
    try {
      return Optional.of(send(to.target(), message, all));
    } catch (ProblemException refusal) {
      if (refusal.status() == 404 && !refusal.detail().equals("no such path")) {
        return Optional.empty();
      }
      throw refusal;
    }
  }

  private Answer produce(Target to, List<Payload.Message> entries, Optional<LockFence> fence) {
    return ServiceCalls.await(sender.sendWhenRoom(to, entries, fence.map(ClientParts::fenceJson)));
  }

  <T> List<String> sendAll(
      Target to, List<? extends T> messages, Function<? super T, SendOptions> options) {
    Objects.requireNonNull(messages, "messages");
    List<Payload.Message> batch = new ArrayList<>();
    Set<Optional<LockFence>> fences = new HashSet<>();
    for (T message : messages) {
      SendOptions its = options.apply(message);
      batch.add(entry(to, message, its.toMessageOptions()));
      fences.add(its.fence());
    }
    return sendBatch(to, batch, fences).stream().map(it -> it.string("message_id")).toList();
  }

  <T> List<JobHandle> submitAll(
      String queue, List<? extends T> messages, Function<? super T, JobOptions> options) {
    Target to = toQueue(queue);
    List<Payload.Message> batch = new ArrayList<>();
    Set<Optional<LockFence>> fences = new HashSet<>();
    for (T message : messages) {
      JobOptions its = options.apply(message);
      batch.add(entry(to, message, its.toMessageOptions()));
      fences.add(its.fence());
    }
    List<Answer> stored = sendBatch(to, batch, fences);
    return IntStream.range(0, batch.size())
        .mapToObj(i -> handle(queue, batch.get(i), stored.get(i)))
        .toList();
  }

  private Payload.Message entry(Target to, Object message, MessageOptions given) {
    MessageOptions options = jobs.interceptors().onSend(to.names().get(0), given);
    return new Payload.Message(Content.ofJson(parts.json(message).toString()), options.members());
  }

  private List<Answer> sendBatch(
      Target to, List<Payload.Message> batch, Set<Optional<LockFence>> fences) {
    if (fences.size() > 1) {
      throw new IllegalArgumentException("fence: all messages of a batch need the same one");
    }
    return batch.isEmpty() ? List.of() : sendUntilRoom(to, batch, fences.iterator().next());
  }

  /**
   * Returns the responses for the stored messages. The service responds with a success status
   * unless it refused all messages for the same reason, so the result of each message has to be
   * checked. Those that found no room are sent again.
   */
  private List<Answer> sendUntilRoom(
      Target to, List<Payload.Message> batch, Optional<LockFence> fence) {
    Answer[] stored = new Answer[batch.size()];
    List<Integer> open = IntStream.range(0, stored.length).boxed().toList();
    while (true) {
      Answer answer = produceSome(to, batch, open, fence);
      if (open.size() == stored.length) {
        ServiceCalls.successful(answer);
      }
      Map<Integer, Answer> refused = new LinkedHashMap<>();
      for (int i = 0; i < open.size(); i++) {
        Answer result = answer.part(i);
        if (result.isSuccess()) {
          stored[open.get(i)] = result;
        } else {
          refused.put(open.get(i), result);
        }
      }
      if (refused.isEmpty()) {
        return List.of(stored);
      }
      if (refused.size() == open.size()
          || !refused.values().stream().allMatch(RoomWait::isNoRoom)) {
        throw new PartlySentException(
            refused.values().iterator().next().asProblem(), List.copyOf(refused.keySet()));
      }
      open = List.copyOf(refused.keySet());
    }
  }

  private Answer produceSome(
      Target to, List<Payload.Message> batch, List<Integer> which, Optional<LockFence> fence) {
    List<Payload.Message> some = which.stream().map(batch::get).toList();
    try {
      return produce(to, some, fence);
    } catch (UnavailableException e) {
      // the others are stored, so the caller must not take the whole batch for unsent
      throw which.size() < batch.size() ? new UnknownOutcomeException(e.getMessage(), e) : e;
    }
  }
}
