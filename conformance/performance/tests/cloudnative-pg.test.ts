// The start, a handover and the idle use of PostgreSQL on CloudNativePG. The operator is installed before.
import { namespaceOf } from '../../harness/kubernetes/namespace';
import { recorder } from '../../harness/record';
import { switchOver } from '../../systems/postgresql/cloudnative-pg/experiments/maintenance';
import { OperatorFixture } from '../../systems/postgresql/cloudnative-pg/fixture';
import { CloudNativePgWorld, HEALING_SECONDS } from '../../systems/postgresql/cloudnative-pg/world';
import { CLOUDNATIVE_PG } from '../declarations/cloudnative-pg';
import { idle, install, Subject } from '../experiments';

const record = recorder('performance-cloudnative-pg', true);
const fixture = new OperatorFixture([CLOUDNATIVE_PG.namespace]);
let world: CloudNativePgWorld;
let subject: Subject;

beforeAll(() => {
  world = fixture.addWorld(CLOUDNATIVE_PG);
  subject = {
    cluster: fixture.cluster,
    namespace: world.namespace,
    apply: () => world.api.apply(namespaceOf(world.namespace)).then(() => world.apply(CLOUDNATIVE_PG)),
    firstWrite: () => world.writer.goesOn(HEALING_SECONDS).then(() => world.writer.acknowledged[0].at),
    settled: () =>
      world
        .healthy()
        .then(() => world.setUp())
        .then(() => world.instances()),
  };
});

test('the cluster is installed, and a client writes', () => record('install', () => install(subject)));

test('a standby takes over', () => record('handover', () => switchOver(world)));

test('the cluster is idle', () => record('idle', () => idle(subject)));
