import { mkdtempSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { checkable } from '../../../conformance/api/further-definitions';

const GROUP = 'platform.confluent.io';
const object = (group: string, kind: string) => ({ apiVersion: `${group}/v1`, kind, metadata: { name: 'events' } });
const definition = (group: string, kind: string) => ({
  ...object('apiextensions.k8s.io', 'CustomResourceDefinition'),
  spec: { group, names: { kind } },
});
const OTHERS = [object('kafka.strimzi.io', 'Kafka'), object('misspelled.example.com', 'Kafka')];
const EXAMPLES = [
  {
    name: 'all',
    objects: [...OTHERS, ...['Kafka', 'KafkaTopic', 'KRaftController'].map((kind) => object(GROUP, kind))],
  },
];

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'definitions-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

test("without a folder, Confluent's kinds are listed, and all other objects are still checked", () => {
  expect(checkable(EXAMPLES)).toEqual({
    definitions: [],
    examples: [{ name: 'all', objects: OTHERS }],
    unchecked: [`${GROUP}/KRaftController`, `${GROUP}/Kafka`, `${GROUP}/KafkaTopic`],
  });
});

test('a folder provides only the missing CRDs, from lists in JSON and from YAML', () => {
  writeFileSync(
    join(folder, 'a.json'),
    JSON.stringify({
      items: [definition(GROUP, 'Kafka'), definition(GROUP, 'Connect'), definition('kafka.strimzi.io', 'Kafka')],
    }),
  );
  writeFileSync(join(folder, 'b.yaml'), `---\n${JSON.stringify(definition(GROUP, 'KafkaTopic'))}\n`);
  writeFileSync(join(folder, 'README.md'), '# Definitions');
  const { definitions, examples, unchecked } = checkable(EXAMPLES, folder);
  expect(definitions).toEqual([definition(GROUP, 'Kafka'), definition(GROUP, 'KafkaTopic')]);
  expect(examples[0].objects).toHaveLength(4);
  expect(unchecked).toEqual([`${GROUP}/KRaftController`]);
});

test('a folder that is missing or has no CRDs is an error', () => {
  expect(() => checkable(EXAMPLES, join(folder, 'missing'))).toThrow(
    /CONFORMANCE_DEFINITIONS: .*missing is not a folder/,
  );
  expect(() => checkable(EXAMPLES, folder)).toThrow(/has no JSON or YAML file with a CustomResourceDefinition/);
});
