// Tests how a failed start is reported. DevCommandIT runs startNode with a real node.
import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { startNode } from "selaras/testing";

const directory = mkdtempSync(join(tmpdir(), "selaras-"));
after(() => rmSync(directory, { recursive: true }));

test("a missing command says how to name it", async () => {
  await assert.rejects(startNode({ command: join(directory, "missing") }), /SELARAS_COMMAND/);
});

test("a failed start reports the error output", async () => {
  const command = join(directory, "selaras");
  writeFileSync(command, '#!/bin/sh\necho "refused $*" >&2; exit 1', { mode: 0o755 });
  await assert.rejects(startNode({ command, settings: { a: true } }), /refused dev --port=0 --json --set=a=true/);
});
