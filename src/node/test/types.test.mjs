import assert from "node:assert/strict";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import ts from "typescript";

test("a program that builds its own messages and locks compiles", () => {
  const file = fileURLToPath(new URL("types.mts", import.meta.url));
  const options = { strict: true, skipLibCheck: true, module: ts.ModuleKind.NodeNext, types: ["node"] };
  const errors = ts.getPreEmitDiagnostics(ts.createProgram([file], options));
  assert.deepEqual(
    errors.map((it) => ts.flattenDiagnosticMessageText(it.messageText, " ")),
    [],
  );
});
