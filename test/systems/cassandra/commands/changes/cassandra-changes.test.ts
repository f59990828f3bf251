// `check` must agree with docs/cassandra/README.md. Each group is one of its sections.
import { Size } from 'cdk8s';
import { checked, Declared } from './checked';
import { CassandraVersion, DataStorage, Failure } from '../../../../../src';
import { inZones, Use } from '../../users';

type Case = [what: string, was: Declared, is: Declared, exitCode: number, text: RegExp];

const six = { replicas: 6 };
const decommissioned = { ...six, decommissioned: [3, 4, 5] };
const setting = { config: { concurrent_reads: 64 } };
const reader: Use = (cluster) => cluster.addKeyspace('k').allowRead(cluster.addUser('report'));
const writer: Use = (cluster) => cluster.addKeyspace('k').allowReadWrite(cluster.addUser('report'));
const version = (text: string) => ({ version: CassandraVersion.of(text) });
const sized = (gibibytes: number) => ({ storage: DataStorage.persistent(Size.gibibytes(gibibytes)) });
const anyLevel = { guarantees: { keepsAcknowledgedWrites: false } };

describe.each<[string, Case[]]>([
  [
    'Members, racks and copies',
    [
      ['zones become racks', { singleRack: true }, {}, 1, /racks/],
      ['a zone is added', {}, { ...inZones(4), replicas: 4 }, 1, /racks/],
      [
        'the copies change',
        { ...inZones(5), replicas: 5 },
        { ...inZones(5), replicas: 5, replicationFactor: 5 },
        1,
        /replicationFactor/,
      ],
      [
        'one member becomes three',
        { replicas: 1, guarantees: { survives: Failure.NONE, servesDuringMaintenance: false } },
        {},
        1,
        /replicationFactor '1'/,
      ],
      ['a setting changes', {}, setting, 0, /rolling restart/],
      ['an option of Java changes', {}, { jvmOptions: ['-XX:MaxGCPauseMillis=200'] }, 0, /rolling restart/],
    ],
  ],
  [
    'Clients',
    [
      ['a keyspace and a user are added', {}, { use: reader }, 0, /^(?!.*rolling restart)/s],
      ['both are removed', { use: reader }, {}, 0, /stays in Cassandra with its data.*its role is dropped/s],
      ['a reader may write', { use: reader }, { use: writer }, 0, /^(?!.*Unauthorized)/s],
      [
        'a writer may only read',
        { use: writer },
        { use: reader },
        1,
        /still need k_writer get Unauthorized, also for the tables that they created/,
      ],
      [
        'acknowledged writes must be kept',
        anyLevel,
        {},
        1,
        /refuse writes with ANY, ONE, LOCAL_ONE.*LOCAL_QUORUM first/,
      ],
      ['all levels become allowed', {}, anyLevel, 0, /rolling restart/],
    ],
  ],
  [
    'More members',
    [
      [
        'members are added',
        {},
        six,
        0,
        /data movement: members 3, 4, 5 start empty: .*nodetool cleanup.*deleted rows come back/,
      ],
      ['the old members restart for that', {}, six, 0, /rolling restart/],
    ],
  ],
  [
    'Fewer members',
    [
      [
        'members are removed',
        six,
        {},
        1,
        /destroys data: .*operator: K8ssandra.*nodetool cleanup.*nodetool decommission.*declare decommissioned: \[3, 4, 5\]/,
      ],
      [
        'members are declared as decommissioned',
        six,
        decommissioned,
        1,
        /two steps: decommissioned moves no data.*nodetool status no longer lists members 3, 4, 5/,
      ],
      ['that neither moves data nor restarts a member', six, decommissioned, 1, /^(?!.*(data move|rolling restart))/s],
      ['the declaration is reverted', decommissioned, six, 0, /stays out of the ring until you delete its PVC/],
      [
        'a setting changes meanwhile',
        decommissioned,
        { ...decommissioned, ...setting },
        1,
        /the rolling update stops at member 5/,
      ],
      ['a user is added meanwhile', decommissioned, { ...decommissioned, use: reader }, 0, /^(?!.*two steps)/s],
      [
        'decommissioned members are removed',
        decommissioned,
        setting,
        0,
        /only if the setup Job has succeeded.*delete the PVCs/,
      ],
    ],
  ],
  [
    'Changes, upgrades and volumes',
    [
      ['a change has no guard', {}, setting, 0, /Apply only while all are Ready/],
      [
        'a change has the guard of scale-ins only',
        { guards: { scaleIn: true } },
        { guards: { scaleIn: true }, ...setting },
        0,
        /Apply only while all are Ready/,
      ],
      [
        'a change has the guard of rollouts',
        { guards: { rollout: true } },
        { guards: { rollout: true }, ...setting },
        0,
        /the API server refuses to restart the others/,
      ],
      ['a patch version is installed', version('5.0.8'), {}, 0, /rolling restart/],
      ['the former patch version is restored', {}, version('5.0.8'), 0, /rolling restart/],
      [
        'the next major version is installed',
        {},
        version('6.0.0'),
        1,
        /not tested the upgrade to 6.0, and there is no way back/,
      ],
      ['the next minor version is installed', {}, version('5.1.0'), 1, /not tested the upgrade to 5.1/],
      ['an untested version gets a patch', version('6.0.0'), version('6.0.1'), 0, /rolling restart/],
      ['the former major version is restored', version('6.0.0'), {}, 1, /older members can't read its files/],
      ['a major version is skipped', {}, version('7.0.0'), 1, /one major version at a time/],
      ['the volumes grow', sized(200), sized(400), 1, /forbidden by Kubernetes/],
    ],
  ],
])('%s', (_section, cases) => {
  test.each(cases)('%s', (_, was, is, exitCode, text) => {
    expect(checked(was, is)).toMatchObject({ exitCode, text: expect.stringMatching(text) });
  });
});
