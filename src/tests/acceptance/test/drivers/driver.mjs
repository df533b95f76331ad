// Drives the package for Node.js. See README.md.
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { LockLostError, Reject, Selaras } from "selaras";

const client = new Selaras({ name: "driver", timeoutMs: Number(process.env.DRIVER_TIMEOUT_MS) });
const pools = {};
let finished = false;

// The cases have no long run of digits inside a string.
const parse = (line) =>
  JSON.parse(line.replace(/(?<=[:,[])\d{17,}/g, '"bigint $&"'), (_, it) =>
    typeof it === "string" && it.startsWith("bigint ") ? BigInt(it.slice(7)) : it,
  );

function say(members) {
  const text = JSON.stringify(members, (_, it) => (typeof it === "bigint" ? `bigint ${it}` : it));
  console.log(text.replace(/"bigint (\d+)"/g, "$1"));
}

function camel(members = {}) {
  const rename = (name) => name.replace(/_(.)/g, (_, letter) => letter.toUpperCase());
  return Object.fromEntries(Object.entries(members).map(([name, value]) => [rename(name), value]));
}

async function doWork(work, signal, facts) {
  signal.addEventListener("abort", () => signal.reason instanceof LockLostError && say({ event: "lost" }));
  say({ event: "began", ...facts });
  if (work.block_ms) {
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, work.block_ms);
    say({ event: "unblocked", held: !signal.aborted });
  }
  while (work.wait && !finished) await sleep(20, undefined, { signal });
  if (work.fail) throw new Error(work.fail);
  if (work.reject) throw new Reject(work.reject);
}

function worker({ queue, forwardTo, reply, pool, ...options }) {
  const handle = async (message) => {
    const { body, properties, deliveries, key, priority, signal, join } = message;
    const work = body?.work ?? {};
    if (forwardTo) await client.send(forwardTo, body, { properties });
    if (reply) await client.reply({ properties }, reply);
    work.progress?.forEach(message.progress);
    if (message.lastCheckpoint !== undefined) return message.lastCheckpoint;
    if (work.checkpoint) await message.checkpoint(work.checkpoint);
    if (work.parts) await client.joinOf(message, (its) => addParts(its, work.parts));
    await doWork(work, signal, { queue, message: body, deliveries, key, priority, join });
    if (work.results) return listOf(client.results(message));
    return work.no_json ? new Set() : work.length ? "x".repeat(work.length) : work.result;
  };
  const owner = pool ? (pools[pool] ??= client.pool({ concurrency: pool })) : client;
  owner.worker(queue, handle, options);
}

function batchWorker({ queue, ...options }) {
  const handle = (messages) => {
    say({ event: "list", size: messages.length });
    for (const { body, fail } of messages) if (body?.work?.reject) fail(new Reject(body.work.reject));
    return messages.map((it) => it.body?.work?.result);
  };
  client.batchWorker(queue, handle, options);
}

async function addParts(join, parts) {
  for (const part of parts) {
    await ("message" in part ? join.submit(part.to, part.message, camel(part.options)) : join.add(jobOf(camel(part))));
  }
}

async function join({ options, parts, fail }) {
  const made = await client.join(camel(options), async (its) => {
    await addParts(its, parts);
    if (fail) throw new Error(fail);
  });
  return handleOf(made.lastStep);
}

async function listOf(items) {
  const all = [];
  for await (const item of items) all.push(item);
  return all;
}

const outgoing = (messages) => messages.map((it) => ({ body: it.message, ...camel(it.options) }));
const jobOf = ({ queue, jobId }) => client.job(queue, jobId);
const handleOf = ({ queue, id, duplicate }) => ({ queue, job_id: id, duplicate });

const failureOf = ({ name, message, mayHaveBeenApplied }) => ({
  error: name,
  text: message,
  may_have_been_applied: !!mayHaveBeenApplied,
});

const commands = {
  lock: ({ resource, work, ...options }) =>
    client.withLock(resource, options, ({ signal, token }) => doWork(work, signal, { token })),
  send: ({ to, message, options, fence }) => client.send(to, message, { ...camel(options), fence }),
  publish: ({ to, message }) => client.publish(to, message),
  send_all: ({ to, messages }) => client.sendAll(to, outgoing(messages)),
  send_each: ({ to, messages }) =>
    Promise.all(messages.map((it) => client.send(to, it.message, camel(it.options)).catch(failureOf))),
  submit: ({ to, message, options }) => client.submit(to, message, camel(options)).then(handleOf),
  submit_all: async ({ to, messages }) => (await client.submitAll(to, outgoing(messages))).map(handleOf),
  status: (job) => jobOf(job).status(),
  result: ({ timeoutMs, ...job }) => jobOf(job).result({ timeoutMs }),
  cancel: (job) => jobOf(job).cancel(),
  rerun: (job) => jobOf(job).rerun().then(handleOf),
  latest: (job) => jobOf(job).latest().then(handleOf),
  jobs: async (filter) => (await listOf(client.jobs(filter))).map((it) => it.id),
  rerun_all: async ({ queue, ...filter }) => (await client.rerunAll(queue, filter)).rerun,
  last_job: async ({ name }) => (await client.scheduleStatus(name)).lastJob,
  join,
  after: ({ jobs, options }) => client.after(jobs.map(camel).map(jobOf), camel(options)).then(handleOf),
  parts: async ({ state, ...job }) =>
    (await listOf(client.parts(jobOf(job), { state }))).map(({ id, state, error }) => ({ job_id: id, state, error })),
  close: () => client.close(),
  get: async ({ key, fence }) => {
    const entry = await client.cache.entry(key, { fence });
    return { found: entry.value !== undefined, ...entry };
  },
  set: ({ key, value, fence }) => client.cache.set(key, value, { fence }),
  compare_and_set: ({ key, value, version }) => client.cache.compareAndSet(key, value, version),
  delete: ({ key, fence }) => client.cache.delete(key, { fence }),
  declare_queue: ({ name, definition }) => client.declareQueue(name, camel(definition)),
  update_queue: ({ name, definition }) => client.updateQueue(name, camel(definition)),
  declare_schedule: ({ name, definition }) => client.declareSchedule(name, camel(definition)),
  subscribe: ({ topic, queue }) => client.subscribe(topic, queue),
  worker,
  batch_worker: batchWorker,
  run: async (options) => {
    const run = client.run(options);
    say({ event: "running" });
    await run.finally(() => process.stdin.unref()); // nothing of the client may keep the program alive now
  },
  finish: () => (finished = true),
};

createInterface({ input: process.stdin })
  .on("close", () => process.exit())
  .on("line", async (line) => {
    const { id, do: action, ...members } = parse(line);
    try {
      say({ id, result: (await commands[action](camel(members))) ?? null });
    } catch (failure) {
      say({ id, ...failureOf(failure) });
    }
  });
