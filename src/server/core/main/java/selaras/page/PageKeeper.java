package selaras.page;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Makes a folder agree with the catalog, in rounds: it fetches the pages that the folder lacks,
 * checks some of the others, and deletes those that nobody has needed for a while. One thread runs
 * the rounds, and any may ask for the status.
 */
public final class PageKeeper {
  private static final System.Logger LOG = System.getLogger(PageKeeper.class.getName());

  /**
   * A round ends its repairs after this time, so that a long repair does not keep deletions off.
   */
  private static final Duration MAX_REPAIR_TIME = Duration.ofSeconds(30);

  /** After so long without progress, the folder is taken to hang. */
  private static final Duration MAX_SILENCE = Duration.ofMinutes(5);

  /**
   * After rounds that could not read the catalog, each page stays this long, since it may have been
   * needed meanwhile. A time of days does not begin anew, or each fail-over would put it off.
   */
  private static final Duration KEPT_AFTER_FAILURE = Duration.ofMinutes(5);

  /** A round then tries no more deletions, since each may have waited for a time-out. */
  private static final int MAX_FAILED_DELETIONS = 10;

  /**
   * What the latest round has found.
   *
   * @param needed the number of pages in the catalog
   * @param lacking those of which the folder has no sound copy
   * @param trouble what has failed
   * @param foreign how many pages in the folder were written for another catalog
   */
  public record Status(int needed, Set<PageName> lacking, Set<Trouble> trouble, int foreign) {}

  /** What can fail in a round. */
  public enum Trouble {
    READING,
    WRITING,
    DELETING,
    /** The folder cannot be listed, or hangs. So none of its copies is sure. */
    FOLDER
  }

  /**
   * @param keepUnneeded how long a page stays after it was first seen not to be in the catalog
   * @param checksPerRound how many pages a round reads only to see whether they are damaged
   */
  public record Rules(Duration keepUnneeded, int checksPerRound) {}

  private final NeededPages catalog;
  private final PageFolder folder;
  private final PageStore source;
  private final Rules rules;
  private final LongSupplier nanos;
  private final Map<PageName, Long> unneededSince = new HashMap<>();
  private final Deque<PageName> unchecked = new ArrayDeque<>();
  private final Set<PageName> damaged = new HashSet<>();

  /** The pages of the last listing, with those that were entered and deleted since. */
  private Set<PageName> known = new HashSet<>();

  /** The pages that the folder lacks, of which those that have failed longest ago come first. */
  private final Set<PageName> lacking = new LinkedHashSet<>();

  /** What has failed in the last round, and in this one. */
  private Set<Trouble> trouble = Set.of();

  private final Set<Trouble> found = EnumSet.noneOf(Trouble.class);
  private int failedDeletions;
  private boolean hasMissedCatalog;
  private volatile long activeAt;
  private volatile Optional<Status> status = Optional.empty();

  /**
   * @param source has the pages that the folder lacks, if any place has; for a bucket, the folder
   */
  public PageKeeper(
      NeededPages catalog, PageFolder folder, PageStore source, Rules rules, LongSupplier nanos) {
    this.catalog = catalog;
    this.folder = folder;
    this.source = source;
    this.rules = rules;
    this.nanos = nanos;
  }

  /** Returns empty until a round has compared the folder with the catalog. */
  public Optional<Status> status() {
    boolean hangs = nanos.getAsLong() - activeAt > MAX_SILENCE.toNanos();
    return status.map(
        it -> hangs ? new Status(it.needed, it.lacking, Set.of(Trouble.FOLDER), it.foreign) : it);
  }

  /** Returns whether the next round may delete pages. Only for the thread of the rounds. */
  public boolean hasUnneededPages() {
    return !unneededSince.isEmpty();
  }

  public void round() {
    activeAt = nanos.getAsLong();
    try {
      compareOrNoteFailure(activeAt);
    } catch (RuntimeException e) {
      hasMissedCatalog = true;
      throw e;
    } finally {
      trouble = Set.copyOf(found);
      found.clear();
      activeAt = nanos.getAsLong();
    }
  }

  /** Only the catalog decides what may go, so the known pages are deleted without a listing too. */
  private void compareOrNoteFailure(long roundBegan) {
    Optional<String> id = catalog.catalogId();
    try {
      compare(id, roundBegan);
    } catch (IOException e) {
      noteTrouble(Trouble.FOLDER, "the pages cannot be listed: " + e);
      Set<PageName> needed = catalog.names();
      deleteUnneeded(id, without(known, needed), roundBegan);
      // a disk that fails has no sure copy, but a bucket loses nothing by not answering
      lacking.retainAll(needed);
      Set<PageName> unsure = folder.equals(source) ? Set.copyOf(lacking) : needed;
      known.addAll(without(needed, unsure));
      status = Optional.of(new Status(needed.size(), unsure, Set.of(Trouble.FOLDER), 0));
    }
  }

  private void compare(Optional<String> id, long roundBegan) throws IOException {
    Set<PageName> before = known;
    boolean lists = folder.isListingDue();
    if (lists) {
      known = new HashSet<>(folder.names());
    }
    Set<PageName> needed = id.isEmpty() && known.isEmpty() ? Set.of() : catalog.names();
    Set<PageName> unneeded = without(known, needed);
    int foreign = deleteUnneeded(id, unneeded, roundBegan);
    checkSome(without(known, unneeded));
    if (!lists) {
      known.addAll(without(needed, lacking));
    } else if (!lacking.containsAll(without(needed, known))) {
      known = new HashSet<>(folder.names()); // pages have been written since the first listing
    }
    noteVanished(before, needed);
    noteLacking(needed, known);
    status = Optional.of(new Status(needed.size(), Set.copyOf(lacking), trouble, foreign));
    checkWritable();
    repair();
    status =
        Optional.of(new Status(needed.size(), Set.copyOf(lacking), Set.copyOf(found), foreign));
  }

  /** Returns how many of the pages are of another catalog, and therefore stay. */
  private int deleteUnneeded(Optional<String> id, Set<PageName> unneeded, long roundBegan) {
    Set<PageName> ours =
        unneeded.stream()
            .filter(it -> id.equals(Optional.of(it.catalogId())))
            .collect(Collectors.toSet());
    // an answer of another Redis between the two questions must not count
    deleteOld(ours.isEmpty() || id.equals(catalog.catalogId()) ? ours : Set.of(), roundBegan);
    return unneeded.size() - ours.size();
  }

  private void checkWritable() {
    try {
      folder.requireWritable();
    } catch (IOException e) {
      noteTrouble(Trouble.WRITING, "no page can be written: " + e.getMessage());
    }
  }

  /** Only the first of a series is logged. */
  private void noteTrouble(Trouble kind, String text) {
    LOG.log(found.add(kind) && !trouble.contains(kind) ? Level.WARNING : Level.DEBUG, "{0}", text);
  }

  private static Set<PageName> without(Set<PageName> all, Set<PageName> some) {
    return all.stream().filter(it -> !some.contains(it)).collect(Collectors.toSet());
  }

  /**
   * Only what was old when the catalog was read is deleted. A page that a late call has entered
   * since then is younger. While a backup runs, a page must have been old at its beginning.
   */
  private void deleteOld(Set<PageName> unneeded, long roundBegan) {
    failedDeletions = 0;
    unneededSince.keySet().retainAll(unneeded);
    if (hasMissedCatalog) {
      long maxAge = Math.max(0, rules.keepUnneeded().minus(KEPT_AFTER_FAILURE).toNanos());
      long now = nanos.getAsLong();
      unneededSince.replaceAll((name, since) -> now - Math.min(now - since, maxAge));
      hasMissedCatalog = false;
    }
    unneeded.forEach(it -> unneededSince.putIfAbsent(it, nanos.getAsLong()));
    long oldIfBefore = roundBegan - rules.keepUnneeded().toNanos();
    if (unneededSince.values().stream().anyMatch(since -> oldIfBefore - since >= 0)) {
      long latest = oldIfBefore - catalog.ageOfOldestBackup().toNanos();
      unneeded.stream().filter(it -> latest - unneededSince.get(it) >= 0).forEach(this::delete);
    }
  }

  private void delete(PageName name) {
    try {
      if (failedDeletions < MAX_FAILED_DELETIONS) {
        folder.delete(name);
        known.remove(name);
      }
    } catch (IOException e) {
      failedDeletions++;
      noteTrouble(Trouble.DELETING, "page " + name + " cannot be deleted: " + e);
    }
    activeAt = nanos.getAsLong();
  }

  private void checkSome(Set<PageName> pages) {
    folder.foundDamaged().stream()
        .filter(it -> pages.contains(it) && damaged.add(it))
        .forEach(it -> LOG.log(Level.WARNING, "the copy of page {0} could not be read", it));
    damaged.retainAll(pages);
    if (unchecked.isEmpty() && rules.checksPerRound() > 0) {
      List<PageName> shuffled = new ArrayList<>(pages);
      Collections.shuffle(shuffled); // a node that is restarted often still comes to all of them
      unchecked.addAll(shuffled);
    }
    for (int checks = 0; checks < rules.checksPerRound() && !unchecked.isEmpty(); ) {
      PageName name = unchecked.remove();
      if (pages.contains(name)) {
        checks++;
        check(name);
      }
    }
  }

  private void check(PageName name) {
    try {
      if (folder.read(name).isPresent()) {
        damaged.remove(name);
      }
    } catch (IOException e) {
      if (damaged.add(name)) {
        LOG.log(Level.WARNING, "the copy of page {0} has to be replaced: {1}", name, e.toString());
      }
    }
  }

  private void noteVanished(Set<PageName> before, Set<PageName> needed) {
    Set<PageName> vanished = new HashSet<>(without(before, known));
    vanished.retainAll(needed);
    if (!vanished.isEmpty()) {
      folder.noteVanished(vanished);
    }
  }

  private void noteLacking(Set<PageName> needed, Set<PageName> present) {
    Set<PageName> now = without(needed, without(present, damaged));
    lacking.retainAll(now);
    lacking.addAll(now);
  }

  private void repair() {
    long start = nanos.getAsLong();
    for (PageName name : List.copyOf(lacking)) {
      if (nanos.getAsLong() - start > MAX_REPAIR_TIME.toNanos()
          || found.contains(Trouble.WRITING)
          || Thread.currentThread().isInterrupted()) {
        break;
      }
      lacking.remove(name);
      Trouble step = Trouble.READING;
      try {
        PageFile page = source.read(name).orElseThrow(() -> new IOException("there is no copy"));
        step = Trouble.WRITING;
        folder.write(page);
        known.add(name);
        damaged.remove(name);
      } catch (IOException e) {
        lacking.add(name);
        noteTrouble(step, "page " + name + " cannot be copied: " + e.getMessage());
      }
    }
  }
}
