package selaras.client.http;

import selaras.client.http.routing.CallSituation.Policy;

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
  /** A large send. A few keep a cluster busy, and more would only delay its other callers. */
  LARGE_SEND,
  OTHER;

  private static final int MAX_CALLS = 100;
  private static final int MAX_LARGE_SENDS = 8;
  private static final int MAX_SMALL_CHARS = 64 << 10;

  int maxInFlight() {
    return switch (this) {
      case WAIT -> Integer.MAX_VALUE;
      case LARGE_SEND -> MAX_LARGE_SENDS;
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
    return this == SEND || this == LARGE_SEND;
  }

  static CallKind of(ApiCall call, CallTimeouts timeouts) {
    if (timeouts.waits()) {
      return WAIT;
    }
    if (call.equals(ApiCall.HEALTH)) {
      return URGENT;
    }
    if (call.route().kind == SEND && call.payload().length() > MAX_SMALL_CHARS) {
      return LARGE_SEND;
    }
    return call.method().equals("DELETE") ? OTHER : call.route().kind;
  }
}
