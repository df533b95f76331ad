package selaras.queue.dispatch;

import java.util.List;
import selaras.queue.Consume;
import selaras.queue.Delivery;

/** One consume call, from the decision to make it until its messages are reported. */
final class LeaseCall implements Effect {
  final Member member;
  final Consume command;
  final ByteBudget.Claim claim;
  final Line.Look look;
  final long beganNanos;

  /** Whether its queue is held, because its consumer has left and its messages will return. */
  boolean holdsQueue;

  boolean hasEnded;
  List<Delivery> deliveries = List.of();

  /** Why it has failed, or null. */
  Throwable refusal;

  LeaseCall(
      Member member, Consume command, ByteBudget.Claim claim, Line.Look look, long beganNanos) {
    this.member = member;
    this.command = command;
    this.claim = claim;
    this.look = look;
    this.beganNanos = beganNanos;
  }

  String queue() {
    return member.queue.name();
  }

  /** Returns how many deliveries its queue had made when it ended, or 0 if that is unknown. */
  long position() {
    return deliveries.isEmpty() ? 0 : deliveries.getLast().position();
  }
}
