import { Duration } from 'cdk8s';
import { resolveGuarantees } from '../../../src/core/guarantees/guarantees';
import { Failure } from '../../../src/core/plan';

test('by default, a system survives the loss of a node, keeps acknowledged writes and serves during maintenance', () => {
  const defaults = { survives: Failure.NODE, keepsAcknowledgedWrites: true, servesDuringMaintenance: true };
  expect(resolveGuarantees()).toEqual(defaults);
  expect(resolveGuarantees({})).toEqual(defaults);
});

test('explicit guarantees are not changed', () => {
  expect(
    resolveGuarantees({ survives: Failure.NONE, keepsAcknowledgedWrites: false, servesDuringMaintenance: false }),
  ).toEqual({ survives: Failure.NONE, keepsAcknowledgedWrites: false, servesDuringMaintenance: false });
});

test('a recovery point is rounded down to whole seconds, which is the stronger guarantee', () => {
  const guarantees = resolveGuarantees({ recoveryPoint: Duration.millis(1500), recoveryTime: Duration.hours(1) });
  expect(guarantees.recoveryPointSeconds).toBe(1);
  expect(guarantees.recoveryTimeSeconds).toBe(3600);
});
