import { execFileSync } from 'child_process';
import { inEmptyFolder, jsonOf, kafka, postgres, textOf, web, write } from './command';
import { resource } from '../model/manifests';

inEmptyFolder();

describe('--previous', () => {
  const PREVIOUS = ['--previous', 'deployed', '--on', 'aws'];

  test('it lists what is changed, added and removed, with the same facts on both sides', () => {
    write('deployed/all.yaml', postgres(), kafka(), web(2, {}, { name: 'old' }));
    const next = [postgres({ instances: 2 }), kafka(), web(4)];
    const text = textOf(next, ...PREVIOUS, '--writes', 'events=10MB/s');
    for (const part of [
      'db PostgreSQL, 2 instances -81.58',
      'volumes 300 GiB -> 200 GiB -8.00',
      'web added: Deployment, 4 pods +62.09',
      'old removed:',
      'total -50.54',
    ]) {
      expect(text).toContain(part);
    }
    expect(text).toContain('db: a PVC that is no longer used costs money until it is deleted');
    expect(text).not.toContain('events');
    const { changes, month, previous } = jsonOf(next, ...PREVIOUS);
    expect(changes.map(({ name, change }: any) => `${name} ${change}`)).toEqual([
      'db changed',
      'web added',
      'old removed',
    ]);
    expect(
      changes.reduce((sum: number, { difference }: any) => sum + difference.aws, previous.month.aws.total),
    ).toBeCloseTo(month.aws.total);
  });

  test('a fact may name a system that is removed', () => {
    write('deployed/all.yaml', kafka(), web());
    expect(textOf([web()], ...PREVIOUS, '--writes', 'events=10MB/s')).toContain('total -1,973');
  });

  test('without a change Markdown is empty, unless something is added that is not counted', () => {
    write('deployed/all.yaml', postgres());
    expect(textOf([postgres({ description: 'new' })], ...PREVIOUS)).toMatch(/^Nothing that is counted changes/);
    expect(textOf([postgres({ description: 'new' })], ...PREVIOUS, '--markdown')).toBe('');
    expect(textOf([postgres(), resource('example.com/v1/Cache', 'new', {})], ...PREVIOUS, '--markdown')).toContain(
      'Cache/new',
    );
    expect(textOf([postgres({ backup: {} })], ...PREVIOUS, '--markdown')).toContain('stored backups');
  });

  test('--base takes the previous manifests from git', () => {
    write('dist/all.yaml', web(2));
    for (const words of ['init', 'add .', 'commit -m a']) {
      execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.com', ...words.split(' ')], {
        stdio: 'pipe',
      });
    }
    expect(textOf([web(4)], '--base', 'HEAD', '--on', 'aws')).toContain('cores 1 -> 2 +25.29');
  });
});
