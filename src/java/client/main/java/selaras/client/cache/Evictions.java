package selaras.client.cache;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import selaras.client.exceptions.CallInterruptedException;
import selaras.client.exceptions.SelarasException;
import selaras.client.http.DelayedTasks;
import selaras.client.http.NoAnswerException;
import selaras.client.outage.Outages;

/**
 * The evictions of a client that are still to come: at the end of a transaction, or in the
 * background if they have failed. A commit cannot be taken back, so they are retried until the
 * client is closed. Thread-safe.
 */
public final class Evictions {
  /** Enough to skip a silent node, and then to wait until its copies have expired. */
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(5);

  private final Function<String, CompletableFuture<?>> remove;
  private final BooleanSupplier areReadsFailing;
  private final DelayedTasks delayedTasks;
  private final OverdueEvictions overdue;

  /** Whether the latest removal met an outage. The retries keep this up to date. */
  private volatile boolean areRemovalsFailing;

  private volatile TransactionSource transactions = client -> Optional.empty();

  /**
   * Creates it for a client that knows no transactions yet.
   *
   * @param remove begins the removal of a key from all nodes, which fails if it is not confirmed
   */
  public Evictions(
      Function<String, CompletableFuture<?>> remove,
      BooleanSupplier areReadsFailing,
      DelayedTasks delayedTasks) {
    this.remove = remove;
    this.areReadsFailing = areReadsFailing;
    this.delayedTasks = delayedTasks;
    this.overdue = new OverdueEvictions(this::remove, delayedTasks);
  }

  public OverdueEvictions overdue() {
    return overdue;
  }

  /** Sets where the transaction of a thread is found. */
  public void follow(TransactionSource source) {
    transactions = Objects.requireNonNull(source, "source");
  }

  /** Returns the transaction of this thread. */
  public Optional<CacheTransaction> transaction() {
    return transactions.current(this);
  }

  /** Returns whether the cached value of a key may be outdated for a caller. */
  public boolean isPending(String key, Optional<CacheTransaction> caller) {
    return overdue.contains(key) || caller.filter(its -> its.hasEvicted(key)).isPresent();
  }

  /**
   * Runs an eviction, and has it repeated at the end of the transaction of this thread. If it gets
   * no response, it throws and continues in the background, since the source has changed anyway.
   */
  public void evict(String key, Runnable now) {
    try {
      now.run();
    } catch (SelarasException e) {
      if (!Outages.explain(e) && !(e instanceof CallInterruptedException)) {
        throw e;
      }
      transaction().ifPresent(its -> its.evictAtEnd(key)); // the caller may commit all the same
      postpone(List.of(key), e.getMessage());
      throw e;
    }
    transaction().ifPresent(its -> its.evictAtEnd(key));
  }

  /**
   * Evicts a key like {@link #evict}, but throws only if the cluster refuses.
   *
   * @return false if the eviction continues in the background
   */
  public boolean invalidate(String key) {
    boolean isConfirmed = removeOrPostpone(List.of(key));
    transaction().ifPresent(its -> its.evictAtEnd(key));
    return isConfirmed;
  }

  /** Evicts keys. Blocks until that is done, or has failed once and continues in the background. */
  void evictEventually(List<String> keys) {
    for (int done = 0; done < keys.size(); done += OverdueEvictions.AT_ONCE) {
      List<String> next =
          keys.subList(done, Math.min(keys.size(), done + OverdueEvictions.AT_ONCE));
      try {
        removeOrPostpone(next);
      } catch (RuntimeException refusal) {
        postpone(keys.subList(done, keys.size()), refusal.toString());
        return;
      }
    }
  }

  /** Ignores interrupts, since the caller has already changed the source of the values. */
  private boolean removeOrPostpone(List<String> keys) {
    if (areRemovalsFailing || areReadsFailing.getAsBoolean()) {
      postpone(keys, "the cache is unavailable");
      return false;
    }
    CompletableFuture<?> all =
        CompletableFuture.allOf(keys.stream().map(this::remove).toArray(CompletableFuture[]::new));
    Future<?> timeout =
        delayedTasks.after(
            LONGEST_WAIT,
            () -> all.completeExceptionally(new NoAnswerException("no response in time", true)));
    try {
      all.join();
      return true;
    } catch (CompletionException e) {
      if (!Outages.explain(e.getCause())) {
        throw e.getCause() instanceof RuntimeException refusal ? refusal : e;
      }
      areRemovalsFailing = true;
      postpone(keys, e.getCause().getMessage());
      return false;
    } finally {
      timeout.cancel(false);
    }
  }

  private CompletableFuture<?> remove(String key) {
    return remove
        .apply(key)
        .whenComplete((done, failure) -> {
          if (!Outages.explain(
              failure instanceof CompletionException ? failure.getCause() : failure)) {
            areRemovalsFailing = false;
          }
        });
  }

  /** Evicts keys in the background. Until then this client does not read them. */
  void postpone(List<String> keys, String why) {
    overdue.addAll(keys, why);
  }
}
