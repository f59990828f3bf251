import { App, Chart } from 'cdk8s';
import { compareManifests } from '../../../src/cli/check/compare';
import { decideVerdict } from '../../../src/cli/check/verdict';
import { ComponentPlan, WorkloadPlan } from '../../../src/core/plan';
import { BuiltinWorkload } from '../../../src/render/builtin/builtin-workload';
import { passwordsTask } from '../../../src/render/builtin/tasks/passwords';
import { cassandra } from '../../fixtures/plans';

function render(change: Partial<ComponentPlan>, plan: WorkloadPlan = cassandra()): any[] {
  const chart = new Chart(new App(), 'chart');
  new BuiltinWorkload(chart, { ...plan, components: [{ ...plan.components[0], ...change }] });
  return chart.toJson();
}
const template = (...args: Parameters<typeof render>) =>
  render(...args).find(({ kind }) => kind === 'StatefulSet').spec.template;
const REPAIR = { name: 'repair', command: ['repair', '--host={member}'], memoryBytes: 2 ** 27 };

describe('the placeholder for the name of a member', () => {
  test.each([
    ['{member}.ring', '$(POD_NAME).ring'],
    ['$(HOME) {member} {member}', '$$(HOME) $(POD_NAME) $(POD_NAME)'],
    ['${member}$', '$$$(POD_NAME)$'],
  ])('in %s becomes a reference to the first variable', (text, written) => {
    const [{ command, env }] = template({
      namePlaceholder: '{member}',
      command: ['serve', text],
      environment: { ADDRESS: text },
    }).spec.containers;
    expect(command).toEqual(['serve', written]);
    expect(env).toEqual([
      { name: 'POD_NAME', valueFrom: { fieldRef: { apiVersion: 'v1', fieldPath: 'metadata.name' } } },
      { name: 'ADDRESS', value: written },
    ]);
  });

  test('stays in variables of the user', () => {
    expect(
      template({ namePlaceholder: '{member}', pod: { environment: { FORMAT: '{member}' } } }).spec.containers[0].env,
    ).toContainEqual({ name: 'FORMAT', value: '{member}' });
  });
});

describe('a sidecar', () => {
  test('has the image, environment, mounts and restrictions of the server, its own memory, and no probes', () => {
    const [{ image, env, volumeMounts, securityContext }, repair] = template({
      namePlaceholder: '{member}',
      sidecars: [REPAIR],
    }).spec.containers;
    const resources = { limits: { memory: '128Mi' }, requests: { memory: '128Mi' } };
    expect(repair).toEqual({
      name: 'repair',
      command: ['repair', '--host=$(POD_NAME)'],
      image,
      env,
      volumeMounts,
      securityContext,
      resources,
    });
  });

  test('is refused with the name of a sidecar', () => {
    expect(() => render({ sidecars: [REPAIR], pod: { sidecars: [{ name: 'repair' }] } })).toThrow(
      'got "repair", expected a name other than',
    );
  });
});

test('a mount of one key hides the other keys of the Secret', () => {
  const { volumes } = template({ secrets: [{ name: 'trust', secretName: 'tls', path: '/trust', key: 'ca.crt' }] }).spec;
  expect(volumes.find(({ name }: any) => name === 'trust').secret.items).toEqual([{ key: 'ca.crt', path: 'ca.crt' }]);
});

test('the image for scripts prepares members and creates passwords', () => {
  const plan = { ...cassandra(), scriptImage: 'tools:1' };
  const { initContainers, containers } = template({}, plan).spec;
  expect([initContainers[0].image, passwordsTask(plan, ['a']).image, containers[0].image]).toEqual([
    'tools:1',
    'tools:1',
    'cassandra:5.0.9',
  ]);
});

describe('values that the volumes were created with', () => {
  test.each<[string, Partial<ComponentPlan>, Partial<ComponentPlan>]>([
    ['one rack instead of three', { fixedOnDisk: { racks: 'north south west' } }, { fixedOnDisk: { racks: 'north' } }],
    [
      'a replaced zone',
      { prepare: { zones: ['north', 'south', 'west'] } },
      { prepare: { zones: ['north', 'south', 'east'] } },
    ],
  ])('make check stop %s', (_, before, after) => {
    const { exitCode, findings } = decideVerdict(compareManifests(render(before), render(after)), []);
    expect([exitCode, findings.map(({ rule }) => rule)]).toEqual([1, ['change/fixed-on-disk']]);
  });

  test('need names that fit into an annotation', () => {
    expect(() => render({ fixedOnDisk: { 'data center': 'a' } })).toThrow(
      "immutableSettings of node: got the name 'data center'",
    );
  });
});

describe('files that are mounted directly', () => {
  const direct = (content: string) => ({
    prepare: undefined,
    borrowed: [],
    filesPath: '/etc/ring',
    files: [{ name: 'ring.conf', content }],
  });

  test('need neither an init container nor its scripts', () => {
    const { initContainers, containers } = template(direct('a')).spec;
    expect(initContainers).toBeUndefined();
    expect(containers[0].volumeMounts).toContainEqual({ name: 'config', mountPath: '/etc/ring', readOnly: true });
    expect(render(direct('a')).find(({ kind }) => kind === 'ConfigMap').data).toEqual({ 'ring.conf': 'a' });
  });

  test('restart the pods when they change', () => {
    expect(template(direct('a'))).not.toEqual(template(direct('b')));
  });
});
