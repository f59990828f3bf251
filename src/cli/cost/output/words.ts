import { Kind } from '../model';

const NOT_COUNTED = 'not counted';

export const KIND_WORDS: Readonly<Record<Kind, string>> = {
  cores: 'cores',
  memory: 'memory',
  accelerators: 'accelerators',
  volumes: 'volumes',
  backups: 'stored backups',
  traffic: 'traffic between zones',
};

const UNITS: Partial<Record<Kind, string>> = { memory: ' GiB', volumes: ' GiB', backups: ' GiB', traffic: ' GB' };

/** `1,752`, `7.5`. */
export function figure(number: number): string {
  return number.toLocaleString('en-US', { maximumFractionDigits: number >= 1000 ? 0 : 2 });
}

export function quantity(kind: Kind, number: number | undefined): string {
  return number === undefined ? NOT_COUNTED : `${figure(number)}${UNITS[kind] ?? ''}`;
}

/** `1,752`, `7.50`, `<0.01`. */
export function money(amount: number): string {
  if (amount > 0 && amount < 0.005) return '<0.01';
  const digits = amount >= 99.995 ? 0 : 2;
  return amount.toLocaleString('en-US', { minimumFractionDigits: digits, maximumFractionDigits: digits });
}

/** An amount of which a part is not counted has a plus behind it. */
export function amountText(amount: number | undefined, isComplete: boolean): string {
  return amount === undefined ? NOT_COUNTED : `${money(amount)}${isComplete ? '' : '+'}`;
}

export function differenceText(difference: number | undefined): string {
  return difference === undefined
    ? NOT_COUNTED
    : `${difference < -1e-9 ? '-' : '+'}${money(Math.abs(difference) < 1e-9 ? 0 : Math.abs(difference))}`;
}
