package selaras.store.redis;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.ConnectionPool;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import selaras.store.BulkAllowance;
import selaras.store.SyncOverlap;
import selaras.store.redis.RoundTrip.Poll;
import selaras.store.redis.RoundTrip.Sending;
import selaras.store.redis.time.ClockCheck;
import selaras.store.redis.window.WindowOpener;
import selaras.store.scheduling.Flow;

/**
 * A Redis server with the connections of this node. A single server is a deployment of its own.
 * Commands that arrive while all connections are busy are sent together on the next free one, in
 * one round trip, since on a loaded node the round trip costs more than the command. One connection
 * is reserved for health checks and for commands that have to go to this server.
 *
 * <p>Thread-safe. No command that Redis has begun is retried. A connection is closed when the
 * server does not reply in time, and also when the server reports that it is a replica: if several
 * servers share one address, such as a DNS name, the next connection leads to the new master.
 */
final class RedisServer extends Combiner<RedisServer.Request, Object> implements Servers {
  private static final System.Logger LOG = System.getLogger(RedisServer.class.getName());
  private static final CommandArguments ASKING = new CommandArguments(Command.ASKING);
  private static final int BATCH_MAX = 64;

  /** Longer than a round trip with small messages takes on network disks. */
  private static final Duration WINDOW_WAIT = Duration.ofMillis(10);

  /** The bytes that the operating system always buffers for a connection without unsent data. */
  private static final int ALWAYS_BUFFERED = 16 << 10;

  /** A call that is queued for a round trip. */
  interface Request {
    /** Ends the wait at the given time, and returns what to send. */
    Sending takeTurn(long nanoTime);

    /** Returns whether it is too late to send it. Its reply is then a {@link TimeoutException}. */
    boolean isExpired(long nanoTime);

    /** Notes that it has expired, so that a failure of its round trip does not concern it. */
    void leaveOut();

    Flow flow();

    /** See {@link selaras.store.scheduling.CallCosts}. */
    long cost();

    /** Takes its reply before the next round trip is put together. */
    void learnCost(Object reply);
  }

  /** Thrown instead of sending commands to a master whose epoch has ended. */
  static final class ReplacedException extends JedisException {
    ReplacedException() {
      super("the Redis master is being replaced");
    }
  }

  /** Thrown when no connection could be opened, so that the command was not sent. */
  static final class NotConnectedException extends JedisConnectionException {
    NotConnectedException(JedisConnectionException cause) {
      super(cause.getMessage(), cause);
    }
  }

  /**
   * Thrown when the connections stay busy or have been closed, so that the command was not sent.
   */
  static final class NoFreeConnectionException extends JedisException {
    NoFreeConnectionException(Exception cause) {
      super(cause.getMessage(), cause);
    }
  }

  /** A connection on which the master syncs while its replicas do, and the rule for its replies. */
  record Overlap(WindowOpener opener, Acknowledgement rule) {}

  private final HostAndPort address;
  private final ConnectionPool connections;
  private final ConnectionFactory shared;
  private final Acknowledgement acknowledgement;
  private final Optional<Overlap> overlap;
  private final ServerScripts scripts;
  private final BulkAllowance allowance;

  /** Whether the last call failed, judged by its outcome. Each change is logged once. */
  private final AtomicBoolean isLost = new AtomicBoolean();

  /** The number of times that the connections were closed because they led to no working master. */
  private final AtomicInteger renewals = new AtomicInteger();

  /** The connections that wait longer than usual. They stop when another server takes over. */
  private final Set<Connection> patient = ConcurrentHashMap.newKeySet();

  /**
   * @param shared what all servers share
   */
  RedisServer(
      HostAndPort address,
      ConnectionPool connections,
      BulkAllowance allowance,
      ConnectionFactory shared,
      Acknowledgement acknowledgement,
      Optional<Overlap> overlap) {
    super(Math.max(1, connections.getMaxTotal() - 1), BATCH_MAX, shared.callbacks);
    this.address = address;
    this.connections = connections;
    this.shared = shared;
    this.acknowledgement = acknowledgement;
    this.overlap = overlap;
    this.scripts = new ServerScripts(address.toString());
    this.allowance = allowance;
  }

  HostAndPort address() {
    return address;
  }

  boolean isLost() {
    return isLost.get();
  }

  /** See {@link Acknowledgement#hasEnded}. */
  boolean hasEnded() {
    return acknowledgement.hasEnded();
  }

  Optional<SyncOverlap> syncOverlap() {
    return overlap.map(it -> it.opener().state());
  }

  ConnectionPool connections() {
    return connections;
  }

  @Override
  public RedisServer serverFor(List<?> keys) {
    return this;
  }

  @Override
  public List<RedisServer> masters() {
    return List.of(this);
  }

  @Override
  public void suspect() {
    // there is no other server to look for
  }

  @Override
  public void close() {
    connections.close();
    overlap.ifPresent(it -> it.opener().close());
    patient.forEach(BoundedWrites::close);
  }

  @Override
  Object run(Request request, Duration timeout) throws TimeoutException {
    return super.run(request, allowance.extend(timeout));
  }

  @Override
  List<CompletableFuture<Object>> begin(List<? extends Request> all, Duration timeout) {
    return super.begin(all, allowance.extend(timeout));
  }

  @Override
  List<Object> runBatch(List<Request> requests) {
    long now = System.nanoTime();
    if (requests.stream().allMatch(request -> request.isExpired(now))) {
      return requests.stream().<Object>map(request -> expiry()).toList();
    }
    List<Sending> all = requests.stream().map(request -> request.takeTurn(now)).toList();
    requireCurrentEpoch();
    List<Object> replies = withConnection(connection -> sendUnexpired(connection, requests, all));
    for (int i = 0; i < replies.size(); i++) {
      requests.get(i).learnCost(replies.get(i));
    }
    return replies;
  }

  /**
   * Only one round trip at a time can overlap the syncs. A second one beside it would wait for two
   * syncs in a row, and its first would also hold back the other's confirmation.
   */
  @Override
  Duration waitForOthers() {
    return syncOverlap().orElse(null) == SyncOverlap.ON ? WINDOW_WAIT : Duration.ZERO;
  }

  @Override
  Flow flowOf(Request request) {
    return request.flow();
  }

  @Override
  long costOf(Request request) {
    return request.cost();
  }

  static TimeoutException expiry() {
    return new TimeoutException("has queued for too long");
  }

  /** The seal could come in the middle of the round trip, and leave its outcome unknown. */
  private void requireCurrentEpoch() {
    if (hasEnded()) {
      throw new ReplacedException();
    }
  }

  /** Checks again, because opening the connection may have taken a while. */
  private List<Object> sendUnexpired(
      Connection connection, List<Request> requests, List<Sending> all) {
    requireCurrentEpoch();
    long now = System.nanoTime();
    List<Sending> timely = new ArrayList<>(all.size());
    List<Integer> expired = new ArrayList<>();
    for (int place = 0; place < all.size(); place++) {
      if (requests.get(place).isExpired(now)) {
        expired.add(place);
        requests.get(place).leaveOut();
      } else {
        timely.add(all.get(place));
      }
    }
    List<Object> replies =
        new ArrayList<>(timely.isEmpty() ? List.of() : roundTrip(connection, timely));
    expired.forEach(place -> replies.add(place, expiry()));
    return replies;
  }

  private List<Object> roundTrip(Connection connection, List<Sending> all) {
    boolean arePolls =
        all.getFirst() instanceof Poll && all.stream().allMatch(Poll.class::isInstance);
    return RoundTrip.make(
        all, commands -> arePolls ? poll(connection, commands) : send(connection, commands));
  }

  private List<Object> poll(Connection connection, List<CommandArguments> commands) {
    return send(connection, commands, acknowledgement::poll, all -> replies(connection, all));
  }

  /** Sends the commands in one round trip. Returns the reply to each, which may be an error. */
  List<Object> send(List<CommandArguments> commands) {
    return withConnection(connection -> send(connection, commands));
  }

  private List<Object> send(Connection connection, List<CommandArguments> commands) {
    return overlap
        .filter(any -> MajorityAcknowledgement.areFunctions(commands))
        .flatMap(it -> it.opener().lend(lent -> send(lent, commands, it.rule())))
        .orElseGet(() -> send(connection, commands, acknowledgement));
  }

  private List<Object> send(
      Connection connection, List<CommandArguments> commands, Acknowledgement rule) {
    return send(connection, commands, rule, all -> replies(connection, all));
  }

  private List<Object> send(
      Connection connection,
      List<CommandArguments> commands,
      Acknowledgement rule,
      Function<List<CommandArguments>, List<Object>> exchange) {
    // the stamp is added last, since polls are recognized by their arguments
    ClockCheck.Trip trip =
        (some, stamp) -> rule.send(some, all -> exchange.apply(ScriptCommand.stamped(all, stamp)));
    return scripts.send(
        commands, all -> exchange(connection, all), all -> shared.clockCheck.send(all, trip));
  }

  /** Does the same for reads whose replies need no acknowledgement by the replicas. */
  List<Object> inspect(List<CommandArguments> commands) {
    return withConnection(connection -> replies(connection, commands));
  }

  /** Returns a reply, or throws it if it is an error. */
  static Object requireSuccess(Object reply) {
    if (reply instanceof JedisDataException error) {
      throw error;
    }
    return reply;
  }

  /** Sends a command for a slot that is moving to this server. */
  Object ask(Sending what) {
    return RoundTrip.make(List.of(what), this::sendAsking).getFirst();
  }

  private List<Object> sendAsking(List<CommandArguments> commands) {
    return withConnection(
        connection -> send(connection, commands, acknowledgement, all -> askEach(connection, all)));
  }

  private List<Object> askEach(Connection connection, List<CommandArguments> commands) {
    List<Object> replies =
        replies(connection, commands.stream().flatMap(each -> Stream.of(ASKING, each)).toList());
    return IntStream.range(0, commands.size()).mapToObj(i -> replies.get(2 * i + 1)).toList();
  }

  private List<Object> replies(Connection connection, List<CommandArguments> commands) {
    long start = System.nanoTime();
    List<Object> replies = exchange(connection, commands);
    allowance.answeredAfter(System.nanoTime() - start, () -> bytesIn(commands) + bytesIn(replies));
    for (Object reply : replies) {
      if (reply instanceof JedisDataException error && FailureTranslator.isFromReplica(error)) {
        closeConnections(error.getMessage());
        break;
      }
    }
    return replies;
  }

  private static long bytesIn(Object commandOrReply) {
    return switch (commandOrReply) {
      case CommandArguments command -> BoundedWrites.bytesOf(command);
      case List<?> parts -> parts.stream().mapToLong(RedisServer::bytesIn).sum();
      case byte[] bytes -> bytes.length;
      case null -> 0;
      default -> 0;
    };
  }

  private List<Object> exchange(Connection connection, List<CommandArguments> commands) {
    long bytes = 0;
    for (CommandArguments command : commands) {
      bytes += BoundedWrites.bytesOf(command);
    }
    Duration time =
        allowance
            .extend(BoundedWrites.timeForReplies(commands, shared.timeout()))
            .plus(BoundedWrites.timeForTransfer(bytes, shared.timeout()));
    if (!time.equals(shared.timeout())) {
      return exchangeWithin(time, connection, commands);
    }
    if (bytes > ALWAYS_BUFFERED) {
      shared.writes.write(connection, commands, time);
    } else {
      commands.forEach(connection::sendCommand);
    }
    return connection.getMany(commands.size());
  }

  /**
   * The write and the replies each get the time, since a finished write may still be in the
   * buffers. After a failure the connection is not used again, so it may keep the longer timeout.
   */
  private List<Object> exchangeWithin(
      Duration time, Connection connection, List<CommandArguments> commands) {
    patient.add(connection);
    try {
      shared.writes.write(connection, commands, time);
      connection.setSoTimeout((int) Math.min(Integer.MAX_VALUE, time.toMillis()));
      List<Object> all = connection.getMany(commands.size());
      connection.setSoTimeout(Math.toIntExact(shared.timeout().toMillis()));
      return all;
    } finally {
      patient.remove(connection);
    }
  }

  /** Returns whether the server passes the check, which sends a command to it. */
  boolean passes(Predicate<Connection> check) {
    return withConnection(connection -> {
      boolean isUp = check.test(connection);
      if (!isUp) {
        closeConnections("it is not a working master");
      }
      return isUp;
    });
  }

  /** Those in use end their exchanges first, which may have further round trips. */
  private void closeConnections(String why) {
    failed(why);
    renewals.incrementAndGet();
    connections.clear();
  }

  private <T> T withConnection(Function<Connection, T> exchange) {
    int before = renewals.get();
    try (Connection connection = connection()) {
      T answer = exchange.apply(connection);
      if (renewals.get() != before) {
        connection.setBroken();
      }
      if (!connection.isBroken() && isLost.get() && isLost.getAndSet(false)) {
        LOG.log(Level.DEBUG, "Redis at {0} can be used again", address);
      }
      return answer;
    } catch (JedisConnectionException e) {
      failed(e.getMessage());
      // the idle connections are as old and probably broken too, so the next call opens a new one
      connections.clear();
      throw e;
    } catch (JedisDataException e) {
      if (FailureTranslator.isDenial(e)) {
        failed("it denies access; check redis.password: " + e.getMessage());
      }
      throw e;
    } finally {
      if (renewals.get() != before) {
        // this connection was in use when the others were closed; it may lead to the replica, which
        // would answer reads with old data
        connections.clear();
      }
    }
  }

  private Connection connection() {
    try {
      return connections.getResource();
    } catch (JedisConnectionException e) {
      throw new NotConnectedException(e);
    } catch (JedisException e) {
      throw e instanceof JedisDataException ? e : new NoFreeConnectionException(e);
    }
  }

  private void failed(String why) {
    shared.failures.increment();
    if (!isLost.getAndSet(true)) {
      LOG.log(Level.DEBUG, "Redis at {0} cannot be used: {1}", address, why);
    }
  }
}
