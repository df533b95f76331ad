package selaras.client.memory;

import static selaras.client.memory.StoredPartition.number;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import selaras.queue.JobIds;
import selaras.queue.redis.PartitionCalls;

/** The records of the jobs of a {@link StoredPartition}, and their invariants. */
final class StoredRecords {
  private static final Pattern ID_IN_EXTRAS =
      Pattern.compile("(?:!\\d,\\d*!)?(?:=[^;]+;)?#([^;]+);");
  private static final int OPEN_OVERHEAD = 170;
  private static final int LINK_OVERHEAD = 70;
  private static final int ENDED_OVERHEAD = 100;
  private static final int INDEX_ENTRY = 100;
  private static final long CHECKPOINT_OVERHEAD = 60;

  /**
   * @param message the sequence and the random part of the id of its message
   * @param digest that of all its stored bytes
   */
  private record Entry(boolean isOpen, String message, long created, long size, String digest) {}

  private final StoredPartition partition;

  /** By their ids as they are stored. */
  private final Map<String, Entry> records = new HashMap<>();

  StoredRecords(StoredPartition partition) {
    this.partition = partition;
    partition.key("jobs").forEach((id, text) -> records.put(id, entry(id, text.split(" ", -1))));
  }

  private static Entry entry(String id, String[] words) {
    boolean isOpen = words[0].equals("open");
    long size = (isOpen ? OPEN_OVERHEAD : ENDED_OVERHEAD) + 2L * id.length() + number(words[3]);
    return new Entry(isOpen, words[1], number(words[2]), size, words[4]);
  }

  Set<String> ids() {
    return Stream.concat(records.keySet().stream(), partition.key("archived").keySet().stream())
        .map(PartitionCalls::nameOf)
        .filter(id -> !TrialJoins.isJoin(id))
        .collect(Collectors.toSet());
  }

  /** Returns whether a purge has left records open. */
  boolean hasPurge() {
    return !partition.key("jobs:purges").isEmpty();
  }

  void checkInvariants() {
    Map<String, String> open = partition.key("jobs:open");
    Map<String, String> ofMessages = new HashMap<>();
    for (String sequence : partition.key("body").keySet()) {
      Matcher id = ID_IN_EXTRAS.matcher(partition.key("traces").getOrDefault(sequence, ""));
      String random = partition.idOf(number(sequence)).random();
      partition.require(
          id.lookingAt() == JobIds.isJob(partition.idOf(number(sequence))),
          "the id of a message says whether it is a job");
      if (id.lookingAt()) {
        ofMessages.put(sequence, id.group(1));
        Entry its = records.get(id.group(1));
        partition.require(
            its != null && its.isOpen() && its.message().equals(sequence + "-" + random),
            "each message that is a job has an open record");
      }
    }
    partition.require(open.equals(ofMessages), "the open jobs are the messages that are jobs");
    List<String> placed = new ArrayList<>(open.values());
    placed.addAll(partition.key("joins:all-open").keySet());
    ids(true).stream()
        .filter(id ->
            partition
                .key("joins:all-open")
                .containsKey(records.get(id).message().replaceFirst("^held:", "")))
        .forEach(placed::add);
    for (String purge : partition.key("jobs:purges").values()) {
      Map<String, String> left = partition.key("jobs:purges:" + purge);
      partition.require(!left.isEmpty(), "a purge ends with its last record");
      placed.addAll(left.values());
    }
    partition.require(
        sorted(placed).equals(ids(true)),
        "an open record has exactly one message, purge or open join");
    partition.require(
        partition.key("jobs:running").keySet().stream()
            .allMatch(it -> open.containsKey(it) && partition.isLeased(it)),
        "only leased jobs have a progress or a mark");
    partition.require(
        hasPurge() || open.keySet().containsAll(partition.key("jobs:checkpoints").keySet()),
        "only open jobs have checkpoints");
    checkSizes();
  }

  private void checkSizes() {
    List<String> listed = new ArrayList<>(partition.key("joins:held").keySet());
    Map<String, Long> seen = new HashMap<>();
    for (String line : partition.key("jobs:ended").values()) {
      String[] words = line.split(":", 3);
      if (seen.merge(words[2], 1L, Long::sum)
          <= number(partition.key("jobs:ended:void").get(words[2]))) {
        continue;
      }
      Entry its = records.get(words[2]);
      partition.require(
          its != null && words[1].equals(its.message().equals("join") ? "j" : "" + its.size()),
          "an end has its size");
      listed.add(words[2]);
    }
    partition.require(sorted(listed).equals(ids(false)), "each ended record is listed once");
    Set<String> indexed = partition.key("jobs:index").keySet();
    partition.require(ids(false).containsAll(indexed), "the index has only finished jobs");
    long results = bytes(false) + (long) INDEX_ENTRY * indexed.size();
    Map<String, String> counts = partition.key("counts");
    partition.require(
        number(counts.get("job_bytes")) - number(counts.get("archive_bytes"))
            == bytes(true)
                + results
                + checkpointBytes()
                + linkBytes()
                + number(counts.get("join_bytes")),
        "records are counted");
    partition.require(number(counts.get("result_bytes")) == results, "results are counted");
  }

  private long checkpointBytes() {
    return partition.key("jobs:checkpoints").values().stream()
        .mapToLong(it -> CHECKPOINT_OVERHEAD + it.getBytes(StandardCharsets.UTF_8).length)
        .sum();
  }

  private long linkBytes() {
    return partition.key("jobs:reruns").entrySet().stream()
        .mapToLong(it -> LINK_OVERHEAD + it.getKey().length() + number(it.getValue()))
        .sum();
  }

  private List<String> ids(boolean areOpen) {
    return sorted(
        records.keySet().stream().filter(id -> records.get(id).isOpen() == areOpen).toList());
  }

  private long bytes(boolean areOpen) {
    return records.values().stream()
        .filter(it -> it.isOpen() == areOpen)
        .mapToLong(Entry::size)
        .sum();
  }

  private static List<String> sorted(List<String> all) {
    return all.stream().sorted().toList();
  }

  /** An id may belong to a later job once the record of the earlier one is gone. */
  void checkThatOutcomesStay(StoredRecords earlier) {
    earlier.records.forEach((id, before) -> {
      Entry now = records.getOrDefault(id, before);
      partition.require(
          before.isOpen()
              || now.created() > before.created()
              || !now.message().equals(before.message())
              || now.equals(before),
          "an outcome never changes");
    });
  }
}
