package selaras.store.redis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandFlagsRegistry.CommandFlag;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.StaticCommandFlagsRegistry;
import redis.clients.jedis.commands.ProtocolCommand;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.SafeEncoder;
import selaras.store.ElectedMaster;
import selaras.store.redis.window.FsyncWindow;
import selaras.store.redis.window.WindowOpener;

/**
 * Accepts the replies of the master of one epoch only if a majority of the voters has on disk all
 * that the master had written by then. Each round trip raises the position, waits for the replicas,
 * closes any {@link FsyncWindow}, and reads how many links the master has had. {@link
 * selaras.failover.rules.MajorityProof} says when that is enough, and when the replicas themselves
 * are asked.
 */
final class MajorityAcknowledgement<E extends ElectedMaster.EpochRecord>
    implements Acknowledgement {
  private static final LuaScript ADVANCE = LuaScript.load("store/advance").alsoWhenFull();
  private static final CommandArguments STATS = new CommandArguments(Command.INFO).add("stats");
  private static final CommandArguments CLOSE = WindowOpener.command(FsyncWindow.CLOSE);
  private static final CommandArguments EVENTS = new CommandArguments(Command.CLIENT).add("INFO");
  private static final Pattern BACKED_UP = Pattern.compile(" events=r?w");

  /** The commands that neither change nor show data. */
  private static final Set<ProtocolCommand> WITHOUT_DATA =
      Set.of(Command.PUBLISH, Command.INFO, Command.WAIT);

  /** Its confirmation covers all that the master has written before. */
  private static final List<CommandArguments> CONFIRM = List.of(new CommandArguments(Command.PING));

  private static final long NOTE_INTERVAL_NANOS = Duration.ofMillis(100).toNanos();

  /** Until then, the next caller's round trip may still carry the note. */
  private static final long LAST_NOTE_NANOS = Duration.ofMillis(500).toNanos();

  /**
   * While a machine is down, one stalled sync holds up the majority. Waiting again is cheaper than
   * an unknown outcome, which makes callers repeat their work. A large round trip has one long
   * wait.
   */
  private static final int WAITS_MAX = 3;

  /** Half of what Redis reads at once, since scripts replicate more bytes than they receive. */
  private static final int ONE_READ_BYTES = 8 << 10;

  private final ElectedMaster<E> elected;
  private final E serving;
  private final Duration timeout;
  private final int replicas;
  private final ScriptCall advance;

  // a race only makes a note slightly older, or repeats it
  private volatile long lastConfirmed;
  private volatile long lastOfCallers;
  private volatile long noted;
  private volatile long confirmedAt;
  private volatile long notedAt = System.nanoTime() - NOTE_INTERVAL_NANOS;

  /**
   * @param timeout the timeout for one reply of Redis; the master waits for its replicas for three
   *     quarters of it
   */
  MajorityAcknowledgement(ElectedMaster<E> elected, E serving, Duration timeout) {
    this.elected = elected;
    this.serving = serving;
    this.timeout = timeout;
    this.replicas = serving.majority() - 1;
    this.advance =
        ADVANCE.call().key("POSITION", RedisStore.POSITION_KEY).data("epoch", serving.epoch());
  }

  @Override
  public List<Object> send(
      List<CommandArguments> commands, Function<List<CommandArguments>, List<Object>> exchange) {
    return send(commands, exchange, Optional.empty());
  }

  /** Returns the same rule for round trips on the connection that the opener has lent. */
  Acknowledgement through(WindowOpener opener) {
    return (commands, exchange) -> send(commands, exchange, Optional.of(opener));
  }

  private List<Object> send(
      List<CommandArguments> commands,
      Function<List<CommandArguments>, List<Object>> exchange,
      Optional<WindowOpener> opener) {
    if (commands.stream().allMatch(command -> WITHOUT_DATA.contains(command.getCommand()))) {
      return exchange.apply(commands);
    }
    OptionalLong trustedLinks = elected.trustedLinks(serving.epoch());
    List<CommandArguments> all = new ArrayList<>(commands);
    Duration time = BoundedWrites.timeForReplies(commands, timeout);
    CommandArguments waitForReplicas = ReplicaAcknowledgement.waitFor(replicas, time);
    var confirmation =
        List.of(
            ScriptCommand.after(commands, nextAdvance()), waitForReplicas, CLOSE, STATS, EVENTS);
    all.addAll(confirmation);
    List<Object> replies;
    if (opener.isPresent() && areFunctions(commands) && time.equals(timeout)) {
      replies = opener.get().overlap(all, commands.size() + 1, exchange);
    } else if (needsSeveralSyncs(commands)) {
      replies = withOneSync(all, commands.size() + 1, exchange);
    } else {
      replies = exchange.apply(all);
    }
    List<Object> own = replies.subList(0, commands.size());
    List<Object> proof = replies.subList(commands.size(), all.size());
    for (int waits = 1;
        waits < WAITS_MAX && areReplicasLate(proof) && time.equals(timeout) && !hasEnded();
        waits++) {
      proof = exchange.apply(confirmation);
    }
    if (mayHaveOvertakenSync(proof)) {
      var _ = exchange.apply(CONFIRM);
    }
    Optional<String> missing = missing(proof, trustedLinks, time);
    if (missing.isPresent()) {
      return refused(commands, own, proof.getFirst(), missing.get());
    }
    lastConfirmed = (Long) proof.getFirst();
    confirmedAt = System.nanoTime();
    if (!commands.equals(CONFIRM)) {
      lastOfCallers = lastConfirmed;
    }
    return own;
  }

  /** Confirms what earlier replies have shown. Returns the refusal if that fails. */
  Optional<JedisDataException> confirm(Function<List<CommandArguments>, List<Object>> exchange) {
    return send(CONFIRM, exchange).getFirst() instanceof JedisDataException refusal
        ? Optional.of(refusal)
        : Optional.empty();
  }

  /**
   * Returns whether even a poll without news must be confirmed: the master may have lost its
   * majority, or the data do not say yet that the last calls were confirmed.
   */
  boolean isConfirmationDue() {
    return (noted < lastOfCallers && System.nanoTime() - confirmedAt >= LAST_NOTE_NANOS)
        || !elected.hasMajority(serving);
  }

  static boolean areFunctions(List<CommandArguments> commands) {
    return commands.stream().allMatch(command -> command.getCommand() == Command.FCALL);
  }

  /**
   * Replies that have backed up during a window are sent as soon as the socket has space, and may
   * take the closing's reply along before its pass ends. Any further reply is of a later pass.
   */
  private static boolean mayHaveOvertakenSync(List<Object> proof) {
    return !(proof.getLast() instanceof byte[] client)
        || BACKED_UP.matcher(SafeEncoder.encode(client)).find();
  }

  /** Redis reads 16 KB at a time, and syncs after every read that completes a script. */
  private static boolean needsSeveralSyncs(List<CommandArguments> commands) {
    return commands.size() > 1
        && areFunctions(commands)
        && commands.stream().mapToLong(BoundedWrites::bytesOf).sum() > ONE_READ_BYTES;
  }

  /**
   * Sends the leading scripts as a transaction, which the master and each replica run only once
   * they have read all of it. Each script still succeeds or fails by itself. A full or sealed Redis
   * aborts the transaction before anything has run, and then gets the plain commands.
   */
  private static List<Object> withOneSync(
      List<CommandArguments> all,
      int scripts,
      Function<List<CommandArguments>, List<Object>> exchange) {
    List<CommandArguments> wrapped = new ArrayList<>(all);
    wrapped.add(scripts, new CommandArguments(Command.EXEC));
    wrapped.addFirst(new CommandArguments(Command.MULTI));
    List<Object> replies = new ArrayList<>(exchange.apply(wrapped));
    boolean hasBegun = !(replies.removeFirst() instanceof JedisDataException);
    Object outcome = replies.remove(scripts);
    if (outcome instanceof List<?> results) {
      Collections.copy(replies, results);
      return replies;
    }
    return hasBegun ? exchange.apply(all) : replies; // without MULTI, the scripts ran one by one
  }

  private boolean areReplicasLate(List<Object> proof) {
    return proof.get(0) instanceof Long && proof.get(1) instanceof Long count && count < replicas;
  }

  /** Now and then notes in the data how far they are confirmed, which can expose a rollback. */
  private ScriptCall nextAdvance() {
    long now = System.nanoTime();
    if (lastConfirmed == 0 || now - notedAt < NOTE_INTERVAL_NANOS) {
      return advance;
    }
    notedAt = now;
    noted = lastConfirmed;
    return advance.data("confirmed", noted);
  }

  @Override
  public boolean hasEnded() {
    E latest = elected.record();
    return !latest.isServing() || latest.epoch() > serving.epoch();
  }

  /** A sealed master still runs commands that read. With its refusal, they go to the next one. */
  private static List<Object> refused(
      List<CommandArguments> commands, List<Object> replies, Object advanced, String why) {
    boolean isSealed = FailureTranslator.isReadOnly(advanced);
    List<Object> refusals = new ArrayList<>(replies);
    for (int i = 0; i < replies.size(); i++) {
      if (!(replies.get(i) instanceof JedisDataException)) {
        refusals.set(
            i,
            isSealed && isRead(commands.get(i)) ? advanced : new MissingException(why, advanced));
      }
    }
    return refusals;
  }

  static boolean isRead(CommandArguments command) {
    return StaticCommandFlagsRegistry.registry().getFlags(command).contains(CommandFlag.READONLY);
  }

  /** Returns why the replies are not accepted, or empty if they are. */
  private Optional<String> missing(List<Object> replies, OptionalLong trustedLinks, Duration time) {
    if (!(replies.get(0) instanceof Long counter
        && replies.get(1) instanceof Long confirmed
        && replies.get(2) instanceof byte[]
        && replies.get(3) instanceof byte[] stats)) {
      return Optional.of("the Redis master has changed during the call");
    }
    if (confirmed < replicas) {
      return Optional.of("no majority of the Redis servers has confirmed the call");
    }
    boolean isCounted =
        trustedLinks.isPresent()
            && trustedLinks.getAsLong() == ServerInfo.linksIn(SafeEncoder.encode(stats));
    return isCounted || elected.awaitStored(serving, counter, time)
        ? Optional.empty()
        : Optional.of("no majority of the Redis servers has confirmed the call from its disk");
  }
}
