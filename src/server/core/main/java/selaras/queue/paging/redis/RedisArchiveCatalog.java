package selaras.queue.paging.redis;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import selaras.async.Futures;
import selaras.page.PageName;
import selaras.page.PagedText;
import selaras.queue.Partition;
import selaras.queue.paging.ArchiveCatalog;
import selaras.queue.paging.ArchivePage;
import selaras.queue.paging.ArchivedJob;
import selaras.queue.paging.PageWriter;
import selaras.queue.paging.PagingRules;
import selaras.queue.redis.PartitionKeys;
import selaras.store.redis.LuaScript;
import selaras.store.redis.RedisStore;
import selaras.store.redis.ScriptCall;

/** The catalog that {@code archive/catalog.lua} describes. Thread-safe. */
final class RedisArchiveCatalog implements ArchiveCatalog {
  private static final LuaScript CHOOSE =
      LuaScript.load("archive/choose").alsoWhenFull().expendable();
  private static final LuaScript ENTER =
      LuaScript.load("archive/enter").alsoWhenFull().expendable();
  private static final LuaScript GIVE_UP = LuaScript.load("archive/give-up").alsoWhenFull();

  private static final List<String> STATES = List.of("succeeded", "failed", "cancelled", "expired");

  /** Bounds how long Redis is busy with adding one page to the index. */
  private static final int MAX_ITEMS = 1_000;

  private final RedisStore store;

  RedisArchiveCatalog(RedisStore store) {
    this.store = store;
  }

  @Override
  public Optional<Draft> draft(Partition partition, PagingRules rules) {
    ScriptCall call =
        CHOOSE
            .call()
            .with("page_bytes", rules.pageBytes())
            .with("page_items", Math.min(MAX_ITEMS, rules.pageMessages()));
    Chosen chosen;
    do {
      chosen = new Chosen(partition, (List<?>) run(partition, call));
    } while (chosen.bytes == 0 && chosen.mayHaveMore);
    return chosen.content.isEmpty() ? Optional.empty() : Optional.of(chosen);
  }

  /** A reply of {@code archive/choose.lua}, with the records that it names. */
  private final class Chosen implements Draft {
    private final Partition partition;
    private final long chosenAt;
    private final long bytes;
    private final String plan;
    private final boolean mayHaveMore;
    private final List<String> entries = new ArrayList<>();
    private final List<ArchivedJob.Head> jobs = new ArrayList<>();
    private final List<PagedText> content = new ArrayList<>();

    Chosen(Partition partition, List<?> reply) {
      this.partition = partition;
      chosenAt = (Long) reply.get(0);
      bytes = (Long) reply.get(1);
      addRecords(((List<?>) reply.get(2)).stream().map(String.class::cast).toList());
      List<?> items = (List<?>) reply.get(3);
      for (int i = 0; i < items.size(); i += 2) {
        ArchivePage.add(
            content, (String) items.get(i), ((String) items.get(i + 1)).getBytes(UTF_8));
      }
      plan = (String) reply.get(4);
      mayHaveMore = reply.get(5).equals(1L);
    }

    /** Uses no script, which would copy each result twice. */
    private void addRecords(List<String> chosen) {
      List<String> ids = chosen.stream().map(it -> it.split(":", 3)[2]).toList();
      byte[] key = PartitionKeys.part(partition, "jobs").getBytes(UTF_8);
      byte[][] fields = ids.stream().map(it -> it.getBytes(UTF_8)).toArray(byte[][]::new);
      List<byte[]> records = ids.isEmpty() ? List.of() : store.call(it -> it.hmget(key, fields));
      for (int i = 0; i < ids.size(); i++) {
        var job = Optional.ofNullable(records.get(i)).map(ArchivedJob.Head::of);
        if (job.isPresent() && STATES.contains(job.get().state())) {
          entries.add(chosen.get(i));
          jobs.add(job.get());
          ArchivePage.add(content, ArchivePage.keyOfJob(ids.get(i)), records.get(i));
        }
      }
    }

    @Override
    public List<PagedText> content() {
      return content;
    }

    @Override
    public long bytes() {
      return bytes;
    }

    @Override
    public boolean mayHaveMore() {
      return mayHaveMore;
    }

    @Override
    public void enter(PageName page) {
      run(
          partition,
          ENTER
              .call()
              .with("deadline", chosenAt + PageWriter.MAX_MOVE_TIME.toMillis())
              .with("ended_from", jobs.stream().mapToLong(it -> it.ended()).min().orElse(0))
              .data("page", page.text())
              .data("plan", plan)
              .data("entries", entries)
              .data("states", STATES, this::countIn));
    }

    private long countIn(String state) {
      return jobs.stream().filter(it -> it.state().equals(state)).count();
    }
  }

  @Override
  public List<PageName> pages(Partition partition) {
    return RedisPageCatalog.allPagesIn(store, PartitionKeys.part(partition, "archive:pages"));
  }

  @Override
  public long countJobs(Partition partition, PageName page) {
    return (Long)
        run(partition, GIVE_UP.call().with("only_counts", true).data("page", page.text()));
  }

  @Override
  public long giveUp(Partition partition, PageName page) {
    return (Long) run(partition, GIVE_UP.call().data("page", page.text()));
  }

  private Object run(Partition partition, ScriptCall call) {
    return Futures.await(store.scripts().runWithRetries(PartitionKeys.add(partition, call)));
  }
}
