/// <reference lib="esnext.disposable" preserve="true" />
import { randomUUID } from "node:crypto";
import { LockTimeoutError, ProblemError, UnavailableError } from "../errors";
import { Lease, LEASE_MIN_MS, type Renewal } from "./lease";
import { now } from "../support/time";
import type { Series, Transport } from "../transport/transport";
import { checkOptions, type Fence, millis, segment } from "../values";

const WAIT_MAX_MS = 3_600_000;
const CLEAN_UP_MS = 2000;

export interface LockOptions {
  /** How long to wait while others hold the lock; 10 seconds by default. With 0, the call tries once. */
  waitMs?: number;
  /** How long the lock outlasts a program that has died; 30 seconds by default. */
  leaseMs?: number;
  shared?: boolean;
  /** Makes the resource a semaphore with so many permits. */
  permits?: number;
  /** The number of permits to take; 1 by default. */
  count?: number;
  /** Ends the wait. It has no effect on a lock that was granted. */
  signal?: AbortSignal;
}

/** A lock that was granted. It is renewed in the background until it is released or lost. */
export interface Lock {
  readonly resource: string;
  readonly token: bigint;
  readonly fence: Fence;
  /** Aborts with a LockLostError when the lock is lost, before another holder can get it. */
  readonly signal: AbortSignal;
  readonly held: boolean;
  /** Releases the lock. Rejects with a LockLostError if it was lost before. A second call does nothing. */
  readonly release: () => Promise<void>;
}

/** A lock that its caller has to release. */
export interface DisposableLock extends Lock {
  /** Releases the lock at the end of the block of `await using`. */
  readonly [Symbol.asyncDispose]: () => Promise<void>;
}

interface Grant {
  lock_id: string;
  fencing_token: number | bigint;
}

/** @internal */
export async function acquire(
  transport: Transport,
  name: string,
  resource: string,
  options: LockOptions,
): Promise<DisposableLock> {
  checkOptions(options, "waitMs", "leaseMs", "shared", "permits", "count", "signal");
  const { signal } = options;
  signal?.throwIfAborted();
  const [path, kind] = kindOf(resource, options);
  const end = now() + millis("waitMs", options.waitMs ?? 10_000);
  const leaseMs = millis("leaseMs", options.leaseMs ?? 30_000, LEASE_MIN_MS);
  return transport.withSeries(async (series) => {
    for (;;) {
      // Each request has a holder of its own, so that no other task or late attempt shares its lock.
      const holder = `${name}/${randomUUID()}`;
      const sent = now();
      const waitMs = Math.ceil(Math.min(Math.max(0, end - sent), WAIT_MAX_MS));
      const body = { ...kind, holder_id: holder, ttl_ms: leaseMs, wait_ms: waitMs };
      try {
        const grant = await transport.send<Grant>({
          method: "POST",
          path,
          body,
          waitMs,
          signal,
          series,
          isUrgent: true,
        });
        const lease = new Lease(
          transport,
          `the lock "${resource}"`,
          renewalOf(transport, grant, leaseMs),
          leaseMs,
          sent,
        );
        if (await lease.begin(signal)) return granted(transport, resource, grant, lease);
        await abandon(transport, series, resource, holder);
        throw new LockTimeoutError(`the lock "${resource}" had ended when its grant arrived`);
      } catch (failure) {
        if (failure instanceof LockTimeoutError && now() < end) continue;
        if (failure instanceof ProblemError && !failure.mayHaveBeenApplied) throw failure;
        const isRefused = await abandon(transport, series, resource, holder);
        if (!(failure instanceof UnavailableError)) throw failure;
        // A wait that was repeated at another node begins anew there, and so can outlast its call.
        if (now() < end) continue;
        throw isRefused && waitMs > 0
          ? new LockTimeoutError(`the lock "${resource}" was not granted in time`)
          : failure;
      }
    }
  });
}

function renewalOf(transport: Transport, grant: Grant, leaseMs: number): Renewal {
  const call = { method: "POST", path: "/lock/renew", body: { lock_id: grant.lock_id, ttl_ms: leaseMs } };
  return (timeoutMs, signal) => transport.send({ ...call, timeoutMs, signal, isRepeatable: true, isUrgent: true });
}

function kindOf(resource: string, { shared, permits, count }: LockOptions): [string, object] {
  const name = segment(resource);
  if (permits === undefined && count === undefined) {
    return ["/lock", { resource_id: resource, lock_type: shared ? "shared" : "exclusive" }];
  }
  if (shared || permits === undefined) throw new TypeError("a semaphore needs permits, and cannot be shared");
  return [`/semaphore/${name}`, { permits, count }];
}

/**
 * Releases a lock that may have been granted unseen. The next id of the series also ends its wait. Returns true if the
 * cluster says that the lock was not granted.
 */
async function abandon(transport: Transport, series: Series, resource: string, holder: string): Promise<boolean> {
  const body = { resource_id: resource, holder_id: holder };
  const call = { method: "POST", path: "/unlock", body, series, timeoutMs: CLEAN_UP_MS, isUrgent: true };
  return transport.send(call).then(
    () => false,
    (failure) => failure instanceof ProblemError && failure.title === "not held",
  );
}

function granted(transport: Transport, resource: string, grant: Grant, lease: Lease): DisposableLock {
  const token = BigInt(grant.fencing_token);
  let isReleased = false;
  const lock: DisposableLock = {
    resource,
    token,
    fence: { resource, token },
    signal: lease.signal,
    get held() {
      return lease.isHeld();
    },
    release: async () => {
      if (isReleased) return;
      isReleased = true;
      let loss = lease.signal.reason as Error | undefined;
      lease.stop();
      const timeoutMs = Math.max(CLEAN_UP_MS, Math.min(lease.leftMs(), transport.timeoutMs));
      const body = { lock_id: grant.lock_id };
      try {
        await transport.send({ method: "POST", path: "/unlock", body, timeoutMs, isUrgent: true });
      } catch (failure) {
        if (failure instanceof ProblemError && failure.title === "not held") loss ??= lease.lossFor(failure.message);
        else transport.warn(`the lock "${resource}" will end with its lease: ${String(failure)}`);
      }
      if (loss) throw loss;
    },
    [Symbol.asyncDispose]: () => lock.release(),
  };
  return lock;
}
