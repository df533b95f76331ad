// Checks the arguments of calls, which plain JavaScript does not, and converts them to the forms of the API.
import { hostname } from "node:os";
import { basename } from "node:path";

/** Makes a call fail if a later holder of the lock has shown its token. */
export interface Fence {
  readonly resource: string;
  readonly token: bigint;
}

/** Gets what happens in the background. The console and the usual loggers fit. */
export interface Logger {
  warn(message: string): void;
}

export function fenceMember(fence: Fence | undefined): { resource_id: string; fencing_token: bigint } | undefined {
  return fence === undefined ? undefined : { resource_id: fence.resource, fencing_token: BigInt(fence.token) };
}

/** Refuses a misspelt option, which would otherwise be ignored. */
export function checkOptions<T extends object>(options: T, ...known: (keyof T & string)[]): void {
  if (typeof options !== "object" || options === null) throw new TypeError("the options must be an object");
  const unknown = Object.keys(options).find((name) => !(known as string[]).includes(name));
  if (unknown !== undefined) throw new TypeError(`unknown option "${unknown}"; the options are ${known.join(", ")}`);
}

/** Rounds up, because 0 often means "never". */
export function millis(name: string, value: number, least = 0): number {
  if (typeof value !== "number") throw new TypeError(`${name} must be a number of milliseconds`);
  if (!(value >= least)) throw new RangeError(`${name} must be at least ${least}, not ${value}`);
  return Math.ceil(value);
}

export function wholeNumber(name: string, value: number, least: number, most = Infinity): number {
  if (Number.isInteger(value) && value >= least && value <= most) return value;
  throw new RangeError(`${name} must be ${most === Infinity ? `at least ${least}` : `from ${least} to ${most}`}`);
}

export function optionalMillis(name: string, value: number | undefined): number | undefined {
  return value === undefined ? undefined : millis(name, value);
}

/** Encodes a name as one segment of a path. */
export function segment(name: string): string {
  if (typeof name !== "string" || !name) throw new TypeError("a name must be a string that is not empty");
  return encodeURIComponent(name);
}

export function query(parameters: Record<string, string | number | bigint | undefined>): string {
  return Object.entries(parameters)
    .flatMap(([name, value]) => (value === undefined ? [] : `${name}=${encodeURIComponent(value.toString())}`))
    .join("&");
}

/** Renames the members of a definition as the API names them: maxDeliveries becomes max_deliveries. */
export function apiNames(definition: object): Record<string, unknown> {
  const rename = (name: string) => name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
  return Object.fromEntries(Object.entries(definition).map(([name, value]) => [rename(name), value as unknown]));
}

/** Returns program@host:pid, by which operators know holders and consumers. */
export function processName(program: string | undefined): string {
  const parts = [program || basename(process.argv[1] ?? "node"), hostname()];
  return `${parts.map((part) => part.replace(/[^\w.-]/g, "_").slice(0, 64)).join("@")}:${process.pid}`;
}
