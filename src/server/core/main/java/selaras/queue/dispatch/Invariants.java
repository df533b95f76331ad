package selaras.queue.dispatch;

/** Checks what must always hold, in production too. */
final class Invariants {
  private Invariants() {}

  static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalStateException("the dispatcher is inconsistent: " + otherwise);
    }
  }
}
