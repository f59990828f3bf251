// Tests the compiled package, which programs load. Run `npm run compile` first.
import { execFileSync } from 'child_process';
import { join } from 'path';
import { Chart, Size, Testing } from 'cdk8s';
import { Cpu } from 'cdk8s-plus-27';
import { shapes } from './untyped';
import * as source from '../../../src';
import { FAMILIAR_NAMES } from '../../../src/core/prop-check/familiar-names';
import { propTypeAt } from '../../../src/core/prop-check/nested-props';

const ROOT = join(__dirname, '../../..');
const compiled = jest.requireActual<typeof source>('../../../lib');
const {
  Checkpoints,
  DataStorage,
  Failure,
  KafkaAuthentication,
  KafkaCluster,
  KafkaExternalAccess,
  KafkaVersion,
  Kueue,
  Platform,
  Risk,
  Rule,
  Scrape,
} = compiled;

const required = () => ({
  version: KafkaVersion.V4_3_1,
  replicas: 3,
  storage: DataStorage.persistent(Size.gibibytes(100)),
});

/** Props of a program that runs without type checks. */
const unchecked = (props: object): any => props;

// Messages for Java name no line, so they can be compared as a whole.
beforeAll(() => (process.env.JSII_AGENT = 'Java/21'));
afterAll(() => delete process.env.JSII_AGENT);

let chart: Chart;
let printed: jest.SpyInstance;
beforeEach(() => {
  chart = new Chart(Testing.app(), 'orders', { namespace: 'orders' });
  printed = jest.spyOn(process.stderr, 'write').mockReturnValue(true);
});
afterEach(() => printed.mockRestore());

const warnings = () => printed.mock.calls.map(([text]) => text);

describe('exports', () => {
  const run = (script: string, ...options: string[]) =>
    JSON.parse(execFileSync(process.execPath, [...options, '-e', script], { cwd: ROOT, encoding: 'utf8' }));

  test('are the same as those of the source', () => {
    expect(Object.keys(compiled).sort()).toEqual(Object.keys(source).sort());
    expect(compiled.Failure).toEqual(source.Failure);
  });

  test('have names that ES modules can import', () => {
    const script =
      "import { Failure, KafkaCluster } from './lib/index.js'; console.log(JSON.stringify([Failure.ZONE, KafkaCluster.name]));";
    expect(run(script, '--input-type=module')).toEqual(['zone', 'KafkaCluster']);
  });

  test('are loaded when they are used', () => {
    const script = `
      const loaded = () => Object.keys(require.cache).filter((file) => /bundles.(core|systems-kafka).js/.test(file)).length;
      const library = require('./lib');
      console.log(JSON.stringify([loaded(), library.Failure.ZONE, loaded(), library.KafkaCluster.name, loaded()]));`;
    expect(run(script)).toEqual([0, 'zone', 1, 'KafkaCluster', 2]);
  });

  test('can be exported again by another module', () => {
    const again = {} as typeof source;
    for (const name of Object.keys(compiled)) {
      Object.defineProperty(again, name, Object.getOwnPropertyDescriptor(compiled, name)!);
    }
    expect(again.KafkaCluster).toBe(compiled.KafkaCluster);
    expect(again.TrainingJob).toBe(compiled.TrainingJob);
  });
});

describe('misspelled names', () => {
  test.each<[string, () => unknown, string]>([
    [
      'in props of a constructor',
      () => new KafkaCluster(chart, 'events', unchecked({ ...required(), guarantees: { survive: 'zone' } })),
      'orders/events: guarantees.survive: there is no such prop\n  fix: survives: Failure.ZONE',
    ],
    [
      'that belong to an inner level',
      () => new KafkaCluster(chart, 'events', unchecked({ ...required(), nodeSelector: { disk: 'ssd' } })),
      'orders/events: nodeSelector: this prop belongs in pods\n  fix: pods: { nodeSelector: { ... } }',
    ],
    [
      'that belong to an outer level',
      () => new KafkaCluster(chart, 'events', unchecked({ ...required(), guarantees: { draining: [3] } })),
      'orders/events: guarantees.draining: this prop belongs beside guarantees\n  fix: draining: [...]',
    ],
    [
      'in a struct of cdk8s-plus',
      () =>
        new KafkaCluster(
          chart,
          'events',
          unchecked({ ...required(), resources: { memory: { limits: Size.gibibytes(4) } } }),
        ),
      'orders/events: resources.memory.limits: there is no such prop\n  fix: limit: ...',
    ],
    [
      'in options of a factory',
      () => Platform.aks(unchecked({ region: 'eastus', zone: ['1'] })),
      'Platform.aks: zone: there is no such prop\n  fix: zones: [...]',
    ],
    [
      'in options of a method',
      () => new KafkaCluster(chart, 'events', required()).addTopic('orders', unchecked({ partition: 12 })),
      'orders/events: addTopic: partition: there is no such prop\n  fix: partitions: 12',
    ],
    [
      'in options of an object that a method returned',
      () =>
        new KafkaCluster(chart, 'events', required())
          .addTopic('orders', { partitions: 12 })
          .grantProduce(chart, unchecked({ usr: {} })),
      'KafkaTopic.grantProduce: usr: there is no such prop\n  fix: user: { ... }',
    ],
    [
      'in options of an interface',
      () =>
        Kueue.existing({ version: '0.19.2', watchesAll: true }).queue('research', unchecked({ priorityclass: 'high' })),
      "IKueue.queue: priorityclass: there is no such prop\n  fix: priorityClass: 'high'",
    ],
  ])('%s are refused', (_, declare, expected) => {
    expect(declare).toThrow(new Error(expected));
  });
});

test('other unknown names are refused with the nearest prop, or with the call that takes them', () => {
  expect(() => new KafkaCluster(chart, 'events', unchecked({ ...required(), team: 'shop', partitions: 12 }))).toThrow(
    'orders/events: team: KafkaClusterProps has no such prop, and the nearest name is heap\n  fix: remove it\norders/events: partitions: KafkaClusterProps has no such prop\n  fix: addTopic(..., { partitions: 12 })\n  or:  remove it',
  );
  expect(chart.node.children).toEqual([]);
});

test('an argument too many is refused, except those that map() passes', () => {
  expect(() => (DataStorage.persistent as any)(Size.gibibytes(1), {}, 'fast')).toThrow(
    'DataStorage.persistent: argument 3: DataStorage.persistent(size, options) has no such parameter\n  fix: remove it',
  );
  expect(['4.3.1'].map(KafkaVersion.of)).toEqual([KafkaVersion.V4_3_1]);
});

describe('names from Kubernetes and Helm', () => {
  test.each<[string, () => unknown, string]>([
    [
      'limits',
      () => new KafkaCluster(chart, 'events', unchecked({ ...required(), resources: { limits: { memory: '8Gi' } } })),
      'fix: resources: { memory: { limit: Size.gibibytes(8) } }',
    ],
    [
      'priorityClassName',
      () => new KafkaCluster(chart, 'events', unchecked({ ...required(), pods: { priorityClassName: 'high' } })),
      "fix: pods: { priorityClass: 'high' }",
    ],
    [
      'replicas of a topic',
      () => new KafkaCluster(chart, 'events', required()).addTopic('orders', unchecked({ partitions: 3, replicas: 2 })),
      'fix: replicationFactor: 2',
    ],
    [
      'retention',
      () =>
        new KafkaCluster(chart, 'events', required()).addTopic('orders', unchecked({ partitions: 3, retention: '7d' })),
      "fix: config: { 'retention.ms': '604800000' }",
    ],
    [
      'a setting of a topic',
      () =>
        new KafkaCluster(chart, 'events', required()).addTopic(
          'orders',
          unchecked({ partitions: 3, retentionMs: 1000 }),
        ),
      "fix: config: { 'retention.ms': '1000' }",
    ],
  ])('are refused with the correct name: %s', (_, declare, expected) => {
    expect(declare).toThrow(expected);
  });

  test('are mapped to existing props, and are not props themselves', () => {
    for (const [struct, names] of Object.entries(FAMILIAR_NAMES)) {
      for (const [name, { prop }] of Object.entries(names)) {
        expect([struct, prop, propTypeAt(shapes, struct, prop)]).toEqual([struct, prop, expect.any(String)]);
        expect(shapes.structs[struct]).not.toHaveProperty([name]);
      }
    }
  });
});

describe('values of a wrong type', () => {
  test.each<[string, () => unknown, string]>([
    [
      'a size instead of the resources for memory',
      () => new KafkaCluster(chart, 'events', unchecked({ ...required(), resources: { memory: Size.gibibytes(16) } })),
      'orders/events: resources.memory: got an instance of Size, expected an object with the props limit, request\n  fix: resources: { memory: { request: Size.gibibytes(16) } }',
    ],
    [
      'an amount instead of the resources for CPUs',
      () => new KafkaCluster(chart, 'events', unchecked({ ...required(), resources: { cpu: Cpu.units(2) } })),
      'fix: resources: { cpu: { request: Cpu.units(2) } }',
    ],
    [
      'a failure instead of guarantees',
      () => new KafkaCluster(chart, 'events', unchecked({ ...required(), guarantees: Failure.ZONE })),
      'fix: guarantees: { survives: Failure.ZONE }',
    ],
    [
      'a string instead of a Secret',
      () => KafkaAuthentication.scram(unchecked({ secret: 'shop' } as object)),
      "fix: secret: Secret.fromSecretName(chart, '...', '...')",
    ],
    [
      'a string instead of options',
      () => KafkaAuthentication.scram('shop' as any),
      'got a text, expected an object with the prop secret\n  fix: KafkaAuthentication.scram({ ... })',
    ],
    [
      'the name of a factory',
      () => new KafkaCluster(chart, 'events', required()).addUser('shop', unchecked({ authentication: 'scram' })),
      'fix: authentication: KafkaAuthentication.scram()',
    ],
    [
      'a factory that is not called',
      () =>
        new KafkaCluster(chart, 'logs', required()).addUser(
          'shop',
          unchecked({ authentication: KafkaAuthentication.scram }),
        ),
      'orders/logs: addUser: authentication: got the function scram, expected a value of type KafkaAuthentication\n  fix: authentication: KafkaAuthentication.scram()',
    ],
  ])('%s is refused', (_, declare, expected) => {
    expect(declare).toThrow(expected);
  });

  test.each<[string, () => unknown, string]>([
    [
      'a risk outside of a list',
      () =>
        new KafkaCluster(
          chart,
          'events',
          unchecked({ ...required(), acceptedRisks: Risk.accept(Rule.STORAGE_DURABLE, 'rebuilt from the log') }),
        ),
      'orders/events: acceptedRisks: got an instance of Risk, expected a list of type Risk[]\n  fix: acceptedRisks: [Risk.accept(...)]',
    ],
    [
      'a number outside of a list',
      () => new KafkaCluster(chart, 'events', unchecked({ ...required(), draining: 3 })),
      'orders/events: draining: got 3, expected a list of type number[]\n  fix: draining: [3]',
    ],
    [
      'a string outside of a list',
      () =>
        KafkaExternalAccess.loadBalancer(
          unchecked({
            bootstrapHost: 'kafka.example.com',
            brokerHost: 'broker-{ordinal}.example.com',
            allowedSourceRanges: '10.0.0.0/8',
          }),
        ),
      "KafkaExternalAccess.loadBalancer: allowedSourceRanges: got '10.0.0.0/8', expected a list of type string[]\n  fix: allowedSourceRanges: ['10.0.0.0/8']",
    ],
    [
      'numbers instead of strings',
      () => Platform.aks(unchecked({ region: 'eastus', zones: [1, 2, 3] })),
      "Platform.aks: zones: got [1, 2, 3], expected a list of type string[]\n  fix: zones: ['1', '2', '3']",
    ],
    [
      'a number instead of a duration',
      () => Scrape.podMonitor(unchecked({ every: 30 })),
      'Scrape.podMonitor: every: got 30, expected a value of type Duration\n  fix: every: Duration.seconds(30)',
    ],
    [
      'missing options',
      () => (Checkpoints.claim as any)('models'),
      "Checkpoints.claim: options: got nothing, expected an object with the props every, takes, localCopy, mountAt\n  fix: Checkpoints.claim('models', { every: Duration.minutes(10), takes: Duration.minutes(10) })",
    ],
  ])('%s: the error names the prop', (_, declare, expected) => {
    expect(declare).toThrow(new Error(expected));
  });

  test('all are in one error', () => {
    expect(
      () => new KafkaCluster(chart, 'events', unchecked({ ...required(), replicas: '3', guarantees: Failure.ZONE })),
    ).toThrow(/replicas: got '3'(.|\n )*\n.*guarantees: got 'zone'|guarantees: got 'zone'.*\n.*replicas: got '3'/);
    expect(warnings()).toEqual([]);
  });

  test('an instance of a class with the props of a struct is accepted', () => {
    class Memory {
      public readonly limit = Size.gibibytes(16);
    }
    new KafkaCluster(chart, 'events', { ...required(), resources: { memory: new Memory() }, guarantees: undefined });
    expect(warnings()).toEqual([]);
  });
});

describe('classes', () => {
  test('are the constructors of their objects', () => {
    const events = new KafkaCluster(chart, 'events', required());
    expect(events).toBeInstanceOf(KafkaCluster);
    expect(events.constructor).toBe(KafkaCluster);
    expect(events.addTopic('orders', { partitions: 12 })).toBeInstanceOf(compiled.KafkaTopic);
    expect(KafkaVersion.V4_3_1).toBeInstanceOf(KafkaVersion);
  });

  test('can be extended with props of the same names', () => {
    class Events extends KafkaCluster {
      public readonly team: string;
      public constructor(
        scope: Chart,
        id: string,
        props: { team: string; labels: Record<string, string>; image?: string },
      ) {
        super(scope, id, { ...required(), ...props });
        this.team = props.team;
      }
      public addTopic(name: string) {
        return super.addTopic(name, { partitions: 3 });
      }
    }
    const events = new Events(chart, 'events', { team: 'shop', labels: { a: 'b' } });
    events.addTopic('orders');
    expect([events.team, events.constructor, events instanceof KafkaCluster]).toEqual(['shop', Events, true]);
    expect(warnings()).toEqual([]);
  });

  test('refuse a prop of a subclass that looks misspelled, until the subclass keeps it to itself', () => {
    class Events extends KafkaCluster {}
    const props = { ...required(), guarantes: { survives: Failure.NODE } };
    expect(() => new Events(chart, 'events', props)).toThrow(
      "orders/events: guarantes: there is no such prop\n  fix: guarantees: { ... }\n  or:  don't pass it to super() if it is a prop of the subclass",
    );
    class OwnEvents extends KafkaCluster {
      public readonly own: object;
      public constructor({ guarantes, ...rest }: typeof props) {
        super(chart, 'events', rest);
        this.own = guarantes;
      }
    }
    expect(new OwnEvents(props).own).toBe(props.guarantes);
  });

  test('can be mocked', () => {
    const mocked = jest.spyOn(Platform, 'aks').mockReturnValue(Platform.onPrem({}));
    Platform.aks({ region: 'eastus' });
    expect(Platform.aks).toHaveBeenCalledTimes(1);
    mocked.mockRestore();
    expect(() => Platform.aks(unchecked({ regions: 'eastus' }))).toThrow(
      "there is no such prop\n  fix: region: 'eastus'",
    );
  });
});
