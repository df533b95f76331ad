package selaras.client.cache;

import com.google.gson.JsonElement;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import selaras.client.cache.NamedEntries.Content;
import selaras.client.cache.NamedEntries.Found;
import selaras.client.cache.NamedEntries.Written;
import selaras.client.exceptions.UnavailableException;
import selaras.client.http.Answer;

/**
 * A named part of the cache with all that a framework needs. It follows the transaction of its
 * caller. Thread-safe.
 */
public final class CachePart {
  /** How often {@link Access#putIfAbsent} tries to write an entry that others keep evicting. */
  private static final int MAX_ATTEMPTS = 20;

  private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

  private final NamedEntries entries;
  private final Client client;

  /**
   * The writes that nobody waits for. A read of this process comes after them, and so finds them.
   */
  private final Map<String, CompletableFuture<?>> writes = new ConcurrentHashMap<>();

  /**
   * What a part uses of its client.
   *
   * @param evict removes a key from all nodes, again at the end of the caller's transaction
   * @param await blocks until a response arrives, and throws if none does
   * @param executor continues asynchronous calls, which must not hold up the reading of responses
   */
  public record Client(
      CachedJson json,
      Evictions evictions,
      Consumer<String> evict,
      Function<CompletableFuture<Answer>, Answer> await,
      Executor executor) {}

  /** Creates the part with these entries. */
  public CachePart(NamedEntries entries, Client client) {
    this.entries = entries;
    this.client = client;
    client.evictions().overdue().addNamedCache(entries.generationKey());
  }

  /** One caller's access to one key, in the transaction that the caller had when it began. */
  public final class Access {
    private final String key;
    private final EntryFormat format;
    private final Optional<CacheTransaction> transaction = client.evictions().transaction();

    private Access(String key, EntryFormat format) {
      this.key = key;
      this.format = format;
    }

    /** Returns whether other threads may get a value that this caller loads, and it theirs. */
    public boolean sharesLoads() {
      return isShared(transaction) && !isEvictionPending();
    }

    private boolean isEvictionPending() {
      return client.evictions().isPending(key, transaction)
          || client.evictions().isPending(entries.generationKey(), transaction);
    }

    private CompletableFuture<Found> read() {
      return isEvictionPending()
          ? CompletableFuture.completedFuture(Found.nothing(key))
          : writes.getOrDefault(key, DONE).thenCompose(written -> entries.read(key, false));
    }

    /** Looks the value up. Finds none if the cache is unavailable. */
    public Look look() {
      return new Look(this, await(read()));
    }

    /** Looks the value up without blocking. */
    public CompletableFuture<Look> lookAsync() {
      return read().thenApplyAsync(found -> new Look(this, found), client.executor());
    }

    private Optional<Content> ownContent(Found found) {
      return found.content().filter(content -> format.isForKey(content.keyId()));
    }

    private Optional<Object> value(Found found, Content content) {
      return format
          .typeNamed(content.type())
          .flatMap(type -> client.json().read(key, found.entry(), content.json(), type));
    }

    /**
     * Returns a value as an entry.
     *
     * @throws IllegalArgumentException if a hit would not be the same as the value
     */
    private Content content(Object value) {
      List<Type> types = format.typesOf(value);
      JsonElement json = client.json().write(value);
      String text = json.toString();
      List<String> flaws = new ArrayList<>();
      for (Type type : types) {
        Optional<String> flaw = client.json().readBack(value, text, type, false).flaw();
        if (flaw.isEmpty()) {
          return new Content(json, format.keyId(), type.getTypeName());
        }
        flaws.add(flaw.get());
      }
      throw new IllegalArgumentException(flaws.get(0));
    }

    private Optional<Content> contentOrLog(Object value) {
      try {
        return Optional.ofNullable(value).map(this::content);
      } catch (IllegalArgumentException e) {
        client.json().logNotCached(key, value, e.getMessage());
        return Optional.empty();
      }
    }

    /**
     * Stores a value unless the key has one, as one step for all processes, and at once. If the
     * transaction of the caller is rolled back, the value is evicted.
     *
     * @return the value that the key had, as maps and lists if its type is unknown here
     * @throws IllegalArgumentException if a hit would not be the same as the value
     * @throws UnavailableException if the cache is unavailable
     */
    public Optional<Object> putIfAbsent(Object value, Duration ttl) {
      Content mine = content(value);
      List.of(entries.generationKey(), key).forEach(client.evictions().overdue()::settle);
      for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
        Found found = await(entries.read(key, true));
        if (found.generation().isEmpty()) {
          break;
        }
        Optional<Object> present =
            ownContent(found)
                .flatMap(its ->
                    value(found, its)
                        .or(() ->
                            client.json().read(key, found.entry(), its.json(), Object.class)));
        if (present.isPresent()) {
          return present;
        }
        if (entries.isStored(client.await().apply(entries.writeStrictly(found, mine, ttl)))) {
          transaction.ifPresent(its -> its.evictOnRollback(key));
          return Optional.empty();
        }
      }
      throw new UnavailableException(
          key + " is not stored: the cache is unavailable or busy", null);
    }
  }

  /** A look into the cache, by which a value can be stored that is loaded afterwards. */
  public final class Look {
    private final Access access;
    private final Found found;
    private final Optional<Object> value;

    private Look(Access access, Found found) {
      this.access = access;
      this.found = found;
      this.value = access.ownContent(found).flatMap(content -> access.value(found, content));
    }

    /** Returns the cached value, or empty if there is none. */
    public Optional<Object> value() {
      return value;
    }

    /**
     * Begins to store a loaded value. Has no effect if the key was evicted since this look, if the
     * cache is unavailable, or if the value is null or would not come back as it is.
     *
     * @return completed within about a second, and never with an exception
     */
    public CompletableFuture<?> storeAsync(Object loaded, Duration ttl) {
      Optional<Content> content = found.generation().flatMap(any -> access.contentOrLog(loaded));
      if (content.isEmpty()) {
        return DONE.copy();
      }
      Supplier<CompletableFuture<?>> write = () -> write(content.get(), ttl);
      return access.transaction.isPresent()
          ? access.transaction.get().store(found.key(), write)
          : write.get();
    }

    private CompletableFuture<?> write(Content content, Duration ttl) {
      CompletableFuture<?> write = entries.write(found, content, ttl);
      writes.put(found.key(), write);
      return write.whenComplete((outcome, failure) -> writes.remove(found.key(), write));
    }

    /** Stores a loaded value like {@link #storeAsync}, and waits for that. */
    public void store(Object loaded, Duration ttl) {
      await(storeAsync(loaded, ttl));
    }

    /**
     * Stores a value that may be newer than a loaded one: the source may have changed since this
     * look. If it cannot be stored, the key is evicted, so no other value is served afterwards. If
     * the cache was unavailable, that happens in the background, so that reads keep working.
     */
    public void storeOrEvict(Object newest, Duration ttl) {
      Optional<CacheTransaction> now = client.evictions().transaction();
      boolean isImmediate = isShared(access.transaction) && isShared(now);
      if (isImmediate && found.generation().isEmpty()) {
        client.evictions().postpone(List.of(found.key()), "the cache is unavailable");
        return;
      }
      Optional<Content> content = found.generation().flatMap(any -> access.contentOrLog(newest));
      if (!isImmediate || content.isEmpty() || !isServed(content.get(), ttl)) {
        client.evictions().invalidate(found.key());
      }
    }

    /** Writes an entry, and returns whether no other value of the key is served now. */
    private boolean isServed(Content content, Duration ttl) {
      Written outcome = await(entries.write(found, content, ttl));
      if (outcome == Written.CONFLICT) { // usually by another thread that has loaded the same
        return await(entries.read(found.key(), true)).content().equals(Optional.of(content));
      }
      return outcome == Written.STORED;
    }
  }

  /** Begins an access to a key in the transaction of this thread. */
  public Access access(String key, EntryFormat format) {
    return new Access(entries.entryKey(key), format);
  }

  /** Removes a value. When this method returns, no node serves it any more. */
  public void evict(String key) {
    remove(entries.entryKey(key));
  }

  /** Removes all values. When this method returns, no node serves them any more. */
  public void evictAll() {
    remove(entries.generationKey());
  }

  /** Removes a value like {@link #evict}, but in the background if the cache is unavailable. */
  public void invalidate(String key) {
    client.evictions().invalidate(entries.entryKey(key));
  }

  /** Removes all values, in the background if the cache is unavailable. */
  public void invalidateAll() {
    client.evictions().invalidate(entries.generationKey());
  }

  /** Ignores an earlier interrupt, since the caller has already changed the source of the value. */
  private void remove(String key) {
    boolean wasInterrupted = Thread.interrupted();
    try {
      client.evict().accept(key);
    } finally {
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private static boolean isShared(Optional<CacheTransaction> transaction) {
    return transaction.map(CacheTransaction::sharesLoads).orElse(true);
  }

  /**
   * Waits for calls that have timeouts of their own. An interrupt is left to the caller, so that
   * the cache does not turn the result of a method into an exception.
   */
  private static <T> T await(CompletableFuture<T> calls) {
    try {
      return calls.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException refusal
          ? refusal
          : new IllegalStateException(e.getCause());
    }
  }
}
