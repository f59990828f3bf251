import { copies, member, plan, ZONE } from './plans';
import { fix } from '../../../src/core/guarantees/fix';
import { verifyPlan } from '../../../src/core/guarantees/verify';

const nothingDurable = { components: [member({ volumes: [] })] };

test('an error contains the path, the rule, the problem, the fix and how to accept the risk', () => {
  expect(verifyPlan(plan(nothingDurable), 'orders/store').errors).toEqual([
    'orders/store: the node pods have no persistent volume, so their data is lost with them [storage/durable]\n  ' +
      "fix: guarantees: { keepsAcknowledgedWrites: false }\n  or:  acceptedRisks: [Risk.accept(Rule.STORAGE_DURABLE, 'why')]",
  ]);
});

test('an accepted risk disables its rule and no other', () => {
  const broken = plan({
    components: [member({ volumes: [], readinessProbe: undefined })],
    acceptedRisks: [{ rule: 'storage/durable', reason: 'rebuilt from the log' }],
  });
  const { errors, warnings } = verifyPlan(broken, 'orders/store');
  expect(errors).toHaveLength(1);
  expect(errors[0]).toContain('update/serial');
  expect(warnings).toEqual([]);
});

test('an accepted risk that is not needed is a warning', () => {
  const { errors, warnings } = verifyPlan(
    plan({ acceptedRisks: [{ rule: 'storage/durable', reason: 'rebuilt from the log' }] }),
    'orders/store',
  );
  expect(errors).toEqual([]);
  expect(warnings).toEqual([
    "orders/store: acceptedRisks: the rule 'storage/durable' is not violated here\n  " +
      'fix: remove it, unless the same program needs it for another configuration',
  ]);
});

test('an accepted risk with an unknown rule is an error that suggests the closest rule', () => {
  const { errors } = verifyPlan(
    plan({ ...nothingDurable, acceptedRisks: [{ rule: 'storage/durabel', reason: 'rebuilt from the log' }] }),
    'orders/store',
  );
  expect(errors[0]).toBe(
    "orders/store: acceptedRisks: there is no rule 'storage/durabel'\n  fix: did you mean Rule.STORAGE_DURABLE, 'storage/durable'?",
  );
  expect(errors[1]).toContain(
    'the node pods have no persistent volume, so their data is lost with them [storage/durable]',
  );
});

test('a custom rule is checked, named and accepted like any other', () => {
  const own = {
    id: 'shop/two-copies',
    proves: '',
    source: '',
    checks: [() => [{ problem: 'there are 3 copies instead of 2', inProps: [fix`remove one`] }]],
  };
  expect(verifyPlan(plan(), 'orders/store', { rules: [own] }).errors).toEqual([
    "orders/store: there are 3 copies instead of 2 [shop/two-copies]\n  fix: remove one\n  or:  acceptedRisks: [Risk.accept(Rule.of('shop/two-copies'), 'why')]",
  ]);
  expect(
    verifyPlan(plan({ acceptedRisks: [{ rule: 'shop/two-copies', reason: 'three are fine' }] }), 'orders/store', {
      rules: [own],
    }),
  ).toEqual({ errors: [], warnings: [] });
});

test.each([[[]], [['a']]])(
  'a cluster that must survive the loss of a zone and has the zones %j causes one error, not one per rule',
  (zones) => {
    const { errors } = verifyPlan(
      plan({ guarantees: ZONE, site: { zones }, components: [member({ replicas: 3 })], groups: [copies()] }),
      'orders/store',
    );
    expect(errors).toEqual([expect.stringContaining(' [placement/domains]\n')]);
  },
);
