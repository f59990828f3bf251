import { isUtf8 } from 'buffer';

export type Encoding = 'utf-8' | 'utf-16le' | 'utf-16be';

/** The text of a file, or the reason why kubectl refuses its encoding. */
interface DecodedFile {
  readonly text: string;
  readonly encoding: Encoding;
  /** Whether bytes were replaced by U+FFFD because they are not UTF-8. kubectl replaces them too. */
  readonly replaced: boolean;
  /** The name of an encoding that kubectl does not read. */
  readonly refused?: string;
}

/** The beginnings of files that a tool encrypts as a whole. */
const ENCRYPTION_HEADERS: Readonly<Record<string, RegExp>> = {
  'git-crypt': /^\0GITCRYPT\0/,
  'age': /^(age-encryption\.org\/v1\n|-----BEGIN AGE ENCRYPTED FILE-----)/,
  'Ansible Vault': /^\$ANSIBLE_VAULT;/,
  'OpenSSL or transcrypt': /^(Salted__|U2FsdGVk)/,
  'PGP': /^-----BEGIN PGP MESSAGE-----/,
};

/** SOPS encrypts single values. A manifest can still be read if its kind is not among them. */
const KIND_ENCRYPTED_BY_SOPS = /^(kind: |\s{0,4}"kind": ")ENC\[AES256_GCM,/m;

/** Returns the tool that has encrypted a file, if its content can't be read. */
export function findEncryptionTool(bytes: Buffer): string | undefined {
  const start = bytes.toString('latin1', 0, 64);
  const tool = Object.keys(ENCRYPTION_HEADERS).find((name) => ENCRYPTION_HEADERS[name].test(start));
  return tool ?? (bytes.includes('ENC[') && KIND_ENCRYPTED_BY_SOPS.test(bytes.toString()) ? 'SOPS' : undefined);
}

const ENCODINGS_BY_MARK: Readonly<Record<string, Encoding>> = { fffe: 'utf-16le', feff: 'utf-16be' };

/**
 * Decodes bytes as kubectl does: UTF-8, or UTF-16 that begins with a byte order mark, which PowerShell writes. A text
 * in UTF-16 or UTF-32 without a mark consists of characters and null bytes by turns.
 * https://github.com/kubernetes/cli-runtime/blob/master/pkg/resource/visitor.go (FileVisitor)
 */
export function decodeLikeKubectl(bytes: Buffer): DecodedFile {
  const start = bytes.toString('hex', 0, 4);
  const encoding = ENCODINGS_BY_MARK[start.slice(0, 4)] ?? 'utf-8';
  const refuse = (refused: string) => ({ text: '', encoding, replaced: false, refused });
  if (start === 'fffe0000' || start === '0000feff') return refuse('UTF-32');
  if (bytes.length > 1 && (bytes[0] === 0) !== (bytes[1] === 0)) return refuse('UTF-16 without a byte order mark');
  // the mark of UTF-8 stays in the text, because that encoding may have none
  const text = new TextDecoder(encoding, { ignoreBOM: encoding === 'utf-8' }).decode(bytes);
  return { text, encoding, replaced: encoding === 'utf-8' && !isUtf8(bytes) };
}
