import { within } from "./time";
import { nextTurn } from "./timers";

/** Lets close() wait for operations that have begun, even if nobody awaits them. */
export class Pending {
  private readonly operations = new Set<Promise<unknown>>();

  async track<T>(operation: Promise<T>): Promise<T> {
    this.operations.add(operation);
    try {
      return await operation;
    } finally {
      this.operations.delete(operation);
    }
  }

  /** Waits until the callers of the operations begun so far have their outcomes. Returns false on timeout. */
  async drain(timeoutMs: number): Promise<boolean> {
    if (!this.operations.size) return true;
    const isSettled = await within(timeoutMs, Promise.allSettled(this.operations));
    await nextTurn();
    return isSettled;
  }
}
