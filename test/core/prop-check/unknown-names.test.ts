import * as fc from 'fast-check';
import { Shapes } from '../../../src/core/prop-check/shapes';
import { findUnknownNames } from '../../../src/core/prop-check/unknown-names';

class Disk {
  public readonly gigabytes = 5;
  public readonly label = 'fast';
}

const shapes: Shapes = {
  structs: {
    DatabaseProps: {
      replicas: 'number',
      disk: 'Disk',
      pods: 'Pods',
      settings: 'string{}',
      users: 'User[]',
      shards: 'Pods{}',
      anything: 'any',
      password: 'string',
    },
    Pods: { nodeSelector: 'string{}', priorityClass: 'string', labels: 'string{}' },
    User: { userName: 'string', administrator: 'boolean' },
    DiskOptions: { storageClass: 'string' },
    TableOptions: { partitions: 'number' },
  },
  required: {},
  members: {},
  enums: {},
  types: {
    Database: {
      constructs: { takes: { scope: 'Construct', id: 'string', props: 'DatabaseProps' } },
      statics: {},
      methods: { addTable: { takes: { name: 'string', options: 'TableOptions' } } },
      is: [],
    },
    Disk: { statics: { persistent: { takes: { options: 'DiskOptions' }, gives: 'Disk' } }, methods: {}, is: [] },
  },
};

const library = { shapes, origins: new WeakMap<object, never>(), exported: () => undefined };

function find(declaration: unknown) {
  return findUnknownNames(shapes, 'Database', 'DatabaseProps', declaration).map(
    ({ at, intendedPath, suggest }) =>
      `${at.join('.')} -> ${intendedPath?.join('.') ?? `? ${suggest(library).codes.join(' | ')}`.trim()}`,
  );
}

test.each<[string, object, string]>([
  ['a missing letter', { replica: 3 }, 'replica -> replicas'],
  ['two swapped letters', { relpicas: 3 }, 'relpicas -> replicas'],
  [
    'a name in the style of another language',
    { pods: { node_selector: {} } },
    'pods.node_selector -> pods.nodeSelector',
  ],
  [
    'a misspelled name in a list',
    { users: [{ userName: 'a' }, { usrName: 'b' }] },
    'users[1].usrName -> users[1].userName',
  ],
  ['a misspelled name in a map', { shards: { a: { label: {} } } }, 'shards[a].label -> shards[a].labels'],
  ['a name of an inner level', { nodeSelector: {} }, 'nodeSelector -> pods.nodeSelector'],
  ['a name of an outer level', { pods: { replicas: 3 } }, 'pods.replicas -> replicas'],
  ['a misspelled name if the correct one is undefined', { replica: 3, replicas: undefined }, 'replica -> replicas'],
])('%s is corrected', (_, declaration, expected) => {
  expect(find(declaration)).toEqual([expected]);
});

test.each<[string, object, string]>([
  ['a name without a similar one', { team: 'shop' }, 'team -> ?'],
  ['a similar name, if the correct one is given too', { replica: 3, replicas: 3 }, 'replica -> ?'],
  ['a similar name with another type of value', { replica: 'blue' }, 'replica -> ?'],
  ['a name of another level, if it is given there too', { labels: {}, pods: { labels: {} } }, 'labels -> ?'],
  ['a name that occurs only in lists', { userName: 'a' }, 'userName -> ?'],
  ['an abbreviation', { pass: 'a' }, 'pass -> ? password'],
  ['a misspelled name of another level', { nodeSelektor: {} }, 'nodeSelektor -> ? pods: { nodeSelector: { ... } }'],
  ['a name of a method', { partitions: 3 }, 'partitions -> ? addTable(..., { partitions: 3 })'],
  [
    'a name of a factory',
    { storageClass: 'fast' },
    "storageClass -> ? disk: Disk.persistent({ storageClass: 'fast' })",
  ],
])('%s is not corrected, because it may be an extra field', (_, declaration, expected) => {
  expect(find(declaration)).toEqual([expected]);
});

test.each<[string, unknown]>([
  ['a missing object', undefined],
  ['an unknown name without a value', { team: undefined }],
  ['keys of a map', { settings: { replica: '3' } }],
  ['members of a class', { disk: new Disk(), pods: new Disk() }],
  ['members of a value of any type', { anything: { replica: 3 } }],
  ['a value of the wrong type', { pods: 'many', users: 'a', shards: null }],
  ['inherited props', Object.create({ replica: 3 })],
])('%s: no name is reported', (_, declaration) => {
  expect(find(declaration)).toEqual([]);
});

test('the values of getters are compared too', () => {
  const get = () => ({ label: {} });
  expect(find(Object.defineProperty({}, 'pods', { enumerable: true, get }))).toEqual(['pods.label -> pods.labels']);
});

test('any name with a missing letter is corrected', async () => {
  await fc.assert(
    fc.property(fc.constantFrom(...Object.keys(shapes.structs.Pods)), fc.nat(), (name, position) => {
      const missing = position % name.length;
      const value = shapes.structs.Pods[name] === 'string' ? 'a' : {};
      const misspelled = name.slice(0, missing) + name.slice(missing + 1);
      expect(find({ pods: { [misspelled]: value } })).toEqual([`pods.${misspelled} -> pods.${name}`]);
    }),
    { seed: 1 },
  );
});
