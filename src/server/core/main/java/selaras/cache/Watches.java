package selaras.cache;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import selaras.access.Caller;
import selaras.access.rules.NameKind;
import selaras.access.rules.Right;
import selaras.cache.Watch.Notice;

/**
 * The programs that keep copies under the proof of this node. The package page describes the
 * protocol. Thread-safe; no thread is blocked. The callbacks of the futures that wait for programs
 * run under the lock of this object, and must not block.
 */
public final class Watches {
  /** A watch without a poll for this many times the maximum silence is forgotten. */
  private static final int IDLE_SILENCES = 5;

  /** The watch of a program that releases no keys has more of them than there are copies. */
  private static final int KEYS_PER_COPY = 2;

  /** The outcome of {@link #open}. */
  public enum Opening {
    OPENED,
    TOO_MANY,
    /** The node {@linkplain #givesLeases gives no leases}. */
    UNAVAILABLE
  }

  private final CacheSettings settings;
  private final Proof proof;
  private final LongSupplier nanos;
  private final ObjLongConsumer<CompletableFuture<Void>> timeout;
  private final Map<String, Watch> watches = new LinkedHashMap<>();
  private final WatchedKeys keys;

  /** The watches that have notices. */
  private final Set<Watch> behind = new LinkedHashSet<>();

  /** The time until which programs may have leases from an earlier process of this node. */
  private long earlierLeasesEnd;

  private boolean isStopping;

  /**
   * @param timeout completes a future after this time in nanoseconds, unless it is completed before
   */
  Watches(
      CacheSettings settings,
      Proof proof,
      LongSupplier nanos,
      ObjLongConsumer<CompletableFuture<Void>> timeout) {
    this.settings = settings;
    this.proof = proof;
    this.nanos = nanos;
    this.timeout = timeout;
    this.keys = new WatchedKeys(settings.partitions());
    this.earlierLeasesEnd = nanos.getAsLong();
  }

  /**
   * Makes strict writes wait for the leases that an earlier process of this node may have given.
   *
   * @param uptime the time that has at least passed since that process ended
   */
  public synchronized void awaitEarlierLeases(Duration uptime) {
    earlierLeasesEnd = nanos.getAsLong() + settings.maxSilence().minus(uptime).toNanos();
  }

  /** Returns whether this node has a valid proof and does not stop. */
  public synchronized boolean givesLeases() {
    return !isStopping && proof.holdsAt(nanos.getAsLong());
  }

  /**
   * Opens a watch without keys.
   *
   * @param id an id that no other watch of any node has or had
   * @param capacity the highest number of copies that the program keeps
   */
  public synchronized Opening open(String id, String principal, int capacity) {
    if (!givesLeases()) {
      return Opening.UNAVAILABLE;
    }
    WatchLimits limits = settings.watches();
    long own = watches.values().stream().filter(it -> it.principal.equals(principal)).count();
    if (watches.size() >= limits.watches() || own >= limits.watchesOfOne()) {
      return Opening.TOO_MANY;
    }
    int maxKeys = (int) Math.min((long) KEYS_PER_COPY * capacity, limits.keys());
    watches.put(id, new Watch(id, principal, maxKeys, nanos.getAsLong()));
    return Opening.OPENED;
  }

  /** Makes the program of a watch drop the copies that its rights no longer let it read. */
  public synchronized void restrict(String id, Caller caller) {
    Watch watch = watches.get(id);
    if (watch == null || caller.equals(watch.checkedFor)) {
      return;
    }
    watch.checkedFor = caller;
    if (caller.isLimited()) {
      List.copyOf(watch.keys.keySet()).stream()
          .filter(key -> !caller.rights().allow(Right.LOOK, NameKind.CACHE_KEY, key))
          .forEach(key -> giveNotice(watch, key));
    }
  }

  /** Takes the released keys out of a watch, except those that a later read has added again. */
  synchronized void release(WatchedRead read) {
    Watch watch = watches.get(read.watchId());
    for (String key : read.released()) {
      if (watch != null && watch.keys.getOrDefault(key, read.number()) < read.number()) {
        keys.remove(watch, key);
      }
    }
  }

  /**
   * Adds keys to a watch; must be called before they are read at the origin.
   *
   * @return whether the program will get a notice of the next change of each
   */
  synchronized boolean add(WatchedRead read, List<String> added) {
    Watch watch = watches.get(read.watchId());
    if (watch == null || isStopping || !proof.isConnected()) {
      return false;
    }
    for (String key : added) {
      keys.add(watch, key, read.number());
      if (read.number() == WatchedRead.UNNUMBERED && watch.keys.size() > watch.maxKeys) {
        giveNotice(watch, watch.keys.firstEntry().getKey());
      } else if (keys.size() > settings.watches().keys()) {
        Watch largest =
            Collections.max(watches.values(), Comparator.comparingInt(it -> it.keys.size()));
        giveNotice(largest, largest.keys.firstEntry().getKey());
      }
    }
    return true;
  }

  /**
   * Acknowledges notices, and waits for further ones or for a longer lease.
   *
   * @param after the position in the last response that the program has followed
   * @param responses the executor that completes the future, unless it is complete at once
   * @return empty if this node does not have the watch, or has neither a notice nor a lease for it
   */
  public synchronized Optional<CompletableFuture<WatchNews>> poll(
      String id, long after, Duration wait, Executor responses) {
    Watch watch = watches.get(id);
    if (watch == null) {
      return Optional.empty();
    }
    long arrived = nanos.getAsLong();
    watch.lastPoll = arrived;
    watch.acknowledge(after);
    if (!watch.hasNotices()) {
      behind.remove(watch);
      if (isStopping) {
        close(id);
      }
      if (!givesLeases()) {
        return Optional.empty();
      }
    }
    if (watch.hasNotices() || proof.endOr(watch.leaseEnd) - watch.leaseEnd > 0) {
      return Optional.of(CompletableFuture.completedFuture(news(watch, arrived)));
    }
    CompletableFuture<Void> woken = watch.nextPoll();
    timeout.accept(woken, wait.toNanos());
    return Optional.of(woken.thenApplyAsync(nothing -> news(watch, arrived), responses));
  }

  /** Notices are given before the proof is renewed, so the lease comes with all that it needs. */
  private synchronized WatchNews news(Watch watch, long arrived) {
    long end = isStopping || watches.get(watch.id) != watch ? arrived : proof.endOr(arrived);
    if (end - watch.leaseEnd > 0) {
      watch.leaseEnd = end;
    }
    return watch.news(Proof.millisOnOtherClock(end - arrived));
  }

  /** Ends the watch of a program that serves no copies any more. Returns whether there was one. */
  public synchronized boolean close(String id) {
    Watch watch = watches.remove(id);
    if (watch == null) {
      return false;
    }
    keys.removeAll(watch);
    behind.remove(watch);
    watch.acknowledge(Long.MAX_VALUE);
    watch.wake();
    return true;
  }

  /** Ends all watches for good. The future completes when their programs serve no copies. */
  public synchronized CompletableFuture<Void> stop() {
    isStopping = true;
    allChanged();
    return whenFollowed(notice -> true);
  }

  synchronized void changed(String key) {
    keys.watchesOf(key).forEach(watch -> giveNotice(watch, key));
  }

  /** Gives notice of every key of a partition, since it is not known which have changed. */
  synchronized void partitionChanged(int partition) {
    keys.keysOf(partition).forEach(this::changed);
  }

  synchronized void allChanged() {
    for (Watch watch : watches.values()) {
      if (isStopping || !watch.keys.isEmpty()) {
        keys.removeAll(watch);
        behind.add(watch);
        watch.addNoticeForAll();
      }
    }
  }

  private void giveNotice(Watch watch, String key) {
    keys.remove(watch, key);
    behind.add(watch);
    watch.addNotice(key, settings.partitions().of(key));
  }

  /** Passes a new proof on to the programs, and forgets those that are gone. */
  synchronized void proofRenewed() {
    long idleSince = nanos.getAsLong() - IDLE_SILENCES * settings.maxSilence().toNanos();
    for (Watch watch : List.copyOf(watches.values())) {
      if (watch.lastPoll - idleSince < 0 && watch.leaseEnd - idleSince < 0) {
        close(watch.id);
      } else {
        watch.wake();
      }
    }
  }

  /** Gives notice of a key. The future completes when no program serves a copy from before. */
  synchronized CompletableFuture<Void> whenKeyIsDropped(String key) {
    changed(key);
    return whenFollowed(notice -> notice.key().equals(key));
  }

  /** The future completes when no program serves a copy of which it has been given notice. */
  synchronized CompletableFuture<Void> whenPartitionIsCurrent(int partition) {
    return whenFollowed(notice -> notice.partition() == partition);
  }

  /** Waits until each of these notices is acknowledged, or the lease from before it has ended. */
  private CompletableFuture<Void> whenFollowed(Predicate<Notice> matters) {
    long now = nanos.getAsLong();
    List<CompletableFuture<Void>> waits = new ArrayList<>();
    if (earlierLeasesEnd - now > 0) {
      waits.add(limited(new CompletableFuture<>(), earlierLeasesEnd - now));
    }
    for (Watch watch : behind) {
      watch
          .lastNotice(matters)
          .filter(notice -> notice.leaseEnd() - now > 0)
          .ifPresent(notice ->
              waits.add(limited(watch.whenAcknowledged(notice), notice.leaseEnd() - now)));
    }
    return CompletableFuture.allOf(waits.toArray(CompletableFuture[]::new));
  }

  private CompletableFuture<Void> limited(CompletableFuture<Void> wait, long maxNanos) {
    timeout.accept(wait, maxNanos);
    return wait;
  }

  /** Returns the greatest age of a hit in a program. */
  public Duration maxSilence() {
    return settings.maxSilence();
  }

  /** Returns the number of watches. */
  public synchronized int count() {
    return watches.size();
  }

  /** Returns the number of keys in all watches together. */
  public synchronized int keyCount() {
    return keys.size();
  }
}
