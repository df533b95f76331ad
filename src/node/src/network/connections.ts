import { type Address, Connection, NoResponse } from "./connection";
import type { Exchange, Request } from "./exchange";
import type { RawResponse } from "./response";

const IDLE_MAX = 64;
/** The connections that carry all calls when there is no link, and the further ones for urgent calls. */
const WITHOUT_LINK = 4;
const FOR_URGENT = 2;

interface Turn {
  readonly request: Request;
  readonly onStart: () => void;
  readonly resolve: (response: RawResponse) => void;
  readonly reject: (failure: unknown) => void;
  connection?: Connection;
}

/**
 * The HTTP connections to one node, for which requests wait in line. Beside a link there is only one. A request that
 * waits at the node, such as for a semaphore, gets its own, since it could otherwise block the call that it waits for.
 */
export class Connections {
  private readonly idle: Connection[] = [];
  private readonly urgent = new Set<Turn>();
  private readonly others = new Set<Turn>();
  private busy = 0;

  constructor(
    private readonly target: Address,
    private readonly hasLink: () => boolean,
  ) {}

  /** @param onStart is called when the request has its connection */
  exchange(request: Request, onStart: () => void): Exchange {
    const { promise: response, resolve, reject } = Promise.withResolvers<RawResponse>();
    const turn: Turn = { request, onStart, resolve, reject };
    const line = request.isUrgent ? this.urgent : this.others;
    if (request.waitMs) void this.run(turn);
    else line.add(turn);
    this.advance();
    const fail = (why: string) =>
      line.delete(turn) ? turn.reject(new NoResponse(why, false)) : turn.connection?.fail(why);
    return { response, fail };
  }

  /** Returns a new connection that no call waits for. */
  spare(): Connection {
    return new Connection(this.target, true);
  }

  /** Returns an idle connection, or else a new one. */
  take(isBackground = false): Connection {
    for (let connection; (connection = this.idle.pop());) {
      if (connection.isUsable) return connection;
      connection.fail("closed");
    }
    return new Connection(this.target, isBackground);
  }

  keep(connection: Connection): void {
    if (connection.isUsable && this.idle.push(connection) > IDLE_MAX) this.idle.shift()!.fail("closed");
  }

  closeIdle(): void {
    for (const connection of this.idle.splice(0)) connection.fail("closed");
  }

  /** Lets the waiting requests try another node, instead of meeting the same failure one after the other. */
  dismiss({ message, isUntrusted }: NoResponse): void {
    this.closeIdle();
    for (const line of [this.urgent, this.others]) {
      for (const turn of line) turn.reject(new NoResponse(message, false, isUntrusted));
      line.clear();
    }
  }

  private advance(): void {
    for (const line of [this.urgent, this.others]) {
      const limit = this.hasLink() ? 1 : WITHOUT_LINK + (line === this.urgent ? FOR_URGENT : 0);
      for (const turn of line) {
        if (this.busy >= limit) break;
        line.delete(turn);
        this.busy++;
        void this.run(turn).then(() => {
          this.busy--;
          this.advance();
        });
      }
    }
  }

  private async run(turn: Turn): Promise<void> {
    try {
      const connection = (turn.connection = this.take(turn.request.isBackground));
      turn.onStart();
      turn.resolve(await connection.exchange(turn.request));
      this.keep(connection);
    } catch (failure) {
      turn.reject(failure);
    } finally {
      turn.connection = undefined;
    }
  }
}
