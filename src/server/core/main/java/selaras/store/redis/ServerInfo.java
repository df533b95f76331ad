package selaras.store.redis;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import selaras.store.MasterUsage;

/** The reply of a server to {@code INFO}. Managed services leave out some of its fields. */
public record ServerInfo(Map<String, String> fields) {
  /** What is known about a server that refuses {@code INFO}. */
  static final ServerInfo REFUSED = new ServerInfo(Map.of());

  private static final Pattern NUMBER = Pattern.compile("\\d{1,18}");
  private static final Pattern REPLICA = Pattern.compile("slave\\d+");

  /**
   * The seconds of silence after which a replica no longer counts. It reports to its master every
   * second, but the master lists a silent one as online for a minute.
   */
  private static final long SILENCE_MAX = 5;

  /** Otherwise changes may be missing from the append-only file. */
  private static final Map<String, String> FILE_IS_CURRENT =
      Map.of(
          "aof_last_write_status", "ok",
          "aof_last_bgrewrite_status", "ok",
          "aof_rewrite_in_progress", "0",
          "aof_rewrite_scheduled", "0",
          "aof_buffer_length", "0");

  public static ServerInfo parse(String text) {
    return parse(text.replace("\r", ""), "\n", ":");
  }

  private static ServerInfo parse(String text, String betweenFields, String afterName) {
    Map<String, String> fields = new HashMap<>();
    for (String field : text.split(betweenFields, -1)) {
      String[] parts = field.split(afterName, 2);
      if (parts.length == 2) {
        fields.put(parts[0], parts[1]);
      }
    }
    return new ServerInfo(fields);
  }

  public Optional<String> text(String name) {
    return Optional.ofNullable(fields.get(name)).filter(value -> !value.isEmpty());
  }

  public boolean is(String name, String value) {
    return value.equals(fields.get(name));
  }

  /** Returns a number, or zero if the field is missing or no number. */
  public long number(String name) {
    return text(name).filter(NUMBER.asMatchPredicate()).map(Long::parseLong).orElse(0L);
  }

  /** Returns the bytes that count towards {@code maxmemory}. */
  public long usedMemory() {
    return number("used_memory") - number("mem_not_counted_for_evict");
  }

  /**
   * Returns a text that differs after every stored change, or empty if the server cannot tell. The
   * replication offset would also count published messages and pings.
   */
  Optional<String> changeMark() {
    String file = text("run_id").orElse("") + " " + number("aof_rewrites");
    return text("aof_current_size")
        .filter(any ->
            FILE_IS_CURRENT.entrySet().stream().allMatch(it -> is(it.getKey(), it.getValue())))
        .map(size -> file + " " + size);
  }

  /** Fills in a limit if the server reports its usage, but no limit of its own. */
  ServerInfo withDefaultLimit(long maxBytes) {
    if (maxBytes == 0 || number("maxmemory") > 0 || usedMemory() <= 0) {
      return this;
    }
    Map<String, String> all = new HashMap<>(fields);
    all.put("maxmemory", Long.toString(maxBytes));
    return new ServerInfo(all);
  }

  MasterUsage usage(String server, boolean isShard) {
    return new MasterUsage(
        server, ifPositive(usedMemory()), ifPositive(number("maxmemory")), replicas(), isShard);
  }

  private static OptionalLong ifPositive(long number) {
    return number > 0 ? OptionalLong.of(number) : OptionalLong.empty();
  }

  /** Returns the number of replicas that keep up, or empty if the server does not list them. */
  OptionalLong replicas() {
    List<ServerInfo> listed = listedReplicas();
    return listed.isEmpty() && !is("connected_slaves", "0")
        ? OptionalLong.empty()
        : OptionalLong.of(
            listed.stream()
                .filter(it -> it.is("state", "online") && it.number("lag") <= SILENCE_MAX)
                .count());
  }

  /** Returns the fields of each replica that is connected. */
  public List<ServerInfo> listedReplicas() {
    return fields.keySet().stream()
        .filter(REPLICA.asMatchPredicate())
        .map(name -> parse(fields.get(name), ",", "="))
        .toList();
  }

  /**
   * Returns how often a replica has connected since the server started. Each round trip needs this
   * number, so the rest of the reply is not parsed.
   *
   * @param text a reply with the section {@code stats}
   */
  public static long linksIn(String text) {
    return numberIn(text, "\nsync_full:") + numberIn(text, "\nsync_partial_ok:");
  }

  private static long numberIn(String text, String name) {
    int start = text.indexOf(name) + name.length();
    return Long.parseLong(text, start, text.indexOf('\r', start), 10);
  }
}
