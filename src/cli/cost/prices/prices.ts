/** A price with its origin. */
export interface Rate {
  /** The cloud or the service, and the key in the file: `aws volume`. */
  readonly name: string;
  readonly price: number;
  readonly date: string;
  readonly region?: string;
  readonly source?: string;
}

/** Rates by their keys: `core`, `volume/premium-rwo`. */
export type Rates = ReadonlyMap<string, Rate>;

/** A managed service. If it has no rate for a resource, its other rates include that resource. */
export interface ManagedService {
  readonly name: string;
  readonly engines: readonly string[];
  /** The GiB of memory that come with each core. */
  readonly memoryPerCore?: number;
  /** Whether the traffic between its members is free. */
  readonly freeReplication: boolean;
  readonly rates: Rates;
}

export interface Cloud {
  readonly name: string;
  readonly region?: string;
  readonly rates: Rates;
  readonly services: readonly ManagedService[];
}

export interface Prices {
  readonly currency: string;
  /** The user's file. Undefined for the list prices. */
  readonly file?: string;
  readonly clouds: readonly Cloud[];
}

/** Returns the rates that are more than a year older than a day such as `2027-03-01`. */
export function ratesOlderThanAYear(rates: readonly Rate[], today: string): Rate[] {
  const yearAgo = `${String(Number(today.slice(0, 4)) - 1).padStart(4, '0')}${today.slice(4)}`;
  return rates.filter(({ date }) => date < yearAgo);
}
