package selaras.store.redis.window;

import java.util.List;
import java.util.regex.Pattern;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.SafeEncoder;

/** Sends administrative commands to a server, all on one connection. */
public interface ControlChannel {
  /**
   * Sends commands in one round trip, and returns their replies as texts, numbers and lists. Throws
   * if one of them is an error.
   */
  List<Object> send(List<List<String>> commands);

  static ControlChannel on(Connection connection) {
    return commands -> {
      for (List<String> words : commands) {
        connection.sendCommand(
            Protocol.Command.valueOf(words.getFirst()),
            words.subList(1, words.size()).toArray(String[]::new));
      }
      return connection.getMany(commands.size()).stream()
          .map(reply -> SafeEncoder.encodeObject(requireSuccess(reply)))
          .toList();
    };
  }

  /** Returns a reply, or throws it if it is an error. */
  static Object requireSuccess(Object reply) {
    if (reply instanceof JedisDataException error) {
      throw error;
    }
    return reply;
  }

  default Object ask(String... words) {
    return send(List.of(List.of(words))).getFirst();
  }

  default String setting(String name) {
    return (String) ((List<?>) ask("CONFIG", "GET", name)).getLast();
  }

  /**
   * Names this connection, and then closes all others of that name, so that none of their commands
   * runs any more. Of two that do so at once, at least one sees the other.
   */
  default void takeName(String name) {
    ask("CLIENT", "SETNAME", name);
    closeOthers(name);
  }

  default void closeOthers(String name) {
    send(
        Pattern.compile("^id=(\\d+) .* name=" + name + " ", Pattern.MULTILINE)
            .matcher((String) ask("CLIENT", "LIST", "TYPE", "normal"))
            .results()
            .map(other -> List.of("CLIENT", "KILL", "ID", other.group(1), "SKIPME", "yes"))
            .toList());
  }
}
