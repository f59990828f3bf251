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

const SECRET_NAME =
  /(password|passphrase|secret|token|credential|user[.-]info|(secret|private|api|account)[._-]?(access[._-]?)?key)$/i;
/** A password in a connection string of libpq. */
const PASSWORD_IN_KEYWORDS = /(^|\s)password ?= ?[^\s]/;

/** Whether a setting has a secret, judged by its name or by a password inside of its value. */
export function isSecretSetting(name: string, value: string): boolean {
  const isSwitch = /^(true|false|on|off|)$/i.test(value);
  return (SECRET_NAME.test(name) && !isSwitch) || embedsPassword(value) || PASSWORD_IN_KEYWORDS.test(value);
}
