package selaras.queue.paging.redis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import selaras.async.Futures;
import selaras.page.PageName;
import selaras.page.PagedText;
import selaras.queue.Partition;
import selaras.queue.paging.ArchiveCatalog;
import selaras.queue.paging.PageCatalog;
import selaras.queue.paging.PageSlice;
import selaras.queue.paging.PagingRules;
import selaras.queue.redis.PagedReplies;
import selaras.queue.redis.PartitionKeys;
import selaras.store.Polling;
import selaras.store.redis.LuaScript;
import selaras.store.redis.RedisStore;
import selaras.store.redis.ScriptCall;

/**
 * The catalog in the keys of each partition. Thread-safe.
 *
 * <p>All scripts run in a full Redis too: they free memory, or bring the texts without which
 * consumers could not. They do not count as calls of the queue, since a busy queue needs them most.
 * A move that Redis loses leaves the texts where they were, so no such loss is reported.
 */
public final class RedisPageCatalog implements PageCatalog {
  private static final LuaScript ID = LuaScript.load("pages/catalog-id").alsoWhenFull();
  private static final LuaScript RESIDENTS =
      LuaScript.load("pages/residents").alsoWhenFull().expendable();
  private static final LuaScript RESIDENT_LETTERS =
      LuaScript.load("pages/resident-letters").alsoWhenFull().expendable();
  private static final LuaScript FRONT = LuaScript.load("pages/front").alsoWhenFull().expendable();
  private static final LuaScript CHOOSE =
      LuaScript.load("pages/choose").alsoWhenFull().expendable();
  private static final LuaScript ENTER = LuaScript.load("pages/enter").alsoWhenFull().expendable();
  private static final LuaScript COMPLETE_INDEX =
      LuaScript.load("pages/complete-index").alsoWhenFull().expendable();
  private static final LuaScript BRING_IN =
      LuaScript.load("pages/bring-in").alsoWhenFull().expendable();
  private static final LuaScript THIN = LuaScript.load("pages/thin").alsoWhenFull().expendable();
  private static final LuaScript OUT = LuaScript.load("pages/list-out").alsoWhenFull().expendable();
  private static final LuaScript GIVE_UP = LuaScript.load("pages/give-up").alsoWhenFull();

  private static final int LISTED_AT_ONCE = 2_000;
  private static final String FIRST_AND_LAST_CURSOR = "0";
  private static final String[] COUNTS = {
    "delivered",
    "bytes",
    "paged_bytes",
    "paged_dead_bytes",
    "paged",
    "paged_dead",
    "size",
    "result_bytes",
    "join_bytes",
    "fixed_join_bytes"
  };

  /** A dead letter has so many fields before its packed message; see {@code texts.lua}. */
  private static final int FIELDS_OF_A_LETTER = 5;

  /** About the memory of one of {@code rerun/entries.lua}. */
  private static final int LINK_BYTES = 220;

  private final RedisStore store;

  public RedisPageCatalog(RedisStore store) {
    this.store = store;
  }

  @Override
  public ArchiveCatalog archive() {
    return new RedisArchiveCatalog(store);
  }

  @Override
  public CompletableFuture<Depth> readDepth(Partition partition) {
    return store
        .begin(redis -> redis.hmget(PartitionKeys.part(partition, "counts"), COUNTS))
        .thenCombine(
            store.begin(redis -> redis.hlen(PartitionKeys.part(partition, "jobs:reruns"))),
            RedisPageCatalog::depthOf);
  }

  private static Depth depthOf(List<String> fields, long reruns) {
    long[] counts = fields.stream().mapToLong(it -> it == null ? 0 : Long.parseLong(it)).toArray();
    long resident = counts[1] - counts[2] - counts[3];
    long history = Math.max(0, counts[7] + counts[8] - counts[9]);
    long links = history == 0 ? 0 : reruns;
    return new Depth(
        counts[0], resident, counts[4] + counts[5], counts[6], history, links * LINK_BYTES);
  }

  @Override
  public String masterOf(Partition partition) {
    return store.masterOf(PartitionKeys.part(partition, "counts"));
  }

  @Override
  public List<Entry> pagesAfter(Partition partition, long sequence, int max) {
    return pagesAfter(store, PartitionKeys.part(partition, "pages"), sequence, max);
  }

  /** Lists a sorted set of pages, a part at a time. */
  static List<PageName> allPagesIn(RedisStore store, String key) {
    List<PageName> names = new ArrayList<>();
    long after = 0;
    List<Entry> some;
    do {
      some = pagesAfter(store, key, after, LISTED_AT_ONCE);
      some.forEach(it -> names.add(it.page()));
      after = some.isEmpty() ? after : some.getLast().first();
    } while (some.size() == LISTED_AT_ONCE);
    return names;
  }

  private static List<Entry> pagesAfter(RedisStore store, String key, long sequence, int max) {
    return store
        .call(redis -> redis.zrangeByScoreWithScores(key, "(" + sequence, "+inf", 0, max))
        .stream()
        .map(it -> new Entry(new PageName(it.getElement()), (long) it.getScore()))
        .toList();
  }

  /** Messages come before dead letters, so that none is missed that is buried meanwhile. */
  @Override
  public long[] residents(Partition partition) {
    LongStream.Builder all = LongStream.builder();
    String cursor = FIRST_AND_LAST_CURSOR;
    do {
      List<?> reply = (List<?>) run(partition, RESIDENTS.call().data("cursor", cursor));
      cursor = (String) reply.get(0);
      if (reply.get(1) instanceof Long first) {
        return LongStream.rangeClosed(first, (Long) reply.get(2)).toArray();
      }
      numbers(reply.get(1)).forEach(all::add);
    } while (!cursor.equals(FIRST_AND_LAST_CURSOR));
    residentLetters(partition).forEach(all::add);
    return all.build().sorted().distinct().toArray();
  }

  private List<Long> residentLetters(Partition partition) {
    List<Long> all = new ArrayList<>();
    String cursor = FIRST_AND_LAST_CURSOR;
    long count;
    do {
      List<?> reply = (List<?>) run(partition, RESIDENT_LETTERS.call().data("cursor", cursor));
      cursor = (String) reply.get(0);
      all.addAll(numbers(reply.get(1)));
      count = (Long) reply.get(2);
    } while (!cursor.equals(FIRST_AND_LAST_CURSOR) && all.size() < count);
    return all;
  }

  @Override
  public List<PageName> frontPages(Partition partition, int messages, int maxOfEach) {
    return ((List<?>) run(partition, FRONT.call().with("count", messages)))
        .stream()
            .flatMap(it -> PageSlice.parseAll((String) it).stream().limit(maxOfEach))
            .map(PageSlice::page)
            .toList();
  }

  @Override
  public Choice choose(Partition partition, List<Long> sequences, PagingRules rules) {
    var call =
        CHOOSE
            .call()
            .with("page_bytes", rules.pageBytes())
            .data(
                "seqs",
                sequences.stream().map(it -> "\"" + it + "\"").collect(joining(",", "[", "]")));
    List<?> reply = (List<?>) run(partition, call);
    return new Choice(
        (Long) reply.get(0),
        numbers(reply.get(1)),
        (Long) reply.get(2),
        (Long) reply.get(3),
        Optional.of((String) reply.get(4)).filter(it -> !it.isEmpty()).map(PageName::new));
  }

  /** Uses no script, which would copy each text twice, and whose reply is read as text. */
  @Override
  public List<PagedText> texts(Partition partition, List<Long> sequences) {
    byte[][] fields =
        sequences.stream().map(it -> it.toString().getBytes(UTF_8)).toArray(byte[][]::new);
    List<byte[]> bodies = store.call(redis -> redis.hmget(key(partition, "body"), fields));
    List<byte[]> letters =
        bodies.contains(null)
            ? store.call(redis -> redis.hmget(key(partition, "grave"), fields))
            : List.of();
    List<byte[]> extras = store.call(redis -> redis.hmget(key(partition, "traces"), fields));
    List<PagedText> texts = new ArrayList<>();
    for (int i = 0; i < fields.length; i++) {
      byte[] packed = bodies.get(i) != null ? bodies.get(i) : packedIn(letters.get(i));
      if (packed.length > 0) {
        byte[] its = Objects.requireNonNullElse(extras.get(i), new byte[0]);
        texts.add(new PagedText(sequences.get(i), packed, its));
      }
    }
    return texts;
  }

  /** Returns no bytes if the dead letter is null or paged. */
  private static byte[] packedIn(byte[] letter) {
    int at = 0;
    for (int fields = 0; letter != null && fields < FIELDS_OF_A_LETTER; at++) {
      fields += letter[at] == ':' ? 1 : 0;
    }
    return letter == null ? new byte[0] : Arrays.copyOfRange(letter, at, letter.length);
  }

  private static byte[] key(Partition partition, String name) {
    return PartitionKeys.part(partition, name).getBytes(UTF_8);
  }

  @Override
  public PageName newName() {
    String id = store.call(redis -> redis.get(RedisNeededPages.CATALOG_ID));
    if (id != null) {
      return PageName.newIn(id);
    }
    var call = ID.call().key("ID", RedisNeededPages.CATALOG_ID).data("id", PageName.newCatalogId());
    return PageName.newIn((String) store.scripts().runAndWait(call));
  }

  @Override
  public void enter(Partition partition, PageName page, List<PagedText> texts, long deadline) {
    run(partition, withIndex(ENTER, page, texts).with("deadline", deadline));
  }

  @Override
  public boolean completeIndex(Partition partition, PageName page, List<PagedText> texts) {
    return run(partition, withIndex(COMPLETE_INDEX, page, texts)).equals(1L);
  }

  private static ScriptCall withIndex(LuaScript script, PageName page, List<PagedText> texts) {
    return script.call().data("page", page.text()).data("index", new PageIndex(texts).bytes());
  }

  @Override
  public long bringIn(Partition partition, PageName page, List<PagedText> texts) {
    ScriptCall call = BRING_IN.call().data("page", page.text());
    return (Long) run(partition, PagedReplies.withTexts(call, texts));
  }

  @Override
  public Map<PageName, Long> thinPages(Partition partition, int max) {
    Map<PageName, Long> thin = new LinkedHashMap<>();
    for (Object row : (List<?>) Polling.get(() -> run(partition, THIN.call().with("max", max)))) {
      thin.put(new PageName((String) ((List<?>) row).get(0)), (Long) ((List<?>) row).get(1));
    }
    return thin;
  }

  @Override
  public List<Long> messagesOnlyIn(Partition partition, PageName page) {
    return numbers(run(partition, OUT.call().data("page", page.text())));
  }

  @Override
  public long giveUp(Partition partition, PageName page) {
    List<?> reply = List.of(FIRST_AND_LAST_CURSOR);
    do {
      var call = GIVE_UP.call().data("page", page.text()).data("cursor", reply.getFirst());
      reply = (List<?>) run(partition, call);
    } while (!reply.getFirst().equals(FIRST_AND_LAST_CURSOR));
    return (Long) reply.get(1);
  }

  private Object run(Partition partition, ScriptCall call) {
    return Futures.await(store.scripts().runWithRetries(PartitionKeys.add(partition, call)));
  }

  private static List<Long> numbers(Object words) {
    return words.equals("")
        ? List.of()
        : Stream.of(((String) words).split(" ")).map(Long::valueOf).toList();
  }
}
