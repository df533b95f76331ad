package selaras.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import selaras.page.PageFile;
import selaras.page.PageName;
import selaras.page.PageStore;

/**
 * Adds to each snapshot the pages that its keys name, one at a time. Pages never change, so they
 * belong to the moment of the snapshot, however much later they are read.
 */
public final class PagedSnapshots implements StoreSnapshot.Source {
  private static final Duration KEEP_FOR = Duration.ofMinutes(2);
  private static final Duration RENEW_AFTER = Duration.ofSeconds(20);

  private final StoreSnapshot.Source keys;
  private final PageStore pages;
  private final BiConsumer<Duration, Duration> keepPages;

  /**
   * @param keepPages takes the age of a backup, and for how long its pages have to stay
   */
  public PagedSnapshots(
      StoreSnapshot.Source keys, PageStore pages, BiConsumer<Duration, Duration> keepPages) {
    this.keys = keys;
    this.pages = pages;
    this.keepPages = keepPages;
  }

  /**
   * Returns a sink that writes pages to their store, and passes on the other chunks. Each page gets
   * the id of the new catalog into its name. Otherwise that catalog would have the later pages of
   * the old one deleted, also those of a cluster that still runs with the same bucket.
   *
   * @param catalogId is asked only if the backup has pages
   */
  public static KeyChunk.Sink restoring(
      PageStore pages, Supplier<String> catalogId, KeyChunk.Sink others) {
    return chunk -> {
      if (chunk.type() == KeyChunk.Type.PAGE) {
        PageFile page = PageFile.checked(new PageName(chunk.key()), chunk.words().getFirst());
        pages.write(page.renamed(page.name().in(catalogId.get())));
      } else {
        OptionalInt first = BackupScope.firstPageNameIn(chunk);
        others.accept(first.isEmpty() ? chunk : renamed(chunk, first.getAsInt(), catalogId.get()));
      }
    };
  }

  private static KeyChunk renamed(KeyChunk chunk, int first, String catalogId) {
    List<byte[]> words = new ArrayList<>(chunk.words());
    for (int i = first; i < words.size(); i += 2) {
      var name = new PageName(new String(words.get(i), US_ASCII));
      words.set(i, name.in(catalogId).text().getBytes(US_ASCII));
    }
    return new KeyChunk(
        chunk.type(), chunk.key(), chunk.expiresAt(), chunk.offset(), chunk.size(), words);
  }

  @Override
  public List<StoreSnapshot> begin() {
    return keys.begin().stream().<StoreSnapshot>map(WithPages::new).toList();
  }

  private final class WithPages implements StoreSnapshot {
    private final StoreSnapshot snapshot;
    private final long beganAt = System.nanoTime();
    private long renewedAt = beganAt;
    private volatile boolean isClosed;

    WithPages(StoreSnapshot snapshot) {
      this.snapshot = snapshot;
    }

    @Override
    public void copyTo(KeyChunk.Sink sink) throws IOException {
      List<PageName> names = new ArrayList<>();
      snapshot.copyTo(
          chunk -> {
            keepPagesIfDue();
            for (int i = 1; BackupScope.namesPages(chunk) && i < chunk.words().size(); i += 2) {
              names.add(new PageName(new String(chunk.words().get(i), US_ASCII)));
            }
            sink.accept(chunk);
          });
      for (PageName name : names) {
        if (isClosed) {
          throw new IOException("the backup was ended");
        }
        keepPagesIfDue();
        PageFile page =
            pages.read(name).orElseThrow(() -> new IOException("page " + name + " has no copy"));
        sink.accept(new KeyChunk(KeyChunk.Type.PAGE, name.text(), 0, 0, 1, List.of(page.bytes())));
      }
    }

    /** A page outlives its entry by minutes, so a short backup need not keep any. */
    private void keepPagesIfDue() {
      if (System.nanoTime() - renewedAt >= RENEW_AFTER.toNanos()) {
        keepPages.accept(Duration.ofNanos(System.nanoTime() - beganAt), KEEP_FOR);
        renewedAt = System.nanoTime();
      }
    }

    @Override
    public void close() {
      isClosed = true;
      snapshot.close();
    }
  }
}
