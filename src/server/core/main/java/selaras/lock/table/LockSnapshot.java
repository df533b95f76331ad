package selaras.lock.table;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * The binary encoding of a whole {@link LockTable}.
 *
 * <p>The order of everything written is determined by the state, so equal tables give equal bytes,
 * and each queue is restored in its order.
 */
public final class LockSnapshot {
  /** The format until {@link LockCommand.StartSeries}, which nodes of release 0.3 read. */
  private static final int WITHOUT_SERIES = 2;

  /** The same, with a number after the key of each remembered outcome. */
  private static final int WITH_SERIES = 3;

  private LockSnapshot() {}

  public static void write(LockTable table, OutputStream out) throws IOException {
    DataOutputStream data = new DataOutputStream(out);
    write(data, table.state);
    data.flush();
  }

  /** Restores a snapshot into an empty table. */
  public static void restore(DataInput snapshot, LockTable empty) throws IOException {
    read(snapshot, empty.state);
  }

  /**
   * Returns a snapshot of the same table, except that its next fencing token is greater than all
   * that may have been given out since.
   *
   * @param tokens the greatest token that may have been given out
   */
  public static byte[] afterLoss(byte[] snapshot, long tokens) {
    LockTable table =
        ByteCodec.decode(
            snapshot,
            in -> {
              LockTable then = new LockTable(event -> {});
              restore(in, then);
              return then;
            });
    table.state.lastToken = Math.max(table.state.lastToken, tokens);
    return ByteCodec.encode(out -> write(out, table.state));
  }

  private static void write(DataOutput out, LockState state) throws IOException {
    boolean hasSeries = state.requests.keepsSeries;
    out.writeInt(hasSeries ? WITH_SERIES : WITHOUT_SERIES);
    out.writeLong(state.now);
    out.writeLong(state.lastToken);
    out.writeLong(state.lastArrival);
    ClaimCodec.writeLimits(out, state.limits);
    ByteCodec.writeAll(out, state.sessions.values(), LockSnapshot::writeSession);
    ByteCodec.writeAll(
        out,
        state.locks.values().stream().sorted(Comparator.comparingLong(lock -> lock.token)).toList(),
        LockSnapshot::writeLock);
    ByteCodec.writeAll(
        out,
        state.waiters.values().stream().sorted(Waiter.BY_ARRIVAL).toList(),
        LockSnapshot::writeWaiter);
    ByteCodec.writeAll(out, delays(state), LockSnapshot::writeDelay);
    ByteCodec.writeAll(
        out, state.requests.answers.entrySet(), (to, entry) -> writeAnswered(to, entry, hasSeries));
  }

  private static void read(DataInput in, LockState state) throws IOException {
    int format = in.readInt();
    if (format != WITHOUT_SERIES && format != WITH_SERIES) {
      throw new IllegalArgumentException("unknown format of lock table: " + format);
    }
    state.now = in.readLong();
    state.lastToken = in.readLong();
    state.lastArrival = in.readLong();
    state.limits = ClaimCodec.readLimits(in);
    ByteCodec.readAll(in, LockSnapshot::readSession).forEach(state::add);
    for (int left = in.readInt(); left > 0; left--) {
      readLock(in, state);
    }
    ByteCodec.readAll(in, LockSnapshot::readWaiter).forEach(state::add);
    ByteCodec.readAll(in, LockSnapshot::readDelay)
        .forEach(delay -> state.delay(delay.resource(), delay.holderId(), delay.until()));
    state.requests.keepsSeries = format == WITH_SERIES;
    for (int left = in.readInt(); left > 0; left--) {
      var place = new RequestMemory.Place(in.readUTF(), format == WITH_SERIES ? in.readLong() : 0);
      state.requests.put(place, in.readLong(), in.readLong(), OutcomeCodec.read(in));
    }
  }

  private static void writeSession(DataOutput out, Session session) throws IOException {
    out.writeUTF(session.sessionId);
    out.writeUTF(session.holderId);
    out.writeLong(session.leaseMillis);
    out.writeLong(session.deadline);
  }

  private static Session readSession(DataInput in) throws IOException {
    return new Session(in.readUTF(), in.readUTF(), in.readLong(), in.readLong());
  }

  private static void writeLock(DataOutput out, LockEntry lock) throws IOException {
    out.writeUTF(lock.lockId);
    out.writeUTF(lock.holderId);
    ClaimCodec.write(out, lock.wants);
    out.writeLong(lock.token);
    out.writeInt(lock.holds);
    out.writeLong(lock.delayMillis);
    out.writeUTF(lock.session == null ? "" : lock.session.sessionId);
    out.writeLong(lock.deadline());
  }

  private static void readLock(DataInput in, LockState state) throws IOException {
    LockEntry lock = new LockEntry(in.readUTF(), in.readUTF(), ClaimCodec.read(in), in.readLong());
    lock.holds = in.readInt();
    lock.delayMillis = in.readLong();
    state.add(lock);
    Session session = state.sessions.get(in.readUTF());
    long deadline = in.readLong();
    if (session == null) {
      state.setExpiry(lock, deadline);
    } else {
      state.setExpiry(lock, session);
    }
  }

  private static void writeWaiter(DataOutput out, Waiter waiter) throws IOException {
    LockCodec.writeMembers(out, waiter.ask);
    out.writeLong(waiter.arrival);
    out.writeLong(waiter.deadline);
    out.writeBoolean(waiter.ahead);
    out.writeUTF(waiter.caller);
  }

  private static Waiter readWaiter(DataInput in) throws IOException {
    Waiter waiter =
        new Waiter(LockCodec.readAcquire(in), in.readLong(), in.readLong(), in.readBoolean());
    waiter.caller = in.readUTF();
    return waiter;
  }

  private static List<Delay> delays(LockState state) {
    return state.resources.values().stream()
        .flatMap(resource ->
            resource.delays.entrySet().stream()
                .map(delay -> new Delay(resource.name, delay.getKey(), delay.getValue())))
        .toList();
  }

  private static void writeDelay(DataOutput out, Delay delay) throws IOException {
    out.writeUTF(delay.resource());
    out.writeUTF(delay.holderId());
    out.writeLong(delay.until());
  }

  private static Delay readDelay(DataInput in) throws IOException {
    return new Delay(in.readUTF(), in.readUTF(), in.readLong());
  }

  private static void writeAnswered(
      DataOutput out, Map.Entry<String, RequestMemory.Answered> entry, boolean hasNumber)
      throws IOException {
    out.writeUTF(entry.getKey());
    if (hasNumber) {
      out.writeLong(entry.getValue().number());
    }
    out.writeLong(entry.getValue().millis());
    out.writeLong(entry.getValue().fingerprint());
    out.write(entry.getValue().encoded());
  }

  /** A delay that keeps a resource from all but one holder until a log time. */
  private record Delay(String resource, String holderId, long until) {}
}
