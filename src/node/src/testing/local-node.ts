// A real node for integration tests, started with `selaras dev`.
import { type ChildProcessWithoutNullStreams as Child, spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { type ClientOptions, Selaras } from "../client";
import { SelarasError } from "../errors";
import { clearTimeout, setTimeout } from "../support/timers";
import { checkOptions } from "../values";

const STOP_MS = 30_000;
const REPORT_MAX_CHARS = 16_384;

export interface LocalNodeOptions {
  /** Node settings, such as `{ "queue.deliveries.max": 2 }`. */
  settings?: Record<string, string | number | boolean>;
  /** A release's bin/selaras. The default is SELARAS_COMMAND, or else `selaras` on the PATH. */
  command?: string;
}

/** A node with its own Redis. It does not keep this process alive, and exits with it, even if it is killed. */
export interface LocalNode {
  /** The base URL of the API. */
  readonly address: string;
  /** The URL of the web console. */
  readonly console: string;
  /** The path of the node's log, which is deleted with the node. */
  readonly log: string;
  /** Returns a new client for this node. */
  connect(options?: Omit<ClientOptions, "nodes">): Selaras;
  /** Stops the node and deletes its data. */
  close(): Promise<void>;
}

/** Starts a node on a free port and waits until it is ready, for up to three minutes. */
export async function startNode(options: LocalNodeOptions = {}): Promise<LocalNode> {
  checkOptions(options, "settings", "command");
  const command = options.command ?? (process.env.SELARAS_COMMAND || "selaras");
  const settings = Object.entries(options.settings ?? {}).map(([name, value]) => `--set=${name}=${String(value)}`);
  const child = spawn(command, ["dev", "--port=0", "--json", ...settings], {
    env: { SELARAS_RECORD: "no", ...process.env }, // recording a class archive would slow the tests down
    detached: true, // after Ctrl-C, clients still need the node to shut down
  });
  try {
    const ready = JSON.parse(await firstLine(child, command)) as Pick<LocalNode, "address" | "console" | "log">;
    child.stdio.forEach((stream) => stream?.destroy());
    child.unref();
    return { ...ready, connect: (more) => new Selaras({ ...more, nodes: ready.address }), close: () => stop(child) };
  } catch (error) {
    await stop(child);
    throw error;
  }
}

function firstLine(child: Child, command: string): Promise<string> {
  let report = "";
  return new Promise((resolve, reject) => {
    const fail = (text: string) => reject(new SelarasError(text));
    child.on("error", ({ message }) =>
      fail(`cannot run ${command}: ${message}; set SELARAS_COMMAND to the release's bin/selaras`),
    );
    child.once("close", () => fail(`${command} dev failed: ${report.trim()}`));
    child.stderr.setEncoding("utf8").on("data", (text: string) => (report = (report + text).slice(-REPORT_MAX_CHARS)));
    createInterface(child.stdout).once("line", resolve);
  });
}

async function stop(child: Child): Promise<void> {
  if (child.pid === undefined || !child.kill()) return;
  const timer = setTimeout(() => child.kill("SIGKILL"), STOP_MS);
  await once(child, "exit");
  clearTimeout(timer);
}
