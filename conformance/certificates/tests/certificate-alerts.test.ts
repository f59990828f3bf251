// The alerts for certificates that are not renewed, with simulated series of cert-manager. It needs no cluster.
import { KubeObject } from '../../harness/kubernetes/api';
import { recorder } from '../../harness/record';
import { alertsIn, Moment, onlyAlerts, Rules, rulesIn, tryAlerts } from '../../harness/watching/promtool';
import { MONITORED } from '../monitored';

/** The alerts are evaluated after three hours. */
function moment(what: string, labels: Record<string, string>, renewalSeconds: number): Moment {
  const matchers = Object.entries(labels).map(([label, value]) => `${label}="${value}"`);
  const series = { [`certmanager_certificate_renewal_timestamp_seconds{${matchers}}`]: `${renewalSeconds}x360` };
  return { what: `${labels.name}: ${what}`, series, at: '180m', firing: [] };
}

function momentsOf(alert: string, { metadata: { name, namespace } }: KubeObject): Moment[] {
  const own = { name, namespace: namespace! };
  const relabelled = { name, namespace: 'cert-manager', exported_namespace: namespace! };
  const summary = `cert-manager should have renewed the certificate ${name} 2h 50m 0s ago.`;
  return [
    ...[own, relabelled].map((labels) => ({ ...moment('overdue', labels, 600), firing: [{ alert, labels, summary }] })),
    moment('due for one hour', own, 7200),
    moment('never issued', own, 0),
    moment('another namespace', { ...own, namespace: 'other' }, 600),
    moment('another cluster', { ...own, name: name.replace('-', '-2-') }, 600),
  ];
}

function trial(prefix: string, objects: KubeObject[]): [Rules, Moment[]] {
  const name = `${prefix}CertificateNotRenewed`;
  const rules = onlyAlerts(rulesIn(objects), (alert) => alert === name);
  const certificates = objects.filter(({ kind }) => kind === 'Certificate');
  expect(alertsIn(rules)).toHaveLength(1);
  expect(certificates.length).toBeGreaterThan(1);
  return [rules, certificates.flatMap((certificate) => momentsOf(name, certificate))];
}

test('each certificate of a cluster raises the alert when its renewal is overdue', () =>
  recorder('certificate-alerts', false)('moments', () =>
    tryAlerts(...MONITORED.map(({ prefix, declare }) => trial(prefix, declare()))),
  ));
