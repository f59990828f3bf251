import { mkdtempSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { Yaml } from 'cdk8s';
import { cluster, EAST, pair, token, WEST } from './declare';
import { ObjectStore, PostgresPrimary } from '../../../../src';
import { compareManifests } from '../../../../src/cli/check/compare';
import { isFailingClass } from '../../../../src/cli/check/risk/change-class';
import { run } from '../../../../src/cli/main';

const { at, demoted, promoted, failover } = PostgresPrimary;
type Site = ReturnType<typeof cluster>;

/** The rules that stop a change, and `unjudged` for a field that no rule knows. */
function stopped(before: Site, after: Site): string[] {
  const found = compareManifests(before.objects(), after.objects()).filter(
    (finding) => isFailingClass(finding.class) || finding.judged === false,
  );
  return [
    ...new Set(found.map((finding) => (isFailingClass(finding.class) ? finding.rule : `unjudged ${finding.path}`))),
  ];
}

const STOP = ['change/promotion'];
const MOVED = promoted('west', token());

describe('check', () => {
  test.each<[string, PostgresPrimary, PostgresPrimary, string[], string[]]>([
    ['a demotion', at('east'), demoted(), [], []],
    ['a promotion with the token', demoted(), MOVED, [], []],
    ['a demotion for the way back', MOVED, demoted(), [], []],
    ['a promotion of the first primary', demoted(), promoted('east', token()), [], []],
    ['a failover', at('east'), failover('west'), [], []],
    ['a failover that stops waiting for the store', failover('west'), failover('west', { storeLost: true }), [], []],
    ['a failover during a move', demoted(), failover('west'), [], []],
    ['a failover to the first primary', at('east'), failover('east'), [], STOP],
    ['a failover to the promoted site', MOVED, failover('west'), STOP, []],
    ['the same primary without its token', MOVED, at('west'), [], []],
    ['another name of the primary', at('east'), at('west'), STOP, STOP],
    ['a reverted demotion', demoted(), at('east'), STOP, []],
    ['a reverted failover', failover('west'), at('east'), STOP, STOP],
    ['a failover to the lost site', failover('west'), failover('east'), STOP, []],
    ['the return of the lost site', failover('west'), at('west'), ['change/unprepared'], []],
    ['a token without a demotion', at('east'), MOVED, STOP, STOP],
    ['the token of the last move for the way back', MOVED, promoted('east', token()), STOP, STOP],
    ['another token for the primary', MOVED, promoted('west', token('0/9000028')), [], ['change/ignored']],
  ])('%s', (_, was, is, ...expected) => {
    const [before, after] = [pair(was), pair(is)];
    expect([stopped(before.east, after.east), stopped(before.west, after.west)]).toEqual(expected);
  });

  test('names the time of a token, so that a reviewer notices an old one', () => {
    const findings = compareManifests(pair(demoted()).west.objects(), pair(MOVED).west.objects());
    expect(JSON.stringify(findings)).toContain('The token is from a demotion on Sat Dec 26 14:00:00 2026');
  });

  const single = (store: ObjectStore) => cluster({ backup: { store } });

  test('lets an installed cluster become the primary of two sites, but not the replica', () => {
    expect(stopped(single(EAST.store), pair().east)).toEqual([]);
    expect(stopped(single(EAST.store), pair(at('west')).east)).toEqual(STOP);
  });

  test('lets the primary leave the pair, but not the replica', () => {
    expect(stopped(pair(MOVED).west, single(WEST.store))).toEqual([]);
    expect(stopped(pair().west, single(WEST.store))).toEqual(STOP);
  });

  test('stops a new path at the site that writes it, and at a replica that follows it', () => {
    const sites = [{ ...EAST, store: ObjectStore.s3({ bucket: 'east-backups', path: 'second' }) }, WEST];
    expect(stopped(pair(failover('west')).east, pair(at('west'), { sites }).east)).toEqual(['change/unprepared']);
    expect(stopped(pair(failover('west')).west, pair(at('west'), { sites }).west)).toEqual([]);
    expect(stopped(pair().west, pair(at('east'), { sites }).west)).toEqual(['change/unprepared']);
  });

  test('stops a restore that a promoted site would ignore', () => {
    const west = { restore: { store: ObjectStore.s3({ bucket: 'old-backups' }), clusterName: 'db' } };
    expect(stopped(pair(MOVED).west, pair(MOVED, { west }).west)).toEqual(['change/ignored']);
  });
});

async function output(command: string, site: Site, ...options: string[]): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'sites-'));
  try {
    writeFileSync(join(folder, 'shop.k8s.yaml'), Yaml.stringify(...site.objects()));
    const { out, err } = await run([command, folder, ...options]);
    return out + err;
  } finally {
    rmSync(folder, { recursive: true });
  }
}

test('survives judges the loss of each site, and of no single cluster', async () => {
  const { east, west } = pair();
  expect(await output('survives', east)).toMatch(
    /site lost +LOSES DATA +the other site serves after a person promotes it, .* about the last 90s/,
  );
  expect(JSON.parse(await output('survives', west, '--json')).systems[0].siteLoss).toMatchObject({
    verdict: 'serves',
    reason: expect.stringContaining('replica of east'),
  });
  expect(await output('survives', cluster({ backup: { store: EAST.store } }))).not.toContain('site lost');
});

test('decide reads the second site from the program, and names the risk of a failover', async () => {
  const text = await output('decide', pair(at('east'), { east: { decision: {} } }).east);
  expect(text).toContain('second-site');
  expect(text).toContain('the loss of a site takes a person, and loses the latest changes');
});

test('decide needs the operator for a second site', async () => {
  const answer = async (...more: string[]) => (await run(['decide', 'postgresql', '--set', 'replicas=1', ...more])).out;
  expect(await answer()).toMatch(/YES.*built-in/);
  expect(await answer('--set', 'needs=second-site')).toContain('NO');
  expect(await answer('--set', 'needs=second-site', '--set', 'mayInstallOperators=yes')).toMatch(/YES.*CloudNativePG/);
});
