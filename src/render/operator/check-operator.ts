import { refuse } from '../../core/guarantees/message';
import { formatValue } from '../../core/props/values';

/** Checks the prop `operator`. The error has no example, because each system has other operators. */
export function checkOperatorProp<T extends object>(path: string, operator: T): T {
  if (typeof operator !== 'object' || operator === null || !('_mechanism' in operator)) {
    const change = 'pass the construct that installs it, or the result of its static method existing()';
    refuse({ path, what: 'operator', got: formatValue(operator), expected: 'an operator of this system', change });
  }
  return operator;
}
