package selaras.join.redis;

import static selaras.queue.redis.PartitionCalls.nameOf;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import selaras.async.Futures;
import selaras.job.JobState;
import selaras.job.JobStatus;
import selaras.job.redis.ArchivedJoin;
import selaras.job.redis.StoredJobs;
import selaras.join.PartsPage;
import selaras.join.PartsPage.Which;
import selaras.queue.Partition;
import selaras.queue.paging.ArchivePage;
import selaras.queue.paging.ArchivedJob;
import selaras.queue.redis.PartitionCalls;
import selaras.store.redis.LuaScript;

/**
 * Reads parts of one join for one call, wherever they are: in Redis, in Redis with their results in
 * pages, or in pages together with the join. Blocks.
 */
final class PartsReader {
  /** The size at which a listing ends. */
  static final int MAX_BYTES = 1 << 20;

  private static final LuaScript NAME = LuaScript.load("archive/name").alsoWhenFull().expendable();

  /** A listing also ends once it has read results from this many pages. */
  private static final int MAX_PAGES = 16;

  /** A part whose result or error is in the page with a number. */
  private static final Pattern REFERENCE = Pattern.compile("([^;]+);([a-z]+):([a-z_]*)@(\\d+)");

  private final PartitionCalls calls;
  private final Partition home;
  private final String id;

  /** A part in the form of {@code join/parts.lua}. */
  private record Stored(long place, String text) {
    String name() {
      return text.substring(0, text.indexOf(';'));
    }

    boolean hasOutcome(String prefix) {
      return text.startsWith(prefix, text.indexOf(';') + 1);
    }
  }

  /**
   * @param next the place after which more may follow, or 0
   */
  private record Listing(String creator, long created, List<Stored> parts, long next) {}

  /**
   * @param id that of the join, escaped
   */
  PartsReader(PartitionCalls calls, Partition home, String id) {
    this.calls = calls;
    this.home = home;
    this.id = id;
  }

  /** Completes a reply of {@code list-parts.lua}. Returns empty if there is no such join. */
  Optional<PartsPage> complete(List<?> reply, Which which, long after, int max) {
    if (reply.size() == 1) {
      return listArchived(read((String) reply.getFirst()), which, after, max).map(this::filledIn);
    }
    List<Stored> parts = new ArrayList<>();
    for (int i = 3; i < reply.size(); i += 2) {
      parts.add(new Stored((Long) reply.get(i), (String) reply.get(i + 1)));
    }
    return Optional.of(
        filledIn(
            new Listing((String) reply.get(0), (Long) reply.get(2), parts, (Long) reply.get(1))));
  }

  /** Returns whether an archived join has parts with all these names, or empty if it is no join. */
  Optional<Boolean> hasAll(String pageOfJoin, List<String> names) {
    ArchivePage page = read(pageOfJoin);
    Set<String> missing = new HashSet<>(names);
    long after = 0;
    do {
      Optional<Listing> some = listArchived(page, Which.ALL, after, Integer.MAX_VALUE);
      if (some.isEmpty()) {
        return Optional.empty();
      }
      some.get().parts.stream()
          .filter(it -> !it.hasOutcome("cancelled:never_sent"))
          .forEach(it -> missing.remove(it.name()));
      after = some.get().next;
    } while (after > 0 && !missing.isEmpty());
    return Optional.of(missing.isEmpty());
  }

  /**
   * The places after one and up to another, which are in one page.
   *
   * @param number that of the page, or 0 for the page of the join itself
   */
  private record Run(long after, long last, long number, boolean mayHaveFailed) {
    static List<Run> allOf(ArchivedJoin join) {
      List<Run> runs = new ArrayList<>();
      long after = 0;
      for (String line : join.runs().lines().toList()) {
        String[] words = line.split(" ");
        long last = Long.parseLong(words[0]);
        runs.add(new Run(after, last, Long.parseLong(words[1]), !words[2].equals("0")));
        after = last;
      }
      runs.add(new Run(after, join.lastPlace(), 0, true));
      return runs;
    }

    /** A join is archived only when it has no open parts. */
    boolean mayHave(Which which) {
      return which == Which.ALL || (which == Which.FAILED && mayHaveFailed);
    }
  }

  private Optional<Listing> listArchived(ArchivePage own, Which which, long after, int max) {
    Optional<ArchivedJoin> join = ArchivedJoin.in(own, id);
    if (join.isEmpty()) {
      return Optional.empty();
    }
    ArchivedJob.Head head = own.job(id).orElseThrow().head();
    List<Run> runs =
        Run.allOf(join.get()).stream().filter(it -> it.last > after && it.mayHave(which)).toList();
    List<Stored> parts = new ArrayList<>();
    long place = runs.isEmpty() ? 0 : after;
    for (int i = 0; i < runs.size() && i < MAX_PAGES && hasSpace(parts, max); i++) {
      Run run = runs.get(i);
      Optional<ArchivePage> page = run.number == 0 ? Optional.of(own) : numbered(run.number);
      if (page.isEmpty()) {
        return Optional.empty();
      }
      for (place = Math.max(place, run.after); place < run.last && parts.size() < max; ) {
        long its = ++place;
        page.get()
            .part(id, head.created(), its)
            .map(text -> new Stored(its, text))
            .filter(it -> which == Which.ALL || !it.hasOutcome("succeeded"))
            .ifPresent(parts::add);
      }
    }
    long next = place < join.get().lastPlace() ? place : 0;
    return Optional.of(new Listing(head.owner(), head.created(), parts, next));
  }

  private static boolean hasSpace(List<Stored> parts, int max) {
    return parts.size() < max && parts.stream().mapToLong(it -> it.text.length()).sum() < MAX_BYTES;
  }

  /** Replaces references by results, and shortens the listing if those are large or scattered. */
  private PartsPage filledIn(Listing listing) {
    Map<Long, Optional<ArchivePage>> pages = new HashMap<>();
    List<PartsPage.Part> parts = new ArrayList<>();
    long bytes = 0;
    for (Stored it : listing.parts) {
      if (bytes >= MAX_BYTES || pages.size() >= MAX_PAGES) {
        return new PartsPage(parts, parts.getLast().place(), listing.creator);
      }
      Matcher reference = REFERENCE.matcher(it.text);
      String text =
          reference.matches()
              ? pages
                  .computeIfAbsent(Long.valueOf(reference.group(4)), this::numbered)
                  .flatMap(page -> page.part(id, listing.created, it.place))
                  .orElseGet(() -> withoutValue(reference))
              : it.text;
      bytes += text.length();
      parts.add(part(it.place, text));
    }
    return new PartsPage(parts, listing.next, listing.creator);
  }

  /** Returns a part whose page an operator has given up. */
  private static String withoutValue(Matcher reference) {
    String state = reference.group(2);
    String reason = state.equals("succeeded") ? "result_dropped" : reference.group(3);
    return reference.group(1) + ";" + state + ":" + reason + ":";
  }

  private static PartsPage.Part part(long place, String text) {
    String[] nameAndOutcome = text.split(";", 2);
    return new PartsPage.Part(
        place,
        StoredJobs.nameIn(nameAndOutcome[0]),
        nameAndOutcome.length == 1 ? Optional.empty() : Optional.of(status(nameAndOutcome[1])));
  }

  private static JobStatus status(String outcome) {
    String[] fields = outcome.split(":", 3);
    String value = fields[1].equals(JobStatus.DUPLICATE) ? nameOf(fields[2]) : fields[2];
    return new JobStatus(JobState.of(fields[0]), fields[1], value);
  }

  private Optional<ArchivePage> numbered(long number) {
    String name = (String) calls.run(home, NAME.call().data("number", number));
    return name.isEmpty() ? Optional.empty() : Optional.of(read(name));
  }

  private ArchivePage read(String name) {
    return Futures.await(calls.archivePage(name));
  }
}
