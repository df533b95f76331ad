package selaras.spring;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;
import selaras.client.Options;
import selaras.client.queue.PoolShare;

/**
 * The properties {@code selaras.*} of an application.
 *
 * @param nodes the addresses of the nodes
 * @param token the bearer token, if the nodes require one
 * @param authority a PEM file with the certificate authority of nodes at {@code https://} addresses
 * @param name the name of this process, which the cluster shows for its locks
 * @param lease how long others wait for the locks and messages of a process that was killed
 * @param timeout how long a call is tried at all nodes before it fails
 * @param workers the properties of the methods with {@link QueueWorker}
 * @param cache the properties of Spring's caches
 * @param health the properties of the health indicator
 */
@ConfigurationProperties("selaras")
public record SelarasProperties(
    @DefaultValue({"http://localhost:8001", "http://localhost:8002", "http://localhost:8003"})
        List<String> nodes,
    String token,
    Path authority,
    String name,
    Duration lease,
    Duration timeout,
    @DefaultValue Workers workers,
    @DefaultValue Cache cache,
    @DefaultValue Health health) {

  /** Creates the properties; Spring binds them with this constructor. */
  @ConstructorBinding
  public SelarasProperties {}

  /** Creates the properties of an application whose health depends on the cluster. */
  public SelarasProperties(
      List<String> nodes,
      String token,
      Path authority,
      String name,
      Duration lease,
      Duration timeout,
      Workers workers,
      Cache cache) {
    this(nodes, token, authority, name, lease, timeout, workers, cache, new Health(true));
  }

  /**
   * The properties of the health indicator.
   *
   * @param requireCluster whether it is down while the cluster is unavailable
   */
  public record Health(@DefaultValue("true") boolean requireCluster) {}

  /**
   * The properties of Spring's caches.
   *
   * @param timeToLive how long the cluster keeps a value; it has no caches for Spring without this
   * @param localCopies how many copies of cached values the application keeps in its own heap
   */
  public record Cache(Duration timeToLive, @DefaultValue("0") int localCopies) {
    /** Creates the properties; Spring binds them with this constructor. */
    @ConstructorBinding
    public Cache {}

    /** Creates the properties of an application that keeps no copies. */
    public Cache(Duration timeToLive) {
      this(timeToLive, 0);
    }
  }

  /**
   * The properties of the methods with {@link QueueWorker}.
   *
   * @param enabled whether they receive messages; false for example in tests
   * @param stopTimeout how long running methods may continue when the application stops
   * @param maxConcurrency the size of a pool that all of them share; null for no pool
   * @param include the only queues that this instance consumes; empty for all
   * @param exclude the queues that it does not consume
   * @param queues what overrides the annotations, by queue
   */
  public record Workers(
      @DefaultValue("true") boolean enabled,
      @DefaultValue("30s") Duration stopTimeout,
      Integer maxConcurrency,
      @DefaultValue Set<String> include,
      @DefaultValue Set<String> exclude,
      @DefaultValue Map<String, QueueShare> queues) {
    /** Creates the properties; Spring binds them with this constructor. */
    @ConstructorBinding
    public Workers {}

    /** Creates the properties of workers that each have their own threads. */
    public Workers(boolean enabled, Duration stopTimeout) {
      this(enabled, stopTimeout, null, Set.of(), Set.of(), Map.of());
    }
  }

  /** What overrides the attributes of one {@link QueueWorker}; null keeps an attribute. */
  public record QueueShare(Integer concurrency, Integer priority, Integer weight) {
    PoolShare applyTo(PoolShare declared) {
      return new PoolShare(
          Objects.requireNonNullElse(concurrency, declared.concurrency()),
          Objects.requireNonNullElse(priority, declared.priority()),
          Objects.requireNonNullElse(weight, declared.weight()));
    }
  }

  /** Returns the options of a client with these properties. */
  Options options() {
    Options options = Options.defaults().withLocalCache(cache == null ? 0 : cache.localCopies());
    options = token == null ? options : options.withToken(token);
    options = authority == null ? options : options.withAuthority(authority);
    options = name == null ? options : options.withName(name);
    options = lease == null ? options : options.withLease(lease);
    return timeout == null ? options : options.withTimeout(timeout);
  }
}
