// What programs write must go on compiling: the first part was written against 0.6.
import type { Handler, Lock, LockOptions, Message, Selaras } from "selaras";
import { makeMessage } from "selaras/testing";

const { signal } = new AbortController();
const message: Message<number> = { body: 1, id: "m", queue: "q", deliveries: 1, priority: 4, properties: {}, signal };
const handler: Handler<number> = ({ body }) => body + 1;
handler(message);
const fence = { resource: "r", token: 1n };
export const lock: Lock = { ...fence, fence, signal, held: true, release: async () => {} };

export async function use(client: Selaras, options: LockOptions): Promise<void> {
  await using held = await client.acquire("r", options);
  client.batchWorker("q", (messages) => messages[0]?.fail(held.token));
  client.pool({ concurrency: 8 }).worker("q", handler, { concurrency: 2, priority: 1, weight: 3 });
  makeMessage(1).fail("no");
}

export async function useJobs(client: Selaras): Promise<number> {
  client.worker("q", handler);
  client.worker("q", ({ progress, join }) => progress(join?.failed));
  const first = await client.submit<number>("q", 1, { jobId: "j" });
  const join = await client.join({ then: "q" }, (its) => its.add(first));
  for await (const result of client.results<number>(join)) return result;
  return (await client.after<number>([join.lastStep], { then: "q" })).result({ timeoutMs: 1 });
}
