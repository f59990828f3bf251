import { isUtf8 } from 'buffer';

/** The text of a file, or the reason why kubectl refuses its encoding. */
interface DecodedFile {
  readonly text: string;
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

const UTF16_LE = [0xff, 0xfe];
const UTF16_BE = [0xfe, 0xff];
const UTF32_LE = [...UTF16_LE, 0, 0];
const UTF32_BE = [0, 0, ...UTF16_BE];

/**
 * Decodes bytes as kubectl does: UTF-8, or UTF-16 that begins with a byte order mark, which PowerShell writes. A text
 * in UTF-16 or UTF-32 without a mark consists of characters and null bytes by turns.
 * https://github.com/kubernetes/cli-runtime/blob/master/pkg/resource/visitor.go (FileVisitor)
 */
export function decodeLikeKubectl(bytes: Buffer): DecodedFile {
  const startsWith = (...mark: number[]) => mark.every((byte, i) => bytes[i] === byte);
  const unsupported = (refused: string) => ({ text: '', replaced: false, refused });
  if (startsWith(...UTF32_LE) || startsWith(...UTF32_BE)) return unsupported('UTF-32');
  if (startsWith(...UTF16_LE)) return { text: bytes.toString('utf16le', 2), replaced: false };
  if (startsWith(...UTF16_BE)) {
    const even = Buffer.from(bytes.subarray(2, bytes.length - (bytes.length % 2)));
    return { text: even.swap16().toString('utf16le'), replaced: false };
  }
  if (bytes.length > 1 && (bytes[0] === 0) !== (bytes[1] === 0)) return unsupported('UTF-16 without a byte order mark');
  return { text: bytes.toString('utf8'), replaced: !isUtf8(bytes) };
}
