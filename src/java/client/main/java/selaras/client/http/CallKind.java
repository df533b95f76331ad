package selaras.client.http;

import selaras.client.http.routing.CallSituation.Policy;
import selaras.client.http.wire.Payload;
import selaras.client.http.wire.Request;

/**
 * The kinds of calls. Each has its own {@link Slots}, so that thousands of callers of one kind
 * cannot delay another.
 */
enum CallKind {
  /** Keeps a lease, or checks the health. These calls are few, and must not be late. */
  URGENT,
  /** Ends a lease, for which others may be waiting. */
  RELEASE,
  /** Asks for a lock without waiting for it. */
  LOCK,
  /** Reads or stores a cached value. If it fails, the application has to load the value. */
  CACHE,
  /**
   * Waits at a node. These have no limit here, since a slot would be taken for as long as the wait
   * lasts. Each consumer makes one at a time, and the client limits its waits for locks.
   */
  WAIT,
  /** Sends messages to a queue or topic. */
  SEND,
  /** A send of a full batch. A few keep a cluster busy, and more would only delay other callers. */
  FULL_SEND,
  /** A send that is too large for a link. A few of them are enough to keep a cluster busy. */
  LARGE_SEND,
  OTHER;

  private static final int MAX_CALLS = 100;
  private static final int MAX_LARGE_SENDS = 8;

  int maxInFlight() {
    return switch (this) {
      case WAIT -> Integer.MAX_VALUE;
      case FULL_SEND, LARGE_SEND -> MAX_LARGE_SENDS;
      default -> MAX_CALLS;
    };
  }

  Policy policy(CallTimeouts timeouts) {
    if (timeouts.takesSilence()) {
      return Policy.PATIENT;
    }
    return this == URGENT || this == CACHE ? Policy.FREE : Policy.BUDGETED;
  }

  boolean isSend() {
    return this == SEND || this == FULL_SEND || this == LARGE_SEND;
  }

  static CallKind of(ApiCall call, CallTimeouts timeouts) {
    if (timeouts.waits()) {
      return WAIT;
    }
    if (call.equals(ApiCall.HEALTH)) {
      return URGENT;
    }
    CallKind kind = call.method().equals("DELETE") ? OTHER : call.route().kind;
    return kind == SEND ? ofSend(call.payload()) : kind;
  }

  private static CallKind ofSend(Payload payload) {
    if (payload.length() > Request.MAX_LINK_CHARS) {
      return LARGE_SEND;
    }
    return payload.messages().size() >= SharedCalls.LARGEST ? FULL_SEND : SEND;
  }
}
