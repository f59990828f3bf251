/**
 * Whether the version has a provider of locales that sorts text without the C library of the image. New clusters use
 * it.
 * https://www.postgresql.org/docs/17/locale.html#LOCALE-PROVIDERS
 */
export function hasBuiltinLocale(major: number): boolean {
  return major >= 17;
}

/**
 * Returns the provider that a database with this locale must name. A database has the provider of its template unless
 * it names one, and the built-in provider has no locales of languages.
 */
export function localeProvider(locale: string, major: number): string {
  return hasBuiltinLocale(major) && locale === 'C.UTF-8' ? 'builtin' : 'libc';
}
