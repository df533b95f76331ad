package selaras.web.queue;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import selaras.content.Content;
import selaras.queue.Consume;
import selaras.queue.LeaseCommand;
import selaras.queue.MessageId;
import selaras.queue.MessageTerms;
import selaras.queue.NewMessage;
import selaras.queue.PeekedPage.Cursor;
import selaras.queue.Produce;
import selaras.queue.QueueLimits;
import selaras.queue.Receipt;
import selaras.queue.TraceContext;
import selaras.queue.consumer.ConsumerLimits;
import selaras.queue.consumer.Subscriber;
import selaras.queue.policy.ConsumerName;
import selaras.queue.policy.FailureReport;
import selaras.queue.property.MessageSize;
import selaras.queue.transaction.Transactions;
import selaras.selector.Selector;
import selaras.web.http.Attachments;
import selaras.web.http.Body;
import selaras.web.http.LargeMessages;
import selaras.web.http.Members;
import selaras.web.http.Problem;
import selaras.web.http.Query;
import selaras.web.http.RequestLimits;

/** Reads queue commands from requests. An invalid member is answered with a 400. Thread-safe. */
@Singleton
class QueueRequests {
  /** The members that {@link #message} reads. */
  static final String MESSAGE =
      "message key name delay_ms priority ttl_ms dedup_id traceparent tracestate properties";

  /** The same for a message that goes to a queue, and so may be a job. */
  static final String MESSAGE_OR_JOB = MESSAGE + " job_id";

  /** The parameters that {@link #consume} and {@link #wait} read. */
  static final String CONSUME =
      "wait_ms visibility_ms max per_key back_after ack poll_id consumer takeover follow_groups request_id";

  /** The maximum number of groups of which a consumer says that it holds messages. */
  private static final int MAX_GROUPS = Transactions.ENTRIES_MAX;

  /** The credit of a subscriber that does not set one. */
  private static final int DEFAULT_CREDIT = 10;

  private static final Duration MAX_RETENTION = Duration.ofDays(36_500);

  private static final String[] OF_ONE_MESSAGE = MESSAGE_OR_JOB.split(" ");
  private static final int MAX_ERROR_LETTERS = 1_000;

  private static final int UNLIMITED = Integer.MAX_VALUE;

  @Inject private QueueLimits limits;
  @Inject private ConsumerLimits consumers;
  @Inject private RequestLimits api;
  @Inject private LargeMessages largeMessages;
  @Inject private JobMembers jobs;
  @Inject private MessageNames names;

  static Produce produce(List<NewMessage> messages, Body body) {
    return new Produce(messages, body.requestId(), body.fence(), body.call().owner());
  }

  /**
   * @param queue the queue that gets the message; empty for a topic
   */
  NewMessage message(Body body, Optional<String> queue) {
    return new NewMessage(
        body.content("message", content -> fits(content, queue)),
        body.optionalName("key"),
        delay(body),
        body.optionalName("dedup_id"),
        Optional.empty(),
        false,
        trace(body),
        PropertiesJson.read(body),
        names.addTo(terms(body), body).asJob(jobs.id(body, queue)));
  }

  /** Throws the 413 itself if the queue has a higher limit than the API, so that it names that. */
  private boolean fits(Content content, Optional<String> queue) {
    if (MessageSize.fits(content, Map.of(), api.valueBytes())) {
      return true;
    }
    int limit =
        queue.map(it -> largeMessages.limitOf(it, MessageSize.bytes(content, Map.of()))).orElse(0);
    if (limit > 0 && !MessageSize.fits(content, Map.of(), limit)) {
      throw Problem.tooLarge("message", MessageSize.bytes(content, Map.of()), limit);
    }
    return limit > 0;
  }

  private static MessageTerms terms(Body body) {
    long priority =
        body.optionalNumber("priority", 0, MessageTerms.MAX_PRIORITY)
            .orElse(MessageTerms.DEFAULT.priority());
    return MessageTerms.of((int) priority, body.timeOrZero("ttl_ms", MAX_RETENTION));
  }

  private static Optional<TraceContext> trace(Body body) {
    String state = body.optionalText("tracestate", any -> true).orElse("");
    return body.optionalText("traceparent", any -> true)
        .flatMap(parent -> TraceContext.validPartOf(parent, state));
  }

  /**
   * Reads several messages. The values that an application passes on, such as the key, are checked
   * for each entry, so an invalid one only refuses its entry. An invalid delay_ms, priority or
   * ttl_ms is a fault of the calling program and refuses the whole request.
   */
  BatchEntries<NewMessage> messages(Body body, Optional<String> queue) {
    body.refuseTogetherWith("messages", OF_ONE_MESSAGE);
    List<Body> entries = body.objects("messages", limits.batchMax());
    entries.forEach(this::delay);
    entries.forEach(QueueRequests::terms);
    return BatchEntries.of(entries, entry -> message(entry, queue));
  }

  /** Reads a consume call whose selector and held messages may be too long for a URL. */
  Consume consume(Body body) {
    return consume(body.call().query(), selector(body), behind(body));
  }

  private static List<MessageId> behind(Body body) {
    return body.has("behind")
        ? body.uncheckedNames("behind", MAX_GROUPS).stream()
            .map(it -> messageId(it.member(), it.text()))
            .toList()
        : List.of();
  }

  /** Reads how a queue of a subscription is consumed. Its grants add the rest. */
  Consume subscribed(Body queue) {
    var named = named(queue, queue.flag("takeover"), queue.flag("follow_groups"), behind(queue));
    return new Consume(1, visibility(queue), false, Optional.empty())
        .selecting(selector(queue))
        .by(Consume.Caller.of(queue.call().owner(), Optional.empty(), named));
  }

  Consume consume(Query query) {
    return consume(query, selector(query), List.of());
  }

  private Consume consume(Query query, Optional<Selector> selector, List<MessageId> behind) {
    boolean autoAck = query.choice("ack", "manual", "auto").equals("auto");
    int perKey = query.count("per_key", 1, limits.batchMax());
    int backAfter = query.count("back_after", 0, UNLIMITED);
    if (selector.isPresent() && (perKey > 1 || backAfter > 0)) {
      throw Problem.badMember("selector", "cannot be combined with per_key or back_after");
    }
    return new Consume(max(query), visibility(query), autoAck, query.requestId())
        .inOrder(perKey, backAfter)
        .selecting(selector)
        .by(
            Consume.Caller.of(
                query.call().owner(), query.optionalName("poll_id"), named(query, behind)));
  }

  private Optional<Consume.Named> named(Query query, List<MessageId> behind) {
    boolean follows = query.choice("follow_groups", "false", "true").equals("true");
    return named(query, query.choice("takeover", "false", "true").equals("true"), follows, behind);
  }

  private static Optional<Consume.Named> named(
      Members request, boolean allowsTakeover, boolean follows, List<MessageId> behind) {
    if (!follows && !behind.isEmpty()) {
      throw Problem.badMember("behind", "needs follow_groups");
    }
    return consumer(request, allowsTakeover, follows)
        .map(name -> new Consume.Named(name, follows, behind));
  }

  private static Optional<ConsumerName> consumer(
      Members request, boolean allowsTakeover, boolean isRequired) {
    Optional<String> name =
        allowsTakeover || isRequired
            ? Optional.of(request.name("consumer"))
            : request.optionalName("consumer");
    return name.map(it -> ConsumerName.of(request.call().owner(), it, allowsTakeover));
  }

  static ConsumerName consumer(Body body) {
    return consumer(body, body.flag("takeover"), true).orElseThrow();
  }

  /** Returns the selector, unless it is missing or blank, as in JMS. */
  static Optional<Selector> selector(Members request) {
    Optional<String> text = request.optionalText("selector", any -> true);
    try {
      return text.filter(it -> !it.isBlank()).map(Selector::of);
    } catch (IllegalArgumentException e) {
      throw Problem.badMember("selector", e.getMessage());
    }
  }

  /** Returns where a page of ready messages begins. */
  static Cursor cursor(Query query) {
    return query
        .optionalText("cursor", text -> Cursor.parse(text).isPresent())
        .flatMap(Cursor::parse)
        .orElse(Cursor.START);
  }

  /** Returns how long a consumer waits for a message, or a producer for room. */
  Duration wait(Members request) {
    return request.timeOrZero("wait_ms", consumers.waitMax());
  }

  /**
   * Reads the options of a subscriber of a queue.
   *
   * @param byDefault the lease time of messages if the subscriber does not set one; see {@link
   *     Subscriber.Options}
   */
  Subscriber.Options options(
      String queue, Query query, String callerMark, Supplier<Duration> byDefault) {
    int credit = Math.min(DEFAULT_CREDIT, consumers.creditMax());
    int max = query.count("credit", credit, consumers.creditMax());
    Consume terms =
        new Consume(max, visibility(query), false, Optional.empty())
            .by(Consume.Caller.of(query.call().owner()));
    return new Subscriber.Options(queue, terms.withCallerMark(callerMark), byDefault);
  }

  /** Returns the receipt, which must belong to the caller. */
  String receipt(Body body) {
    String receipt = body.name("receipt");
    body.call().own("receipt", Receipt.tokenOf(receipt));
    return receipt;
  }

  /**
   * Reads several receipts. A receipt that was issued to another principal refuses the whole
   * request.
   */
  BatchEntries<String> receipts(Body body) {
    body.refuseTogetherWith("receipts", "receipt");
    List<Body.Name> names = body.uncheckedNames("receipts", limits.batchMax());
    BatchEntries<String> receipts = BatchEntries.of(names, Body.Name::checked);
    names.stream()
        .filter(Body.Name::isPossible)
        .forEach(name -> body.call().own(name.member(), Receipt.tokenOf(name.text())));
    return receipts;
  }

  /** Reads a nack. With {@code "dead":true} the message becomes a dead letter at once. */
  LeaseCommand nack(Body body, String receipt, Optional<String> requestId) {
    boolean dead = body.flag("dead");
    for (String kind : List.of("untried", "excused")) {
      if (body.flag(kind) && (dead || body.has("delay_ms"))) {
        throw Problem.badMember(kind, "cannot be combined with dead or delay_ms");
      }
    }
    if (body.flag("untried")) {
      return new LeaseCommand.HandBack(receipt, requestId);
    } else if (body.flag("excused")) {
      return new LeaseCommand.Excuse(receipt, error(body), report(body, receipt), requestId);
    }
    Optional<Duration> delay = body.has("delay_ms") ? Optional.of(delay(body)) : Optional.empty();
    return dead
        ? new LeaseCommand.Reject(receipt, error(body), report(body, receipt), requestId)
        : new LeaseCommand.Nack(receipt, delay, error(body), report(body, receipt), requestId);
  }

  /** Reads the details of a failure, which only a job keeps. */
  private static FailureReport report(Body body, String receipt) {
    String worker = body.optionalText("worker", any -> true).orElse("");
    String stackTrace = body.optionalText("stack_trace", any -> true).orElse("");
    return JobMembers.isJob(receipt) ? new FailureReport(worker, stackTrace) : FailureReport.NONE;
  }

  /** Reads why a message has failed. A long text is cut, since a refusal would keep the lease. */
  private static String error(Body body) {
    return body.optionalText("error", any -> true)
        .orElse("")
        .codePoints()
        .limit(MAX_ERROR_LETTERS)
        .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
        .toString();
  }

  /** Reads a nack of all messages of a poll. */
  Consume.Withdrawal withdraw(Body body) {
    if (body.flag("dead") || body.has("delay_ms")) {
      throw Problem.badMember("poll_id", "cannot be combined with dead or delay_ms");
    }
    List<Body.Name> except =
        body.has("except")
            ? body.uncheckedNames("except", Math.max(consumers.creditMax(), limits.batchMax()))
            : List.of();
    return new Consume.Withdrawal(
        body.name("poll_id"),
        (int) body.optionalNumber("from_lease", 0, Consume.Dispatch.MAX_CALLS).orElse(0),
        except.stream().map(QueueRequests::messageOf).toList(),
        body.call().owner(),
        consumer(body, body.flag("takeover"), false));
  }

  private static MessageId messageOf(Body.Name receipt) {
    return Receipt.parse(receipt.checked())
        .orElseThrow(() -> Problem.badMember(receipt.member(), "must be a receipt"))
        .messageId();
  }

  LeaseCommand extend(Body body, String receipt, Optional<String> requestId) {
    return new LeaseCommand.Extend(
        receipt,
        visibility(body),
        jobs.progress(body, receipt),
        jobs.checkpoint(body, receipt),
        body.flag("untried"),
        requestId);
  }

  static MessageId messageId(Members request, String member) {
    return messageId(member, request.name(member));
  }

  private static MessageId messageId(String member, String id) {
    return MessageId.parse(id).orElseThrow(() -> Problem.badMember(member, "is no message id"));
  }

  /**
   * Returns the maximum number of messages that a consumer requests. On the link, its credit may be
   * more.
   */
  int max(Query query) {
    int credit = query.call().attachments().map(Attachments::credit).orElse(0);
    return Math.max(
        query.count("max", 1, limits.batchMax()), Math.min(credit, consumers.creditMax()));
  }

  /** Returns the maximum number of entries in a list. */
  int entries(Query query) {
    return query.count("max", limits.batchMax(), limits.batchMax());
  }

  private Duration delay(Body body) {
    return body.timeOrZero("delay_ms", limits.delayMax());
  }

  private Optional<Duration> visibility(Members request) {
    return request.time("visibility_ms", limits.visibilityMax());
  }
}
