import { isRefusal } from "../errors";
import { parse, payload, stringify } from "../support/json";

const MAX_BYTES = 1024;

/** The progress of one delivery of a job. Only the latest value is sent, and no call overtakes an earlier one. */
export class Progress {
  private latest?: string;
  private confirmed?: string;
  private open?: Promise<unknown>;

  /** Whether no node has confirmed the latest value, or an older one may still replace it. */
  get hasNews(): boolean {
    return this.latest !== this.confirmed || this.open !== undefined;
  }

  note(value: unknown): void {
    this.latest = smallJson("progress", value);
  }

  async report<T>(send: (json: string) => Promise<T>): Promise<T> {
    while (this.open) await this.open;
    const json = this.latest!;
    this.confirmed = undefined;
    const sent = send(json);
    const isDone = sent.then(
      () => true,
      (failure: unknown) => isRefusal(failure, 400, 413),
    );
    this.open = isDone.then((done) => {
      this.confirmed = done ? json : undefined;
      this.open = undefined;
    });
    return sent;
  }
}

/** The checkpoints of one delivery of a job. They are stored in order, even if the handler does not await each. */
export class Checkpoints {
  private previous: Promise<unknown> = Promise.resolve();

  constructor(
    public last: unknown,
    private readonly store: (json: string) => unknown,
  ) {}

  readonly save = async (value: unknown): Promise<void> => {
    const json = smallJson("checkpoint", value);
    const stored = this.previous.then(() => this.store(json));
    this.previous = stored.catch(() => {});
    await stored;
    this.last = parse(json);
  };
}

export const NO_CHECKPOINTS: Pick<Checkpoints, "last" | "save"> = { last: undefined, save: () => Promise.resolve() };

export function smallJson(kind: "progress" | "checkpoint", value: unknown): string {
  const json = stringify(payload(value));
  if (value === null || Buffer.byteLength(json) > MAX_BYTES) {
    throw new RangeError(`a ${kind} must be a value of at most ${MAX_BYTES} bytes as JSON, and not null`);
  }
  return json;
}
