package selaras.store.redis;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.commands.ProtocolCommand;
import redis.clients.jedis.exceptions.JedisDataException;
import selaras.store.Polling;

/**
 * Saves an idle cluster the writes that confirm a round trip. If all commands of a round trip are
 * {@linkplain Polling polls}, it is confirmed afterwards, and only if one of its replies differs
 * from the last confirmed reply to the same command. So no reply shows what a fail-over could undo.
 * Polls fail like other calls once the probes show that the master has lost its majority.
 *
 * <p>Thread-safe. One object serves one epoch.
 */
final class PolledReplies implements Acknowledgement {
  private static final int COMMANDS_MAX = 50_000;

  private static final Set<ProtocolCommand> READS =
      Set.of(
          Command.EXISTS,
          Command.GET,
          Command.HGETALL,
          Command.HKEYS,
          Command.HLEN,
          Command.HMGET,
          Command.SMEMBERS,
          Command.ZCARD,
          Command.ZRANGE,
          Command.ZRANGEBYSCORE);

  /** The digest of the last confirmed reply, by the digest of its command. */
  private final Map<BigInteger, BigInteger> confirmed = new ConcurrentHashMap<>();

  private final MajorityAcknowledgement<?> majority;

  PolledReplies(MajorityAcknowledgement<?> majority) {
    this.majority = majority;
  }

  @Override
  public List<Object> send(
      List<CommandArguments> commands, Function<List<CommandArguments>, List<Object>> exchange) {
    return majority.send(commands, exchange);
  }

  @Override
  public List<Object> poll(
      List<CommandArguments> commands, Function<List<CommandArguments>, List<Object>> exchange) {
    if (!commands.stream().allMatch(PolledReplies::mayBeLost)) {
      return majority.send(commands, exchange);
    }
    List<Object> replies = exchange.apply(commands);
    Map<BigInteger, BigInteger> news = news(commands, replies);
    if (news.isEmpty() && !majority.isConfirmationDue()) {
      return replies;
    }
    Optional<JedisDataException> refusal = majority.confirm(exchange);
    if (refusal.isPresent()) {
      return replies.stream()
          .map(it -> it instanceof JedisDataException ? it : refusal.get())
          .toList();
    }
    if (confirmed.size() >= COMMANDS_MAX) {
      confirmed.clear();
    }
    confirmed.putAll(news);
    return replies;
  }

  @Override
  public boolean hasEnded() {
    return majority.hasEnded();
  }

  private static boolean mayBeLost(CommandArguments command) {
    return READS.contains(command.getCommand()) || ScriptCommand.isExpendable(command);
  }

  private Map<BigInteger, BigInteger> news(List<CommandArguments> commands, List<Object> replies) {
    Map<BigInteger, BigInteger> news = new HashMap<>();
    for (int i = 0; i < commands.size(); i++) {
      List<byte[]> words = new ArrayList<>();
      commands.get(i).forEach(word -> words.add(word.getRaw()));
      BigInteger command = digest(words);
      BigInteger reply = digest(replies.get(i));
      if (!reply.equals(confirmed.get(command))) {
        news.put(command, reply);
      }
    }
    return news;
  }

  private static BigInteger digest(Object value) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      add(digest, value);
      return new BigInteger(digest.digest());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has SHA-256", e);
    }
  }

  /**
   * Each part begins with its kind and its length, so that different values give different bytes.
   */
  private static void add(MessageDigest digest, Object value) {
    if (value instanceof List<?> parts) {
      digest.update(head('*', parts.size()));
      parts.forEach(part -> add(digest, part));
    } else {
      byte[] bytes = value instanceof byte[] raw ? raw : String.valueOf(value).getBytes(UTF_8);
      digest.update(head(value instanceof byte[] ? '$' : ':', bytes.length));
      digest.update(bytes);
    }
  }

  private static byte[] head(char kind, int length) {
    return ByteBuffer.allocate(Character.BYTES + Integer.BYTES)
        .putChar(kind)
        .putInt(length)
        .array();
  }
}
