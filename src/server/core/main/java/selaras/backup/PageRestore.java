package selaras.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Supplier;
import selaras.async.Throttle;
import selaras.page.DamagedPageException;
import selaras.page.PageFile;
import selaras.page.PageName;
import selaras.page.PageStore;

/**
 * Writes the pages of a backup to their store. An attempt goes on where the last one has failed,
 * also after a restart of the node. One thread uses it.
 */
public final class PageRestore {
  private static final System.Logger LOG = System.getLogger(PageRestore.class.getName());
  private static final Duration BETWEEN_REPORTS = Duration.ofSeconds(10);

  /** Names are compared in this catalog, since each restore changes the id in them. */
  private static final String ANY_CATALOG = "00000000";

  private final PageStore store;
  private final Supplier<String> catalogId;
  private final Supplier<Set<PageName>> needed;
  private final Throttle reports =
      new Throttle(BETWEEN_REPORTS, System.nanoTime() + BETWEEN_REPORTS.toNanos());

  /** The pages that this process has written or found. */
  private final Set<PageName> done = new HashSet<>();

  /** Pages are written in the order of the file, so after a missing one all are missing. */
  private boolean mayFindEarlierPages = true;

  /**
   * @param catalogId returns the id of the catalog of pages in Redis, which may get one now
   * @param needed returns the pages in that catalog
   */
  public PageRestore(PageStore store, Supplier<String> catalogId, Supplier<Set<PageName>> needed) {
    this.store = store;
    this.catalogId = catalogId;
    this.needed = needed;
  }

  /**
   * Writes all pages, and passes on the keys. Each page gets the id of the new catalog into its
   * name. Otherwise that catalog would have the later pages of the old one deleted, also those of a
   * cluster that still runs with the same bucket.
   */
  public void restoreAll(RestoreFile file, KeyChunk.Sink keys) throws IOException {
    var progress = new Progress();
    file.copyTo(chunk -> {
      if (chunk.type() == KeyChunk.Type.PAGE) {
        PageName name = new PageName(chunk.key()).in(catalogId.get());
        progress.step(name, () -> writeUnlessStored(chunk, name));
      } else {
        progress.count(chunk);
        OptionalInt first = BackupScope.firstPageNameIn(chunk);
        keys.accept(first.isEmpty() ? chunk : renamed(chunk, first.getAsInt()));
      }
    });
    progress.end();
  }

  /**
   * Writes only the pages that a Redis with messages of its own still names, and that were lost.
   * The present backlog may have left no room for the others.
   */
  public void restoreMissing(RestoreFile file) throws IOException {
    Map<PageName, PageName> present = new HashMap<>();
    needed.get().forEach(it -> present.put(it.in(ANY_CATALOG), it));
    if (present.isEmpty()) {
      return;
    }
    var progress = new Progress();
    file.copyTo(chunk -> {
      if (chunk.type() != KeyChunk.Type.PAGE) {
        progress.count(chunk);
        return;
      }
      PageName name = present.get(new PageName(chunk.key()).in(ANY_CATALOG));
      if (name == null) {
        progress.pass();
      } else {
        progress.step(name, () -> writeUnlessReadable(chunk, name));
      }
    });
    progress.end();
  }

  private void writeUnlessStored(KeyChunk chunk, PageName name) throws IOException {
    mayFindEarlierPages = mayFindEarlierPages && isStored(name);
    if (!mayFindEarlierPages) {
      write(chunk, name);
    }
  }

  private boolean isStored(PageName name) throws IOException {
    try {
      return !store.among(List.of(name)).isEmpty();
    } catch (DamagedPageException e) {
      return false;
    }
  }

  /** One sound copy is enough, as the nodes fetch it from each other once they serve. */
  private void writeUnlessReadable(KeyChunk chunk, PageName name) throws IOException {
    try {
      if (store.read(name).isPresent()) {
        return;
      }
    } catch (IOException e) {
      LOG.log(Level.DEBUG, "page {0} is restored, since it cannot be read: {1}", name, e);
    }
    write(chunk, name);
  }

  private void write(KeyChunk chunk, PageName name) throws IOException {
    store.write(
        PageFile.checked(new PageName(chunk.key()), chunk.words().getFirst()).renamed(name));
  }

  private KeyChunk renamed(KeyChunk chunk, int first) {
    String id = catalogId.get();
    List<byte[]> words = new ArrayList<>(chunk.words());
    for (int i = first; i < words.size(); i += 2) {
      var name = new PageName(new String(words.get(i), US_ASCII));
      words.set(i, name.in(id).text().getBytes(US_ASCII));
    }
    return new KeyChunk(
        chunk.type(), chunk.key(), chunk.expiresAt(), chunk.offset(), chunk.size(), words);
  }

  private interface Step {
    void run() throws IOException;
  }

  /** How far one attempt has come. The keys that name the pages come before them in the file. */
  private final class Progress {
    private long pages;
    private long passed;

    void count(KeyChunk key) {
      pages += BackupScope.namesPages(key) ? key.size() : 0;
    }

    void step(PageName name, Step step) throws IOException {
      if (!done.contains(name)) {
        try {
          step.run();
        } catch (IOException e) {
          throw new IOException(this + ", and cannot write the next: " + e.getMessage(), e);
        }
        done.add(name);
        if (reports.allows(System.nanoTime())) {
          LOG.log(Level.INFO, "{0}", this);
        }
      }
      pass();
    }

    void pass() {
      passed++;
    }

    void end() {
      if (passed > 0) {
        LOG.log(Level.INFO, "{0}", this);
      }
    }

    @Override
    public String toString() {
      return "the restore has handled %d of %d pages".formatted(passed, pages);
    }
  }
}
