package selaras.queue.redis;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.annotations.SerializedName;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import selaras.queue.Delivery;
import selaras.queue.Message;
import selaras.queue.MessageId;
import selaras.queue.MessageOrigin;
import selaras.queue.MessageTerms;
import selaras.queue.NewMessage;
import selaras.queue.Partition;
import selaras.queue.Receipt;
import selaras.queue.TraceContext;
import selaras.queue.property.MessageProperty;
import selaras.queue.property.PropertyType;
import selaras.queue.search.ReadyMessage;
import selaras.queue.transaction.TransactedMessage;
import selaras.store.redis.LuaScript;

/**
 * The only class that knows how a message is packed for Redis. {@code message.lua} is its
 * counterpart in the scripts, and describes the forms: label, content, extras and shown.
 */
final class PackedMessage {
  private static final int DIGEST_DIGITS = 12;

  private PackedMessage() {}

  /**
   * The optional members of a message, of which the scripts read only the terms. As text they must
   * contain no colon, and are empty if the message has none of them.
   */
  private record Extras(
      Optional<TraceContext> trace, Map<String, MessageProperty> properties, MessageTerms terms) {
    static Extras of(NewMessage message) {
      return new Extras(message.trace(), message.properties(), message.terms());
    }

    static Extras parse(String text) {
      if (!text.startsWith("!")) {
        return parse(text, MessageTerms.DEFAULT);
      }
      int end = text.indexOf('!', 1);
      int priority = text.charAt(1) - '0';
      String life = text.substring("!4,".length(), end);
      long millis = life.isEmpty() ? 0 : Long.parseLong(life);
      return parse(
          text.substring(end + 1),
          life.startsWith("+")
              ? MessageTerms.of(priority, Duration.ofMillis(millis))
              : new MessageTerms(priority, Duration.ZERO, millis));
    }

    private static Extras parse(String text, MessageTerms terms) {
      String[] lines = text.split("\n");
      if (lines.length == 1) {
        return new Extras(TraceContext.ofText(text), Map.of(), terms);
      }
      Map<String, MessageProperty> properties = new LinkedHashMap<>();
      for (int i = 1; i < lines.length; i++) {
        String[] words = lines[i].split(";", -1);
        PropertyType type = PropertyType.named(words[1]).orElseThrow();
        properties.put(
            unescaped(words[0]),
            new MessageProperty(type, unescaped(words[3]), unescaped(words[2])));
      }
      return new Extras(TraceContext.ofText(lines[0]), properties, terms);
    }

    /**
     * Returns the terms, the trace context, and then a line {@code name;type;label;value} per
     * property.
     */
    String text() {
      if (properties.isEmpty() && terms.equals(MessageTerms.DEFAULT)) {
        return TraceContext.toText(trace);
      }
      StringBuilder text = new StringBuilder(termsText()).append(TraceContext.toText(trace));
      properties.forEach(
          (name, it) ->
              text.append('\n')
                  .append(
                      String.join(
                          ";",
                          escaped(name),
                          it.type().word(),
                          escaped(it.label()),
                          escaped(it.text()))));
      return text.toString();
    }

    /** Returns the terms as {@code terms.lua} describes them. */
    private String termsText() {
      if (terms.equals(MessageTerms.DEFAULT)) {
        return "";
      }
      String life = terms.timeToLive().isZero() ? "" : "+" + terms.timeToLive().toMillis();
      return "!"
          + terms.priority()
          + ","
          + (terms.expiresMillis() == 0 ? life : "" + terms.expiresMillis())
          + "!";
    }

    private static String escaped(String text) {
      return text.replace("%", "%25").replace(":", "%3A").replace(";", "%3B").replace("\n", "%0A");
    }

    private static String unescaped(String text) {
      return text.indexOf('%') < 0
          ? text
          : text.replace("%0A", "\n").replace("%3B", ";").replace("%3A", ":").replace("%25", "%");
    }
  }

  /**
   * A message of a transaction, which is stored as JSON until the commit. Members that the message
   * does not have are null.
   */
  record Prepared(
      String queue,
      String body,
      String key,
      long delayMs,
      String dedupId,
      @SerializedName("trace") String extras) {
    static Prepared of(TransactedMessage it) {
      NewMessage message = it.message();
      String extras = Extras.of(message).text();
      return new Prepared(
          it.queue(),
          message.body(),
          message.key().orElse(null),
          message.delay().toMillis(),
          message.dedupId().orElse(null),
          extras.isEmpty() ? null : extras);
    }

    TransactedMessage message() {
      Extras parsed = Extras.parse(extras == null ? "" : extras);
      return new TransactedMessage(
          queue,
          new NewMessage(
              body,
              Optional.ofNullable(key),
              Duration.ofMillis(delayMs),
              Optional.ofNullable(dedupId),
              Optional.empty(),
              false,
              parsed.trace(),
              parsed.properties(),
              parsed.terms()));
    }
  }

  /** Returns the label of a message. Unless the message has moved, each call draws another one. */
  static String label(NewMessage message) {
    return label(message.origin().map(MessageOrigin::random).orElseGet(RequestId::random), message);
  }

  static String label(String random, NewMessage message) {
    String extras = Extras.of(message).text();
    return extras.isEmpty() ? random : random + " " + extras;
  }

  static String content(NewMessage message) {
    String key = message.key().orElse("");
    return key.getBytes(UTF_8).length + ":" + key + message.body();
  }

  /** Parses a message as the scripts show it. The token is empty unless it was just consumed. */
  static Delivery parse(Partition partition, String shown) {
    String[] fields = shown.split(":", 8);
    String sequence = fields[0];
    int deliveries = Integer.parseInt(fields[1]);
    String token = fields[2];
    String[] firstAndExtras = fields[3].split(" ", 2);
    String random = fields[4];
    long producedMillis = Long.parseLong(fields[5]);
    String keyAndText = fields[7];
    int textAt = charsOf(keyAndText, Integer.parseInt(fields[6]));

    MessageId id = new MessageId(partition.index(), sequence, random);
    Extras extras = Extras.parse(firstAndExtras.length == 1 ? "" : firstAndExtras[1]);
    Optional<String> key =
        textAt == 0 ? Optional.empty() : Optional.of(keyAndText.substring(0, textAt));
    return new Delivery(
        new Message(
            id.toString(),
            keyAndText.substring(textAt),
            key,
            extras.trace(),
            extras.properties(),
            extras.terms()),
        new Receipt(id, deliveries, token),
        producedMillis,
        Long.parseLong(firstAndExtras[0]));
  }

  /** Parses a message of {@code listing.lua}. Its name is that of {@code next-selected.lua}. */
  static ReadyMessage ready(String sequence, double rank, String extras) {
    Extras parsed = Extras.parse(extras);
    Map<String, Object> values = new HashMap<>();
    parsed.properties().forEach((name, property) -> values.put(name, property.value()));
    return new ReadyMessage(
        rank,
        Long.parseLong(sequence),
        () -> sequence + ":" + LuaScript.sha1(extras.getBytes(UTF_8)).substring(0, DIGEST_DIGITS),
        parsed.terms().priority(),
        values);
  }

  /** Converts a length in bytes of UTF-8 to a length in characters. */
  private static int charsOf(String text, int bytes) {
    int chars = 0;
    for (int left = bytes; left > 0; ) {
      int point = text.codePointAt(chars);
      left -= point < 0x80 ? 1 : point < 0x800 ? 2 : point < 0x10000 ? 3 : 4;
      chars += Character.charCount(point);
    }
    return chars;
  }
}
