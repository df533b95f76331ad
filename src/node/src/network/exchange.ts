import type { RawResponse } from "./response";

export interface Request {
  readonly method: string;
  readonly path: string;
  readonly body?: string;
  readonly token?: string;
  /** For how long the call may wait at the node. */
  readonly waitMs?: number;
  /** Whether it passes the requests that wait for a connection. */
  readonly isUrgent?: boolean;
  /** Whether no call waits for it, so that it must not keep the process alive. */
  readonly isBackground?: boolean;
  readonly onWritten?: () => void;
  /** Takes over the request on a link, and returns what the attempt waits for instead. */
  readonly keep?: (exchange: Exchange) => Exchange;
}

/** A request that is on its way. */
export interface Exchange {
  readonly response: Promise<RawResponse>;
  readonly fail: (why: string) => void;
}

/** Where a slow attempt is: waiting for a connection, or for its response on one. */
export type Stage = "unsent" | "link" | "http";

/** Decides for how long an attempt waits. */
export interface Patience {
  /** Returns the time for a connection, or once it is sent, for the response. */
  first(isSent: boolean): number;
  /** Is asked when the time is over. Returns how much longer to wait, or 0 to give up. */
  more(stage: Stage): number;
}

export function patienceOf(ms: number): Patience {
  return { first: () => ms, more: () => 0 };
}
