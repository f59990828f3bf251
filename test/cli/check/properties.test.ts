import { orders } from './orders';
import { compareManifests, judgeChange } from '../../../src/cli/check/compare';
import { diffManifests } from '../../../src/cli/check/diff/change';
import { isUnder, formatFieldPath } from '../../../src/cli/check/diff/path';
import { reportOfObjects } from '../../../src/cli/check/output/report';
import { formatTextReport } from '../../../src/cli/check/output/text';
import { ChangeClass } from '../../../src/cli/check/risk/change-class';
import { decideVerdict } from '../../../src/cli/check/verdict';
import { KubeObject } from '../../../src/core/manifests/kube-object';
import { readManifests } from '../../../src/core/manifests/read/manifests';
import { fc } from '../../seeded';

/** Kinds that the rules read, and an unknown one. */
const KINDS = [
  ['v1', 'ConfigMap'],
  ['v1', 'Secret'],
  ['v1', 'Service'],
  ['v1', 'PersistentVolumeClaim'],
  ['v1', 'PersistentVolume'],
  ['v1', 'Pod'],
  ['v1', 'Namespace'],
  ['apps/v1', 'StatefulSet'],
  ['apps/v1', 'Deployment'],
  ['apps/v1', 'DaemonSet'],
  ['batch/v1', 'Job'],
  ['batch/v1', 'CronJob'],
  ['apiextensions.k8s.io/v1', 'CustomResourceDefinition'],
  ['rbac.authorization.k8s.io/v1', 'RoleBinding'],
  ['kafka.strimzi.io/v1', 'Kafka'],
  ['example.com/v1', 'Store'],
];

/** Keys that the rules read. Their values are arbitrary. */
const word = fc.constantFrom(
  'spec',
  'replicas',
  'ordinals',
  'start',
  'template',
  'metadata',
  'labels',
  'annotations',
  'selector',
  'matchLabels',
  'matchExpressions',
  'values',
  'containers',
  'volumes',
  'persistentVolumeClaim',
  'claimName',
  'volumeClaimTemplates',
  'resources',
  'requests',
  'storage',
  'name',
  'data',
  'clusterIP',
  'clusterIPs',
  'persistentVolumeClaimRetentionPolicy',
  'whenScaled',
  'updateStrategy',
  'type',
  'rollingUpdate',
  'partition',
  'versions',
  'served',
  'roleRef',
  'jobTemplate',
  'immutable',
  'cdk8s-data/draining',
  'cdk8s-data/version',
  'cdk8s-data/state-version',
  'app.kubernetes.io/managed-by',
  'app.kubernetes.io/name',
  'configMap',
  '__proto__',
  '',
);
const anything = fc.letrec((tie) => ({
  value: fc.oneof({ maxDepth: 7, withCrossShrink: true }, tie('scalar'), tie('list'), tie('map')),
  scalar: fc.constantFrom(
    null,
    true,
    false,
    0,
    1,
    3,
    -1,
    1.5,
    1e9,
    '',
    'a',
    'kafka',
    'cdk8s-data',
    'Delete',
    'OnDelete',
    'None',
    '1Gi',
    '4.3.1',
    '4.2',
    '1,2',
    'x\ny\n',
  ),
  list: fc.array(tie('value'), { maxLength: 3 }),
  map: fc.dictionary(word, tie('value'), { maxKeys: 4 }),
})).value;

const manifest: fc.Arbitrary<KubeObject> = fc
  .tuple(
    fc.constantFrom(...KINDS),
    fc.constantFrom('a', 'b', 'events-topics-0123456789'),
    fc.dictionary(word, anything, { maxKeys: 3 }),
    fc.dictionary(
      fc.constantFrom('spec', 'data', 'template', 'immutable', 'roleRef', 'status', 'stringData'),
      anything,
      { maxKeys: 3 },
    ),
  )
  .map(([[apiVersion, kind], name, metadata, rest]) =>
    JSON.parse(JSON.stringify({ ...rest, apiVersion, kind, metadata: { ...metadata, name, namespace: 'shop' } })),
  );

/** The manifests of a folder, with a single manifest for each object. */
const manifests = fc.uniqueArray(manifest, {
  selector: ({ kind, metadata }) => `${kind} ${metadata.name}`,
  maxLength: 5,
});

test('manifests do not differ from themselves', async () => {
  await fc.assert(
    fc.property(manifests, (objects) =>
      expect(compareManifests(objects, JSON.parse(JSON.stringify(objects)))).toEqual([]),
    ),
  );
  expect(compareManifests(orders(), orders())).toEqual([]);
});

test('an added object destroys nothing, and stops the change only if the API server refuses it', async () => {
  await fc.assert(
    fc.property(manifests, manifests, (was, more) => {
      const name = ({ kind, metadata }: KubeObject) => `${kind} ${metadata.name}`;
      const added = more.filter((object) => !was.some((other) => name(other) === name(object)));
      expect(
        compareManifests(was, [...was, ...added]).filter(
          ({ class: of, rule }) => of !== ChangeClass.IN_PLACE && rule !== 'change/field-type',
        ),
      ).toEqual([]);
    }),
  );
});

test('each difference is in exactly one finding, and the report always has a result', async () => {
  await fc.assert(
    fc.property(manifests, manifests, (was, is) => {
      const world = diffManifests(was, is);
      for (const change of world.changes) {
        const paths = judgeChange(change, world).map(({ path }) => path);
        expect(new Set(paths).size).toBe(paths.length);
        for (const { path } of change.differences) {
          const above = Array.from({ length: path.length + 1 }, (_, i) => path.slice(0, i)).filter((part) =>
            isUnder(path, part),
          );
          expect(above.filter((part) => paths.includes(formatFieldPath(part)))).toHaveLength(1);
        }
      }
      expect(formatTextReport(reportOfObjects(decideVerdict(compareManifests(was, is), [])), [])).toMatch(
        /nothing changes|can be applied|applied unchanged|not judged: review/,
      );
    }),
    { numRuns: 300 },
  );
});

test('the order of objects does not matter', async () => {
  const both = fc
    .tuple(manifests, manifests)
    .chain(([was, is]) =>
      fc.tuple(
        fc.constant([was, is]),
        fc.tuple(
          fc.shuffledSubarray(was, { minLength: was.length }),
          fc.shuffledSubarray(is, { minLength: is.length }),
        ),
      ),
    );
  await fc.assert(
    fc.property(both, ([[was, is], [wasOtherwise, isOtherwise]]) =>
      expect(compareManifests(wasOtherwise, isOtherwise)).toEqual(compareManifests(was, is)),
    ),
  );
});

test('the order of files and documents does not matter', async () => {
  const documents = orders().map((object) => JSON.stringify(object));
  const after = orders({ replicas: 6 });
  const read = (parts: string[][]) =>
    readManifests(parts.map((part, i) => ({ name: `${i}.yaml`, text: part.join('\n---\n') }))).objects;
  await fc.assert(
    fc.property(
      fc.shuffledSubarray(documents, { minLength: documents.length }),
      fc.nat(documents.length),
      (shuffled, cut) => {
        expect(compareManifests(read([shuffled.slice(0, cut), shuffled.slice(cut)]), after)).toEqual(
          compareManifests(orders(), after),
        );
      },
    ),
    { numRuns: 5 },
  );
});

test('findings never contain the data of a Secret', async () => {
  await fc.assert(
    fc.property(fc.string({ minLength: 12 }), fc.string({ minLength: 12 }), (was, is) => {
      fc.pre(was !== is);
      const secret = (value: string) => [
        { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'a' }, data: { key: value }, stringData: { key: value } },
      ];
      const findings = JSON.stringify(compareManifests(secret(was), secret(is)));
      expect(findings).not.toContain(JSON.stringify(was).slice(1, -1));
      expect(findings).not.toContain(JSON.stringify(is).slice(1, -1));
    }),
  );
});
