package selaras.cache.redis;

import static java.util.stream.Collectors.joining;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import selaras.async.Futures;
import selaras.cache.Change;
import selaras.cache.Invalidations;
import selaras.cluster.NodeId;
import selaras.store.Polling;
import selaras.store.StoreUnavailableException;
import selaras.store.redis.LuaScript;
import selaras.store.redis.RedisStore;
import selaras.store.redis.ScriptCall;
import selaras.store.redis.pubsub.RedisSubscription;
import selaras.store.redis.pubsub.SubscriptionListener;

/**
 * The listener of the cache's subscription in Redis. It passes the messages of the nodes to {@link
 * Invalidations}, sends acknowledgements to strict writers, and produces the heartbeats of this
 * node.
 *
 * <p>A heartbeat proves that no copy is outdated only if its steps have this order:
 *
 * <ol>
 *   <li>The subscription reads the clock.
 *   <li>The node registers as one that may serve copies.
 *   <li>The node reads the number of the last change of each partition.
 *   <li>The subscription sends these numbers to itself, behind all messages about these changes.
 * </ol>
 */
public final class InvalidationListener implements SubscriptionListener, AutoCloseable {
  private static final System.Logger LOG = System.getLogger(InvalidationListener.class.getName());

  /**
   * The longest time whose writes Redis can lose if it syncs its file every second: one second
   * between two syncs, and one more while a sync is running.
   */
  private static final Duration MAX_LOSS = Duration.ofSeconds(2);

  private static final int MOST_ACKNOWLEDGEMENTS = 10_000;

  private static final LuaScript ANNOUNCE =
      LuaScript.load("cache/announce").alsoWhenFull().expendable();
  private static final LuaScript SEQUENCES = LuaScript.load("cache/sequences").repeatable();

  // a key may contain the separator; numbers and names of nodes cannot
  private static final Pattern CHANGE =
      Pattern.compile("([0-9]{1,18})\\|([0-9]{1,18})\\|(.*)\\|([^|]*)", Pattern.DOTALL);
  private static final Pattern OF_KEY = Pattern.compile("(.*)\\|([^|]*)", Pattern.DOTALL);
  private static final Pattern STRICT = Pattern.compile("([0-9]{1,18})\\|([0-9]{1,18})\\|([^|]*)");

  private final String self;
  private final RedisStore store;
  private final ChannelSettings settings;
  private final Invalidations invalidations;

  /** The calls that read the numbers of all partitions, as few as Redis allows. */
  private final List<ScriptCall> sequenceCalls;

  /**
   * Sends acknowledgements to strict writers, so that the thread of the subscription is never
   * blocked. If one of too many is not sent, its writer only waits longer.
   */
  private final ThreadPoolExecutor acknowledgements =
      new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(MOST_ACKNOWLEDGEMENTS),
          Thread.ofPlatform().daemon().name("cache-acknowledgements").factory(),
          new ThreadPoolExecutor.DiscardPolicy());

  private final String answerChannel;
  private final RedisSubscription subscription;
  private volatile BooleanSupplier mayRest = () -> false;
  private volatile CompletableFuture<Void> nextProof = new CompletableFuture<>();

  public InvalidationListener(
      NodeId self, RedisStore store, ChannelSettings settings, Invalidations invalidations) {
    this.self = self.value();
    this.store = store;
    this.settings = settings;
    this.invalidations = invalidations;
    this.sequenceCalls = EntryKeys.forAllPartitions(SEQUENCES, settings.partitions(), store);
    this.answerChannel = settings.answersTo(self.value());
    Set<String> channels =
        Set.of(
            settings.invalidations(),
            settings.changes(),
            settings.shared(),
            settings.questions(),
            answerChannel);
    this.subscription =
        new RedisSubscription("cache", store, settings.subscription(), channels, this);
  }

  /**
   * Starts the subscription. May only be called once.
   *
   * @param mayRest whether an unused cache may let its registration end. If Redis can lose the
   *     first registration after that, strict writers would not wait for this node
   */
  public void start(BooleanSupplier mayRest) {
    this.mayRest = mayRest;
    subscription.start();
  }

  @Override
  public void heard(String channel, String text) {
    if (channel.equals(settings.changes())) {
      ifMatches(
          CHANGE,
          text,
          m ->
              invalidations.changed(
                  new Change(m.group(3), m.group(4), number(m, 2), number(m, 1))));
    } else if (channel.equals(settings.invalidations())) {
      ifMatches(OF_KEY, text, m -> invalidations.written(m.group(1), m.group(2)));
    } else if (channel.equals(settings.shared())) {
      ifMatches(OF_KEY, text, m -> invalidations.read(m.group(1), m.group(2)));
    } else {
      ifMatches(STRICT, text, m -> heardStrict(channel, number(m, 1), number(m, 2), m.group(3)));
    }
  }

  private static void ifMatches(Pattern pattern, String text, Consumer<Matcher> action) {
    Matcher message = pattern.matcher(text);
    if (message.matches()) {
      action.accept(message);
    }
  }

  private static long number(Matcher message, int group) {
    return Long.parseLong(message.group(group));
  }

  /** Handles questions of strict writers, and acknowledgements for strict writes of this node. */
  private void heardStrict(String channel, long partition, long sequence, String node) {
    if (partition >= settings.partitions().count()) {
      return;
    }
    if (channel.equals(answerChannel)) {
      invalidations.acknowledged(node, (int) partition, sequence);
    } else {
      var current = invalidations.asked((int) partition, sequence);
      if (!node.equals(self)) {
        current.thenAcceptAsync(
            latest -> acknowledge(node, strictMessage((int) partition, latest, self)),
            acknowledgements);
      }
    }
  }

  private void acknowledge(String writer, String text) {
    try {
      store.call(client -> client.publish(settings.answersTo(writer), text));
    } catch (StoreUnavailableException e) {
      acknowledgements.getQueue().clear();
    }
  }

  /** Returns the text of a question of a strict writer, or of an acknowledgement for it. */
  static String strictMessage(int partition, long sequence, String node) {
    return partition + "|" + sequence + "|" + node;
  }

  @Override
  public Optional<String> heartbeat() {
    if (mayRest.getAsBoolean() && invalidations.rests(this::renewProof)) {
      return Optional.of("");
    }
    long[] heard = invalidations.heard();
    announce();
    // the confirmed registration has just shown that the master is up to date
    long[] made =
        Polling.get(() -> store.scripts().runAll(sequenceCalls)).stream()
            .flatMap(numbers -> ((List<?>) Futures.await(numbers)).stream())
            .mapToLong(Long.class::cast)
            .toArray();
    if (IntStream.range(0, heard.length)
        .anyMatch(partition -> made[partition] < heard[partition])) {
      LOG.log(
          Level.WARNING,
          "Redis has lost changes that this node had received; the node drops its cached copies");
      return Optional.empty();
    }
    return Optional.of(LongStream.of(made).mapToObj(Long::toString).collect(joining(" ")));
  }

  /** Completes on another thread than the subscription's, which callers must not hold up. */
  private CompletableFuture<Void> renewProof() {
    var proof = new CompletableFuture<Void>();
    nextProof = proof;
    subscription.beatNow();
    return proof
        .completeOnTimeout(null, settings.heartbeat().toNanos(), TimeUnit.NANOSECONDS)
        .thenRunAsync(() -> {}, store.scripts().callbacks());
  }

  /**
   * Registers this node. Even if Redis has lost its last writes, it must know every node with a
   * valid proof. A proof is valid for the maximum silence after its heartbeat, and the registration
   * of that heartbeat may be among the lost writes. So the registration before it has to last long
   * enough.
   */
  private void announce() {
    Duration life = settings.maxSilence().multipliedBy(2).plus(MAX_LOSS);
    store
        .scripts()
        .runAndWait(
            ANNOUNCE
                .call()
                .key("NODES", EntryKeys.NODES)
                .with("node", self)
                .with("duration_ms", life));
  }

  @Override
  public void confirmed(long sentNanos, String carried) {
    if (!carried.isEmpty()) {
      invalidations.confirmed(
          sentNanos, Stream.of(carried.split(" ")).mapToLong(Long::parseLong).toArray());
      nextProof.complete(null);
    }
  }

  @Override
  public void disconnected() {
    invalidations.disconnected();
  }

  /** Closes the subscription, which drops all cached copies. */
  @Override
  public void close() {
    subscription.close();
    acknowledgements.shutdownNow();
  }
}
