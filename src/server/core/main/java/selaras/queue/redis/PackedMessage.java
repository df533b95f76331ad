package selaras.queue.redis;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.annotations.SerializedName;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import selaras.content.Content;
import selaras.queue.Delivery;
import selaras.queue.JobIds;
import selaras.queue.Message;
import selaras.queue.MessageId;
import selaras.queue.MessageOrigin;
import selaras.queue.MessageTerms;
import selaras.queue.MessageTerms.Uniqueness;
import selaras.queue.NewMessage;
import selaras.queue.Partition;
import selaras.queue.Receipt;
import selaras.queue.TraceContext;
import selaras.queue.property.MessageProperty;
import selaras.queue.property.PropertyType;
import selaras.queue.search.ReadyMessage;
import selaras.queue.transaction.TransactedMessage;
import selaras.store.redis.StoredText;
import selaras.store.redis.lua.LuaLibrary;

/**
 * The only class that knows how a message is packed for Redis. {@code message.lua} is its
 * counterpart in the scripts, and describes the forms: content, extras and shown.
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
      MessageTerms terms =
          life.startsWith("+")
              ? MessageTerms.of(priority, Duration.ofMillis(millis))
              : MessageTerms.expiring(priority, millis);
      if (!text.startsWith("=", end + 1)) {
        return parse(text.substring(end + 1), terms);
      }
      int nameEnd = text.indexOf(';', end);
      String name = unescaped(text.substring(end + "!=".length(), nameEnd));
      return parse(text.substring(nameEnd + 1), terms.named(Optional.of(name)));
    }

    private static Extras parse(String text, MessageTerms terms) {
      if (!text.startsWith("#")) {
        return parseTraceAndProperties(text, terms);
      }
      int idEnd = text.indexOf(';');
      Optional<String> jobId = Optional.of(unescaped(text.substring(1, idEnd)));
      return parseTraceAndProperties(text.substring(idEnd + 1), terms.asJob(jobId));
    }

    private static Extras parseTraceAndProperties(String text, MessageTerms terms) {
      int end = text.indexOf('\n');
      if (end < 0) {
        return new Extras(TraceContext.ofText(text), Map.of(), terms);
      }
      Map<String, MessageProperty> properties = new LinkedHashMap<>();
      Optional<TraceContext> trace = TraceContext.ofText(text.substring(0, end));
      while (end >= 0) {
        int nameAt = end + 1;
        int typeAt = text.indexOf(';', nameAt) + 1;
        int labelAt = text.indexOf(';', typeAt) + 1;
        int valueAt = text.indexOf(';', labelAt) + 1;
        end = text.indexOf('\n', valueAt);
        properties.put(
            unescaped(text.substring(nameAt, typeAt - 1)),
            new MessageProperty(
                PropertyType.named(text.substring(typeAt, labelAt - 1)).orElseThrow(),
                unescaped(text.substring(valueAt, end < 0 ? text.length() : end)),
                unescaped(text.substring(labelAt, valueAt - 1))));
      }
      return new Extras(trace, properties, terms);
    }

    /**
     * Returns the terms, the trace context, and then a line {@code name;type;label;value} per
     * property.
     */
    String text() {
      if (properties.isEmpty() && terms.equals(MessageTerms.DEFAULT)) {
        return TraceContext.toText(trace);
      }
      StringBuilder text = new StringBuilder(optionsText());
      terms.jobId().ifPresent(id -> text.append('#').append(escaped(id)).append(';'));
      text.append(TraceContext.toText(trace));
      properties.forEach((name, it) ->
          text.append('\n')
              .append(escaped(name))
              .append(';')
              .append(it.type().word())
              .append(';')
              .append(escaped(it.label()))
              .append(';')
              .append(escaped(it.text())));
      return text.toString();
    }

    /** Returns the options as {@code message.lua} describes them. */
    private String optionsText() {
      if (terms.asJob(Optional.empty()).equals(MessageTerms.DEFAULT)) {
        return "";
      }
      String life = terms.timeToLive().isZero() ? "" : "+" + terms.timeToLive().toMillis();
      return "!"
          + terms.priority()
          + ","
          + (terms.expiresMillis() == 0 ? life : "" + terms.expiresMillis())
          + "!"
          + terms.name().map(it -> "=" + escaped(it) + ";").orElse("");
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
      @SerializedName("trace") String extras,
      Uniqueness unique) {
    static Prepared of(TransactedMessage it) {
      NewMessage message = it.message();
      String extras = Extras.of(message).text();
      return new Prepared(
          it.queue(),
          message.body(),
          message.key().orElse(null),
          message.delay().toMillis(),
          message.dedupId().orElse(null),
          extras.isEmpty() ? null : extras,
          message.terms().uniqueness().orElse(null));
    }

    TransactedMessage message() {
      Extras parsed = Extras.parse(extras == null ? "" : extras);
      return new TransactedMessage(
          queue,
          new NewMessage(
              Content.ofJson(body),
              Optional.ofNullable(key),
              Duration.ofMillis(delayMs),
              Optional.ofNullable(dedupId),
              Optional.empty(),
              false,
              parsed.trace(),
              parsed.properties(),
              parsed.terms().unique(Optional.ofNullable(unique))));
    }
  }

  /**
   * Returns the random part of an id. Unless the message has moved, each call draws another one.
   */
  static String random(NewMessage message) {
    if (message.isRerun()) {
      return MessageOrigin.randomOf(message.origin().orElseThrow().messageId());
    }
    return message.terms().jobId().isPresent()
        ? JobIds.MARK + RequestId.unique()
        : message.origin().map(MessageOrigin::random).orElseGet(RequestId::unique);
  }

  static String nameOf(String stored) {
    return Extras.unescaped(stored);
  }

  static String storedName(String name) {
    return Extras.escaped(name);
  }

  static String withoutName(String extras) {
    int end = extras.startsWith("!") ? extras.indexOf('!', 1) + 1 : 0;
    return end > 0 && extras.startsWith("=", end)
        ? extras.substring(0, end) + extras.substring(extras.indexOf(';', end) + 1)
        : extras;
  }

  static String extras(NewMessage message) {
    return Extras.of(message).text();
  }

  static Object content(NewMessage message) {
    String start = message.key().map(key -> key.getBytes(UTF_8).length + ":" + key).orElse("0:");
    return StoredText.compact(start, message.content());
  }

  /** Parses a message as the scripts show it, which is a text or a {@link StoredText.WithBytes}. */
  static Delivery parse(Partition partition, Object shown) {
    String[] fields = textOf(shown).split(":", 5);
    String[] firstAndExtras = fields[3].split(" ", 2);
    var head =
        new Head(
            fields[0], Integer.parseInt(fields[1]), fields[2], Long.parseLong(firstAndExtras[0]));
    return delivery(
        partition, head, firstAndExtras.length == 1 ? "" : firstAndExtras[1], fields[4], shown);
  }

  private static String textOf(Object value) {
    return value instanceof StoredText.WithBytes it ? it.start() : (String) value;
  }

  /** The messages in an answer of {@code consume.lua}, each known by its place. */
  static final class Columns {
    private static final int BEFORE_TEXTS = 4;

    private final List<?> values;
    private final String[] sequences;
    private final long[] deliveries;
    private final long[] firsts;

    /**
     * @param values the answer from its token on
     */
    Columns(List<?> values) {
      this.values = values;
      this.sequences = ((String) values.get(1)).split(" ");
      this.deliveries = numbers(values.get(2));
      this.firsts = numbers(values.get(3));
    }

    int size() {
      return sequences.length;
    }

    String token() {
      return (String) values.get(0);
    }

    long sequence(int place) {
      return Long.parseLong(sequences[place]);
    }

    int deliveryNumber(int place) {
      return (int) deliveries[place % deliveries.length];
    }

    String extras(int place) {
      return (String) values.get(BEFORE_TEXTS + 2 * place);
    }

    Delivery delivery(Partition partition, int place) {
      return delivery(partition, place, extras(place), values.get(BEFORE_TEXTS + 2 * place + 1));
    }

    /** Returns a delivery with other texts than the answer has. */
    Delivery delivery(Partition partition, int place, String extras, Object packed) {
      var head =
          new Head(sequences[place], deliveryNumber(place), token(), firsts[place % firsts.length]);
      return PackedMessage.delivery(partition, head, extras, textOf(packed), packed);
    }
  }

  private static long[] numbers(Object text) {
    return Arrays.stream(((String) text).split(" ")).mapToLong(Long::parseLong).toArray();
  }

  /** What the scripts tell of a delivery. The token is empty unless it was just consumed. */
  private record Head(String sequence, int deliveries, String token, long firstMillis) {}

  /**
   * @param value the value of the reply that ends with the packed message
   */
  private static Delivery delivery(
      Partition partition, Head head, String extrasText, String packed, Object value) {
    int producedAt = packed.indexOf(':') + 1;
    int lengthAt = packed.indexOf(':', producedAt) + 1;
    int keyAt = packed.indexOf(':', lengthAt) + 1;
    int textAt = endOf(packed, keyAt, Integer.parseInt(packed, lengthAt, keyAt - 1, 10));
    MessageId id =
        new MessageId(partition.index(), head.sequence(), packed.substring(0, producedAt - 1));
    Extras extras = Extras.parse(extrasText);
    Optional<String> key =
        textAt == keyAt ? Optional.empty() : Optional.of(packed.substring(keyAt, textAt));
    return new Delivery(
        new Message(
            id.toString(),
            value instanceof StoredText.WithBytes it
                ? it.end()
                : Content.ofJson(packed.substring(textAt)),
            key,
            extras.trace(),
            extras.properties(),
            extras.terms()),
        new Receipt(id, head.deliveries(), head.token()),
        Long.parseLong(packed, producedAt, lengthAt - 1, 10),
        head.firstMillis());
  }

  /** Parses a message of {@code listing.lua}. A selection in {@code take-ready.lua} names it. */
  static ReadyMessage ready(String sequence, double rank, String extras) {
    Extras parsed = Extras.parse(extras);
    Map<String, Object> values = new HashMap<>();
    parsed.properties().forEach((name, property) -> values.put(name, property.value()));
    return new ReadyMessage(
        rank,
        Long.parseLong(sequence),
        () -> sequence + ":" + digest(extras),
        parsed.terms().priority(),
        values);
  }

  private static String digest(String extras) {
    return LuaLibrary.sha1(withoutName(extras).getBytes(UTF_8)).substring(0, DIGEST_DIGITS);
  }

  /** Returns where a part of a text ends that has so many bytes in UTF-8. */
  private static int endOf(String text, int from, int bytes) {
    int chars = from;
    for (int left = bytes; left > 0; ) {
      int point = text.codePointAt(chars);
      left -= point < 0x80 ? 1 : point < 0x800 ? 2 : point < 0x10000 ? 3 : 4;
      chars += Character.charCount(point);
    }
    return chars;
  }
}
