package selaras.queue.paging.redis;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import selaras.async.Futures;
import selaras.page.PageName;
import selaras.page.PagedText;
import selaras.queue.Partition;
import selaras.queue.paging.PageCatalog;
import selaras.queue.paging.PageSlice;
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
  private static final LuaScript FRONT = LuaScript.load("pages/front").alsoWhenFull().expendable();
  private static final LuaScript CHOOSE =
      LuaScript.load("pages/drop-or-choose").alsoWhenFull().expendable();
  private static final LuaScript ENTER = LuaScript.load("pages/enter").alsoWhenFull().expendable();
  private static final LuaScript BRING_IN =
      LuaScript.load("pages/bring-in").alsoWhenFull().expendable();
  private static final LuaScript THIN = LuaScript.load("pages/thin").alsoWhenFull().expendable();
  private static final LuaScript OUT = LuaScript.load("pages/count").alsoWhenFull().expendable();
  private static final LuaScript GIVE_UP = LuaScript.load("pages/give-up").alsoWhenFull();

  private static final String FIRST_AND_LAST_CURSOR = "0";
  private static final String[] COUNTS = {
    "sequence", "delivered", "bytes", "dead_bytes", "paged_bytes", "paged", "size"
  };

  private final RedisStore store;

  public RedisPageCatalog(RedisStore store) {
    this.store = store;
  }

  @Override
  public Depth depth(Partition partition) {
    long[] counts =
        store.call(redis -> redis.hmget(PartitionKeys.part(partition, "counts"), COUNTS)).stream()
            .mapToLong(it -> it == null ? 0 : Long.parseLong(it))
            .toArray();
    long resident = counts[2] - counts[3] - counts[4];
    return new Depth(counts[0], counts[1], resident, counts[3], counts[5], counts[6]);
  }

  @Override
  public long unsettled(Partition partition) {
    String batched =
        store.call(redis -> redis.hget(PartitionKeys.part(partition, "counts"), "batched"));
    return store.call(redis -> redis.hlen(PartitionKeys.part(partition, "meta")))
        + (batched == null ? 0 : Long.parseLong(batched));
  }

  @Override
  public Set<PageName> pages(Partition partition) {
    return new RedisNeededPages(store, () -> List.of(partition)).names();
  }

  @Override
  public long[] residents(Partition partition) {
    LongStream.Builder all = LongStream.builder();
    String cursor = FIRST_AND_LAST_CURSOR;
    do {
      List<?> reply = (List<?>) run(partition, RESIDENTS.call().data("cursor", cursor));
      cursor = (String) reply.get(0);
      numbers(reply.get(1)).forEach(all::add);
    } while (!cursor.equals(FIRST_AND_LAST_CURSOR));
    return all.build().sorted().distinct().toArray();
  }

  @Override
  public Set<Long> front(Partition partition, int count) {
    return Set.copyOf(numbers(run(partition, FRONT.call().with("count", count))));
  }

  @Override
  public List<PageSlice> pagedFront(Partition partition, int count, long maxBytes) {
    var call = FRONT.call().with("count", count).with("paged_bytes_max", maxBytes);
    return PageSlice.parseAll((String) Polling.get(() -> run(partition, call)));
  }

  @Override
  public Choice dropOrChoose(
      Partition partition, List<Long> sequences, List<Long> hot, int pageBytes) {
    var call = CHOOSE.call().with("page_bytes", pageBytes).data("seqs", sequences).data("hot", hot);
    List<?> reply = (List<?>) run(partition, call);
    return new Choice(
        (Long) reply.get(0),
        numbers(reply.get(1)),
        (Long) reply.get(2),
        reply.get(3).equals(1L),
        (Long) reply.get(4));
  }

  /** Uses no script, which would copy each text twice, and whose reply is read as text. */
  @Override
  public List<PagedText> texts(Partition partition, List<Long> sequences) {
    byte[][] fields =
        sequences.stream().map(it -> it.toString().getBytes(UTF_8)).toArray(byte[][]::new);
    List<byte[]> packed = store.call(redis -> redis.hmget(key(partition, "body"), fields));
    List<byte[]> extras = store.call(redis -> redis.hmget(key(partition, "traces"), fields));
    List<PagedText> texts = new ArrayList<>();
    for (int i = 0; i < fields.length; i++) {
      if (packed.get(i) != null) {
        byte[] its = Objects.requireNonNullElse(extras.get(i), new byte[0]);
        texts.add(new PagedText(sequences.get(i), packed.get(i), its));
      }
    }
    return texts;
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
  public void enter(
      Partition partition, PageName page, List<PagedText> texts, List<Long> hot, long deadline) {
    var index = new PageIndex(texts);
    run(
        partition,
        ENTER
            .call()
            .with("deadline", deadline)
            .data("page", page.text())
            .data("index", index.bytes())
            .data("identity", index.identity())
            .data("hot", hot));
  }

  @Override
  public void bringIn(Partition partition, PageName page, List<PagedText> texts) {
    run(
        partition,
        BRING_IN
            .call()
            .data("page", page.text())
            .data("seqs", texts, PagedText::sequence)
            .data("packed", texts, PagedText::packed)
            .data("extras", texts, PagedText::extras));
  }

  @Override
  public Optional<ThinPage> thinPageAfter(Partition partition, long sequence) {
    var call = THIN.call().data("after", sequence);
    return Optional.of((List<?>) Polling.get(() -> run(partition, call)))
        .filter(reply -> !reply.isEmpty())
        .map(reply -> new ThinPage((Long) reply.get(0), PageSlice.parseAll((String) reply.get(1))));
  }

  @Override
  public long messagesOnlyIn(Partition partition, PageName page) {
    return (Long) run(partition, OUT.call().data("page", page.text()));
  }

  @Override
  public void giveUp(Partition partition, PageName page) {
    Object cursor = FIRST_AND_LAST_CURSOR;
    do {
      cursor = run(partition, GIVE_UP.call().data("page", page.text()).data("cursor", cursor));
    } while (!cursor.equals(FIRST_AND_LAST_CURSOR));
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
