/** The annotation with Argo CD's options for an object, separated by commas. */
export const SYNC_OPTIONS = 'argocd.argoproj.io/sync-options';

/** Returns the user's sync options, followed by the defaults for which the user has no value. */
export function mergeSyncOptions(declared: string | undefined, defaults: string[]): string {
  const options = (declared ?? '')
    .split(',')
    .map((option) => option.trim())
    .filter((option) => option !== '');
  const optionName = (option: string) => option.split('=')[0];
  const missing = defaults.filter((option) => !options.map(optionName).includes(optionName(option)));
  return [...options, ...missing].join(',');
}
