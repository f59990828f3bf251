import { isIP } from 'net';

/** Whether a text is an IPv4 or IPv6 range in CIDR notation. */
export function isAddressRange(range: string): boolean {
  const [address, bits, ...rest] = String(range).split('/');
  const maxBits = { 0: -1, 4: 32, 6: 128 }[isIP(address)]!;
  return rest.length === 0 && /^\d{1,3}$/.test(bits ?? '') && Number(bits) <= maxBits;
}

/**
 * Returns the code for the user's address ranges, with single addresses converted to CIDR notation. Returns `example`
 * if an entry is neither.
 */
export function addressRangesCode(input: unknown, example: string): string {
  const ranges = [input].flat().map((range) => {
    const bits = { 4: '/32', 6: '/128' }[isIP(String(range))] ?? '';
    return `${range}${bits}`;
  });
  return ranges.length > 0 && ranges.every(isAddressRange) ? `['${ranges.join("', '")}']` : example;
}
