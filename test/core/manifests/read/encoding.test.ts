import { decodeLikeKubectl } from '../../../../src/core/manifests/read/encoding';

const TEXT = 'name: café\n';
const bigEndian = (text: string) => Buffer.from(text, 'utf16le').swap16();

test.each([
  ['UTF-8', Buffer.from(TEXT)],
  ['little-endian UTF-16, which PowerShell writes,', Buffer.from(`\ufeff${TEXT}`, 'utf16le')],
  ['big-endian UTF-16', bigEndian(`\ufeff${TEXT}`)],
])('%s is read', (_, bytes) => {
  expect(decodeLikeKubectl(bytes)).toMatchObject({ text: TEXT, replaced: false });
});

test.each([
  ['UTF-16 without a byte order mark', Buffer.from(TEXT, 'utf16le')],
  ['UTF-16 without a byte order mark', bigEndian(TEXT)],
  ['UTF-32', Buffer.from([0xff, 0xfe, 0, 0, 0x61, 0, 0, 0])],
])('%s is refused', (refused, bytes) => {
  expect(decodeLikeKubectl(bytes)).toMatchObject({ refused });
});

test('bytes that are not UTF-8 are replaced, as in kubectl', () => {
  expect(decodeLikeKubectl(Buffer.from(TEXT, 'latin1'))).toMatchObject({ text: 'name: caf\ufffd\n', replaced: true });
});
