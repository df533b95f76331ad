import { mayPass } from "../errors";
import { LogLimit } from "../support/log-limit";
import { sleep, within } from "../support/time";
import type { Transport } from "./transport";

const PAUSE_MS = 1000;

/** Runs startup code in the background until an outage no longer makes it fail. */
export class Setups {
  failure?: Error;
  private readonly open = new Map<AbortController, Promise<unknown>>();
  private readonly warnings = new LogLimit();

  constructor(
    private readonly transport: Transport,
    private readonly onEnd: () => void,
  ) {}

  get areOpen(): boolean {
    return this.open.size > 0;
  }

  start(setup: () => unknown): Promise<void> {
    const stop = new AbortController();
    const result = this.run(setup, stop.signal);
    const ended = result
      .catch((failure: unknown) => {
        if (stop.signal.aborted && failure === stop.signal.reason) return;
        this.failure = failure as Error;
        this.transport.warn(`a setup has failed and is not retried: ${String(failure)}`);
      })
      .finally(() => {
        this.open.delete(stop);
        this.onEnd();
      });
    this.open.set(stop, ended);
    return result;
  }

  /** Waits for the setups to stop, so that none starts a worker afterwards. */
  async close(timeoutMs: number): Promise<void> {
    for (const stop of this.open.keys()) stop.abort();
    await within(timeoutMs, Promise.all(this.open.values()));
  }

  private async run(setup: () => unknown, signal: AbortSignal): Promise<void> {
    for (;;) {
      try {
        await setup();
        return;
      } catch (failure) {
        if (!mayPass(failure)) throw failure;
        if (this.warnings.allows()) this.transport.warn(`a setup has failed and will be retried: ${String(failure)}`);
      }
      await sleep(PAUSE_MS, signal);
    }
  }
}
