package selaras.lock;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import selaras.access.Owner;
import selaras.consensus.Replicated;
import selaras.input.NumberedId;
import selaras.lock.table.LockCodec;
import selaras.lock.table.LockCommand;
import selaras.lock.table.LockEvent;
import selaras.lock.table.LockLimits;
import selaras.lock.table.LockOutcome;
import selaras.lock.table.LockSnapshot;
import selaras.lock.table.LockTable;
import selaras.lock.table.LockViews;
import selaras.lock.table.OutcomeCodec;
import selaras.lock.table.TableUsage;
import selaras.lock.table.TableUsage.Part;

/**
 * This node's copy of the lock table, to which the committed commands are applied.
 *
 * <p>Thread-safe: commands are applied and queries run under the same lock. Deterministic, as the
 * table is.
 */
public final class ReplicatedLocks implements Replicated {
  private final List<LockListener> listeners;
  private final LockCounters counters = new LockCounters();
  private volatile PrincipalUsage usage = new PrincipalUsage();
  private final LongAdder changes = new LongAdder();
  private LockTable table = new LockTable(this::tell, usage);
  private long index;
  private int ordinal;
  private volatile long footprint;
  private volatile boolean missesSeries;
  private volatile Runnable changed = () -> {};

  /**
   * @param listeners receive each event of the table, one after the other
   */
  public ReplicatedLocks(List<LockListener> listeners) {
    this.listeners = List.copyOf(listeners);
  }

  @Override
  public void leads(boolean isLeader) {
    counters.leads(isLeader);
  }

  @Override
  public synchronized void advance(long entry, long millis) {
    index = entry;
    ordinal = 0;
    table.advance(millis);
    footprint = table.footprint();
  }

  @Override
  public synchronized byte[] apply(long entry, byte[] command) {
    LockCommand decoded = LockCodec.decode(command);
    LockOutcome outcome = table.apply(decoded);
    missesSeries =
        !table.keepsSeries() && (missesSeries || NumberedId.parse(decoded.requestId()).isPresent());
    footprint = table.footprint();
    counters.answered(outcome);
    noteChange();
    return OutcomeCodec.encode(outcome);
  }

  private void tell(LockEvent event) {
    counters.happened(event);
    EventId id = new EventId(index, ++ordinal);
    listeners.forEach(listener -> listener.happened(id, event));
  }

  @Override
  public synchronized void snapshot(OutputStream out) throws IOException {
    LockSnapshot.write(table, out);
  }

  @Override
  public synchronized void restore(long lastIndex, DataInputStream snapshot) throws IOException {
    PrincipalUsage restored = new PrincipalUsage();
    table = new LockTable(this::tell, restored);
    LockSnapshot.restore(snapshot, table);
    usage = restored;
    footprint = table.footprint();
    listeners.forEach(listener -> listener.restored(lastIndex, table.views()));
    noteChange();
  }

  /** Sets what runs after each command and each snapshot that is restored. It must not block. */
  void whenChanged(Runnable listener) {
    changed = listener;
  }

  @Override
  public byte[] afterLoss(byte[] snapshot, long counted) {
    return LockSnapshot.afterLoss(snapshot, counted);
  }

  /** Runs a query on this copy, which does not change meanwhile. */
  public <T> T look(Function<LockViews, T> question) {
    return read(table -> question.apply(table.views()));
  }

  public LockCounters counters() {
    return counters;
  }

  OptionalLong nextDeadline() {
    return read(LockTable::nextDeadline);
  }

  public long now() {
    return read(LockTable::now);
  }

  /** Returns whether callers send numbered request ids, which the table takes for plain ones. */
  boolean missesSeries() {
    return missesSeries;
  }

  LockLimits limits() {
    return read(LockTable::limits);
  }

  /**
   * Returns an estimate of the memory that the table takes, in bytes. Does not wait for the lock on
   * the table.
   */
  public long footprint() {
    return footprint;
  }

  /** Returns what a principal has in the table. Does not wait for the lock on the table. */
  Usage usageOf(String principal) {
    return usage.of(principal);
  }

  private void noteChange() {
    changes.increment();
    changed.run();
  }

  /** Returns how often the table has changed. Never blocks, not even during a snapshot. */
  public long changeCount() {
    return changes.sum();
  }

  private synchronized <T> T read(Function<LockTable, T> question) {
    return question.apply(table);
  }

  /**
   * What one principal has in the table.
   *
   * @param bytes the memory of all this and of the delays after expired locks
   */
  record Usage(int locks, int waiters, int sessions, int requests, long bytes) {
    static final Usage NONE = new Usage(0, 0, 0, 0, 0);

    private Usage with(Part part, long more) {
      int one = Long.signum(more);
      return new Usage(
          locks + (part == Part.LOCK ? one : 0),
          waiters + (part == Part.WAITER ? one : 0),
          sessions + (part == Part.SESSION ? one : 0),
          requests + (part == Part.ANSWER ? one : 0),
          bytes + more);
    }
  }

  /**
   * Counts what each principal has in the lock table of this node.
   *
   * <p>Thread-safe: it can be read while the log is applied, without waiting for that. A principal
   * that has nothing takes no memory, and callers without a name are not counted.
   */
  static final class PrincipalUsage implements TableUsage {
    private final Map<String, Usage> byPrincipal = new ConcurrentHashMap<>();

    @Override
    public void changed(Part part, String name, long bytes) {
      String principal = Owner.principalOf(name);
      if (principal != null) {
        byPrincipal.compute(
            principal,
            (any, before) -> {
              Usage now = (before == null ? Usage.NONE : before).with(part, bytes);
              return now.bytes == 0 ? null : now;
            });
      }
    }

    Usage of(String principal) {
      return byPrincipal.getOrDefault(principal, Usage.NONE);
    }
  }
}
