import { execFileSync } from 'child_process';
import { join } from 'path';
import { TOOLS } from './checkout';
import { satisfiesRange } from '../../../src/cli/repository/chart-versions';
import { Folders } from '../check/folders';

const VERSIONS = '0.0.3 0.2.1 0.3.0 1.2 1.2.3 v1.2.3 1.2.3+b7 1.2.4-rc.1 1.4.0 2.0.0-rc.1 2.0.0 2.1.0 10.0.0'.split(
  ' ',
);
const RANGES = [
  ...'* 1.x 1.2.x 2.x.x 1.* 1 1.2 1.2.3 v1.2.3 =1.2.3 ^1.2.3 ^0.2.0 ^0.0.3 ~1.2 ~1.2.3 ~>1.2 >1.2 <=1.2 <2'.split(' '),
  ...['>=1.0.0 <2.0.0', '>= 1.0.0, < 2.0.0', '1.2 - 1.4.5', '<1.0.0 || >=2.0.0', '>=1.0.0, !=1.4.0', '=>2.0.0'],
  ...['>=1.0.0-0', '>0.0.0-0', '~1.2.3-0', '2.0.0-rc.1', '>=2.0.0-0 || 1.x'],
];

test('a version is in a range if it is so for Helm', () => {
  const folders = new Folders();
  const pairs = RANGES.flatMap((range) => VERSIONS.map((version) => [range, version]));
  folders.write('chart/Chart.yaml', { apiVersion: 'v2', name: 'ranges', version: '1.0.0' });
  folders.write(
    'chart/templates/all.yaml',
    pairs.map(([range, version]) => `"${version} in ${range}": {{ semverCompare "${range}" "${version}" }}\n`).join(''),
  );
  const out = execFileSync(TOOLS.helm, ['template', join(folders.home, 'chart')], { encoding: 'utf8' });
  folders.remove();
  expect(pairs.map(([range, version]) => `"${version} in ${range}": ${satisfiesRange(version, range)}`)).toEqual(
    out.match(/^".*/gm),
  );
});
