import { readFileSync } from 'fs';
import { App, Chart } from 'cdk8s';
import { Secret } from 'cdk8s-plus-27';
import { ServerCa, ValkeyCluster, ValkeyVersion } from '../../../src';
import { compareManifests } from '../../../src/cli/check/compare';
import { run as survives } from '../../../src/cli/survives/cli';
import { cost, inEmptyFolder, write } from '../cost/command';
import { decide } from '../decide/command';

const LISTED = 'shop/cache (valkey at cache.example.com:6379)';

function program(isExisting: boolean): any[] {
  const chart = new Chart(new App(), 'shop', { namespace: 'shop' });
  const login = { secret: Secret.fromSecretName(chart, 'login', 'login') };
  if (isExisting) {
    ValkeyCluster.existing(chart, 'cache', { host: 'cache.example.com', ca: ServerCa.publicRoots(), login });
  } else {
    ValkeyCluster.development(chart, 'cache', { version: ValkeyVersion.V9 });
  }
  return chart.toJson();
}

inEmptyFolder();
beforeEach(() => write('dist/all.yaml', ...program(true)));

test('survives lists an existing system in all formats, and it meets the requirements', () => {
  const { exitCode, out } = survives(['dist', '--require', 'zone', '--strict', '--html', 'page.html']);
  expect(exitCode).toBe(0);
  expect(out).toContain(`external: what they survive depends on whoever runs them\n  ${LISTED}`);
  expect(out).toContain('1 external system not judged');
  expect(readFileSync('page.html', 'utf8')).toContain(LISTED);
  expect(survives(['dist', '--markdown']).out).toContain(LISTED);
  expect(JSON.parse(survives(['dist', '--json']).out)).toMatchObject({
    systems: [],
    external: [
      { name: 'cache', namespace: 'shop', engine: 'valkey', address: 'cache.example.com:6379', level: 'connect' },
    ],
  });
});

test('cost lists it as not counted', () => {
  expect(cost('dist').out).toContain(`${LISTED}: external`);
});

test.each([
  ['a declared cluster', true],
  ['an existing system', false],
])('check stops the switch to %s', (_, wasExisting) => {
  expect(compareManifests(program(wasExisting), program(!wasExisting)).map(({ rule }) => rule)).toContain(
    'change/existing',
  );
});

test('decide prints the line to write only if its answer is a system elsewhere', () => {
  expect(decide('postgresql').out).toContain("PostgresCluster.existing(chart, 'db', {");
  expect(JSON.parse(decide('postgresql', '--json').out).decisions[0].existing).toContain('PostgresCluster.existing');
  expect(decide('valkey').out).not.toContain('.existing(');
});
