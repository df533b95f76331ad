package selaras.queue.dispatch;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** A queue that has consumers on this node. Deterministic; not thread-safe. */
final class AwaitedQueue {
  /** The regular checks for which a program stays admitted after it has stopped asking. */
  private static final int ADMITTED_CHECKS = 3;

  final String name;
  final Map<Line.Key, Line> lines = new LinkedHashMap<>();
  boolean isListening;

  /** The members that count against its limit of waiting consumers. */
  int places;

  /** When a rate limit or a delay lets it deliver again, or null. */
  Timeline.Deadline wake;

  /** The reasons for which messages may be on their way back. */
  private int holds;

  /** The programs that {@code turns.lua} has let in, with the checks since each last asked. */
  private final Map<String, Integer> admitted = new HashMap<>();

  private boolean wasUsed = true;

  AwaitedQueue(String name) {
    this.name = name;
  }

  Line enter(Line.Key key) {
    Line line = lines.computeIfAbsent(key, any -> new Line(this, key));
    line.members++;
    wasUsed = true;
    return line;
  }

  /** The plain line stays, since its next consumer can use what it knows. */
  void leave(Line line) {
    if (--line.members == 0 && !line.key.equals(Line.Key.PLAIN)) {
      lines.remove(line.key);
    }
    wasUsed = true;
  }

  boolean isHeld() {
    return holds > 0;
  }

  void hold() {
    holds++;
  }

  void endHold() {
    Invariants.require(--holds >= 0, "a hold has ended twice");
  }

  boolean isAdmitted(Member member) {
    return member.program().filter(admitted::containsKey).isPresent();
  }

  void admit(Member member) {
    member.program().ifPresent(it -> admitted.put(it, 0));
  }

  void dismiss(Member member) {
    member.program().ifPresent(admitted::remove);
  }

  /** Counts a regular check. Returns false if nobody has used the queue since the previous one. */
  boolean age() {
    admitted.replaceAll((program, checks) -> checks + 1);
    admitted.values().removeIf(checks -> checks > ADMITTED_CHECKS);
    boolean isInUse = wasUsed || isHeld() || lines.values().stream().anyMatch(it -> it.members > 0);
    wasUsed = false;
    return isInUse;
  }
}
