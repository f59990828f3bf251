import { isIP } from 'net';

/** Whether a text is an IPv4 or IPv6 range in CIDR notation. */
export function isAddressRange(range: string): boolean {
  const [address, bits, ...rest] = String(range).split('/');
  const most = { 0: -1, 4: 32, 6: 128 }[isIP(address)]!;
  return rest.length === 0 && /^\d{1,3}$/.test(bits ?? '') && Number(bits) <= most;
}

/** Returns the code of the user's ranges, in which single addresses are ranges too. Returns `example` if others are no ranges. */
export function rangesCode(typed: unknown, example: string): string {
  const ranges = [typed].flat().map((range) => {
    const bits = { 4: '/32', 6: '/128' }[isIP(String(range))] ?? '';
    return `${range}${bits}`;
  });
  return ranges.length > 0 && ranges.every(isAddressRange) ? `['${ranges.join("', '")}']` : example;
}
