package selaras.client.memory;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import selaras.client.memory.ConsumeRequest.Consumer;
import selaras.client.memory.DeliveryOrder.Exhausted;
import selaras.client.memory.StoredMessage.State;
import selaras.client.memory.call.Refusal;

/**
 * The operations of an in-memory queue. It is also the model with which {@code QueueModelIT}
 * compares the queue on Redis. Not thread-safe.
 */
final class InMemoryQueue {
  static final String LEASE_EXPIRED = "the lease expired";

  private final MessageStates states = new MessageStates();
  private final DeliveryPace pace = new DeliveryPace();
  private final ActiveConsumer active = new ActiveConsumer();
  private final Map<String, Twin> twins = new HashMap<>();
  private final JobBook jobs;
  private final Map<String, JsonElement> settings = new HashMap<>();
  private QueueTerms terms;
  private boolean hasExpiries;
  private boolean buriesOnConsume;
  private long lastSequence;
  private long delivered;
  private long acknowledged;
  private long cancelled;
  private long dropped;

  /** The message that was stored with a deduplication id. */
  private record Twin(String id, long until) {}

  InMemoryQueue(QueueTerms terms) {
    this(terms, new JobBook());
  }

  /**
   * @param jobs may have the records of a deleted queue with its name
   */
  InMemoryQueue(QueueTerms terms, JobBook jobs) {
    this.jobs = jobs;
    this.terms = terms;
  }

  /** Returns the settings as they were given, for the caller to change. */
  Map<String, JsonElement> settings() {
    return settings;
  }

  /** Changes the definition, which must have the same order. */
  void define(QueueTerms changed) {
    if (changed.byKey() != terms.byKey()) {
      throw new Refusal(409, "queue exists otherwise", "it has another ordering");
    }
    terms = changed;
  }

  /** As in a queue of SQS, a message becomes a dead letter only when a consumer comes to it. */
  void setBuriesOnConsume(boolean isSet) {
    buriesOnConsume = isSet;
  }

  boolean isExhaustedOnReturn(StoredMessage message) {
    return !buriesOnConsume && message.failures() >= terms.deliveries();
  }

  QueueTerms terms() {
    return terms;
  }

  DeliveryPace pace() {
    return pace;
  }

  MessageStates states() {
    return states;
  }

  JobBook jobs() {
    return jobs;
  }

  ActiveConsumer activeConsumer() {
    return active;
  }

  /** Returns how many messages one call may store. Below the limit of bytes, only depth counts. */
  long room() {
    QueueTerms.Limits limits = terms.limits();
    return states.bytes() >= limits.bytes() ? 0 : Math.max(0, limits.depth() - states.count());
  }

  void requireRoom(long count) {
    if (room() < count) {
      throw Refusal.queueFull(count, terms.limits().depth());
    }
  }

  /** Returns what one call runs for each new message. It throws when the room is used up. */
  Runnable admission() {
    long limit = lastSequence + room();
    return () -> {
      if (lastSequence >= limit) {
        throw Refusal.queueFull(1, terms.limits().depth());
      }
    };
  }

  /** Stores a message unless it is a duplicate, and returns the response for it. */
  JsonObject store(MessageContent content, Runnable admission, long now) {
    twins.values().removeIf(twin -> twin.until() < now);
    Optional<String> name = content.dedupId().map(id -> content.key().orElse("") + '\n' + id);
    Optional<String> twin =
        name.map(twins::get)
            .map(Twin::id)
            .or(() -> content.jobId().flatMap(jobs::twin).map(JobRecord::messageId));
    JsonObject answer = new JsonObject();
    answer.addProperty("success", true);
    content.jobId().ifPresent(id -> answer.addProperty("job_id", id));
    if (twin.isPresent()) {
      answer.addProperty("message_id", twin.get().isEmpty() ? "0-0-0" : twin.get());
      answer.addProperty("duplicate", true);
      return answer;
    }
    Optional<JobRecord> holder = content.uniqueName().flatMap(it -> it.holderIn(states, now));
    if (holder.isPresent()) {
      return join(holder.get(), content, admission, now);
    }
    admission.run();
    String id = add(content, now).id;
    name.ifPresent(it -> twins.put(it, new Twin(id, now + terms.dedupMillis())));
    answer.addProperty("message_id", id);
    return answer;
  }

  private JsonObject join(JobRecord holder, MessageContent unique, Runnable admission, long now) {
    if (unique.uniqueName().orElseThrow().keepsRecord()) {
      admission.run();
      jobs.open(unique.jobId().orElseThrow(), now)
          .end(JobRecord.Status.undelivered(EndCause.DUPLICATE, holder.id), now);
    }
    JsonObject answer = new JsonObject();
    answer.addProperty("success", true);
    answer.addProperty("job_id", holder.id);
    answer.addProperty("message_id", holder.messageId());
    answer.addProperty("duplicate", true);
    return answer;
  }

  /** Stores a message whatever the limits. It replaces a waiting namesake, unless it is unique. */
  StoredMessage add(MessageContent content, long now) {
    StoredMessage message = new StoredMessage(content, ++lastSequence, now);
    Optional<StoredMessage> replaced = content.name().flatMap(states::named);
    content.jobId().ifPresent(id -> jobs.open(id, now).attach(message));
    states.store(message, terms.byKey());
    replaced
        .filter(it -> it.state != State.LEASED && content.uniqueName().isEmpty())
        .ifPresent(it -> cancel(it, EndCause.REPLACED, now));
    hasExpiries |= message.expires < Long.MAX_VALUE;
    return message;
  }

  /**
   * Makes room for the copies of a topic by dropping the oldest messages that no consumer holds.
   * Returns how many of the first copies are dropped too. The others are stored whatever the
   * limits.
   */
  int dropOldestFor(List<MessageContent> copies, long now) {
    long depth = terms.limits().depth();
    long bytesLeft = terms.limits().bytes();
    int kept = 0;
    for (; kept < copies.size() && kept < depth; kept++) {
      long bytes = copies.get(copies.size() - 1 - kept).bytes();
      if (kept > 0 && bytes > bytesLeft) {
        break;
      }
      bytesLeft -= bytes;
    }
    while (states.count() > depth - kept || states.bytes() > bytesLeft) {
      Optional<StoredMessage> oldest = nextToDrop();
      if (oldest.isEmpty()) {
        break;
      }
      states.remove(oldest.get(), EndCause.DROPPED, now);
      dropped++;
    }
    int skipped = copies.size() - (int) Math.max(Math.min(kept, 1), Math.min(kept, room()));
    dropped += skipped;
    return skipped;
  }

  /** Dead letters go first while they take more than half of the queue, and otherwise last. */
  private Optional<StoredMessage> nextToDrop() {
    Collection<StoredMessage> letters = states.in(State.DEAD);
    long letterBytes = letters.stream().mapToLong(it -> it.content.bytes()).sum();
    if (2L * letters.size() > terms.limits().depth() || 2 * letterBytes > terms.limits().bytes()) {
      return letters.stream().findFirst();
    }
    Stream<StoredMessage> behindLeases =
        states.in(State.LEASED).stream()
            .sorted(StoredMessage.BY_DUE)
            .flatMap(it -> states.behind(it).stream().limit(1))
            .filter(it -> it.state == State.WAITING);
    return Stream.concat(
            states.open().stream().filter(it -> it.state == State.READY).limit(1),
            states.in(State.DELAYED).stream().min(StoredMessage.BY_DUE).stream())
        .min(Comparator.comparingLong(it -> it.sequence))
        .or(behindLeases::findFirst)
        .or(letters.stream()::findFirst);
  }

  /** Returns whether a consumer may have messages, and gives it the turn if that is free. */
  boolean claimTurn(Optional<Consumer> asking, long now) {
    if (!terms.hasSingleConsumer()) {
      return true;
    }
    Collection<StoredMessage> leased = states.in(State.LEASED);
    Optional<Consumer> present = active.get(now);
    if (asking.isEmpty()) {
      return present.isEmpty() && leased.isEmpty();
    }
    if (!active.is(asking.get(), now) && (present.isPresent() || !leased.isEmpty())) {
      long since = active.ask(asking.get(), now);
      if (present.filter(it -> !active.isSilent(it, since, now)).isPresent()) {
        return false;
      }
      takeOverFromSilentProgram(since, now);
      if (!leased.isEmpty()) {
        return false;
      }
    }
    active.activate(asking.get(), now);
    return true;
  }

  private void takeOverFromSilentProgram(long since, long now) {
    List<StoredMessage> held =
        states.in(State.LEASED).stream()
            .filter(it -> it.holder.isPresent() && it.transaction.isEmpty())
            .toList();
    List<Consumer> holders = held.stream().map(it -> it.holder.orElseThrow()).toList();
    if (holders.stream().map(Consumer::program).distinct().count() == 1
        && holders.get(0).allowsTakeover()
        && active.isSilent(holders.get(0), since, now)) {
      held.forEach(it -> endLease(it, "the consumer stopped sending heartbeats", now));
    }
  }

  /** Delivers the next messages to a consumer whose turn it is. */
  List<StoredMessage> consume(ConsumeRequest request, long now) {
    long mayLease = terms.limits().inFlight() - states.in(State.LEASED).size();
    long most = request.removesAtOnce() ? request.most() : Math.min(request.most(), mayLease);
    List<StoredMessage> taken =
        deliver(
            request, most, pace, buriesOnConsume ? Exhausted.BURIED : Exhausted.KEPT_WAITING, now);
    // a consumer without a name may handle its messages one after another
    boolean isShared = terms.timeLimit().millis() > 0 && request.consumer().isEmpty();
    for (StoredMessage it : taken) {
      it.startAttempt(now, isShared ? taken.size() : 1);
      it.due = Math.min(it.due, deadlineOf(it));
    }
    return taken;
  }

  /** Leases messages for a command of an operator, which no limit of consumers holds back. */
  List<StoredMessage> leaseForOperator(ConsumeRequest request, long now) {
    Exhausted exhausted = buriesOnConsume ? Exhausted.DELIVERED : Exhausted.KEPT_WAITING;
    return deliver(request, request.most(), new DeliveryPace(), exhausted, now);
  }

  private List<StoredMessage> deliver(
      ConsumeRequest request, long most, DeliveryPace limits, Exhausted exhausted, long now) {
    DeliveryOrder order = new DeliveryOrder(states, terms, limits, request, exhausted, now);
    List<StoredMessage> taken = new ArrayList<>();
    while (taken.size() < most && limits.isOpen(now)) {
      StoredMessage message = order.next().orElse(null);
      if (message == null) {
        break;
      }
      message.noteDelivery(request, now);
      limits.charge(message, now);
      states.lease(message, now + request.leaseMillis());
      if (request.removesAtOnce()) {
        states.remove(message, EndCause.AUTO_ACK, now);
        acknowledged++;
      }
      taken.add(message);
    }
    delivered += taken.size();
    return taken;
  }

  /**
   * Returns the message that a receipt belongs to. The receipt of the latest delivery is valid even
   * after its lease has ended, until the message is delivered again.
   */
  Optional<StoredMessage> withReceipt(String receipt) {
    return states
        .withId(receipt.substring(0, Math.max(0, receipt.indexOf('.'))))
        .filter(it -> it.receipt.equals(receipt) && it.transaction.isEmpty());
  }

  StoredMessage requireReceipt(String receipt) {
    return withReceipt(receipt).orElseThrow(Refusal::notLatest);
  }

  void acknowledge(StoredMessage message, JobArguments.Ack ack, long now) {
    message.job.filter(any -> !ack.isMoved()).ifPresent(it -> it.succeed(ack.result(), now));
    states.remove(message, ack.isMoved() ? EndCause.MOVED : EndCause.DONE, now);
    acknowledged++;
  }

  void cancel(StoredMessage message, EndCause cause, long now) {
    if (cause != EndCause.REPLACED && InMemoryJoin.isStep(message.content)) {
      jobs.all().forEach(job -> job.join().ifPresent(it -> it.noteCancelled(message.content)));
    }
    states.remove(message, cause, now);
    cancelled++;
  }

  /** Cancels the job that a message is, or marks it if it runs. */
  void cancelJob(StoredMessage message, EndCause cause, long now) {
    if (message.state == State.LEASED) {
      message.job.orElseThrow().markForCancelling(cause);
    } else {
      cancel(message, cause, now);
    }
  }

  /** Ends a marked job that leaves its consumer. Returns whether it has. */
  private boolean endIfMarked(StoredMessage message, long now) {
    Optional<EndCause> mark = message.job.flatMap(JobRecord::cancelMark);
    mark.ifPresent(it -> cancel(message, it, now));
    return mark.isPresent();
  }

  /**
   * @param due the end of its delay, or zero
   */
  private void release(StoredMessage message, long due, long now) {
    if (!endIfMarked(message, now)) {
      message.job.ifPresent(it -> it.setProgress(""));
      states.release(message, due);
    }
  }

  void bury(StoredMessage message, EndCause cause, long now) {
    if (!endIfMarked(message, now)) {
      states.bury(message, cause, now);
    }
  }

  /**
   * Sets the end of a lease. Returns false after the time limit, or if the lease was over and its
   * key has no free slot now.
   */
  boolean extend(StoredMessage message, long wantedEnd, boolean isUntried, long now) {
    if (message.state != State.LEASED && !pace.hasSlot(message, states.in(State.LEASED))) {
      return false;
    }
    if (isUntried) {
      message.startAttempt(now, 1);
    }
    boolean isLeased = message.state == State.LEASED;
    long leaseEnd = Math.min(wantedEnd, Math.max(deadlineOf(message), isLeased ? message.due : 0));
    if (leaseEnd < now) {
      if (isLeased) {
        expireLease(message, now);
      }
      return false;
    }
    long keptUntil = message.sent + terms.retentionMillis();
    if (terms.retentionMillis() > 0 && now <= keptUntil && keptUntil < leaseEnd) {
      message.heldUntil = leaseEnd;
    }
    states.lease(message, leaseEnd);
    return true;
  }

  /** Returns a message that has failed, for a retry after a delay or as a dead letter. */
  void retry(StoredMessage message, long delayMillis, long now) {
    message.receipt = "";
    if (delayMillis > 0 && !isExhaustedOnReturn(message)) {
      release(message, now + delayMillis, now);
    } else {
      releaseOrBury(message, now);
    }
  }

  /** Returns a message whose delivery has failed, but does not count towards a dead letter. */
  void excuse(StoredMessage message, long now) {
    message.excused++;
    message.receipt = "";
    release(message, 0, now);
  }

  /** Returns a message that no consumer has seen. */
  void handBack(StoredMessage message, long now) {
    if (--message.deliveries == 0) {
      message.error = "";
      message.excused = 0;
    }
    message.receipt = "";
    release(message, 0, now);
  }

  /** Hands back the messages of a poll, except for some, and tells how many there were. */
  int withdraw(String poll, Predicate<String> isExcepted, long now) {
    List<StoredMessage> lost =
        states.open().stream()
            .filter(it -> it.poll.equals(Optional.of(poll)))
            .filter(it -> withReceipt(it.receipt).isPresent() && !isExcepted.test(it.receipt))
            .toList();
    lost.forEach(it -> handBack(it, now));
    return lost.size();
  }

  /**
   * Makes a message ready, or a dead letter if it has failed too often. Its receipt stays valid.
   */
  void endLease(StoredMessage message, String cause, long now) {
    message.error = cause;
    releaseOrBury(message, now);
  }

  private void expireLease(StoredMessage message, long now) {
    if (message.due >= deadlineOf(message)) {
      message.error = terms.timeLimit().error();
      retry(message, terms.retry().after(message.failures()), now);
    } else {
      endLease(message, LEASE_EXPIRED, now);
    }
  }

  private long deadlineOf(StoredMessage message) {
    return terms.timeLimit().deadline(message.attemptStarted, message.together);
  }

  private void releaseOrBury(StoredMessage message, long now) {
    if (isExhaustedOnReturn(message)) {
      bury(message, EndCause.MAX_DELIVERIES, now);
    } else {
      release(message, 0, now);
    }
  }

  /** Moves dead letters back to the end of the queue, as new messages. Returns these. */
  List<StoredMessage> redrive(Predicate<StoredMessage> which, long now) {
    List<StoredMessage> revived = new ArrayList<>();
    for (StoredMessage letter : states.in(State.DEAD).stream().filter(which).toList()) {
      states.remove(letter, EndCause.MOVED, now);
      letter.successor = takeBack(letter.content.revived(), letter.content.jobId(), now);
      letter.successor.ifPresent(revived::add);
    }
    return revived;
  }

  /** Stores a returning dead letter. That of a job becomes its rerun, unless it has one already. */
  Optional<StoredMessage> takeBack(MessageContent letter, Optional<String> jobId, long now) {
    return wasRerun(letter, jobId)
        ? Optional.empty()
        : Optional.of(
            add(jobId.map(id -> letter.asJob(jobs.rerun(id, letter))).orElse(letter), now));
  }

  boolean wasRerun(MessageContent letter, Optional<String> jobId) {
    return jobId.filter(id -> jobs.wasRerun(id, letter)).isPresent();
  }

  /** Removes messages or dead letters, and with both the deduplication ids. Returns how many. */
  int purge(boolean ofMessages, boolean ofDeadLetters, long now) {
    List<StoredMessage> purged = new ArrayList<>(ofMessages ? states.open() : List.of());
    purged.addAll(ofDeadLetters ? states.in(State.DEAD) : List.of());
    purged.forEach(it -> states.remove(it, EndCause.PURGED, now));
    if (ofMessages && ofDeadLetters) {
      twins.clear();
    }
    return purged.size();
  }

  /** Ends all its jobs and joins, since the queue is deleted. */
  void delete(long now) {
    jobs.noteDeletion(now);
    List.copyOf(states.open()).forEach(it -> states.remove(it, EndCause.QUEUE_DELETED, now));
  }

  /** Ends the leases, delays and times to live that are over. */
  void endWhatIsDue(long now) {
    for (State state : List.of(State.LEASED, State.DELAYED)) {
      for (StoredMessage message :
          states.in(state).stream()
              .filter(it -> it.due < now)
              .sorted(StoredMessage.BY_DUE)
              .toList()) {
        if (state == State.LEASED) {
          expireLease(message, now);
        } else {
          message.heldUntil = now;
          releaseOrBury(message, now);
        }
      }
    }
    for (StoredMessage message :
        mortal().filter(it -> it.expires <= now).sorted(StoredMessage.BY_EXPIRY).toList()) {
      states.expire(message, EndCause.TTL, terms.keepsExpired(), now);
    }
  }

  /** Removes the ready messages and the records that are older than the queue keeps them. */
  void applyRetention(long now) {
    List<StoredMessage> old;
    do {
      old = retained().filter(it -> endOfRetention(it) <= now).toList();
      old.forEach(it -> states.expire(it, EndCause.RETENTION, terms.keepsExpired(), now));
    } while (!old.isEmpty());
    jobs.forget(terms.jobs().retentionMillis(), now);
  }

  /** Returns the messages that can expire now. A leased one stays with its consumer. */
  private Stream<StoredMessage> mortal() {
    return hasExpiries
        ? states.open().stream().filter(it -> it.state != State.LEASED)
        : Stream.empty();
  }

  private Stream<StoredMessage> retained() {
    return terms.retentionMillis() > 0 ? states.in(State.READY).stream() : Stream.empty();
  }

  private long endOfRetention(StoredMessage message) {
    return message.waitingSince() + terms.retentionMillis() + 1;
  }

  /** Returns the first time at which a lease, a delay, a time to live or a retention is over. */
  long nextDue() {
    LongStream timed =
        Stream.of(State.LEASED, State.DELAYED)
            .flatMap(state -> states.in(state).stream())
            .mapToLong(it -> it.due + 1);
    LongStream ending =
        LongStream.concat(
            mortal().mapToLong(it -> it.expires), retained().mapToLong(this::endOfRetention));
    return LongStream.concat(timed, ending)
        .reduce(jobs.nextDue(terms.jobs().retentionMillis()), Math::min);
  }

  JsonObject statistics(long now) {
    long oldest =
        states.in(State.READY).stream().mapToLong(StoredMessage::waitingSince).min().orElse(now);
    JsonObject all = new JsonObject();
    all.addProperty("depth", states.in(State.READY).size());
    all.addProperty("in_flight", states.in(State.LEASED).size());
    all.addProperty("delayed", states.in(State.DELAYED).size());
    all.addProperty("waiting", states.in(State.WAITING).size());
    all.addProperty("dead", states.in(State.DEAD).size());
    all.addProperty("oldest_age_ms", Math.max(0, now - oldest));
    all.addProperty("produced", lastSequence);
    all.addProperty("delivered", delivered);
    all.addProperty("acknowledged", acknowledged);
    all.addProperty("expired", states.expired());
    all.addProperty("dropped", dropped);
    all.addProperty("paused", pace.isPaused());
    all.addProperty("cancelled", cancelled);
    return all;
  }
}
