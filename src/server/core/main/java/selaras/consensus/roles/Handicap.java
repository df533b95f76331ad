package selaras.consensus.roles;

import java.util.EnumSet;
import java.util.Map;

/** What makes a machine a worse Raft leader or Redis master, from the gravest to the lightest. */
public enum Handicap {
  NO_MAJORITY("it hears from no majority"),
  HANGING_DISK("its disk hangs"),
  FEW_SERVERS("it reaches too few Redis servers"),
  DAMAGED_LOG("its Raft files are damaged"),

  /** It may reject every certificate, so that followers cannot reconnect to forward calls. */
  WRONG_CLOCK("its clock is wrong"),
  LAGGING("its log is far behind"),
  DOUBTFUL_CLOCK("its clock is not known to be right"),
  SLOW_DISK("its disk is slow");

  public final String phrase;

  Handicap(String phrase) {
    this.phrase = phrase;
  }

  /** Returns the keys whose value is true. */
  public static EnumSet<Handicap> those(Map<Handicap, Boolean> conditions) {
    var found = EnumSet.copyOf(conditions.keySet());
    found.removeIf(it -> !conditions.get(it));
    return found;
  }

  int gravity() {
    return values().length - ordinal();
  }
}
