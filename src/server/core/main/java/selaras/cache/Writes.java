package selaras.cache;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import selaras.async.Futures;
import selaras.cache.Origin.Answer;

/**
 * The writes and deletions that this node sends to the origin. Thread-safe; no thread is blocked.
 * Every failure is reported by the returned future and never thrown.
 */
record Writes(LocalCopies copies, Origin origin) {
  CompletableFuture<Answer> put(Put put) {
    Ticket ticket = copies.begin(put.key());
    return send(ticket, () -> origin.write(put, ticket.holder()), Optional.of(put));
  }

  CompletableFuture<Answer> delete(Delete delete) {
    return send(copies.begin(delete.key()), () -> origin.delete(delete), Optional.empty());
  }

  private CompletableFuture<Answer> send(
      Ticket ticket, Supplier<CompletableFuture<Answer>> call, Optional<Put> put) {
    return copies
        .rest()
        .endBefore(Futures.begun(call))
        .whenComplete((answer, failure) -> {
          if (failure == null) {
            end(ticket, answer, put);
          } else {
            copies.ended(ticket); // if it was carried out, its message still arrives
          }
        });
  }

  private void end(Ticket ticket, Answer answer, Optional<Put> put) {
    if (answer.published()) {
      copies.counters().invalidationsSent.increment();
    }
    switch (answer.outcome()) {
      case WriteOutcome.Written written ->
          copies.writeAnswered(
              ticket,
              written.version(),
              answer.sequence(),
              put.filter(mine -> isMine(answer.repeated(), written)));
      case WriteOutcome.Deleted deleted ->
          copies.writeAnswered(ticket, deleted.version(), answer.sequence(), Optional.empty());
      case WriteOutcome.Absent absent -> copies.foundAbsent(ticket, answer.sequence());
      case WriteOutcome.VersionConflict conflict -> conflicted(ticket, conflict.currentVersion());
      case WriteOutcome.Full full -> copies.ended(ticket);
      case WriteOutcome.StaleFence stale -> copies.ended(ticket);
    }
  }

  private void conflicted(Ticket ticket, long current) {
    if (current == 0) {
      copies.foundAbsent(ticket, Long.MAX_VALUE); // the change number is unknown
    } else {
      copies.writeAnswered(ticket, current, 0, Optional.empty());
    }
  }

  /** Returns whether this call itself wrote the value and entered this node as its holder. */
  private static boolean isMine(boolean repeated, WriteOutcome.Written written) {
    return !repeated && written.state() == Mesi.M;
  }
}
