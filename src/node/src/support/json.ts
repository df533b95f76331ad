// JSON in which integers stay exact.

/** The access to source text, for which TypeScript has no types yet. */
const EXACT = JSON as unknown as {
  parse(text: string, revive: (key: string, value: unknown, context: { source?: string }) => unknown): unknown;
  rawJSON(text: string): object;
};
const NO_JSON = [Map, Set, Promise, Error, ArrayBuffer];

/** Parses JSON. An integer that a number cannot hold becomes a bigint. */
export function parse(text: string): unknown {
  // The first test is quick, and the second passes over ids that happen to have so many digits.
  if (!/\d{16}/.test(text) || !/(?:^|[:,[\s])-?\d{16}/.test(text)) return JSON.parse(text);
  return EXACT.parse(text, (_, value, { source = "" }) =>
    /^-?\d{16,}$/.test(source) && !Number.isSafeInteger(value) ? BigInt(source) : value,
  );
}

/** Writes JSON, with a bigint as an integer. It refuses values that JSON.stringify would silently lose. */
export function stringify(value: unknown): string {
  return JSON.stringify(value, function (this: Record<string, unknown>, key, it: unknown) {
    const original = this[key]; // before toJSON, which Buffer has and many programs give to BigInt
    if (typeof original === "bigint") return EXACT.rawJSON(original.toString());
    if (original === undefined || typeof original === "string") return it;
    if (typeof it === "number" && !Number.isFinite(it)) throw new TypeError(`JSON cannot hold ${it}, in "${key}"`);
    // with an exponent, it comes back as a number
    if (Number.isInteger(it) && !Number.isSafeInteger(it)) return EXACT.rawJSON((it as number).toExponential());
    if (ArrayBuffer.isView(original) || NO_JSON.some((kind) => it instanceof kind)) {
      throw new TypeError(
        `JSON cannot hold a value of the class ${(original as object).constructor.name}, in "${key}"`,
      );
    }
    return it;
  });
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
