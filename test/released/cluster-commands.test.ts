import { readFileSync } from 'fs';
import { join } from 'path';
import { releasedPath, releasedText, withReleasedManifests } from './releases';
import { FORBIDDEN } from '../../src/cli/cluster/kubectl';
import { CommandResult } from '../../src/cli/command/result';
import { run as preflight } from '../../src/cli/preflight/cli';
import { run as status } from '../../src/cli/status/cli';
import { FakeCluster } from '../cli/cluster/fake-cluster';
import { moveToDefaultPlace, withSecrets } from '../cli/cluster/installed';

const RELEASE = '57dafa72';

/** Returns a kubectl that answers from a stored cluster. */
function loadCluster(name: string): FakeCluster {
  const { objects, version, served, logs, forbidden } = JSON.parse(releasedText(RELEASE, `${name}-cluster.json`));
  // that release's `status` listed no Secrets, so its clusters have none
  const cluster = new FakeCluster(name.startsWith('status/') ? withSecrets(objects) : objects);
  // that release's `preflight` did not see that the NetworkPolicies refuse this operator
  if (cluster.find('Deployment', 'cnpg')) moveToDefaultPlace(cluster.find('Deployment', 'cnpg'));
  cluster.version = version;
  cluster.served = served;
  cluster.logs = logs;
  cluster.failures = forbidden.map((resource: string) => [new RegExp(`/${resource}\\b`), FORBIDDEN]);
  return cluster;
}

/** The advice names pages of the manual, which have moved since that release. */
function withMovedPages(json: string): string {
  return json
    .replaceAll('docs/kafka/operations.md', 'docs/runbooks/kafka.md')
    .replaceAll('docs/operators/README.md', 'docs/gitops.md#install-operators');
}

function expectReleasedJson(answer: CommandResult, name: string, exitCode: number): void {
  expect(answer).toMatchObject({ exitCode, err: '' });
  const released = readFileSync(releasedPath(RELEASE, `${name}.json`), 'utf8');
  expect(JSON.parse(answer.out)).toMatchObject(JSON.parse(withMovedPages(released)));
}

describe(`the JSON of ${RELEASE} keeps its fields and values`, () => {
  const clusters = [
    { state: 'healthy', exitCode: 0 },
    { state: 'unhealthy', exitCode: 1 },
  ];

  test.each(clusters)('status of the $state cluster', async ({ state, exitCode }) => {
    const answer = await loadCluster(`status/${state}`).run(status, '--json');
    expectReleasedJson(answer, `status/${state}`, exitCode);
  });

  test('status --draining', async () => {
    const answer = await loadCluster('status/unhealthy').run(status, '--draining', 'a', '--json');
    expectReleasedJson(answer, 'status/draining', 1);
  });

  test.each(clusters)('preflight on the $state cluster', async ({ state, exitCode }) => {
    const answer = await withReleasedManifests(RELEASE, ['import'], (folder) =>
      loadCluster(`preflight/${state}`).run(preflight, join(folder, 'import'), '--json'),
    );
    expectReleasedJson(answer, `preflight/${state}`, exitCode);
  });

  test('preflight without manifests', async () => {
    const answer = await loadCluster('preflight/healthy').run(preflight, '--json');
    expectReleasedJson(answer, 'preflight/platform', 0);
  });
});
