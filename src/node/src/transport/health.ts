const FIRST_REST_MS = 4000;
const MAX_STRIKES = 5;
const RELAPSE_MS = 60_000;
const JITTER = 0.3;

/**
 * What a client remembers about a node. After a failure the node rests, which means that others are called first. A
 * success does not end the rest, since a node may fail only some calls, or only under load.
 */
export class Health {
  /** Whether it has not responded since its last failure. */
  isFailing = false;
  /** How many rests have followed each other closely. */
  private strikes = 0;
  private restsUntil = -Infinity;

  restLeft(time: number): number {
    return Math.max(0, this.restsUntil - time);
  }

  answered(): void {
    this.isFailing = false;
  }

  /** @param random from 0 to 1; it shortens the rest, so that clients do not return together */
  failed(time: number, random: number): void {
    this.limited(time, random);
    this.isFailing = true;
  }

  /** Notes a refusal for a limit that each node counts for itself. */
  limited(time: number, random: number): void {
    this.isFailing = false;
    if (this.restLeft(time) > 0) return; // many calls fail for the same reason
    this.strikes = time - this.restsUntil < RELAPSE_MS ? Math.min(this.strikes + 1, MAX_STRIKES) : 1;
    this.restsUntil = time + Math.round(FIRST_REST_MS * 2 ** (this.strikes - 1) * (1 - JITTER * random));
  }
}
