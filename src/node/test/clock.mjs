// Gives the package and its tests a clock that goes on by one step at most in each turn of the event loop. A client and
// its stand-in share that loop, so a call takes the same time on any machine, however slow or busy it is.
import timers from "../dist/support/timers.js";

const STEP_MS = 5;

const every = setInterval;
// With a fraction, rounding errors would decide anew in each run whether a time that is hit exactly has passed.
const [steady, wall] = [Math.ceil(performance.now()), Date.now()];
let passed = 0;
let turn;

every(() => (turn ??= setImmediate(() => ([passed, turn] = [passed + STEP_MS, undefined]))), STEP_MS).unref();

performance.now = () => steady + passed;
Date.now = () => wall + passed;

globalThis.setInterval = (action, ms) => {
  let due = passed + ms;
  return every(() => {
    if (passed < due) return;
    due = passed + ms;
    action();
  }, STEP_MS);
};

globalThis.setTimeout = (action, ms) => {
  const timer = setInterval(() => (clearInterval(timer), action()), ms);
  return timer;
};

Object.assign(timers, { setTimeout, setInterval, steadyClock: () => performance.now(), wallClock: () => Date.now() });

export const sleep = (ms, value) => new Promise((resolve) => setTimeout(() => resolve(value), ms));

/** Lets time pass in which no timer runs and no socket is read. */
export const block = (ms) => void (passed += ms);
