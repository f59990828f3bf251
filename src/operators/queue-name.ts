import { refuse } from '../core/guarantees/message';
import { shown } from '../core/props/values';

/** @throws if the name is not valid */
export function checkedQueue(path: string, name: string): string {
  if (typeof name === 'string' && /^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$/.test(name) && name.length <= 63) return name;
  return refuse({ path, what: 'name', got: shown(name), expected: 'at most 63 lower-case letters, digits, hyphens and dots', change: "write 'research'" });
}
