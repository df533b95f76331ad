package selaras.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import selaras.async.Throttle;
import selaras.page.DamagedPageException;
import selaras.page.PageFile;
import selaras.page.PageName;
import selaras.page.PageStore;

/**
 * Adds to each snapshot the pages that its keys name, one at a time. Pages never change, so they
 * belong to the moment of the snapshot, however much later they are read.
 */
public final class PagedSnapshots implements StoreSnapshot.Source {
  private static final System.Logger LOG = System.getLogger(PagedSnapshots.class.getName());
  private static final Duration BETWEEN_REPORTS = Duration.ofSeconds(15);
  private static final Duration KEEP_FOR = Duration.ofMinutes(2);
  private static final Duration RENEW_AFTER = Duration.ofSeconds(20);

  /** How long a page may be unreadable. The command line waits longer for the next bytes. */
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private static final Duration PAUSE = Duration.ofSeconds(1);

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

  @Override
  public List<StoreSnapshot> begin() {
    return keys.begin().stream().<StoreSnapshot>map(WithPages::new).toList();
  }

  private final class WithPages implements StoreSnapshot {
    private final StoreSnapshot snapshot;
    private final long beganAt = System.nanoTime();
    private final Throttle reports =
        new Throttle(BETWEEN_REPORTS, beganAt + BETWEEN_REPORTS.toNanos());
    private long renewedAt = beganAt;
    private volatile boolean isClosed;

    WithPages(StoreSnapshot snapshot) {
      this.snapshot = snapshot;
    }

    @Override
    public void copyTo(KeyChunk.Sink sink) throws IOException {
      List<PageName> names = new ArrayList<>();
      snapshot.copyTo(chunk -> {
        keepPagesIfDue();
        for (int i = 1; BackupScope.namesPages(chunk) && i < chunk.words().size(); i += 2) {
          names.add(new PageName(new String(chunk.words().get(i), US_ASCII)));
        }
        sink.accept(chunk);
      });
      for (int i = 0; i < names.size(); i++) {
        PageName name = names.get(i);
        // a store that is set up wrongly fails at the first page, and the caller learns it at once
        PageFile page =
            read(name, i == 0 ? Duration.ZERO : PATIENCE)
                .orElseThrow(() -> new IOException("page " + name + " has no copy"));
        sink.accept(new KeyChunk(KeyChunk.Type.PAGE, name.text(), 0, 0, 1, List.of(page.bytes())));
        if (reports.allows(System.nanoTime())) {
          LOG.log(Level.INFO, "a backup has saved {0} of {1} pages", i + 1, names.size());
        }
      }
    }

    /** A backup may take hours, so it outlasts a store that is away for a short time. */
    private Optional<PageFile> read(PageName name, Duration patience) throws IOException {
      long deadline = System.nanoTime() + patience.toNanos();
      while (!isClosed) {
        keepPagesIfDue();
        try {
          return pages.read(name);
        } catch (DamagedPageException | InterruptedIOException e) {
          throw e;
        } catch (IOException e) {
          if (System.nanoTime() - deadline >= 0) {
            throw new IOException("page " + name + " cannot be read: " + e.getMessage(), e);
          } else if (reports.allows(System.nanoTime())) {
            LOG.log(Level.WARNING, "a backup waits for page {0}: {1}", name, e.getMessage());
          }
          LockSupport.parkNanos(PAUSE.toNanos());
        }
      }
      throw new IOException("the backup was ended");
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
