import { declare } from '../../../../conformance/systems/kafka/declaration';
import { MOMENTS } from '../../../../conformance/systems/kafka/moments';
import { WATCHED } from '../../../../conformance/systems/kafka/worlds';

const groups: any[] = declare(WATCHED).find((o) => o.kind === 'PrometheusRule')!.spec.groups;
const alerts: any[] = groups.flatMap(({ rules }) => rules);

test('each alert of the cluster fires in at least one moment, and there are no others', () => {
  const firing = new Set(MOMENTS.flatMap((moment) => moment.firing.map(({ alert }) => alert)));
  expect([...firing].sort()).toEqual(alerts.map(({ alert }) => alert).sort());
});

test('each moment has a different description', () => {
  expect(new Set(MOMENTS.map(({ what }) => what)).size).toBe(MOMENTS.length);
});

test('a healthy cluster has all metrics of the alerts, and none of them fires', () => {
  const [well] = MOMENTS;
  const asked = new Set(
    alerts.flatMap(({ expr }) =>
      [...expr.matchAll(/\b(kafka|kubelet|certmanager|kube_job)_\w+(?=\{)/g)].map(([name]: string[]) => name),
    ),
  );
  expect([...asked].filter((name) => !Object.keys(well.series).some((one) => one.startsWith(`${name}{`)))).toEqual([]);
  expect(well.firing).toEqual([]);
});
