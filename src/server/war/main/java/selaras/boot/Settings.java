package selaras.boot;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.ConfigProvider;
import selaras.access.AccessSettings;
import selaras.access.AccessSettings.Mode;
import selaras.access.PrincipalShare;
import selaras.access.RateSettings;
import selaras.access.Role;
import selaras.access.StaticTokens;
import selaras.access.TokenFile;
import selaras.access.Tokens;
import selaras.access.jwt.ClaimMapping;
import selaras.access.jwt.JwtSettings;
import selaras.cache.CacheSettings;
import selaras.cache.Partitions;
import selaras.cache.WatchLimits;
import selaras.cache.redis.ChannelSettings;
import selaras.cluster.Topology;
import selaras.consensus.GroupCommit;
import selaras.consensus.ratis.RatisSettings;
import selaras.consensus.ratis.RatisTls;
import selaras.input.Bound;
import selaras.input.ConfigReader;
import selaras.lock.LeaseGrace;
import selaras.lock.LockSettings;
import selaras.lock.table.LockLimits;
import selaras.queue.Ordering;
import selaras.queue.QueueDefinition;
import selaras.queue.QueueLimits;
import selaras.queue.consumer.ConsumerLimits;
import selaras.queue.policy.PacePolicy;
import selaras.queue.policy.QueuePolicy;
import selaras.queue.policy.RetryPolicy;
import selaras.store.redis.RedisMode;
import selaras.store.redis.RedisSettings;
import selaras.store.redis.pubsub.SubscriptionSettings;
import selaras.topic.TopicLimits;
import selaras.webhook.AllowedHosts;
import selaras.webhook.RetryBackoff;
import selaras.webhook.WebhookLimits;

/**
 * The settings of the locks, the queues, the cache and the cluster. The settings of the API are in
 * {@link ApiSettings}.
 */
final class Settings extends ConfigReader {
  final Topology topology = Topology.parse(text("node.id"), text("cluster.nodes"));

  /** How long a stopping node reports that it is not ready before it refuses calls. */
  final Duration stopNotice = millis("stop.notice_ms", 0);

  /** How long a stopping node waits for calls in flight. */
  final Duration stopPatience = millis("stop.patience_ms", 0);

  private final Optional<String> issuer = optional("mp.jwt.verify.issuer");

  final AccessSettings access =
      new AccessSettings(
          choice("security.mode", Mode.values()),
          flag("security.open.remote"),
          Set.copyOf(words("security.open.hosts")),
          file("security.tokens.file"),
          words("security.tokens"),
          millis("security.tokens.reload_ms"),
          number("security.remember.max"),
          millis("security.remember.max_age_ms", 0),
          new RateSettings(
              number("security.rate.per_second", 0, 1_000_000),
              number("security.rate.burst", 1, 1_000_000),
              number("security.rate.callers.max")));

  /**
   * The share of each common capacity that one principal may use. In the open mode callers are
   * anonymous, so there is no such limit.
   */
  final PrincipalShare share =
      access.isOpen() ? PrincipalShare.WHOLE : new PrincipalShare(number(PrincipalShare.KEY));

  /** The settings of signed tokens; empty if none are accepted. */
  final Optional<JwtSettings> jwt =
      Optional.of(access.mode())
          .filter(mode -> mode == Mode.JWT || (mode == Mode.OPTIONAL && issuer.isPresent()))
          .map(mode -> jwt());

  private JwtSettings jwt() {
    return new JwtSettings(
        issuer.orElse(""),
        optional("mp.jwt.verify.publickey"),
        optional("mp.jwt.verify.publickey.location"),
        Set.copyOf(words("mp.jwt.verify.audiences")),
        Duration.ofSeconds(number("mp.jwt.verify.clock.skew", 0)),
        Stream.of(Role.LIMITED, Role.READER, Role.CLIENT, Role.OPERATOR)
            .collect(
                Collectors.toMap(
                    Function.identity(),
                    role -> Set.copyOf(words("security.jwt.groups." + role.word())))),
        new ClaimMapping(
            words("security.jwt.principal.claims"),
            words("security.jwt.roles.claims"),
            optional("security.jwt.groups.claim"),
            optional("security.jwt.audience.claim").orElse("aud")));
  }

  /** The definitions that this node applies at its start. */
  final Optional<StartDefinitions> definitions =
      file(StartDefinitions.KEY).map(StartDefinitions::new);

  final NodeTls tls = new NodeTls(this::optional, topology.me().host());
  final RedisSettings redis = tls.redis;
  final boolean overlapsSyncs = flag("redis.own.overlap_syncs");
  private final RatisTls.Mode raftTlsMode = choice("raft.tls.mode", RatisTls.Mode.values());

  final PageSettings pages =
      new PageSettings(this::optional, redis.form() instanceof RedisMode.Raft);

  final RatisSettings raft =
      new RatisSettings(
          Path.of(text("raft.dir")).toAbsolutePath(),
          optional("raft.bind.host").orElse(""),
          optional("raft.election.min_ms")
              .map(text -> millis("raft.election.min_ms"))
              .orElse(millis("raft.election.max_ms").multipliedBy(2).dividedBy(3)),
          millis("raft.election.max_ms"),
          number("raft.snapshot.entries"),
          number("raft.segment.bytes", 1_024),
          millis("raft.read.timeout_ms"),
          tls.raft.map(files -> RatisTls.of(files, raftTlsMode)),
          file("raft.restore.file"),
          flag("cluster.join"),
          millis("raft.staging.timeout_ms", 0),
          new GroupCommit.Limits(
              millis("raft.command.timeout_ms"),
              millis("raft.attempt.timeout_ms"),
              number("raft.batch.max_commands"),
              number("raft.batch.max_bytes"),
              number("raft.queue.max_commands"),
              number("raft.queue.max_bytes")));

  final LockSettings locks =
      new LockSettings(
          millis("lock.lease.default_ms"),
          millis("lock.lease.max_ms"),
          millis("lock.wait.max_ms", 0),
          new LeaseGrace(millis("lock.lease.grace_ms", 0)),
          millis("lock.delay.max_ms", 0),
          number("lock.wants.max"),
          number("lock.events.kept"),
          number("lock.events.followers.max", 0),
          number("lock.heap.percent", 1, 90),
          new LockLimits(
              number("lock.max_locks"),
              number("lock.max_waiters"),
              number("lock.max_sessions"),
              number("lock.requests.max"),
              number("lock.requests.remember_ms")));

  /** The time between two writes to the mirror of the lock table; zero if there is no mirror. */
  final Duration mirrorInterval = millis("lock.mirror.interval_ms", 0);

  /** The name of the mirror in Redis. */
  final String mirrorKey = text("lock.mirror.key");

  final CacheSettings cache =
      new CacheSettings(
          number("cache.capacity", 1, 10_000_000),
          new Partitions(number("cache.partitions", 1, 4_096)),
          millis("cache.copy.max_age_ms"),
          millis("cache.absent.max_age_ms", 0),
          millis("cache.silence.max_ms"),
          new WatchLimits(
              number("cache.watches.max"),
              (int) share.of(number("cache.watches.max")),
              number("cache.watches.keys.max")));

  final ChannelSettings cacheChannels =
      new ChannelSettings(
          cache.partitions(),
          text("cache.channel"),
          text("cache.channel.changes"),
          text("cache.channel.shared"),
          text("cache.channel.questions"),
          millis("cache.beat_ms"),
          cache.maxSilence(),
          millis("cache.backoff.max_ms"),
          millis("cache.request.memory_ms"));

  final QueueLimits queue =
      new QueueLimits(
          new QueueDefinition(
                  1,
                  Ordering.FIFO,
                  number("queue.deliveries.max"),
                  millis("queue.visibility_ms"),
                  pages.depthMax(),
                  number("queue.in_flight.max"),
                  new SizeSettings(this::optional).valueBytes(),
                  millis("queue.dedup.window_ms"))
              .withPolicy(new QueuePolicy(retry(), true, false, 0, PacePolicy.FREE)),
          millis("queue.visibility.max_ms"),
          number("queue.partitions.max"),
          number("queue.batch.max"),
          number("queue.batch.max_bytes"),
          number("queue.redrive.max"),
          number("queue.queues.max"),
          millis("queue.request.remember_ms"),
          millis("queue.definition.max_age_ms"));

  private RetryPolicy retry() {
    return new RetryPolicy(
        number("queue.retry.immediate", 0),
        Duration.ofMillis(number("queue.retry.delay_ms", 0)),
        number("queue.retry.factor", 1, RetryPolicy.MAX_FACTOR),
        Duration.ofMillis(number("queue.retry.delay.max_ms", 0)),
        number("queue.retry.jitter.percent", 0, RetryPolicy.MAX_JITTER_PERCENT));
  }

  /** How much of the memory of Redis a queue or topic may take by default; 0: all. */
  final int queueMemoryPercent = number("queue.memory.percent", 0, 100);

  /** How much of it new messages leave free. */
  final int reservePercent = number("queue.memory.reserve.percent", 0, 50);

  /** How long a queue or topic without a definition stays unused; zero: for ever. */
  final Duration keepUnused = Duration.ofHours(number("queue.unused.hours", 0, 1_000_000));

  final int temporariesMax = number("queue.temporaries.max", 1, 1_000_000);

  final int schedulesMax = number("queue.schedules.max", 1, 100_000);

  final TopicLimits topics =
      new TopicLimits(
          number("topic.topics.max", 1, 100_000), number("topic.subscriptions.max", 1, 1_000));

  /** The maximum number of prepared transactions. One response lists all of them. */
  final int transactionsMax = number("queue.transactions.max", 1, 10_000);

  /** The maximum number of calls of one queue that a node has in flight. */
  final int queueCallsMax = number("queue.calls.max");

  /** The maximum number of messages in all queues together; 0: no limit. */
  final int storedMessagesMax = number("queue.messages.max", 0);

  /** How long the newest fencing token of a resource is kept after its last use. */
  final Duration fenceMemory = millis("fence.memory_ms");

  final ConsumerLimits consumers =
      new ConsumerLimits(
          millis("queue.wait.max_ms"),
          number("queue.waiters.max"),
          number("queue.waiters.node_max"),
          millis("queue.wait.poll_ms"),
          number("queue.subscribers.max"),
          number("queue.credit.max"));

  private static final String BACKOFF_MIN = "queue.webhook.backoff.min_ms";
  private static final String BACKOFF_MAX = "queue.webhook.backoff.max_ms";

  final AllowedHosts webhookHosts = new AllowedHosts(optional("queue.webhook.hosts").orElse(""));

  final WebhookLimits webhooks =
      new WebhookLimits(
          number("queue.webhooks.max"),
          number("queue.webhook.in_flight"),
          number("queue.webhook.in_flight.max"),
          millis("queue.webhook.timeout_ms"),
          millis("queue.webhook.timeout.max_ms"),
          millis("queue.webhook.lease_ms"),
          new RetryBackoff(
              backoff(BACKOFF_MIN, Duration.ofSeconds(1)),
              backoff(BACKOFF_MAX, Duration.ofMinutes(5))),
          optional(BACKOFF_MIN).isPresent() || optional(BACKOFF_MAX).isPresent());

  private Duration backoff(String key, Duration byDefault) {
    return optional(key).isPresent() ? millis(key) : byDefault;
  }

  /**
   * The settings of the subscription by which a node learns of messages that other nodes made
   * ready.
   */
  final SubscriptionSettings queueSubscription = queueSubscription();

  private SubscriptionSettings queueSubscription() {
    Duration beat = millis("queue.channel.beat_ms");
    Duration silence = millis("queue.channel.silence_ms");
    Bound.twice("queue.channel.silence_ms", silence, "queue.channel.beat_ms", beat);
    return new SubscriptionSettings(beat, silence, millis("queue.channel.backoff_ms"));
  }

  /** The time between two rounds of housekeeping. */
  final Duration sweepInterval = millis("queue.sweep.interval_ms");

  final Duration historyInterval = millis("queue.history.interval_ms");

  /** The time after which a node that no longer announces itself loses its queues. */
  final Duration memberSilence = memberSilence();

  private Duration memberSilence() {
    Duration silence = millis("queue.members.silence_ms");
    Bound.twice("queue.members.silence_ms", silence, "queue.sweep.interval_ms", sweepInterval);
    return silence;
  }

  Settings() {
    this(Settings::valueOf);
  }

  Settings(Function<String, Optional<String>> values) {
    super(values);
  }

  /** Reads the tokens that an operator has created. The open mode has none. */
  List<Tokens> staticTokens() {
    List<Tokens> kinds = new ArrayList<>();
    if (!access.isOpen()) {
      access
          .tokenFile()
          .map(file -> new TokenFile(file, access.reload(), System::nanoTime))
          .ifPresent(kinds::add);
      kinds.add(new StaticTokens("security.tokens", access.tokens()));
    }
    return kinds;
  }

  static Optional<String> valueOf(String key) {
    return ConfigProvider.getConfig().getOptionalValue(key, String.class);
  }
}
