import { CHART } from './declarations';
import { problemsOf } from '../../messages';

/** The beginning of errors from static functions, which have no construct: `Platform.aks: zones: got ...`. */
const FACTORIES = /^[A-Z]\w+\.\w+: /;

/**
 * Returns the problems of an error message about a user's mistake. A clear message names the place, the value and the
 * fix.
 */
export function unclear(error: unknown, id: string): string[] {
  if (!(error instanceof Error)) return [`not an error: ${String(error)}`];
  if (Object.getPrototypeOf(error) !== Error.prototype) {
    return [`a ${error.constructor.name}, so the value was not checked: ${error.stack}`];
  }
  return problemsOf(error.message).flatMap((text) => {
    const complaints: [boolean, string][] = [
      [/^.+\n {2}fix: .+(\n {2}or: {2}.+)*$/.test(text), 'is not one line with the problem, and one for each fix'],
      [
        FACTORIES.test(text) || [': ', `/${id}: `, `/${id}/`].some((rest) => text.startsWith(CHART + rest)),
        'does not say where',
      ],
      [/: \S+ \S+ \S.*\n/.test(text), 'does not name the problem'],
      [!/: got /.test(text) || /, expected ./.test(text), 'does not say what is expected'],
      [!/undefined|\[object|\n\s+at /.test(text), 'contains internals of the program'],
    ];
    return complaints.filter(([good]) => !good).map(([, problem]) => `${problem}: ${text}`);
  });
}
