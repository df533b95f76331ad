package selaras.client.memory;

import java.util.Locale;

/** Why a message or a join has ended, and the state that its job then has. */
enum EndCause {
  DONE("succeeded"),
  AUTO_ACK("succeeded"),
  MAX_DELIVERIES("failed"),
  REJECTED("failed"),
  /** It has expired and become a dead letter. */
  EXPIRED("failed"),
  PART_FAILED("failed"),
  TTL("expired"),
  RETENTION("expired"),
  DEADLINE("expired"),
  NEVER_SEALED("expired"),
  REQUESTED("cancelled"),
  DELETED("cancelled"),
  REPLACED("cancelled"),
  /** It was unique, and has joined another job. */
  DUPLICATE("cancelled"),
  DROPPED("cancelled"),
  MOVED("cancelled"),
  PURGED("cancelled"),
  QUEUE_DELETED("cancelled"),
  JOIN_ENDED("cancelled"),
  JOIN_FAILED("cancelled");

  private final String state;

  EndCause(String state) {
    this.state = state;
  }

  String state() {
    return state;
  }

  /** Returns the reason in the API. An ordinary success has none. */
  String reason() {
    return this == DONE ? "" : name().toLowerCase(Locale.ROOT);
  }
}
