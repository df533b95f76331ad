// dns.lookup shares four threads with files, zlib and crypto. If a program keeps them busy, a renewal that needs a new
// connection would wait for them until its lease has ended. So a slow or failed lookup gives the last addresses.
import dns from "node:dns";
import type { LookupFunction } from "node:net";
import { within } from "../support/time";

const PATIENCE_MS = 100;

const known = new Map<string, dns.LookupAddress[]>();
const open = new Map<string, Promise<dns.LookupAddress[]>>();

export const lookup: LookupFunction = (host, options, done) => {
  addressesOf(host, options).then(
    (all) => (options.all ? done(null, all) : done(null, all[0]!.address, all[0]!.family)),
    (failure: Error) => done(failure, []),
  );
};

async function addressesOf(host: string, options: dns.LookupOptions): Promise<dns.LookupAddress[]> {
  const fresh = open.get(host) ?? resolve(host, options);
  if (!known.has(host)) return fresh;
  await within(PATIENCE_MS, fresh);
  return known.get(host)!;
}

function resolve(host: string, options: dns.LookupOptions): Promise<dns.LookupAddress[]> {
  const fresh = new Promise<dns.LookupAddress[]>((found, fail) =>
    dns.lookup(host, { ...options, all: true }, (failure, all) => {
      if (failure) return fail(failure);
      known.set(host, all);
      found(all);
    }),
  ).finally(() => open.delete(host));
  open.set(host, fresh);
  return fresh;
}
