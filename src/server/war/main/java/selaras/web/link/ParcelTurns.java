package selaras.web.link;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import selaras.link.Frame;

/**
 * Chooses the parcel to write next. The calls take turns, and so do the lanes of each call, so a
 * long parcel delays no short one. A reply comes after all notes of its call. Not thread-safe.
 */
final class ParcelTurns {
  private final SequencedMap<Integer, OfCall> calls = new LinkedHashMap<>();

  private static final class OfCall {
    final SequencedMap<Integer, Deque<Parcel>> lanes = new LinkedHashMap<>(2);
    Parcel reply;
  }

  void add(Parcel parcel) {
    OfCall call = calls.computeIfAbsent(parcel.last.id(), any -> new OfCall());
    if (parcel.last instanceof Frame.Note || call.reply != null) {
      call.lanes.computeIfAbsent(parcel.lane, any -> new ArrayDeque<>(2)).add(parcel);
    } else {
      call.reply = parcel;
    }
  }

  boolean isEmpty() {
    return calls.isEmpty();
  }

  /** Returns the parcel whose turn it is. It stays until {@link #endTurn}. */
  Parcel first() {
    OfCall call = calls.firstEntry().getValue();
    return call.lanes.isEmpty() || (call.reply != null && call.reply.hasBegun())
        ? call.reply
        : call.lanes.firstEntry().getValue().getFirst();
  }

  /** Removes the first parcel if it is done, and lets the others have their turns. */
  void endTurn(Parcel parcel) {
    OfCall call = calls.remove(parcel.last.id());
    if (parcel == call.reply) {
      call.reply = parcel.isDone() ? null : parcel;
    } else if (parcel.isDone() || !parcel.hasPushed()) {
      Deque<Parcel> lane = call.lanes.remove(parcel.lane);
      if (parcel.isDone()) {
        lane.removeFirst();
      }
      if (!lane.isEmpty()) {
        call.lanes.put(parcel.lane, lane);
      }
    }
    if (call.reply != null || !call.lanes.isEmpty()) {
      calls.put(parcel.last.id(), call);
    }
  }

  /** Removes all parcels. Those of a lane are in their order. */
  List<Parcel> removeAll() {
    List<Parcel> all = new ArrayList<>();
    for (OfCall call : calls.values()) {
      call.lanes.values().forEach(all::addAll);
      if (call.reply != null) {
        all.add(call.reply);
      }
    }
    calls.clear();
    return all;
  }
}
