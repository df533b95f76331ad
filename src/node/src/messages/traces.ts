// Carries W3C Trace Context from a sender to the handler, in a program that has the API of OpenTelemetry.
import type * as OpenTelemetry from "@opentelemetry/api";

/** The longest tracestate that a node accepts. */
const STATE_MAX_CHARS = 512;
const PARENT = /^(?!ff)[0-9a-f]{2}-(?!0{32})[0-9a-f]{32}-(?!0{16})[0-9a-f]{16}-[0-9a-f]{2}$/;
const STATE_ENTRY = /^[ \t]*[a-z0-9][a-z0-9_*/@-]*=[ -<>-~]*\t*$/;

export interface Trace {
  readonly traceparent?: string;
  readonly tracestate?: string;
}

const api = load();

function load(): typeof OpenTelemetry | undefined {
  try {
    // eslint-disable-next-line @typescript-eslint/no-require-imports -- an import cannot be optional
    return require("@opentelemetry/api") as typeof OpenTelemetry;
  } catch {
    return undefined;
  }
}

/** Drops whatever a node would refuse, because tracing must never make a send fail. */
export function givenOrCurrent(given: Trace): Trace {
  try {
    const isGiven = given.traceparent !== undefined || given.tracestate !== undefined;
    const { traceparent, tracestate } = isGiven ? given : current();
    if (typeof traceparent !== "string" || !PARENT.test(traceparent)) return {};
    return { traceparent, tracestate: validState(tracestate ?? "") || undefined };
  } catch {
    return {};
  }
}

function current(): Trace {
  const span = api?.trace.getSpanContext(api.context.active());
  if (!span) return {};
  const flags = (span.traceFlags & 0xff).toString(16).padStart(2, "0");
  return {
    traceparent: `00-${span.traceId}-${span.spanId}-${flags}`.toLowerCase(),
    tracestate: span.traceState?.serialize(),
  };
}

/** Sentry, for one, keeps keys with dots in the trace state, which the standard forbids. */
function validState(state: string): string {
  const entries = state.split(",").filter((entry) => STATE_ENTRY.test(entry));
  const valid = entries.join();
  return valid.length <= STATE_MAX_CHARS ? valid : valid.substring(0, valid.lastIndexOf(",", STATE_MAX_CHARS));
}

/** Runs the work as a part of this trace, or of none. It never is a part of the one in which the worker was started. */
export function inTrace<T>({ traceparent, tracestate }: Trace, work: () => T): T {
  if (!api) return work();
  const [, traceId, spanId, flags] = traceparent?.split("-") ?? [];
  if (!traceId || !spanId || !flags) return api.context.with(api.ROOT_CONTEXT, work);
  const traceState = tracestate ? api.createTraceState(tracestate) : undefined;
  const span = { traceId, spanId, traceFlags: parseInt(flags, 16), traceState, isRemote: true };
  return api.context.with(api.trace.setSpanContext(api.ROOT_CONTEXT, span), work);
}
