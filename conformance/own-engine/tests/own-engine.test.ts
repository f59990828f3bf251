// etcd, as examples/own-engine declares it with the public API, keeps its guarantees.
import { LocalCluster } from '../../harness/cluster/cluster';
import { recorder } from '../../harness/record';
import { OwnEngine } from '../experiments';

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

test('etcd is installed, and its client writes', () => record('install', () => etcd.install()));

test('a pod that was not admitted is refused', () => record('stranger', () => etcd.stranger()));

test('a rolling restart loses no write', () => record('rolling-restart', () => etcd.rollingRestart()));

test('a lost node loses no write', () => record('lost-node', () => etcd.lostNode()));
