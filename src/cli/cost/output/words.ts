import { CostKind } from '../../../support/cost/model';

const NOT_COUNTED = 'not counted';

export const COST_KIND_LABELS: Readonly<Record<CostKind, string>> = {
  cores: 'cores',
  memory: 'memory',
  accelerators: 'accelerators',
  volumes: 'volumes',
  backups: 'stored backups',
  traffic: 'traffic between zones',
};

const UNITS: Partial<Record<CostKind, string>> = { memory: ' GiB', volumes: ' GiB', backups: ' GiB', traffic: ' GB' };

/** `1,752`, `7.5`. */
export function formatFigure(number: number): string {
  return number.toLocaleString('en-US', { maximumFractionDigits: number >= 1000 ? 0 : 2 });
}

export function formatUsage(kind: CostKind, number: number | undefined): string {
  return number === undefined ? NOT_COUNTED : `${formatFigure(number)}${UNITS[kind] ?? ''}`;
}

/** `1,752`, `7.50`, `<0.01`. */
export function formatMoney(amount: number): string {
  if (amount > 0 && amount < 0.005) return '<0.01';
  const digits = amount >= 99.995 ? 0 : 2;
  return amount.toLocaleString('en-US', { minimumFractionDigits: digits, maximumFractionDigits: digits });
}

/** Formats an amount, followed by `+` if a part of it is not counted. */
export function formatAmount(amount: number | undefined, isComplete: boolean): string {
  return amount === undefined ? NOT_COUNTED : `${formatMoney(amount)}${isComplete ? '' : '+'}`;
}

export function formatCostDifference(difference: number | undefined): string {
  return difference === undefined
    ? NOT_COUNTED
    : `${difference < -1e-9 ? '-' : '+'}${formatMoney(Math.abs(difference) < 1e-9 ? 0 : Math.abs(difference))}`;
}
