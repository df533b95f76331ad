package selaras.page;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import selaras.cluster.NodeId;

/**
 * The pages on the disks of all members. A write goes to all of them, and returns when a majority
 * has the page; the {@link PageKeeper} of each other one fetches it later. A read takes the first
 * sound copy, and begins with that of this node.
 */
public final class MajorityPages implements PageStore {
  /** How long a write waits for a majority. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(15);

  /** A member that is slow or silent misses further pages, so that it holds no more memory here. */
  private static final int MAX_WRITES_PER_MEMBER = 16;

  private final NodeId self;
  private final Supplier<Map<NodeId, PageStore>> members;
  private final Executor threads;
  private final Map<NodeId, Semaphore> writes = new ConcurrentHashMap<>();

  /** The members whose latest read has failed. They are asked last. */
  private final Set<NodeId> failing = ConcurrentHashMap.newKeySet();

  /**
   * @param members returns the disk of each present member
   * @param threads runs each write on a thread of its own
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
    Semaphore room = writes.computeIfAbsent(id, any -> new Semaphore(MAX_WRITES_PER_MEMBER));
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
    Set<NodeId> last = Set.copyOf(failing);
    List<NodeId> order = new ArrayList<>(disks.keySet());
    order.sort(Comparator.comparing(id -> id.equals(self) ? 0 : last.contains(id) ? 2 : 1));
    List<String> failures = new ArrayList<>();
    boolean isSure = true;
    for (NodeId id : order) {
      try {
        Optional<PageFile> copy = disks.get(id).read(name);
        failing.remove(id);
        if (copy.isPresent()) {
          return copy;
        }
      } catch (IOException e) {
        failing.add(id);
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

  /** Returns the room that a majority of the members has. */
  @Override
  public long roomForTexts() throws IOException {
    Map<NodeId, PageStore> disks = members.get();
    List<Long> rooms = new ArrayList<>();
    IOException silence = new IOException("no majority of the nodes tells its room for pages");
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
