import { App, Chart, Size } from 'cdk8s';
import {
  DataStorage,
  Failure,
  IClusterOperator,
  KafkaCluster,
  KafkaVersion,
  OperatorInstall,
  Platform,
  StrimziOperator,
} from '../../../src';

function newApp(): App {
  const app = new App();
  Platform.onPrem({ zones: ['a', 'b', 'c'], kubernetesVersion: '1.34' }).applyTo(app);
  return app;
}

const kafka = (app: App, id: string, operator: IClusterOperator) =>
  new KafkaCluster(new Chart(app, id, { namespace: 'orders' }), id, {
    version: KafkaVersion.V4_3_1,
    replicas: 3,
    storage: DataStorage.persistent(Size.gibibytes(10)),
    guarantees: { survives: Failure.ZONE },
    operator,
  });
const install = (app: App, ...watches: string[]) =>
  new StrimziOperator(new Chart(app, 'operators', { namespace: 'strimzi' }), 'strimzi', {
    version: '1.2.0',
    watches,
    install: OperatorInstall.flux(),
  });
const existing = (version: string, namespaceName = 'strimzi') =>
  StrimziOperator.existing({ version, namespaceName, watches: ['orders'] });
const installed =
  "operator: got strimzi 1.2.0 in elsewhere, and operators/strimzi has strimzi 1.2.0 in strimzi, which also watches orders, expected only one for each namespace, because two would revert each other's changes\n  fix: give both the same operator";

test.each(['before', 'after'])(
  'a cluster is refused if the app installs another operator for its namespace, declared %s the cluster',
  (when) => {
    const app = newApp();
    if (when === 'before') install(app, 'orders');
    kafka(app, 'events', existing('1.2.0', 'elsewhere'));
    if (when === 'after') install(app, 'orders');
    expect(() => app.synthYaml()).toThrow(installed);
  },
);

test('two clusters in a namespace with different operators are refused', () => {
  const app = newApp();
  kafka(app, 'events', existing('1.1.0'));
  kafka(app, 'audit', existing('1.2.0'));
  expect(() => app.synthYaml()).toThrow(
    'operator: got strimzi 1.1.0 in strimzi, and audit/audit has strimzi 1.2.0 in strimzi, which also watches orders',
  );
});

test.each<[string, (app: App) => void]>([
  ['the one that the app installs', (app) => kafka(app, 'events', install(app, 'orders'))],
  [
    'an existing one that is the same as the installed one',
    (app) => {
      install(app, 'orders');
      kafka(app, 'events', existing('1.2.0'));
    },
  ],
  [
    'an existing one beside an installed one for other namespaces',
    (app) => {
      install(app, 'shop');
      kafka(app, 'events', existing('1.1.0', 'elsewhere'));
    },
  ],
  [
    'the same existing one for two clusters',
    (app) => {
      kafka(app, 'events', existing('1.2.0'));
      kafka(app, 'audit', existing('1.2.0'));
    },
  ],
])('an operator is accepted: %s', (_, declare) => {
  const app = newApp();
  declare(app);
  expect(() => app.synthYaml()).not.toThrow();
});
