package selaras.acceptance.ledger;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import selaras.acceptance.ledger.JobLedger.Name;
import selaras.acceptance.ledger.JobLedger.Outcome;

/**
 * Compares the message of each join with the outcomes of its parts. That it comes exactly once is
 * checked as for any message, by the {@link Ledger}. Thread-safe.
 */
final class JoinLedger {
  enum Kind {
    WAITS_FOR_ALL,
    FAILS_FAST,
    /** Its creator has gone, so it ends at its deadline. */
    NEVER_SEALED
  }

  /** The properties of the message of a join. */
  record Message(String state, int parts, int succeeded, int failed, int cancelled) {}

  private static final class Facts {
    final Set<Name> tried = new HashSet<>();
    final Set<Name> added = new HashSet<>();
    Kind kind;
    Message message;
  }

  private final Ledger ledger;
  private final JobLedger jobs;
  private final Map<Name, Facts> all = new HashMap<>();

  JoinLedger(Ledger ledger, JobLedger jobs) {
    this.ledger = ledger;
    this.jobs = jobs;
  }

  private Facts of(Name join) {
    return all.computeIfAbsent(join, any -> new Facts());
  }

  synchronized void created(Name join, Kind kind) {
    of(join).kind = kind;
    jobs.storedAsJoin(join);
  }

  /** To be called before a part is added. It may be one even if the last attempt is refused. */
  synchronized void adding(Name join, Name part) {
    of(join).tried.add(part);
    if (of(join).kind == Kind.FAILS_FAST) {
      jobs.mayBeCancelled(part);
    }
  }

  synchronized void added(Name join, Name part) {
    if (of(join).added.add(part)) {
      jobs.stored(part);
    }
  }

  synchronized void delivered(Name join, Message message) {
    of(join).message = message;
  }

  synchronized List<Name> names() {
    return List.copyOf(all.keySet());
  }

  /** To be called once all calls have had their answers. What is missing has its own violation. */
  synchronized void check() {
    all.forEach((join, facts) -> {
      if (facts.message != null) {
        jobs.outcome(join).ifPresent(outcome -> check(join, facts, outcome));
      }
    });
  }

  private void check(Name join, Facts facts, Outcome outcome) {
    ledger.count("joins " + outcome.state());
    List<Outcome> parts =
        facts.added.stream().map(jobs::outcome).flatMap(Optional::stream).toList();
    List<Outcome> before = parts.stream().filter(it -> it.endedAt() <= outcome.endedAt()).toList();
    Message message = facts.message;
    boolean mayEndEarly =
        facts.kind == Kind.NEVER_SEALED
            || (facts.kind == Kind.FAILS_FAST && message.failed() + message.cancelled() > 0);
    Message due = messageAfter(facts, before);
    if (!mayEndEarly && before.size() < facts.added.size()) {
      ledger.violation("too early: " + join + " has ended before a part among " + facts.added);
    } else if (!outcome.state().equals(message.state())
        || !(mayEndEarly ? isWithin(message, due, facts) : message.equals(due))) {
      ledger.violation("wrong counts: %s has %s for %s".formatted(join, message, due));
    }
  }

  private static Message messageAfter(Facts facts, List<Outcome> parts) {
    int succeeded = count(parts, "succeeded");
    String state = succeeded == facts.added.size() ? "succeeded" : "failed";
    return new Message(
        facts.kind == Kind.NEVER_SEALED ? "expired" : state,
        facts.added.size(),
        succeeded,
        count(parts, "failed"),
        count(parts, "cancelled"));
  }

  private static int count(List<Outcome> parts, String state) {
    return (int) parts.stream().filter(it -> it.state().equals(state)).count();
  }

  /** A join that ends early lacks the notices on their way, and may have refused parts. */
  private static boolean isWithin(Message message, Message due, Facts facts) {
    int unsure = facts.tried.size() - facts.added.size();
    return message.state().equals(facts.kind == Kind.NEVER_SEALED ? "expired" : "failed")
        && message.parts() >= due.parts()
        && message.parts() <= due.parts() + unsure
        && message.succeeded() <= due.succeeded() + unsure
        && message.failed() <= due.failed() + unsure
        && message.cancelled() <= due.cancelled() + unsure;
  }
}
