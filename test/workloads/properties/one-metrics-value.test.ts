// One value of `metrics` works on every construct, with and without an operator.
import { readFileSync } from 'fs';
import { join } from 'path';
import { MONITORED_SYSTEMS } from './monitored-systems';
import { Metrics } from '../../../src';

afterEach(() => jest.restoreAllMocks());

test.each(MONITORED_SYSTEMS)(
  '$system on $way gets scraping and alerts with runbooks, and a dashboard or a warning',
  ({ synthesize, hasDashboard }) => {
    const stderr = jest.spyOn(process.stderr, 'write').mockReturnValue(true);
    const objects = synthesize({ metrics: Metrics.ofSystem({ dashboard: true }) });

    expect(objects.some(({ kind }) => kind === 'PodMonitor')).toBe(true);
    const { rules } = objects.find(({ kind }) => kind === 'PrometheusRule').spec.groups[0];
    for (const { alert, annotations } of rules) {
      const [page, anchor] = annotations.runbook_url.split('/docs/')[1].split('#');
      expect(anchor).toBe(alert.toLowerCase());
      expect(readFileSync(join(__dirname, '../../../docs', page), 'utf8')).toMatch(new RegExp(`^#+ ${alert}$`, 'm'));
    }
    const warned = stderr.mock.calls.some(([text]) => String(text).includes('there is no dashboard'));
    expect([objects.some(({ metadata }) => metadata.labels?.grafana_dashboard), warned]).toEqual([
      hasDashboard,
      !hasDashboard,
    ]);
  },
);
