// Idle connections, as the pools of many clients hold them.

/** An open connection. */
export interface Held {
  readonly isOpen: boolean;
  close(): void;
}

/** The connections that are opened at the same time. */
const BATCH = 25;

export class Crowd {
  private held: Held[] = [];

  public constructor(private readonly connect: () => Promise<Held>) {}

  public get size(): number {
    this.held = this.held.filter(({ isOpen }) => isOpen);
    return this.held.length;
  }

  /** Opens connections until there are so many, or a whole batch is refused. Returns their number. */
  public async growTo(wanted: number): Promise<number> {
    for (let attempts = 0; this.size < wanted && attempts < 2 * wanted; attempts += BATCH) {
      const batch = Array.from({ length: Math.min(BATCH, wanted - this.size) }, () => this.connect());
      const opened = (await Promise.allSettled(batch)).flatMap((each) =>
        each.status === 'fulfilled' ? [each.value] : [],
      );
      if (opened.length === 0) {
        break;
      }
      this.held.push(...opened);
    }
    return this.size;
  }

  /** Opens connections in place of those that a restart has closed. Throws if that is not possible yet. */
  public async restore(wanted: number): Promise<void> {
    if ((await this.growTo(wanted)) < wanted) {
      throw new Error(`only ${this.size} of ${wanted} connections are open`);
    }
  }

  /** Closes the oldest connections, which are spread evenly over the proxies. */
  public shrinkTo(wanted: number): void {
    this.held.splice(0, this.held.length - wanted).forEach((connection) => connection.close());
  }
}
