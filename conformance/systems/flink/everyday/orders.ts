// The orders that the client writes, and the checks of what the programs make of them.

export interface Order {
  /** 1, 2, 3 and so on. */
  readonly id: number;
  readonly customer: string;
  readonly amount: number;
  /** The sum of the customer's amounts so far, in the output of the Python program. */
  readonly total?: number;
}

/** A bash loop that prints about twenty orders each second, for at most half an hour. */
export const PRINT_ORDERS =
  'for ((id = 1; id <= 36000; id++)); do ' +
  'printf \'{"id":%d,"customer":"c%d","amount":%d}\\n\' $id $((id % 7)) $((id % 20 * 10)); ((id % 10)) || sleep 0.5; done';

function amountOf(id: number): number {
  return (id % 20) * 10;
}

/**
 * Counts the faults of an output: orders that it has twice, and orders up to the ID `last` that it should have but
 * lacks.
 */
export function faultsOf(
  output: readonly Order[],
  last: number,
  belongs: (amount: number) => boolean,
): { twice: number; missing: number } {
  const ids = new Set(output.map(({ id }) => id));
  const wanted = Array.from({ length: last }, (_, at) => at + 1).filter((id) => belongs(amountOf(id)));
  return { twice: output.length - ids.size, missing: wanted.filter((id) => !ids.has(id)).length };
}

/**
 * Counts the totals that are not the customer's previous total plus the amount, up to those of the order `last`. Later
 * ones may be incomplete.
 */
export function wrongTotals(output: readonly Order[], last: number): number {
  let wrong = 0;
  for (const customer of new Set(output.map((order) => order.customer))) {
    const own = output.filter((order) => order.customer === customer);
    const highest = Math.max(...own.filter(({ id }) => id <= last).map(({ total }) => total!));
    const sorted = own
      .filter(({ total }) => total! <= highest)
      .sort((a, b) => a.total! - b.total! || b.amount - a.amount);
    wrong += sorted.filter(({ total, amount }, at) => total !== (sorted[at - 1]?.total ?? 0) + amount).length;
  }
  return wrong;
}
