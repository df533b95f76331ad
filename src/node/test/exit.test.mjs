// Background work must not delay the exit of a program that does not call close().
import assert from "node:assert/strict";
import dns from "node:dns";
import { Socket } from "node:net";
import { test } from "node:test";
import { Node } from "../dist/transport/node.js";
import { block, sleep } from "./clock.mjs";
import { eventually, GRANT, standIn } from "./stand-in.mjs";

test("a background request that cannot connect is given up soon", async (t) => {
  t.mock.method(dns, "lookup", () => {});
  const connect = t.mock.method(Socket.prototype, "connect");
  void new Node("localhost:1").role();
  await sleep(500);
  assert.equal(connect.mock.calls[0].this.destroyed, true);
});

test("the probe of a silent node ends with the wait that it was for", async (t) => {
  const probe = () => requests.find((it) => it.path === "/health/live");
  const { client, requests } = await standIn(t, {
    "/lock": [() => (block(3000), eventually(probe).then(() => GRANT))],
    "/health/live": [() => new Promise(() => {})],
  });
  await client.withLock("r", { waitMs: 60_000 }, String);
  await sleep(500);
  assert.equal(probe().from.destroyed, true);
});
