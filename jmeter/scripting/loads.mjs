// The loads of Node.js, for Selaras or for BullMQ. Each line of the input is a load, the number of its callers, handlers
// or parts, and its seconds. Unless a load says otherwise, the answer has its messages a second, and the µs of this
// program's processor time for each. Lines that start with "everyday" are for everyday.mjs.
import { createInterface } from "node:readline";
import { EverydayLoad } from "./everyday.mjs";

const [system, address] = process.argv.slice(2);
const BODY = { text: "x".repeat(1000) };
const RESULT = { pages: 12, address: "reports/2030/07.pdf" };
const HANDLERS = 50;
const PARTS_AT_ONCE = 500;

const partsOf = (count, first = 0) => Array.from({ length: count }, (_, page) => ({ page: first + page }));

/** Calls `add` with the parts in batches. */
async function inBatches(count, add) {
  for (let at = 0; at < count; at += PARTS_AT_ONCE) await add(partsOf(Math.min(PARTS_AT_ONCE, count - at), at));
}

async function selarasQueues() {
  const { Selaras } = await import("selaras");
  const selaras = new Selaras({ nodes: address });
  const workers = new Selaras({ nodes: address });
  const start = (name, concurrency, handler, onDone = () => {}) => {
    const worker = selaras.worker(name, handler, { concurrency }).on("completed", onDone);
    return () => worker.stop();
  };
  return (name, keepsResults) => {
    const names = [name];
    const last = () => (names[1] = `${name}-last`);
    return {
      send: () => selaras[keepsResults ? "submit" : "send"](name, BODY),
      fill: (count) => selaras[keepsResults ? "submitAll" : "sendAll"](name, new Array(count).fill({ body: BODY })),
      ask: async (fields) => (await selaras.submit(name, { ...BODY, ...fields })).result(),
      serve(concurrency, handler) {
        const worker = workers.worker(name, (job) => handler(job.body), { concurrency });
        return () => worker.stop();
      },
      submit: (count) => inBatches(count, (parts) => Promise.all(parts.map((it) => selaras.submit(name, it)))),
      join: (count) =>
        selaras.join({ then: last(), message: {} }, async (join) => {
          for (const part of partsOf(count)) await join.submit(name, part);
        }),
      work: (...rest) => start(name, ...rest),
      awaitLast: (handler) => start(last(), 1, handler),
      remove: () => Promise.all(names.map((it) => selaras.call("DELETE", `/queue/${it}`))),
    };
  };
}

async function bullmqQueues() {
  const { FlowProducer, Queue, QueueEvents, Worker } = await import("bullmq");
  const { Redis } = await import("ioredis");
  const connection = { host: "127.0.0.1", port: Number(address) };
  const start = (name, concurrency, handler, onDone = () => {}) => {
    const worker = new Worker(name, handler, { connection, concurrency }).on("completed", onDone);
    return () => worker.close();
  };
  return async (name, keepsResults) => {
    const queue = new Queue(name, { connection, defaultJobOptions: { removeOnComplete: !keepsResults } });
    queue.setMaxListeners(0); // each wait for a result adds one
    await queue.waitUntilReady();
    let events, flows; // only the loads that need them pay for these
    return {
      send: () => queue.add("job", BODY),
      fill: (count) => queue.addBulk(new Array(count).fill({ name: "job", data: BODY })),
      async ask(fields) {
        if (!events) await (events = new QueueEvents(name, { connection })).waitUntilReady();
        return (await queue.add("job", { ...BODY, ...fields })).waitUntilFinished(events, 60_000);
      },
      serve: (concurrency, handler) => start(name, concurrency, (job) => handler(job.data)),
      join(count) {
        const children = partsOf(count).map((data) => ({ name: "part", queueName: name, data }));
        return (flows ??= new FlowProducer({ connection })).add({ name: "last", queueName: `${name}-last`, children });
      },
      work: (...rest) => start(name, ...rest),
      awaitLast: (handler) => start(`${name}-last`, 1, handler),
      async remove() {
        await Promise.all([queue.close(), events?.close(), flows?.close()]);
        const redis = new Redis(connection); // this Redis has nothing else, and obliterate() would take seconds
        await redis.flushdb().finally(() => redis.disconnect());
      },
    };
  };
}

/** Returns a function that gives the figures for the messages since now. */
function stopwatch() {
  const [began, used] = [performance.now(), process.cpuUsage()];
  return (count) => {
    const { user, system } = process.cpuUsage(used);
    return [(count * 1000) / (performance.now() - began), (user + system) / count];
  };
}

async function send(queue, callers, seconds) {
  const [figures, end] = [stopwatch(), performance.now() + seconds * 1000];
  let count = 0;
  const caller = async () => {
    for (; performance.now() < end; count++) await queue.send();
  };
  await Promise.all(Array.from({ length: callers }, caller));
  return figures(count);
}

/** The time runs from the first confirmed message to the last, so the start of a worker does not count. */
async function work(queue, handlers, seconds, result) {
  const backlog = Math.ceil(seconds * (handlers > 1 ? 8000 : 1000));
  await queue.fill(backlog);
  let [count, figures, stop] = [0];
  const measured = await new Promise((resolve) => {
    stop = queue.work(
      handlers,
      async () => result,
      () => {
        figures ??= stopwatch();
        if (++count === backlog) resolve(figures(count));
      },
    );
  });
  await stop();
  return measured;
}

/** Returns the median and the 90th percentile of what a step says of its own time, in µs. */
async function times(seconds, step) {
  await step(); // the workers start in it
  const all = [];
  for (const end = performance.now() + seconds * 1000; performance.now() < end;) all.push((await step()) * 1000);
  all.sort((one, other) => one - other);
  return [0.5, 0.9].map((share) => all[Math.ceil(all.length * share) - 1]);
}

/** The time from the submit of a job to its result. */
async function trip(queue, handlers, seconds) {
  const stop = queue.work(handlers, async () => RESULT);
  return times(seconds, async () => {
    const began = performance.now();
    if ((await queue.ask()).pages !== RESULT.pages) throw new Error("the result is wrong");
    return performance.now() - began;
  }).finally(stop);
}

/** The time from the return of the last part's handler to the start of the last step. The parts wait for the seal. */
async function last(queue, count, seconds) {
  let sealed, returned, onLast;
  const handle = async () => {
    await sealed;
    returned = performance.now();
    return RESULT;
  };
  const stops = [queue.work(HANDLERS, handle), queue.awaitLast(async () => onLast(performance.now() - returned))];
  const step = () => new Promise((resolve, reject) => ((onLast = resolve), (sealed = queue.join(count)).catch(reject)));
  return times(seconds, step).finally(() => Promise.all(stops.map((stop) => stop())));
}

/** Stores all parts, and then handles them. Returns the parts a second of the whole, and of each of the two. */
async function inPhases(count, store, handle) {
  const began = performance.now();
  await store();
  const stored = performance.now();
  let stops;
  await new Promise((resolve) => (stops = handle(() => resolve())));
  const ended = performance.now();
  await Promise.all(stops.map((stop) => stop()));
  return [ended - began, stored - began, ended - stored].map((ms) => (count * 1000) / ms);
}

function joined(queue, count) {
  const handle = (onEnd) => [queue.work(HANDLERS, async () => RESULT), queue.awaitLast(async () => onEnd())];
  return inPhases(count, () => queue.join(count), handle);
}

function unjoined(queue, count) {
  let done = 0;
  const handle = (onEnd) => [
    queue.work(
      HANDLERS,
      async () => RESULT,
      () => ++done === count && onEnd(),
    ),
  ];
  return inPhases(count, () => queue.submit(count), handle);
}

const OF_MESSAGES = { send, work };
const OF_JOBS = { submit: send, results: (...given) => work(...given, RESULT), trip, last, joined, unjoined };

const open = await { selaras: selarasQueues, bullmq: bullmqQueues }[system]();
const newQueue = (keepsResults) => open(`speed-${process.pid}`, keepsResults);

async function measure(load, [number, seconds]) {
  const queue = await newQueue(load in OF_JOBS);
  const figures = await (OF_MESSAGES[load] ?? OF_JOBS[load])(queue, Number(number), Number(seconds));
  await queue.remove();
  return figures.map(Math.round).join(" ");
}

let everyday;
const EVERYDAY_COMMANDS = {
  async open([handlers]) {
    everyday = new EverydayLoad(await newQueue(true), Number(handlers));
    return everyday.play(["0,0"]); // connects before the first turn
  },
  play: (arrivals) => everyday.play(arrivals),
  close: () => everyday.close().then(() => "closed"),
};

for await (const line of createInterface({ input: process.stdin })) {
  const [load, ...words] = line.split(" ");
  console.log(await (load === "everyday" ? EVERYDAY_COMMANDS[words[0]](words.slice(1)) : measure(load, words)));
}
