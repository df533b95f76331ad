// The real timers and clocks. Leases and timeouts follow the cluster's time, so the fake timers of an application's
// tests must neither stall nor advance them. ESLint keeps the other modules from using the globals.
import { performance } from "node:perf_hooks";
import timers from "node:timers";

/** Jest, Vitest and Sinon may install their fakes before this module loads. Their clock then has the originals. */
function real<T, Name extends keyof T & string>(owner: T, name: Name): T[Name] {
  const { clock } = owner[name] as { clock?: Record<string, T[Name]> };
  return clock?.[`_${name}`] ?? owner[name];
}

export const setTimeout = real(timers, "setTimeout");
export const clearTimeout = real(timers, "clearTimeout");
export const setInterval = real(timers, "setInterval");
export const clearInterval = real(timers, "clearInterval");
export const setImmediate = real(timers, "setImmediate");
export const nextTick = real(process, "nextTick");
// A fake shadows this method on the instance.
export const steadyClock = (Object.getPrototypeOf(performance) as typeof performance).now.bind(performance);
export const wallClock = real(globalThis, "Date").now;

export function nextTurn(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}
