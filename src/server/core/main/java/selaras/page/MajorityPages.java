package selaras.page;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import selaras.cluster.NodeId;

/**
 * The pages on the disks of all members. A write goes to all of them, and returns when a majority
 * has the page; the {@link PageKeeper} of each other one fetches it later. A read takes the first
 * sound copy, and begins with that of this node unless that has just failed.
 */
public final class MajorityPages implements PageStore {
  /** How long a write waits for a majority. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(15);

  /** How long a read waits for one member, since the disk of this node can hang too. */
  private static final Duration MAX_READ_WAIT = Duration.ofSeconds(4);

  private static final Duration ASKED_LAST_FOR = Duration.ofSeconds(30);

  /**
   * A member that is slow or silent gets no further calls, so that it holds no more memory here.
   */
  private static final int MAX_CALLS_PER_MEMBER = 16;

  private final NodeId self;
  private final Supplier<Map<NodeId, PageStore>> members;
  private final Executor threads;
  private final Map<NodeId, Semaphore> writes = new ConcurrentHashMap<>();
  private final Map<NodeId, Semaphore> reads = new ConcurrentHashMap<>();

  /** When a read at each member has last failed. */
  private final Map<NodeId, Long> failedAt = new ConcurrentHashMap<>();

  /**
   * @param members returns the disk of each present member
   * @param threads runs each call on a thread of its own
   */
  public MajorityPages(NodeId self, Supplier<Map<NodeId, PageStore>> members, Executor threads) {
    this.self = self;
    this.members = members;
    this.threads = threads;
  }

  @Override
  public void write(PageFile page) throws IOException {
    Map<NodeId, PageStore> disks = members.get();
    BlockingQueue<Optional<String>> outcomes = new LinkedBlockingQueue<>();
    disks.forEach(
        (id, disk) -> threads.execute(() -> outcomes.add(failureOfWrite(id, disk, page))));
    int majority = disks.size() / 2 + 1;
    long deadline = System.nanoTime() + MAX_WAIT.toNanos();
    List<String> failures = new ArrayList<>();
    for (int written = 0; written < majority; ) {
      if (disks.size() - failures.size() < majority) {
        throw new IOException(
            "no majority of the nodes takes pages (" + String.join("; ", failures) + ")");
      }
      Optional<String> failure = next(outcomes, deadline);
      failure.ifPresent(failures::add);
      written += failure.isEmpty() ? 1 : 0;
    }
  }

  private Optional<String> failureOfWrite(NodeId id, PageStore disk, PageFile page) {
    Semaphore room = writes.computeIfAbsent(id, any -> new Semaphore(MAX_CALLS_PER_MEMBER));
    if (!room.tryAcquire()) {
      return Optional.of(id + ": it has not finished earlier pages");
    }
    try {
      disk.write(page);
      return Optional.empty();
    } catch (IOException | RuntimeException e) {
      return Optional.of(id + ": " + e.getMessage());
    } finally {
      room.release();
    }
  }

  private static <T> T next(BlockingQueue<T> outcomes, long deadline) throws IOException {
    try {
      T outcome = outcomes.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
      if (outcome == null) {
        throw new IOException("no majority of the nodes has written a page in time");
      }
      return outcome;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the node stops");
    }
  }

  @Override
  public Optional<PageFile> read(PageName name) throws IOException {
    Map<NodeId, PageStore> disks = members.get();
    List<String> failures = new ArrayList<>();
    boolean isSure = true;
    for (NodeId id : inOrderOfAsking(disks.keySet())) {
      try {
        Optional<PageFile> copy = readInTime(id, disks.get(id), name);
        if (copy.isPresent()) {
          return copy;
        }
      } catch (IOException e) {
        failedAt.put(id, System.nanoTime());
        failures.add(id + ": " + e.getMessage());
        isSure &= e instanceof DamagedPageException;
      }
    }
    if (!failures.isEmpty()) {
      String reasons = String.join("; ", failures);
      throw isSure ? new DamagedPageException(name, reasons) : new IOException(reasons);
    }
    return Optional.empty();
  }

  private List<NodeId> inOrderOfAsking(Set<NodeId> all) {
    failedAt.values().removeIf(at -> System.nanoTime() - at > ASKED_LAST_FOR.toNanos());
    Set<NodeId> last = Set.copyOf(failedAt.keySet());
    List<NodeId> order = new ArrayList<>(all);
    order.sort(Comparator.comparingInt(id -> last.contains(id) ? 2 : id.equals(self) ? 0 : 1));
    return order;
  }

  private Optional<PageFile> readInTime(NodeId id, PageStore disk, PageName name)
      throws IOException {
    Semaphore room = reads.computeIfAbsent(id, any -> new Semaphore(MAX_CALLS_PER_MEMBER));
    long deadline = System.nanoTime() + MAX_READ_WAIT.toNanos();
    var read = new FutureTask<>(() -> disk.read(name));
    try {
      if (!room.tryAcquire(MAX_READ_WAIT.toNanos(), TimeUnit.NANOSECONDS)) {
        throw new IOException("it has not finished earlier reads");
      }
      threads.execute(() -> {
        read.run();
        room.release();
      });
      return read.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
    } catch (TimeoutException e) {
      throw new IOException("it does not answer in time", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the node stops");
    }
  }

  /** Returns those of the pages that are as safe as after a write: a majority has them. */
  @Override
  public List<PageName> among(List<PageName> names) {
    Map<NodeId, PageStore> disks = members.get();
    int majority = disks.size() / 2 + 1;
    Map<PageName, Integer> copies = new HashMap<>();
    List<PageName> unsafe = names;
    for (NodeId id : inOrderOfAsking(disks.keySet())) {
      try {
        if (!unsafe.isEmpty()) {
          disks.get(id).among(unsafe).forEach(it -> copies.merge(it, 1, Integer::sum));
          unsafe = unsafe.stream().filter(it -> copies.getOrDefault(it, 0) < majority).toList();
        }
      } catch (IOException e) {
        failedAt.put(id, System.nanoTime());
      }
    }
    return names.stream().filter(it -> copies.getOrDefault(it, 0) >= majority).toList();
  }

  /** Returns the room that a majority of the members has. */
  @Override
  public long roomForTexts() throws IOException {
    Map<NodeId, PageStore> disks = members.get();
    List<Long> rooms = new ArrayList<>();
    IOException silence =
        new IOException("no majority of the nodes reports its free space for pages");
    for (PageStore disk : disks.values()) {
      try {
        rooms.add(disk.roomForTexts());
      } catch (IOException e) {
        silence.addSuppressed(e);
      }
    }
    if (rooms.size() <= disks.size() / 2) {
      throw silence;
    }
    rooms.sort(Comparator.reverseOrder());
    return rooms.get(disks.size() / 2);
  }
}
