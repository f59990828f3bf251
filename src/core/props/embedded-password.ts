/** A password in the user part or in a parameter of a URL. */
export const PASSWORD_IN_URL = /:\/\/[^/\s:@]*:[^/\s@]+@|[?&;]password=[^&;\s]/i;
/** A password in the JAAS configuration of a Kafka client. SQL doubles single quotes. */
const PASSWORD_IN_JAAS = /LoginModule\b[^;]*(password|secret) ?= ?(\\?"|''?)?[^"'\\\s;]/i;

/**
 * Whether a text has a password inside of a URL or a JAAS configuration. A reference such as `${env:PASSWORD}` is none.
 */
export function embedsPassword(text: string): boolean {
  const withoutReferences = text.replace(/\$\{[^}]*\}/g, '  ');
  return PASSWORD_IN_URL.test(withoutReferences) || PASSWORD_IN_JAAS.test(withoutReferences);
}
