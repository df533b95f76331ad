/**
 * The acknowledgements of one pool that have not left the program yet. The next handler waits for them, since it may
 * block the event loop or end the program, and a finished message must not be redelivered for that.
 */
export class UnwrittenAcks {
  private readonly senders = new Map<string, { hurry(): void }>();
  private writing?: Promise<void>;
  private endWriting = () => {};

  get areAwaited(): boolean {
    return this.writing !== undefined;
  }

  add(receipt: string, sender: { hurry(): void }): void {
    this.senders.set(receipt, sender);
  }

  /** Notes that these are written or given up. */
  remove(receipts: string[]): void {
    for (const receipt of receipts) this.senders.delete(receipt);
    if (this.senders.size) return;
    this.writing = undefined;
    this.endWriting();
  }

  /** Sends them in this turn of the event loop. */
  hurry(): void {
    for (const sender of this.senders.values()) sender.hurry();
  }

  /** Sends them, and waits until each is written or given up, but not for their responses. */
  write(): Promise<void> | undefined {
    if (!this.senders.size) return undefined;
    this.hurry();
    return (this.writing ??= new Promise((resolve) => (this.endWriting = resolve)));
  }
}
