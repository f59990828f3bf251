/** Formats a properties file with sorted keys. Backslashes are doubled, because Java removes one. */
export function propertiesFile(settings: Record<string, string>): string {
  return Object.keys(settings)
    .sort()
    .map((key) => `${key}=${settings[key].replace(/\\/g, '\\\\')}\n`)
    .join('');
}
