// The real Prometheus operator turns the library's PodMonitors and PrometheusRules into the configuration of a
// Prometheus server.
import { LocalCluster } from '../../harness/cluster/cluster';
import { secondApply } from '../../harness/guarantees/second-apply';
import { recorder, seconds } from '../../harness/record';
import { declareAllSystems, declareServers } from '../prometheus/declaration';
import {
  admitOtherCollector,
  invalidRuleIsRefused,
  loadAllSystems,
  scrapeServers,
  stopServers,
} from '../prometheus/experiments';
import { InstalledPrometheus } from '../prometheus/installation';

const record = recorder('prometheus-operator', true);
let installed: InstalledPrometheus;

beforeAll(async () => {
  installed = new InstalledPrometheus(await LocalCluster.join(process.env.CONFORMANCE_RUN!));
});

afterAll(async () => {
  await installed?.remove();
  installed?.cluster.api.close();
});

test('the operator starts Prometheus, and its webhook refuses an invalid rule', () =>
  record('install', async () => {
    const ready = await seconds(() => installed.install());
    await invalidRuleIsRefused(installed);
    return { ready };
  }));

test('Prometheus loads the PodMonitors and rules of all systems', () =>
  record('all-systems', () => loadAllSystems(installed)));

test('control: Prometheus does not reach exporters that admit another namespace', () =>
  record('other-collector', () => admitOtherCollector(installed)));

test('Prometheus scrapes PostgreSQL and Valkey, and no alert is active', () =>
  record('scraped', () => scrapeServers(installed)));

test('a second apply changes nothing', () =>
  record('second-apply', () =>
    secondApply(installed.cluster.api, [...installed.definitions, ...declareAllSystems(), ...declareServers()]),
  ));

test('the alerts fire when the servers stop, and end when they are back', () =>
  record('no-primary', () => stopServers(installed)));
