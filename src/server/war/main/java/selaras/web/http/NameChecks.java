package selaras.web.http;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import selaras.access.Caller;
import selaras.access.Role;
import selaras.access.rules.NameKind;
import selaras.access.rules.Right;
import selaras.queue.HiddenQueue;
import selaras.store.outage.Gaps;
import selaras.temporary.QueueFeed;
import selaras.temporary.TemporaryName;
import selaras.topic.TopicStats;
import selaras.topic.Topics;

/**
 * Decides what a caller may do with a name, for all protocols. It refuses only limited callers,
 * since the role of any other holds for all names. It looks up nothing but the feeds of temporary
 * queues, so a refusal cannot tell whether a name exists.
 *
 * <p>The rules do not apply to temporaries, whose names nobody can choose or guess. Whoever may
 * send or consume anything may send to a temporary whose name it was told, and read one that no
 * other principal owns, as long as it may consume what feeds that queue.
 *
 * @param feeds returns the feed of a temporary queue; may block
 */
public record NameChecks(Caller caller, Function<String, QueueFeed> feeds) {
  private static final int MAX_SHOWN_CHARS = 256;
  private static final int LEAST_READ_AT_ONCE = 100;

  /** Creates checks that do not follow the feeds of temporary queues. */
  public NameChecks(Caller caller) {
    this(caller, queue -> QueueFeed.NONE);
  }

  public boolean may(Right right, NameKind kind, String name) {
    if (!caller.isLimited()) {
      return true;
    }
    if (isTemporary(kind, name)) {
      return right != Right.MANAGE
          && usesMessages()
          && (right == Right.SEND || right == Right.KNOW || mayReadTemporary(kind, name));
    }
    return !HiddenQueue.isOne(name) && caller.rights().allow(right, kind, name);
  }

  private boolean mayReadTemporary(NameKind kind, String name) {
    return !TemporaryName.isForeign(name, caller.owner())
        && (kind != NameKind.QUEUE || mayRead(feeds.apply(name)));
  }

  public boolean mayRead(QueueFeed feed) {
    return feed.topics().stream().allMatch(it -> may(Right.CONSUME, NameKind.TOPIC, it))
        && feed.subscription().stream()
            .allMatch(it -> may(Right.CONSUME, NameKind.QUEUE, it + ".*"));
  }

  private static boolean isTemporary(NameKind kind, String name) {
    return kind == NameKind.QUEUE
        ? TemporaryName.QUEUE.matches(name)
        : kind == NameKind.TOPIC && TemporaryName.TOPIC.matches(name);
  }

  private boolean usesMessages() {
    return Stream.of(NameKind.QUEUE, NameKind.TOPIC)
        .anyMatch(kind ->
            caller.rights().allowSome(Right.SEND, kind)
                || caller.rights().allowSome(Right.CONSUME, kind));
  }

  /** Returns the name, or throws a 403 that names the principal, the right and the name. */
  public String require(Right right, NameKind kind, String name) {
    if (!may(right, kind, name)) {
      // Amazon SQS and SNS do not check their names before
      String shown =
          name.substring(0, Math.min(name.length(), MAX_SHOWN_CHARS)).replaceAll("\\p{Cc}", "?");
      throw refusal(right, kind, "the " + kind.word() + " " + shown).with("name", shown);
    }
    return name;
  }

  /** Throws a 403 unless the caller has a right for at least one name of a kind. */
  public void requireSome(Right right, NameKind kind) {
    if (caller.isLimited() && !caller.rights().allowSome(right, kind)) {
      throw refusal(right, kind, "any " + kind.word());
    }
  }

  /** Throws a 403 unless the caller may have temporaries. */
  public void requireTemporaries() {
    if (!usesMessages()) {
      requireSome(Right.CONSUME, NameKind.QUEUE);
    }
  }

  /** Throws a 403 unless the caller may decide which topics fill a queue. */
  public void requireSubscriptionsOf(String queue) {
    require(rightToSubscribe(queue), NameKind.QUEUE, queue);
  }

  public boolean maySubscribe(String queue) {
    return may(rightToSubscribe(queue), NameKind.QUEUE, queue);
  }

  private static Right rightToSubscribe(String queue) {
    return isTemporary(NameKind.QUEUE, queue) ? Right.CONSUME : Right.MANAGE;
  }

  /**
   * Throws a 403 unless the caller manages all that is held with a lock. It names only that lock.
   */
  public void requireRevoking(String lock, List<String> heldWith) {
    if (!heldWith.stream().allMatch(it -> may(Right.MANAGE, NameKind.LOCK, it))) {
      throw refusal(Right.MANAGE, NameKind.LOCK, "another lock that is held together with " + lock)
          .with("name", lock);
    }
  }

  private Problem refusal(Right right, NameKind kind, String what) {
    Right needed = right == Right.KNOW ? Right.LOOK : right;
    String principal = caller.owner().principal();
    return Problem.forbidden(principal + " may not " + needed.verb() + " " + what)
        .with("principal", principal)
        .with("right", needed.word())
        .with("kind", kind.word());
  }

  /**
   * Returns whether a list may show a name to the caller. Of the temporaries it shows only the
   * caller's own, since their names are the keys to them.
   */
  public boolean sees(NameKind kind, String name) {
    if (caller.isLimited() && isTemporary(kind, name)) {
      return TemporaryName.isMarkedFor(name, caller.owner());
    }
    return may(Right.KNOW, kind, name);
  }

  /** Does the same for a queue, which may be the hidden one of a topic. */
  public boolean seesQueue(String queue) {
    return HiddenQueue.topicOf(queue)
        .map(topic -> sees(NameKind.TOPIC, topic))
        .orElseGet(() -> sees(NameKind.QUEUE, queue));
  }

  /**
   * Returns a topic with the subscriptions that the caller sees. Any of them can stall the topic,
   * so its manager sees them all.
   */
  public TopicStats visiblePartOf(TopicStats topic) {
    boolean manages = may(Right.MANAGE, NameKind.TOPIC, topic.topic());
    return topic.withQueues(queue ->
        seesQueue(queue)
            ? Optional.of(queue)
            : Optional.of(queue).filter(any -> manages).map(NameChecks::withoutSecret));
  }

  private static String withoutSecret(String queue) {
    return TemporaryName.QUEUE.matches(queue) ? TemporaryName.aliasOf(queue) : queue;
  }

  /** Returns whether the caller manages a topic, by a permission or as an operator. */
  public boolean managesTopic(String topic) {
    return caller.isLimited()
        ? may(Right.MANAGE, NameKind.TOPIC, topic)
        : caller.role().includes(Role.OPERATOR);
  }

  /** Returns a page of the topics that the caller sees, with the subscriptions that it sees. */
  public List<TopicStats> topics(Topics all, String after, int max, Gaps gaps) {
    return page(
            (from, count) -> all.list(from, count, gaps),
            it -> sees(NameKind.TOPIC, it.topic()),
            TopicStats::topic,
            after,
            max)
        .stream()
        .map(this::visiblePartOf)
        .toList();
  }

  /**
   * Returns a page of the entries that the caller sees. It is short only at the end of the list.
   *
   * @param pages reads at most so many entries after a name, in the order of their names
   */
  public <T> List<T> page(
      BiFunction<String, Integer, List<T>> pages,
      Predicate<T> isSeen,
      Function<T, String> nameOf,
      String after,
      int max) {
    int atOnce = caller.isLimited() ? Math.max(max, LEAST_READ_AT_ONCE) : max;
    List<T> seen = new ArrayList<>();
    List<T> read = pages.apply(after, atOnce);
    while (true) {
      read.stream().filter(isSeen).forEach(seen::add);
      if (seen.size() >= max || read.isEmpty() || !caller.isLimited()) {
        return seen.subList(0, Math.min(max, seen.size()));
      }
      read = pages.apply(nameOf.apply(read.getLast()), atOnce);
    }
  }
}
