import { readFileSync } from 'fs';
import { join } from 'path';
import { parseSchedule } from '../../../conformance/gray-failures/schedule';
import { TARGETS } from '../../../conformance/gray-failures/targets';

describe.each(TARGETS)('$name', ({ roles, kept, exceptions }) => {
  test('has the members that its kept schedules name', () => {
    const steps = Object.values(kept).flatMap((text) => parseSchedule(text).steps);
    expect(steps.filter((step) => !roles.some(({ name, count }) => name === step.role && step.index < count))).toEqual(
      [],
    );
  });

  test('has a runbook for the alert of each exception', () => {
    for (const { alert, runbook } of exceptions) {
      const [page, anchor] = runbook.split('#');
      expect(anchor).toBe(alert.toLowerCase());
      expect(readFileSync(join(__dirname, '../../..', page), 'utf8')).toContain(`# ${alert}\n`);
    }
  });
});
