package selaras.spring;

import java.lang.reflect.Type;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.CacheOperationInvocationContext;
import org.springframework.cache.interceptor.CacheableOperation;
import org.springframework.cache.support.SimpleValueWrapper;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import selaras.client.NamedCache;
import selaras.client.cache.CachePart.Access;
import selaras.client.cache.CachePart.Look;
import selaras.client.exceptions.CallInterruptedException;

/**
 * A cache of the cluster. A value is stored only if nobody has evicted the key since it was missed,
 * so no process gets an outdated value. Spring misses and stores with two calls, and {@link Puts}
 * connects them. {@code null} is not stored. Thread-safe.
 */
final class SelarasCache implements Cache {
  private final Shared shared;
  private final Type type;
  private final Puts puts;

  /** What all views of a cache have in common. */
  private record Shared(
      String name, NamedCache cache, Duration timeToLive, ValueTypes types, SingleLoads loads) {}

  /** Creates the cache as the application gets it from the manager. */
  SelarasCache(String name, NamedCache cache, Duration timeToLive) {
    this(
        new Shared(name, cache, timeToLive, new ValueTypes(), new SingleLoads()),
        Object.class,
        new ThreadPuts(timeToLive));
  }

  private SelarasCache(Shared shared, Type type, Puts puts) {
    this.shared = shared;
    this.type = type;
    this.puts = puts;
  }

  /** Returns a view for one annotation in one call of a method. */
  SelarasCache forCall(CacheOperationInvocationContext<?> call) {
    if (!(call.getOperation() instanceof CacheableOperation)) {
      return new SelarasCache(shared, Object.class, Puts.EVICTING);
    }
    CachedResult result = CachedResult.of(call.getMethod(), call.getTarget());
    shared.types().add(result.type());
    return new SelarasCache(
        shared, result.type(), new CallPuts(shared.timeToLive(), result.isAsync()));
  }

  @Override
  public String getName() {
    return shared.name();
  }

  @Override
  public Object getNativeCache() {
    return shared.cache();
  }

  /** A key in this cache. */
  private record Entry(String keyId, Access access) {}

  private Entry entry(Object key, Type unnamed) {
    String text = KeyText.of(key);
    KeyFormat format = new KeyFormat(key, shared.types(), type, unnamed);
    return new Entry(format.keyId(), shared.cache().part().access(text, format));
  }

  private Optional<Object> lookUp(Object key, Type unnamed) {
    Entry entry = entry(key, unnamed);
    Look look = entry.access().look();
    puts.looked(entry.keyId(), look);
    return look.value();
  }

  @Override
  public ValueWrapper get(Object key) {
    return lookUp(key, type).map(SimpleValueWrapper::new).orElse(null);
  }

  @Override
  @SuppressWarnings("unchecked") // checked against the class, which may be a primitive one
  public <T> T get(Object key, Class<T> wanted) {
    Class<?> expected =
        wanted == null ? Object.class : ClassUtils.resolvePrimitiveIfNecessary(wanted);
    shared.types().add(expected);
    Object value = lookUp(key, expected).orElse(null);
    if (value != null && !expected.isInstance(value)) {
      throw new IllegalStateException(
          "the cached value is a " + value.getClass().getName() + ", no " + expected.getName());
    }
    return (T) value;
  }

  @Override
  public CompletableFuture<?> retrieve(Object key) {
    return entry(key, type)
        .access()
        .lookAsync()
        .thenApply(look -> {
          puts.lookedAsync(look);
          return look.value().map(SimpleValueWrapper::new).orElse(null);
        });
  }

  @Override
  @SuppressWarnings("unchecked") // the caller names the type
  public <T> T get(Object key, Callable<T> loader) {
    Entry entry = entry(key, type);
    try {
      return (T) getOrLoad(entry, new BlockingCaller(key, entry.access(), loader)).join();
    } catch (CompletionException e) {
      ReflectionUtils.rethrowRuntimeException(e.getCause());
      throw e;
    }
  }

  @Override
  @SuppressWarnings("unchecked") // the caller names the type
  public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> loader) {
    Entry entry = entry(key, type);
    return (CompletableFuture<T>) getOrLoad(entry, new AsyncCaller(entry.access(), loader::get));
  }

  private CompletableFuture<Object> getOrLoad(Entry entry, SingleLoads.Caller caller) {
    return entry.access().sharesLoads()
        ? shared.loads().get(entry.keyId() + type.getTypeName(), caller)
        : SingleLoads.getAlone(caller);
  }

  private final class BlockingCaller implements SingleLoads.Caller {
    private final Object key;
    private final Access access;
    private final Callable<?> loader;

    BlockingCaller(Object key, Access access, Callable<?> loader) {
      this.key = key;
      this.access = access;
      this.loader = loader;
    }

    @Override
    public CompletableFuture<Look> look() {
      return CompletableFuture.completedFuture(access.look());
    }

    @Override
    public CompletableFuture<Object> load(Look miss) {
      Object loaded;
      try {
        loaded = loader.call();
      } catch (Exception e) {
        if (e instanceof InterruptedException) {
          Thread.currentThread().interrupt(); // the wrapper hides it from the caller
        }
        throw new ValueRetrievalException(key, loader, e);
      }
      miss.store(loaded, shared.timeToLive());
      return CompletableFuture.completedFuture(loaded);
    }

    @Override
    public CompletableFuture<?> await(CompletableFuture<?> other) {
      try {
        return CompletableFuture.completedFuture(other.get());
      } catch (ExecutionException e) {
        throw new IllegalStateException(e); // it never fails
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new CallInterruptedException("interrupted while another thread loaded the value", e);
      }
    }
  }

  private final class AsyncCaller implements SingleLoads.Caller {
    private final Access access;
    private final Supplier<CompletableFuture<?>> loader;

    AsyncCaller(Access access, Supplier<CompletableFuture<?>> loader) {
      this.access = access;
      this.loader = loader;
    }

    @Override
    public CompletableFuture<Look> look() {
      return access.lookAsync();
    }

    @Override
    public CompletableFuture<Object> load(Look miss) {
      return loader
          .get()
          .thenApply(loaded -> {
            miss.storeAsync(loaded, shared.timeToLive());
            return loaded;
          });
    }

    @Override
    public CompletableFuture<?> await(CompletableFuture<?> other) {
      return other;
    }
  }

  @Override
  public void put(Object key, Object value) {
    if (!puts.put(() -> entry(key, type).keyId(), value)) {
      evict(key);
    }
  }

  @Override
  public ValueWrapper putIfAbsent(Object key, Object value) {
    if (value == null) {
      throw new IllegalArgumentException("the cache " + getName() + " does not store null");
    }
    return entry(key, value.getClass())
        .access()
        .putIfAbsent(value, shared.timeToLive())
        .map(SimpleValueWrapper::new)
        .orElse(null);
  }

  @Override
  public void evict(Object key) {
    shared.cache().part().invalidate(KeyText.of(key));
  }

  @Override
  public boolean evictIfPresent(Object key) {
    // Spring does not use the result for an annotation
    boolean wasPresent =
        puts != Puts.EVICTING && entry(key, type).access().look().value().isPresent();
    evict(key);
    return wasPresent;
  }

  @Override
  public void clear() {
    shared.cache().part().invalidateAll();
  }
}
