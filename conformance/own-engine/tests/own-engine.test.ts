// etcd, as examples/own-engine declares it with the public API, keeps its guarantees. Another engine has users with passwords.
import { LocalCluster } from '../../harness/cluster/cluster';
import { recorder } from '../../harness/record';
import { OwnEngine } from '../experiments';
import { usersFollowClients } from '../users';

const record = recorder('own-engine', true);
let cluster: LocalCluster;
let etcd: OwnEngine;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
  etcd = new OwnEngine(cluster);
});
afterAll(async () => {
  await etcd?.remove();
  cluster?.api.close();
});

test('the setup Job of an engine creates and drops the users of its clients', () =>
  record('users', () => usersFollowClients(cluster.api)));

test('an installation of the last release is taken over with its data', async () => {
  await record('taken-over', () => etcd.takeOver()).finally(() => etcd.remove());
});

test('etcd is installed, and its client writes', () => record('install', () => etcd.install()));

test('a pod that was not admitted is refused', () => record('stranger', () => etcd.stranger()));

test('a rolling restart loses no write', () => record('rolling-restart', () => etcd.rollingRestart()));

test('a lost node loses no write', () => record('lost-node', () => etcd.lostNode()));
