import { spawnSync } from 'child_process';
import { chmodSync, mkdirSync, mkdtempSync, readdirSync, rmSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { App, Size } from 'cdk8s';
import { Checkpoints, Platform, SharedVolume, TrainingJobProps } from '../../../../src';
import { unescapeDollars } from '../../../../src/render/builtin/pods/variable-expansion';
import { declare, templatesOf, TIMES, warningsOf } from '../../../workloads/training/declare';

const NOBODY = 65534;

function checkOf(props: Partial<TrainingJobProps> = {}): any {
  const [{ spec }] = templatesOf(declare({ platform: Platform.openShift({ kubernetesVersion: '1.34' }), ...props }));
  return (spec as any).initContainers?.find(({ name }: any) => name === 'check-volumes');
}

describe('the check of a shared volume', () => {
  let volume: string;
  beforeEach(() => {
    volume = mkdtempSync(join(tmpdir(), 'cdk8s-data-volume-'));
  });
  afterEach(() => {
    chmodSync(volume, 0o700);
    rmSync(volume, { recursive: true });
  });

  /** Root can write anywhere, so it runs the check as another user. */
  function run(mode: number) {
    chmodSync(volume, mode);
    const [program, ...words] = checkOf()
      .command.map(unescapeDollars)
      .map((word: string) => (word === '/checkpoints' ? volume : word));
    return spawnSync(program, words, {
      encoding: 'utf8',
      ...(process.getuid!() === 0 && { uid: NOBODY, gid: NOBODY }),
    });
  }

  test('fails with the cause if the user can only read it', () => {
    const { status, stderr } = run(0o555);
    expect([status, stderr]).toEqual([
      1,
      expect.stringMatching(/can't write to the claim kept: dr-xr-xr-x.*ignores fsGroup/),
    ]);
  });

  test('passes on a writable volume, and leaves no file', () => {
    expect([run(0o777).status, readdirSync(volume)]).toEqual([0, []]);
  });

  test('passes if only a folder was prepared', () => {
    mkdirSync(join(volume, 'words'));
    chmodSync(join(volume, 'words'), 0o777);
    expect(run(0o555).status).toBe(0);
  });
});

test('volumes that are only read are not checked', () => {
  expect(checkOf({ data: [{ name: 'images', store: SharedVolume.existing('images') }] }).command.slice(4)).toEqual([
    'kept',
    '/checkpoints',
  ]);
});

test('nothing is checked without the option, or without a shell', () => {
  expect([checkOf({ platform: Platform.onPrem({ kubernetesVersion: '1.34' }) }), checkOf({ shell: false })]).toEqual([
    undefined,
    undefined,
  ]);
});

test.each([
  [undefined, true],
  [true, false],
  [false, false],
])('a new claim on Filestore with checkSharedVolumes: %s gets a warning: %s', (checkSharedVolumes, warns) => {
  const platform = Platform.gke({ region: 'us-central1', kubernetesVersion: '1.34', checkSharedVolumes });
  const checkpoints = Checkpoints.create(Size.gibibytes(1024), { ...TIMES, storageClass: 'standard-rwx' });
  expect(
    warningsOf(() => App.of(declare({ platform, checkpoints })).synthYaml()).includes(
      'standard-rwx may ignore fsGroup',
    ),
  ).toBe(warns);
});
