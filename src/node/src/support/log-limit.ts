import { steadyClock } from "./timers";

const PAUSE_MS = 60_000;

/** Allows a message once a minute, so that a repeated failure does not fill the log. */
export class LogLimit {
  private next = -Infinity;

  allows(): boolean {
    if (steadyClock() < this.next) return false;
    this.next = steadyClock() + PAUSE_MS;
    return true;
  }
}
