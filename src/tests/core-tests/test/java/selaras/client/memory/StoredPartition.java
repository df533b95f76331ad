package selaras.client.memory;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import selaras.client.memory.StoredMessage.State;
import selaras.queue.MessageId;
import selaras.queue.Partition;

/** The keys of one partition as Redis stores them, and the invariants that hold between them. */
final class StoredPartition {
  /**
   * Returns the name and the entries of each hash, list and sorted set, with the byte 2 between
   * them and the byte 3 between the keys. Long texts are cut, and records are made readable for
   * {@link StoredRecords}.
   */
  private static final String READ =
      """
      local all, most = {}, tonumber(ARGV[2])
      for _, key in ipairs(redis.call('KEYS', ARGV[1] .. '*')) do
        local kind, entries = redis.call('TYPE', key).ok, nil
        if kind == 'hash' then
          entries = redis.call('HGETALL', key)
          local are_records = key == ARGV[1] .. 'jobs'
          for i = 2, #entries, 2 do
            if key == ARGV[1] .. 'jobs:reruns' or string.find(key, '}:joins') then
              entries[i] = tostring(#entries[i])
            elseif are_records then
              local state, message, _, created = cmsgpack.unpack(entries[i])
              entries[i] = table.concat({state, message, created, #entries[i], redis.sha1hex(entries[i])}, ' ')
            end
            entries[i] = #entries[i] > most and string.sub(entries[i], 1, most) .. ' ' .. #entries[i] or entries[i]
          end
        elseif kind == 'zset' then
          entries = redis.call('ZRANGE', key, '0', '-1', 'WITHSCORES')
        elseif kind == 'list' then
          entries = {}
          for i, value in ipairs(redis.call('LRANGE', key, '0', '-1')) do
            entries[i] = string.format('%d\\2', i) .. value
          end
        elseif kind == 'set' then
          entries = {}
        end
        all[#all + 1] = entries and string.sub(key, #ARGV[1] + 1) .. '\\2' .. table.concat(entries, '\\2')
      end
      return table.concat(all, '\\3')\
      """;

  private static final Pattern TERMS = Pattern.compile("!(\\d),(\\d*)!.*", Pattern.DOTALL);
  private static final int MAX_CHARS = 500;
  private static final int OVERHEAD_BYTES = 100;
  private static final long PRIORITY_STEP = 1L << 42;

  private final int index;
  private final String text;
  private final Map<String, Map<String, String>> keys = new TreeMap<>();
  private final List<String> sequences;

  /** By sequence: the random part of the id, the time, the length of the key, the key and text. */
  private final Map<String, String[]> packed = new HashMap<>();

  private final List<MessageFacts> facts;
  private final StoredRecords jobs;

  /** By sequence: the end of the lease of each message that is leased, singly or in a batch. */
  private final Map<String, Long> leases = new HashMap<>();

  private final List<String> fresh = new ArrayList<>();
  private final List<String> batched = new ArrayList<>();

  /** By sequence: the message before it in its chain. */
  private final Map<String, String> leaders = new HashMap<>();

  private StoredPartition(int index, String text) {
    this.index = index;
    this.text = text;
    Stream.of(text.split("\3", -1))
        .filter(it -> !it.isEmpty())
        .forEach(it -> addKey(it.split("\2", -1)));
    fresh.addAll(key("fresh").values());
    key("parts").keySet().forEach(name -> fresh.addAll(key("fresh:" + name).values()));
    key("body").forEach((sequence, it) -> packed.put(sequence, it.split(":", 4)));
    key("grave").forEach((sequence, it) -> packed.put(sequence, it.split(":", 6)[5].split(":", 4)));
    sequences =
        Stream.concat(key("body").keySet().stream(), key("grave").keySet().stream())
            .sorted(Comparator.comparingLong(Long::parseLong))
            .toList();
    key("leased").forEach((sequence, end) -> leases.put(sequence, number(end)));
    for (String batch : key("batches").values()) {
      for (String sequence : field(batch, 1).trim().split(" ", -1)) {
        batched.add(sequence);
        leases.put(sequence, number(batch.substring(0, batch.indexOf(' '))));
      }
    }
    key("next").forEach((leader, next) -> leaders.put(field(next, 0), leader));
    facts = sequences.stream().map(this::factsOf).toList();
    jobs = new StoredRecords(this);
  }

  private void addKey(String[] words) {
    Map<String, String> entries = new LinkedHashMap<>();
    for (int i = 2; i < words.length; i += 2) {
      entries.put(words[i - 1], words[i]);
    }
    keys.put(words[0], entries);
  }

  /** Returns {@code before} if nothing has changed since that was read. */
  static StoredPartition read(Jedis redis, Partition partition, StoredPartition before) {
    String text = (String) redis.eval(READ, 0, prefix(partition), "" + MAX_CHARS);
    return before != null && before.text.equals(text)
        ? before
        : new StoredPartition(partition.index(), text);
  }

  static String prefix(Partition partition) {
    return "selaras:q:{" + partition.queue() + "/" + partition.index() + "}:";
  }

  StoredRecords jobs() {
    return jobs;
  }

  boolean isLeased(String sequence) {
    return leases.containsKey(sequence);
  }

  Map<String, String> key(String name) {
    return keys.getOrDefault(name, Map.of());
  }

  private static String field(String text, int index) {
    return text.split(":", index + 2)[index];
  }

  static long number(String text) {
    return text == null || text.isEmpty() ? 0 : (long) Double.parseDouble(text);
  }

  /** Returns the sequences of the messages and the dead letters, in their order. */
  List<String> sequences() {
    return sequences;
  }

  private String keyOf(String sequence) {
    String[] parts = packed.get(sequence);
    return parts[3].substring(0, Integer.parseInt(parts[2]));
  }

  MessageId idOf(long sequence) {
    return new MessageId(index, "" + sequence, packed.get("" + sequence)[0]);
  }

  List<MessageFacts> facts() {
    return facts;
  }

  private MessageFacts factsOf(String sequence) {
    Matcher terms = TERMS.matcher(key("traces").getOrDefault(sequence, ""));
    String meta = key("meta").getOrDefault(sequence, batched.contains(sequence) ? "1:t:" : "0::");
    String letter = key("grave").get(sequence);
    return new MessageFacts(
        Long.parseLong(sequence),
        stateOf(sequence),
        packed.get(sequence)[3].substring(keyOf(sequence).length()),
        keyOf(sequence),
        terms.matches() ? Integer.parseInt(terms.group(1)) : 4,
        terms.matches() ? number(terms.group(2)) : 0,
        Integer.parseInt(letter == null ? field(meta, 0) : field(letter, 2)),
        (int) number(key("excused").get(sequence)),
        dueOf(sequence),
        !field(meta, 1).isEmpty(),
        key("errors").getOrDefault(sequence, ""));
  }

  private State stateOf(String sequence) {
    if (key("grave").containsKey(sequence)) {
      return State.DEAD;
    } else if (leases.containsKey(sequence)) {
      return State.LEASED;
    } else if (leaders.containsKey(sequence)) {
      return State.WAITING;
    }
    return key("delayed").containsKey(sequence) ? State.DELAYED : State.READY;
  }

  private long dueOf(String sequence) {
    return switch (stateOf(sequence)) {
      case LEASED -> leases.get(sequence);
      case WAITING -> number(field(key("next").get(leaders.get(sequence)), 1));
      default -> number(key("delayed").get(sequence));
    };
  }

  /**
   * @param wasPurged tells the sequences whose properties and errors the housekeeping removes later
   */
  void checkInvariants(Predicate<String> wasPurged) {
    require(!key("counts").containsKey("lost"), "no message counts as lost");
    checkStates();
    checkParts();
    checkChains();
    checkTerms();
    checkNames();
    checkLanes();
    checkBytes();
    jobs.checkInvariants();
    for (String name :
        List.of("meta", "meta:together", "due", "excused", "expiries", "follows", "lanes:places")) {
      require(key("body").keySet().containsAll(key(name).keySet()), name + " has no leftovers");
    }
    for (String name : List.of("traces", "errors")) {
      require(
          key(name).keySet().stream().allMatch(wasPurged.or(packed::containsKey)),
          name + " has no leftovers");
    }
  }

  private void checkStates() {
    List<String> placed = new ArrayList<>(fresh);
    Stream.of("again", "leased", "delayed", "dead").forEach(it -> placed.addAll(key(it).keySet()));
    placed.addAll(batched);
    key("next").values().stream()
        .map(it -> field(it, 0))
        .filter(it -> !key("leased").containsKey(it))
        .forEach(placed::add);
    placed.sort(Comparator.comparingLong(Long::parseLong));
    require(placed.equals(sequences()), "each message is in exactly one state");
    require(key("dead").keySet().equals(key("grave").keySet()), "dead letters have their texts");
    List<Long> numbers = fresh.stream().map(Long::valueOf).toList();
    require(numbers.equals(numbers.stream().sorted().toList()), "new messages are in order");
    require(key("meta").keySet().containsAll(key("leased").keySet()), "a lease has a delivery");
    require(
        Stream.concat(batched.stream(), fresh.stream()).noneMatch(key("meta")::containsKey),
        "new messages and those of batches have no single delivery");
    require(number(key("counts").get("batched")) == batched.size(), "batches are counted");
    long batchEnd = number(key("counts").get("batch_end"));
    require(batched.stream().allMatch(it -> leases.get(it) >= batchEnd), "no batch ends unseen");
  }

  private void checkParts() {
    Set<String> lists = new HashSet<>(keys.keySet());
    lists.removeIf(name -> !name.startsWith("fresh:"));
    require(lists.size() == key("parts").size(), "each part is named");
    require(
        key("parts").keySet().stream().allMatch(it -> lists.contains("fresh:" + it)),
        "no part is empty");
    require(lists.isEmpty() || keys.containsKey("fresh"), "the first list is not empty");
    require(
        number(key("counts").get("in_parts")) == fresh.size() - key("fresh").size(),
        "parts are counted");
  }

  private void checkBytes() {
    long ofMessages = 0;
    long ofDeadLetters = 0;
    for (String sequence : sequences()) {
      long bytes = OVERHEAD_BYTES + length(key("traces").getOrDefault(sequence, ""));
      String letter = key("grave").get(sequence);
      if (letter == null) {
        ofMessages += bytes + length(key("body").get(sequence));
      } else {
        ofDeadLetters += bytes + length(letter) - letter.indexOf(letter.split(":", 6)[5]);
      }
    }
    Map<String, String> counts = key("counts");
    require(number(counts.get("bytes")) == ofMessages + ofDeadLetters, "bytes are counted");
    require(number(counts.get("dead_bytes")) == ofDeadLetters, "dead letters' bytes are counted");
    long ofErrors = key("errors").values().stream().mapToLong(StoredPartition::length).sum();
    require(number(counts.get("error_bytes")) == ofErrors, "the bytes of errors are counted");
    require(number(counts.get("counted")) == sequences().size(), "all messages are counted");
  }

  /** Returns the length that a text had before it was cut. */
  private static long length(String text) {
    return text.length() > MAX_CHARS ? number(text.substring(MAX_CHARS).trim()) : text.length();
  }

  private void checkChains() {
    Set<String> chained = new HashSet<>();
    key("tails")
        .forEach((key, tail) -> {
          require(!key("next").containsKey(tail), "a chain ends with its tail");
          for (String it = tail; it != null; it = leaders.get(it)) {
            require(key("body").containsKey(it) && chained.add(it), "a chain has messages");
            require(keyOf(it).equals(key), "a chain has one key");
          }
        });
    require(chained.containsAll(leaders.keySet()), "each waiting message is in a chain");
    key("follows")
        .forEach((it, leader) -> require(leader.equals(leaders.get(it)), "follows mirrors next"));
    require(
        leaders.keySet().stream().filter(leases::containsKey).allMatch(key("follows")::containsKey),
        "a leased follower knows its leader");
  }

  private void checkTerms() {
    for (MessageFacts it : facts()) {
      String sequence = "" + it.sequence();
      if (it.expires() > 0 && it.state() != State.LEASED && it.state() != State.DEAD) {
        require(number(key("expiries").get(sequence)) == it.expires(), "expiries are indexed");
        require(
            it.state() != State.WAITING || key("follows").containsKey(sequence),
            "a message that can expire in its chain knows its leader");
      }
      String score = key("again").get(sequence);
      require(
          score == null || Math.floorDiv(number(score), PRIORITY_STEP) == 4 - it.priority(),
          "ready messages are sorted by priority");
    }
  }

  private void checkNames() {
    key("names")
        .forEach((field, value) -> {
          require(field.equals(key("names").get(value)), "names are stored both ways");
          require(field.startsWith("=") || key("body").containsKey(field), "a name is in use");
        });
  }

  private void checkLanes() {
    Map<String, String> counted = new HashMap<>();
    Set<String> ready = new HashSet<>();
    key("lanes:places")
        .forEach((sequence, place) -> {
          if (place.endsWith("\u0001")) {
            require(leases.containsKey(sequence), "only leased messages take slots");
            counted.merge(keyOf(sequence), "1", (sum, one) -> "" + (number(sum) + 1));
          } else {
            ready.add(place);
          }
        });
    require(counted.equals(key("lanes:leased")), "the slots of keys are counted");
    require(ready.equals(key("lanes:ready").keySet()), "lanes have the messages with places");
    Set<String> listed = new HashSet<>();
    for (String run : key("lanes:backlog").keySet()) {
      String[] words = run.substring(run.indexOf('\1') + 1).split(" ", -1);
      Stream.of(words).skip(1).forEach(it -> listed.add("" + (number(words[0]) + number(it))));
    }
    long sorted = number(key("lanes").get("sorted"));
    require(
        fresh.stream().allMatch(it -> number(it) > sorted || listed.contains(it)),
        "lanes know the new messages that they have passed");
  }

  void checkThatNothingIsLeft() {
    require(
        Set.of("counts", "lanes", "returns", "sources").containsAll(keys.keySet()),
        "an empty queue has no keys of messages or jobs");
    require(!key("counts").containsKey("job_bytes"), "a queue without records does not count them");
  }

  void require(boolean isTrue, String invariant) {
    if (!isTrue) {
      throw new AssertionError("broken invariant: " + invariant + "\n" + this);
    }
  }

  @Override
  public String toString() {
    return keys.entrySet().stream()
        .map(it -> "  " + it.toString().replaceAll("\\s+", " "))
        .collect(Collectors.joining("\n"));
  }
}
