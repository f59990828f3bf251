/** A user that may replace another one. */
interface Successor {
  /** The first user of its chain of `successorOf`, or itself. */
  readonly _original: object;
}

/** The role that each user has in one database or keyspace. A user and its successors share one entry. */
export class UserGrants {
  private readonly roles = new Map<object, string>();

  public get(user: Successor): string | undefined {
    return this.roles.get(user._original);
  }

  public has(user: Successor): boolean {
    return this.roles.has(user._original);
  }

  public set(user: Successor, role: string): void {
    this.roles.set(user._original, role);
  }

  /** Returns whether any user has the role. */
  public isGranted(role: string): boolean {
    return [...this.roles.values()].includes(role);
  }
}
