import { App, Chart } from 'cdk8s';
import { Secret } from 'cdk8s-plus-27';
import { FlinkVersion, KafkaCluster, KafkaVersion, PostgresCluster, Risk, Rule, ServerCa } from '../../src';
import { expectAcceptableError } from '../risks';
import { processor } from '../systems/flink/operator/render/declare';
import { events, OPERATOR, report, sessions, shop } from '../systems/spark/declare';
import { warningsOf } from '../warnings';

/** Returns the warnings about the namespace from two syntheses. */
function namespaceWarnings(chart: Chart): string[] {
  const app = App.of(chart);
  return warningsOf(() => [app.synthYaml(), app.synthYaml()]).filter((text) => /namespace/.test(text));
}

describe.each<[string, (chart: Chart, acceptedRisks?: Risk[]) => unknown]>([
  ['a batch job', (chart, acceptedRisks) => report({ acceptedRisks }, chart)],
  ['a batch job on the operator', (chart, acceptedRisks) => report({ operator: OPERATOR, acceptedRisks }, chart)],
  ['a stream', (chart, acceptedRisks) => sessions({ acceptedRisks }, chart)],
])('%s of Spark', (_, declare) => {
  test('needs an accepted risk for a cluster that is declared later in its namespace', () => {
    const synthesize = (acceptedRisks: Risk[]) => {
      const chart = shop();
      declare(chart, acceptedRisks);
      events(chart);
      return namespaceWarnings(chart);
    };
    const error =
      /namespace: its driver may delete any pod and mount any Secret in shop, including those of shop\/events/;
    expect(expectAcceptableError(synthesize, error)).toEqual([]);
  });

  test('gets one warning for a cluster for development', () => {
    const chart = shop();
    declare(chart);
    KafkaCluster.development(chart, 'events', { version: KafkaVersion.V4_3_1 });
    expect(namespaceWarnings(chart)).toEqual([expect.stringContaining('its driver may delete any pod')]);
  });

  test('gets no warning beside a cluster for development if it accepts the risk that production needs', () => {
    const chart = shop();
    declare(chart, [Risk.accept(Rule.SECURITY_LEAST_PRIVILEGE, 'one team owns both').limitedTo('namespace')]);
    KafkaCluster.development(chart, 'events', { version: KafkaVersion.V4_3_1 });
    expect(namespaceWarnings(chart)).toEqual([]);
  });
});

test('a cluster in another namespace or another app is out of reach', () => {
  const chart = shop();
  events(shop());
  events(new Chart(App.of(chart), 'data', { namespace: 'data' }));
  report({}, chart);
  expect(namespaceWarnings(chart)).toEqual([]);
});

test("Spark needs an accepted risk beside an existing server's administrator, and none beside a login", () => {
  const synthesize = (prop: string) => (acceptedRisks: Risk[]) => {
    const chart = shop();
    const login = { secret: Secret.fromSecretName(chart, 'login', 'login') };
    PostgresCluster.existing(chart, 'db', { host: 'db.example.com', ca: ServerCa.publicRoots(), [prop]: login });
    report({ acceptedRisks }, chart);
    return namespaceWarnings(chart);
  };
  expectAcceptableError(synthesize('admin'), /mount any Secret in shop, including those of shop\/db/);
  expect(synthesize('login')([])).toEqual([]);
});

test("a JobManager of Flink's operator needs an accepted risk beside a cluster, unless it creates no pods", () => {
  const synthesize = (standalone: boolean) => (acceptedRisks: Risk[]) => {
    const chart = processor({ acceptedRisks }, { version: FlinkVersion.of('1.20.3') }, { standalone });
    events(chart);
    return namespaceWarnings(chart);
  };
  expectAcceptableError(synthesize(false), /its JobManager may delete any pod and mount any Secret in streams/);
  expect(synthesize(true)([])).toEqual([]);
});
