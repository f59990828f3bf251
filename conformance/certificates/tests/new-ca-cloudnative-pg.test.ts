// The CA of PostgreSQL on CloudNativePG is replaced with the commands of docs/tasks/credentials.md, while a client writes.
import { recorder } from '../../harness/record';
import * as operated from '../../systems/postgresql/cloudnative-pg/experiments/new-ca';
import { OperatorFixture } from '../../systems/postgresql/cloudnative-pg/fixture';
import { CloudNativePgWorld } from '../../systems/postgresql/cloudnative-pg/world';

const record = recorder('new-ca-cloudnative-pg', false);

const fixture = new OperatorFixture([operated.NEW_CA.namespace]);
let world: CloudNativePgWorld;
beforeAll(() => (world = fixture.addWorld(operated.NEW_CA)).install());

test('clients reject the old key of the server', () => record('cloudnative-pg', () => operated.newServerCa(world)));

test('the instances lock out the old key of the standbys', () =>
  record('cloudnative-pg-operator', () => operated.newOperatorCa(world)));
