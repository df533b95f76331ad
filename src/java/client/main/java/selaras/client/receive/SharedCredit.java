package selaras.client.receive;

import static selaras.client.http.CallTimeouts.longer;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;
import selaras.client.http.Answer;
import selaras.client.http.NoAnswerException;
import selaras.client.http.wire.Response;
import selaras.credit.CreditShares;

/**
 * Credit that the consumers of several queues share. A grant covers the queues whose consumers have
 * an open demand, so a consumer that pauses or is at its own limit holds up nobody. The next grant
 * follows when those that got a response have taken it, since only then is the free capacity known.
 *
 * <p>Without a subscription, it applies the node's rule itself, with consume calls that do not
 * wait.
 */
public final class SharedCredit extends CreditHolder {
  /** So many fit into one frame. */
  public static final int MAX_QUEUES = 1_000;

  private static final Duration WAIT = Duration.ofSeconds(30);

  /** How long consume calls skip an empty queue: at least, and for each queue of the pool. */
  private static final Duration MIN_REST = Duration.ofMillis(50);

  private static final Duration REST_PER_QUEUE = Duration.ofMillis(10);

  /** Each is a consume call that a free slot waits for. */
  private static final int MAX_URGENT_CHECKS = 8;

  final int concurrency;
  private final IntSupplier capacity;
  private final CreditShares shares = new CreditShares();
  private final AtomicLong joins = new AtomicLong();
  private final List<Member> members = new ArrayList<>();

  /** The queues as the node gets them, or null after a change. */
  private JsonArray queues;

  /** The demands that the open grant covers, by queue. */
  private final Map<String, Demand> covered = new LinkedHashMap<>();

  /** The responses that have not been taken or returned yet. */
  private int untaken;

  private boolean isRetryScheduled;

  /** Whether a queue has joined since the latest grant. */
  private boolean hasGrown;

  /**
   * @param capacity how many more messages the consumers can take together; must not block
   */
  SharedCredit(SharedSubscription subscription, int concurrency, IntSupplier capacity) {
    super(subscription);
    this.concurrency = concurrency;
    this.capacity = capacity;
  }

  /** Adds the consumer of a queue. The pool must have no other of that queue. */
  public Seat join(String queue, int priority, int weight) {
    return new Member(queue, priority, weight);
  }

  /** Grants more credit if the capacity has grown. */
  public void wake() {
    subscription.steps.execute(this::advance);
  }

  private final class Member implements Seat {
    private final long number = joins.incrementAndGet();
    private final String queue;
    private final int priority;
    private final int weight;
    private Turn turn;
    private JsonObject terms;
    private Demand demand;
    private long restsUntil = System.nanoTime();
    private boolean hasLeft;

    Member(String queue, int priority, int weight) {
      this.queue = queue;
      this.priority = priority;
      this.weight = weight;
    }

    boolean hasDemand() {
      return demand != null && !demand.answer().isDone() && !demand.endOfWait.isDone();
    }

    @Override
    public void ask(Demand asked) {
      subscription.steps.execute(() -> take(asked));
      asked.endOfWait.thenRun(() -> subscription.steps.execute(() -> endWait(asked)));
    }

    private void take(Demand asked) {
      if (terms == null && !hasLeft) {
        terms = asked.origin.terms();
        terms.addProperty("priority", priority);
        terms.addProperty("weight", weight);
        turn = new Turn(shares, this);
        // an earlier consumer of the queue may still be leaving
        members.removeIf(it -> it.queue.equals(queue) && it.number < number);
        members.add(this);
        hasGrown = true;
        queues = null;
      }
      demand = asked;
      if (open != null && !covered.containsKey(queue) && !open.isDescription) {
        subscription.end(open);
      }
      advance();
    }

    private void endWait(Demand asked) {
      if (!asked.equals(covered.get(queue))) {
        if (asked.isSubscribed()) {
          asked.endUnused();
        }
      } else if (open != null) {
        subscription.end(open);
      }
    }

    @Override
    public boolean isSubscribed() {
      return true;
    }

    @Override
    public Optional<CreditRide> ride() {
      return SharedCredit.this.ride();
    }

    @Override
    public CompletableFuture<?> leave() {
      subscription.steps.execute(
          () -> {
            hasLeft = true;
            members.remove(this);
            queues = null;
            if (open != null) {
              subscription.end(open);
            }
            advance();
          });
      return CompletableFuture.completedFuture(null);
    }
  }

  private static final class Turn extends CreditShares.Share {
    final Member member;

    Turn(CreditShares shares, Member member) {
      super(shares, member.priority, member.weight);
      this.member = member;
    }
  }

  private void advance() {
    if (open != null || untaken > 0) {
      return;
    }
    if (members.isEmpty()) {
      subscription.drop(this);
      return;
    }
    int credit = capacity.getAsInt();
    if (credit <= 0 || members.stream().noneMatch(Member::hasDemand)) {
      if (hasGrown && subscription.isOffered()) {
        grant(0);
      } else if (!subscription.isOffered()) {
        endUrgentRests();
      }
      return;
    }
    if (subscription.isOffered()) {
      grant(credit);
    } else {
      poll(credit);
    }
  }

  /** Without credit, it only names the queues, so that the console knows their consumer. */
  private void grant(int credit) {
    hasGrown = false;
    if (queues == null) {
      queues = new JsonArray();
      members.forEach(member -> queues.add(member.terms));
    }
    open =
        new OutgoingGrant(
            this, PollIds.next(), Math.max(1, credit), credit > 0 ? WAIT : Duration.ZERO, queues);
    open.isDescription = credit == 0;
    for (Member member : members) {
      int limit = credit > 0 && member.hasDemand() ? member.demand.max : 0;
      if (limit == 0 || limit < credit) {
        open.limits.addProperty(member.queue, limit);
      }
      if (limit > 0) {
        member.demand.joins(new Leases(open.pollId, 0));
        covered.put(member.queue, member.demand);
      }
    }
    subscription.submit(open);
  }

  /** Lets a full pool ask its most urgent queues first when a slot becomes free. */
  private void endUrgentRests() {
    int lowest = members.stream().mapToInt(it -> it.priority).min().orElse(0);
    members.stream()
        .filter(it -> it.priority > lowest)
        .sorted(Comparator.comparingInt(it -> -it.priority))
        .limit(MAX_URGENT_CHECKS)
        .forEach(it -> it.restsUntil = System.nanoTime());
  }

  private void poll(int credit) {
    long now = System.nanoTime();
    List<Turn> due =
        members.stream()
            .filter(it -> it.hasDemand() && now - it.restsUntil >= 0)
            .map(it -> it.turn)
            .toList();
    shares
        .divide(credit, due, it -> it.member.demand.max)
        .forEach((turn, max) -> poll(turn.member, max));
    if (due.isEmpty() && !isRetryScheduled) {
      isRetryScheduled = true;
      subscription.after(
          MIN_REST,
          () -> {
            isRetryScheduled = false;
            advance();
          });
    }
  }

  private void poll(Member member, int max) {
    Demand demand = member.demand;
    demand.joins(Leases.ofNewPoll());
    demand.poll(max, Duration.ZERO);
    await(
        demand.whenTaken(),
        () -> {
          if (demand.answer().isCompletedExceptionally() || isEmpty(demand.answer().join())) {
            Duration rest = longer(MIN_REST, REST_PER_QUEUE.multipliedBy(members.size()));
            member.restsUntil = System.nanoTime() + rest.toNanos();
          }
        });
  }

  private static boolean isEmpty(Answer response) {
    return response.pushed().isEmpty() && !response.body().has("receipt");
  }

  /** Holds back the next grant until a future has completed. */
  private void await(CompletableFuture<?> end, Runnable then) {
    untaken++;
    end.thenRun(
        () ->
            subscription.steps.execute(
                () -> {
                  untaken--;
                  then.run();
                  advance();
                }));
  }

  private Map<String, Demand> endGrant() {
    Map<String, Demand> were = new LinkedHashMap<>(covered);
    covered.clear();
    open = null;
    return were;
  }

  @Override
  void answered(Map<String, Answer> responses) {
    Map<String, Demand> demands = endGrant();
    responses.forEach(
        (queue, response) -> {
          Demand demand = demands.get(queue);
          if (demand == null) {
            return; // it had no credit, so this can only be a refusal
          }
          if (response.status() >= Response.SERVER_ERROR) {
            subscription.nodeFailed(response.description());
            var none = new NoAnswerException(response.description(), mayHaveLeased(response));
            demand.answer().completeExceptionally(none);
          } else {
            await(demand.deliver(response), () -> {});
            await(demand.whenTaken(), () -> {});
          }
        });
    endUnwanted(demands);
    advance();
  }

  private static void endUnwanted(Map<String, Demand> demands) {
    demands.values().stream().filter(it -> it.endOfWait.isDone()).forEach(Demand::endUnused);
  }

  @Override
  void broke() {
    for (Demand demand : endGrant().values()) {
      demand.broke();
      await(demand.whenTaken(), () -> {});
    }
    advance();
  }

  @Override
  void unserved(Duration waitAtMost) {
    endUnwanted(endGrant());
    int credit = capacity.getAsInt();
    if (credit > 0) {
      poll(credit);
    }
  }
}
