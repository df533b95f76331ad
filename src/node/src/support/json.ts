// JSON in which integers stay exact. JSON.parse and JSON.stringify of Node.js 20 give no access to the text of a
// number, so such numbers pass through them as strings with a random prefix.
import { randomUUID } from "node:crypto";

const MARK = `${randomUUID()}:`;
const NO_JSON = [Map, Set, Promise, Error, ArrayBuffer];
const MARKED = new RegExp(`"${MARK}([^"]+)"`, "g");

/** Parses JSON. An integer that a number cannot hold becomes a bigint. */
export function parse(text: string): unknown {
  // The first test is quick, and the second passes over ids that happen to have so many digits.
  if (!/\d{16}/.test(text) || !/(?:^|[:,[\s])-?\d{16}/.test(text)) return JSON.parse(text);
  return JSON.parse(markLargeIntegers(text), (_, value: unknown) =>
    typeof value === "string" && value.startsWith(MARK) ? BigInt(value.slice(MARK.length)) : value,
  );
}

function markLargeIntegers(text: string): string {
  const tokens = /\\.|"|-?\d[\d.eE+-]*/g;
  let isInString = false;
  return text.replace(tokens, (token) => {
    if (token === '"') isInString = !isInString;
    const isLarge = !isInString && /^-?\d{16,}$/.test(token) && !Number.isSafeInteger(Number(token));
    return isLarge ? `"${MARK}${token}"` : token;
  });
}

/** Writes JSON, with a bigint as an integer. It refuses values that JSON.stringify would silently lose. */
export function stringify(value: unknown): string {
  const text = JSON.stringify(value, function (this: Record<string, unknown>, key, it: unknown) {
    const original = this[key]; // before toJSON, which Buffer has and many programs give to BigInt
    if (typeof original === "bigint") return MARK + original.toString();
    if (original === undefined || typeof original === "string") return it;
    if (typeof it === "number" && !Number.isFinite(it)) throw new TypeError(`JSON cannot hold ${it}, in "${key}"`);
    // with an exponent, it comes back as a number
    if (Number.isInteger(it) && !Number.isSafeInteger(it)) return MARK + (it as number).toExponential();
    if (ArrayBuffer.isView(original) || NO_JSON.some((kind) => it instanceof kind)) {
      throw new TypeError(
        `JSON cannot hold a value of the class ${(original as object).constructor.name}, in "${key}"`,
      );
    }
    return it;
  });
  return text.includes(MARK) ? text.replace(MARKED, "$1") : text;
}

/** Adds members to the JSON of an object. */
export function withMembers(json: string, members: object): string {
  const more = stringify(members);
  return more === "{}" ? json : json === "{}" ? more : `${json.slice(0, -1)},${more.slice(1)}`;
}

/** Returns the value of a message or a key, unless JSON would leave it out. */
export function payload(value: unknown): unknown {
  if (["undefined", "function", "symbol"].includes(typeof value)) {
    throw new TypeError(`JSON cannot hold a value of the type ${typeof value}`);
  }
  return value;
}
