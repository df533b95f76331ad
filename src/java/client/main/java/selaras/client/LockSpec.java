package selaras.client;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import selaras.client.http.ApiCall;
import selaras.client.http.Route;
import selaras.client.http.Target;

/**
 * The description of a lock: one resource or several at once, exclusive or shared, or permits of a
 * semaphore. Immutable.
 */
public final class LockSpec {
  private static final String EXCLUSIVE = "exclusive";

  private final List<Part> parts;
  private final Duration delay;
  private final Duration atLeast;

  /**
   * One resource of a lock.
   *
   * @param count the permits of a semaphore to acquire; 0 for other locks
   * @param permits all permits of a semaphore; 0 for other locks
   */
  private record Part(String resource, String type, int count, int permits) {
    boolean isSemaphore() {
      return permits > 0;
    }

    JsonObject json() {
      JsonObject json = new JsonObject();
      if (isSemaphore()) {
        json.addProperty("count", count);
        json.addProperty("permits", permits);
      } else {
        json.addProperty("resource_id", resource);
        json.addProperty("lock_type", type);
      }
      return json;
    }
  }

  private LockSpec(List<Part> parts, Duration delay, Duration atLeast) {
    this.parts = parts;
    this.delay = delay;
    this.atLeast = atLeast;
  }

  private static LockSpec of(Part part) {
    Objects.requireNonNull(part.resource(), "resource");
    return new LockSpec(List.of(part), Duration.ZERO, Duration.ZERO);
  }

  /** Returns an exclusive lock on a resource, which has one holder at a time. */
  public static LockSpec exclusive(String resource) {
    return of(new Part(resource, EXCLUSIVE, 0, 0));
  }

  /**
   * Returns a shared lock on a resource, like the read lock of a {@link
   * java.util.concurrent.locks.ReadWriteLock}.
   */
  public static LockSpec shared(String resource) {
    return of(new Part(resource, "shared", 0, 0));
  }

  /**
   * Returns a lock that acquires permits of a semaphore.
   *
   * @param count the number of permits to acquire
   * @param permits the number of permits that the semaphore has; all users of the semaphore must
   *     pass the same number
   */
  public static LockSpec permits(String semaphore, int count, int permits) {
    if (permits < 1) {
      throw new IllegalArgumentException("permits: " + permits + "; there has to be one");
    }
    return of(new Part(semaphore, "semaphore", count, permits));
  }

  /**
   * Returns a lock on several resources at once, with one fencing token. Either all resources are
   * locked or none, so that two callers cannot deadlock by locking them in different order.
   *
   * @throws IllegalArgumentException if there is no resource, or one is a semaphore
   */
  public static LockSpec all(LockSpec... specs) {
    List<Part> parts = Arrays.stream(specs).flatMap(spec -> spec.parts.stream()).toList();
    if (parts.isEmpty() || parts.stream().anyMatch(Part::isSemaphore)) {
      throw new IllegalArgumentException("one or more exclusive or shared resources");
    }
    Duration longest =
        Arrays.stream(specs).map(spec -> spec.delay).max(Comparator.naturalOrder()).orElseThrow();
    return new LockSpec(parts, longest, Duration.ZERO);
  }

  /**
   * Returns a copy whose resources stay locked for some time after the lease has expired, for work
   * that cannot stop at once. A lock that is released normally causes no delay.
   */
  public LockSpec withDelay(Duration afterExpiry) {
    return new LockSpec(parts, afterExpiry, atLeast);
  }

  /**
   * Returns a copy that stays locked for at least this time from its grant, even if it is released
   * sooner.
   */
  public LockSpec withAtLeast(Duration time) {
    return new LockSpec(parts, delay, time);
  }

  Duration atLeast() {
    return atLeast;
  }

  /**
   * Returns the name of the first resource. {@code LocalWaitQueues} queues the callers of this
   * process by it.
   */
  String first() {
    return parts.get(0).resource;
  }

  /** Returns the names of all resources. */
  Stream<String> resources() {
    return parts.stream().map(Part::resource);
  }

  /** Returns the names of the resources that nobody else can hold at the same time. */
  Stream<String> exclusives() {
    return parts.stream().filter(part -> part.type().equals(EXCLUSIVE)).map(Part::resource);
  }

  /**
   * Returns the request for this lock.
   *
   * @param lease the lease time to request, unless the lock has a longer minimum time
   */
  ApiCall call(String holderId, Duration lease, Duration wait) {
    JsonObject body = parts.size() == 1 ? parts.get(0).json() : new JsonObject();
    if (parts.size() > 1) {
      JsonArray resources = new JsonArray();
      parts.forEach(part -> resources.add(part.json()));
      body.add("resources", resources);
    }
    body.addProperty("holder_id", holderId);
    body.addProperty("ttl_ms", Math.max(lease.toMillis(), atLeast.toMillis()));
    body.addProperty("wait_ms", wait.toMillis());
    body.addProperty("delay_ms", delay.toMillis());
    return ApiCall.post(target(), body);
  }

  private Target target() {
    if (parts.size() > 1) {
      return Route.LOCKS.of();
    }
    return parts.get(0).isSemaphore() ? Route.SEMAPHORE.of(first()) : Route.LOCK.of();
  }

  @Override
  public String toString() {
    return resources().collect(Collectors.joining(", "));
  }
}
