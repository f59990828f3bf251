import { readFileSync } from 'fs';
import { join } from 'path';
import { problemOf } from '../../build/images/exist';
import { IMAGES } from '../../src/core/props/known-images';

const manifest = (architecture: string, more = {}) => ({
  Descriptor: { platform: { os: 'linux', architecture, ...more } },
});
const printed = (output: unknown) => ({ status: 0, stdout: JSON.stringify(output), stderr: '' });
const ATTESTATION = manifest('unknown', { os: 'unknown' });

test.each([
  [
    'all architectures',
    printed([manifest('amd64'), manifest('arm64', { variant: 'v8' }), manifest('arm', { variant: 'v7' }), ATTESTATION]),
    undefined,
  ],
  [
    'another variant of arm',
    printed([manifest('amd64'), manifest('arm64'), manifest('arm', { variant: 'v6' })]),
    'it lacks armv7, and has amd64, arm64, armv6',
  ],
  ['only one platform', printed(manifest('amd64')), 'it lacks arm64, armv7, and has amd64'],
  ['a missing tag', { status: 1, stdout: '', stderr: 'no such manifest\n' }, "it can't be inspected: no such manifest"],
])('an image with %s', (_, inspection, problem) => {
  expect(problemOf(IMAGES.valkey, inspection)).toBe(problem);
});

test('the workflow builds each application of the shop', () => {
  const read = (file: string) => readFileSync(join(__dirname, '../..', file), 'utf8');
  const applications = [...read('examples/shop/main.ts').matchAll(/registry\.example\.com\/([-a-z]+):1\.0/g)]
    .map(([, name]) => name)
    .sort();
  const targets = [...read('conformance/kind/shop.Dockerfile').matchAll(/ AS (shop.*)/g)]
    .map(([, name]) => name)
    .sort();
  expect(targets).toEqual([...new Set(applications)]);
});
