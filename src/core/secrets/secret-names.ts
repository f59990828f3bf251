/*
 * Tells by its name whether a field, a variable, an option or a setting holds a secret.
 */

/** Each name of a secret has one of these parts. Most names are ruled out by this test alone. */
export const SECRET_STEM = /pass|pwd|secret|token|key|auth|cred|jaas|salt|cookie|signature|sig$|userlist|dockerconfig/i;

const wordPattern = (words: string) => new RegExp(`^(?:${words.trim().split(/\s+/).join('|')})$`);

/** Words that stand for a secret anywhere in a name: `PGPASSWORD`, `SECRET_KEY_BASE`, `sasl.jaas.config`. */
const SECRET_WORD = wordPattern(`
  \\w*(password|passwd|passphrase|secret|credential)s? \\w*token \\w*(api|access|secret|private|master)key
  jaas pgpass userlist dockerconfigjson`);

/** Words that do so only at the end of a name: `NEO4J_AUTH`, but not `auth.database`. */
const SECRET_ENDING = wordPattern(`
  (?!by|com|over|multi)\\w*pass pwd creds (master)?auth key salt cookie sig signature`);

/** The last words of names that describe a secret, or say where it is: `PASSWORD_FILE`, `secretName`. */
const DESCRIPTION = wordPattern(`
  (file|path|name|ref|id|user|username|host|class|type|kind|mode|method|mechanism|algorithm|format|label|annotation)s?
  dir directory folder location url uri endpoint namespace store provider prefix suffix selector version order image tag
  enabled? create optional required policy encryption authenticator plugin handler command stdin from env var variable
  ttl timeout interval period duration lifetime expiry expiration validity age seconds ms length size limit sh py sql`);

/** Names that look like those of secrets, as their words with spaces between them. */
const NO_SECRET = new RegExp(
  [
    // the names of Secrets, and of their keys
    '^existing ',
    '\\b(tls|ssl|ca|cert|certificate|pull|from|password|credentials?|auth|user|superuser) secrets?$',
    '(^|\\b(password|token|username|user|values|ref|config|map|url|uri|host|port|database) )key$',
    // other meanings of the words
    '\\b(topology|label|annotation|taint|public|pub|primary|foreign|partition|sort|routing|shard|sharding|record) key$',
    '\\b(initial token|proxy pass|client auth)$',
  ].join('|'),
);

/** The maps and lists that have secrets under any name. */
const COLLECTION = /(^| )(secrets?( env| variables)?|passwords|tokens|credentials|string data)$/;

function wordsOf(name: string): string[] {
  const spaced = name.replace(/(?<=[a-z\d])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])/g, ' ').toLowerCase();
  return spaced.match(/[a-z][a-z\d]*/g) ?? [];
}

/** Whether a name is that of a secret. A number counts only directly after it, unlike in `password_lock_time=3`. */
export function isSecretName(name: string, value: string = ''): boolean {
  if (!SECRET_STEM.test(name)) return false;
  const words = wordsOf(name);
  const last = words.at(-1) ?? '';
  if (DESCRIPTION.test(last) || NO_SECRET.test(words.join(' '))) return false;
  if (SECRET_WORD.test(last) || SECRET_ENDING.test(last)) return true;
  return !/^\d{1,5}[a-z]{0,3}$/.test(value) && words.some((word) => SECRET_WORD.test(word));
}

/** Whether a field is a secret because of the map that it is in: `passwords.alice`, but not `secret.name`. */
export function isInSecretCollection(collection: string, field: string): boolean {
  const words = wordsOf(field);
  const isDescription = DESCRIPTION.test(words.at(-1) ?? '') || NO_SECRET.test(words.join(' '));
  return COLLECTION.test(wordsOf(collection).join(' ')) && !isDescription;
}
