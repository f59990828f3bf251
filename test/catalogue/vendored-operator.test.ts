import { readFileSync } from 'fs';
import { join } from 'path';
import { App, Chart, Testing } from 'cdk8s';
import { VendoredOperator } from '../../src';
import { run } from '../../src/cli/main';
import { definition, Files, folderWith } from '../operators/vendor/stand-ins';

/** Returns the release of an operator that is not in the catalogue, with a RoleBinding in kube-system. */
function kettle(image = 'registry.example.com/kettle:1.4.0'): Files {
  return {
    'all.yaml': [
      definition('kettles.kitchen.example.com'),
      { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'kettle-system' } },
      { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'kettle' } },
      { apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'ClusterRole', metadata: { name: 'kettle' }, rules: [] },
      {
        apiVersion: 'rbac.authorization.k8s.io/v1',
        kind: 'RoleBinding',
        metadata: { name: 'kettle', namespace: 'kube-system' },
        roleRef: {},
        subjects: [],
      },
      {
        apiVersion: 'apps/v1',
        kind: 'Deployment',
        metadata: { name: 'kettle', namespace: 'kettle-system' },
        spec: { template: { spec: { containers: [{ name: 'kettle', image }] } } },
      },
    ],
  };
}

async function vendored(): Promise<string> {
  const folder = folderWith({});
  expect(await run(['vendor', 'kettle@1.4.0', '--from', folderWith(kettle()), '--to', folder])).toMatchObject({
    exitCode: 0,
    err: '',
    out: expect.stringContaining('1 CRDs, 1 images\n'),
  });
  return folder;
}

const chart = (id = 'kettle') => new Chart(new App(), id, { namespace: 'kitchen' });

test('an operator that is not in the catalogue is vendored, and installed in the namespaces of its release', async () => {
  const folder = await vendored(),
    to = chart();
  const operator = new VendoredOperator(to, 'kettle', { operatorName: 'kettle', version: '1.4.0', folder });
  operator.object('Deployment', 'kettle');
  const objects = Testing.synth(to).map(({ kind, metadata }) => `${kind} ${metadata.namespace ?? '-'}`);
  expect(objects).toEqual([
    'CustomResourceDefinition -',
    'ClusterRole -',
    'RoleBinding kube-system',
    'ServiceAccount kitchen',
    'Deployment kettle-system',
  ]);
  expect(operator.definitions[0].toJson().metadata.annotations).toMatchObject({
    'argocd.argoproj.io/sync-options': expect.stringContaining('Prune=false'),
  });
});

test('the release of an operator that is not in the catalogue is checked for moving tags and changed files', async () => {
  const from = folderWith(kettle('registry.example.com/kettle:latest'));
  expect(await run(['vendor', 'kettle@1.4.0', '--from', from, '--to', folderWith({})])).toMatchObject({
    exitCode: 1,
    err: expect.stringContaining('expected a fixed tag'),
  });
  const folder = await vendored();
  const changed = { ...kettle() };
  changed['all.yaml'][3].rules = [{ apiGroups: ['*'], resources: ['*'], verbs: ['*'] }];
  expect(
    await run(['vendor', 'kettle@1.4.0', '--from', folderWith({ 'other.yaml': changed['all.yaml'] }), '--to', folder]),
  ).toMatchObject({ exitCode: 1, err: expect.stringContaining('rights.yaml') });
  expect(JSON.parse(readFileSync(join(folder, 'cdk8s-data.lock.json'), 'utf8')).releases).toHaveLength(1);
});

test('an unlisted operator without a source is refused, and so is a name that looks like a typo', async () => {
  expect(await run(['vendor', 'kettle@1.4.0'])).toMatchObject({
    exitCode: 2,
    err: expect.stringContaining('or another operator with --from <source>'),
  });
  expect(await run(['vendor', 'stimzi@1.2.0', '--from', folderWith(kettle())])).toMatchObject({
    exitCode: 2,
    err: expect.stringContaining("got the operator 'stimzi'"),
  });
});

test.each([
  [
    { operatorName: 'strimzi', version: '1.2.0' },
    /expected an operator without a separate construct\n {2}fix: use \w+/,
  ],
  [{ operatorName: 'cloudnative-pg', version: '1.30.2' }, /without a separate construct\n {2}fix: use CloudNativePg/],
  [{ operatorName: 'kettle', version: '1.4' }, /version: got '1.4', expected a version in the form 1.2.0/],
  [
    { operatorName: 'kettle', version: '1.4.0', folder: '/nowhere' },
    /fix: run npx cdk8s-data vendor kettle@1.4.0 --from <source> --to \/nowhere/,
  ],
])('%j is refused', (props, error) => {
  expect(() => new VendoredOperator(chart(), 'kettle', props)).toThrow(error);
});
