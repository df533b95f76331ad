// The Node.js worker of WorkerContractIT. RemoteHandlers describes what its handler does.
import { connect } from "node:net";
import { Selaras } from "selaras";

const { QUEUE, HANDLERS, LEASE_MS, GRACE_MS, POOL } = process.env;
const selaras = new Selaras();

async function handle(message) {
  const [port, label] = message.body.split(" ");
  const test = connect({ host: "127.0.0.1", port, signal: label.startsWith("stubborn") ? undefined : message.signal });
  test.write(`${label}\n`);
  let instruction = "";
  for await (const chunk of test) {
    instruction += chunk;
    if (instruction.endsWith("\n")) break;
  }
  const [verb, ...words] = instruction.trim().split(" ");
  if (verb === "fail") throw new Error(words.join(" "));
  if (verb === "send") await selaras.send(words[0], 1);
}

const [concurrency, leaseMs] = [Number(HANDLERS), Number(LEASE_MS)];
const owner = process.argv.includes("pool") ? selaras.pool({ concurrency }) : selaras;
const worker = owner.worker(QUEUE, handle, { concurrency, leaseMs });
for (const [queue, share] of Object.entries(JSON.parse(POOL))) owner.worker(queue, handle, { ...share, leaseMs });

let printed;
setInterval(() => {
  if (worker.healthy === printed) return;
  printed = worker.healthy;
  console.log(`health: ${printed ? "up" : "down"}`);
}, 100).unref();

await selaras.run({ graceMs: Number(GRACE_MS) });
