import { AsyncResource } from "node:async_hooks";
import type { JobMessage, MessageOptions, PropertyValue } from "./messages";

/**
 * Carries context, such as a tenant, from the sender of a message or job to its handler. The context travels in
 * ordinary properties, so anyone who may send to the queue can forge it.
 */
export interface Interceptor {
  /**
   * Returns properties to add to a message for this queue or topic. Null and undefined values are skipped, and
   * properties that the sender has set itself take precedence. An error fails the send.
   */
  onSend?(destination: string): Record<string, PropertyValue | null | undefined> | undefined;
  /**
   * Wraps each attempt of a handler, except in a batch worker. It must either call `next` once or throw, which has the
   * same effect as an error from the handler. If `next` rejects, the attempt fails even if the error is caught.
   */
  around?(message: JobMessage, next: () => Promise<unknown>): unknown;
}

/** @internal The interceptors of one client, outermost first. */
export class Interceptors {
  private readonly all: readonly Interceptor[];

  constructor(all: readonly Interceptor[] = []) {
    if (!Array.isArray(all) || !all.every(isInterceptor)) {
      throw new TypeError("interceptors must be an array of objects with the functions onSend, around or both");
    }
    this.all = [...all];
  }

  /** Returns the options with the caller's context, or the same object if there is none. */
  onSend<T extends MessageOptions>(destination: string, options: T): T {
    const context = this.all.flatMap((interceptor) => {
      const added = interceptor.onSend?.(destination) ?? {};
      if (typeof added !== "object" || Symbol.iterator in added || typeof added.then === "function") {
        throw new TypeError("onSend must return a plain object, and cannot be async");
      }
      return Object.entries(added).filter(([, value]) => value !== undefined && value !== null);
    });
    if (!context.length) return options;
    const own = Object.entries(options.properties ?? {}).filter(([, value]) => value !== undefined);
    return { ...options, properties: Object.fromEntries([...context, ...own]) };
  }

  /**
   * Each run has a scope of its own, so that not even AsyncLocalStorage.enterWith() reaches the next one.
   *
   * @param onInside is called in the context that each interceptor has set up
   */
  around(message: JobMessage, handler: () => unknown, onInside: () => void): unknown {
    const chain = this.all.reduceRight(
      (inner, it) => (it.around ? () => intercept(it, message, () => (onInside(), inner())) : inner),
      handler,
    );
    return new AsyncResource("SelarasHandler").runInAsyncScope(chain);
  }
}

function isInterceptor(given: unknown): given is Interceptor {
  const { onSend, around } = (given ?? {}) as Record<string, unknown>;
  const hooks = [onSend, around].filter((it) => it !== undefined);
  return hooks.length > 0 && hooks.every((it) => typeof it === "function");
}

/** Ends only after the handler, and succeeds only if that has, even if the interceptor forgets to await it. */
async function intercept(interceptor: Interceptor, message: JobMessage, inner: () => unknown): Promise<unknown> {
  let outcome: Promise<unknown> | undefined;
  let hasReturned = false;
  const next = () => {
    if (outcome || hasReturned) throw new TypeError("call next() once, before around() ends");
    outcome = new Promise((resolve) => resolve(inner()));
    outcome.catch(() => {});
    return outcome;
  };
  try {
    await interceptor.around!(message, next);
  } finally {
    hasReturned = true;
    await outcome?.catch(() => {});
  }
  if (!outcome) throw new TypeError("an interceptor returned without calling next()");
  return outcome;
}
