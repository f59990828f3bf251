import { Chart, Testing } from 'cdk8s';
import { Construct } from 'constructs';
import { PostgresCluster, PostgresVersion, Risk, Rule } from '../../../src';
import { refuseUnlessAccepted } from '../../../src/core/guarantees/named-violations';
import { warningsOf } from '../../warnings';

const RISK = Risk.accept(Rule.DATA_INTEGRITY, 'the table has no large values');
const NAME = 'capture orders: wholeRows';

function declare(acceptedRisks: Risk[]): Chart {
  const chart = new Chart(Testing.app(), 'shop', { namespace: 'shop' });
  PostgresCluster.development(chart, 'db', { version: PostgresVersion.V18, acceptedRisks });
  return chart;
}

function violate(path = 'shop/db'): void {
  refuseUnlessAccepted(Rule.DATA_INTEGRITY, NAME, { path, what: 'rows', problem: 'they are cut', change: 'keep them' });
}

test('the error offers the fix, and then the risk', () => {
  declare([]);
  expect(violate).toThrow(
    `shop/db: rows: they are cut\n  fix: keep them\n  or:  acceptedRisks: [Risk.accept(Rule.DATA_INTEGRITY, 'why').limitedTo("${NAME}")]`,
  );
});

test('the error of a child names the construct that takes the risk', () => {
  declare([]);
  expect(() => violate('shop/db/orders')).toThrow('or:  accept the risk on shop/db: ');
});

test('the offered risk accepts the violation without a warning, and the manifests show it', () => {
  const chart = declare([RISK.limitedTo(NAME)]);
  violate('shop/db/orders');
  expect(warningsOf(() => expect(JSON.stringify(Testing.synth(chart))).toContain(RISK.reason))).toEqual([]);
});

test.each([
  ['has no limit', RISK],
  ['has another name', RISK.limitedTo('capture order')],
  ['is of another rule', Risk.accept(Rule.WORKLOAD_RUNNABLE, RISK.reason).limitedTo(NAME)],
])('a risk that %s does not accept it', (_, risk) => {
  declare([risk]);
  expect(violate).toThrow('they are cut');
});

test('a risk of another construct does not accept it', () => {
  PostgresCluster.development(declare([RISK.limitedTo(NAME)]), 'other', { version: PostgresVersion.V18 });
  expect(() => violate('shop/other')).toThrow('they are cut');
});

test('a risk without a limit is an error', () => {
  expect(() => Testing.synth(declare([RISK]))).toThrow("the risk 'data/integrity' has no limit");
});

test('a risk that accepts nothing causes one warning', () => {
  const chart = declare([RISK.limitedTo(NAME)]);
  expect(warningsOf(() => Testing.synth(chart))).toEqual([expect.stringContaining(`is not violated by ${NAME}`)]);
});

test('a violation that a later validation finds uses the risk', () => {
  const chart = declare([RISK.limitedTo(NAME)]);
  new Construct(chart, 'later').node.addValidation({ validate: () => (violate(), []) });
  expect(warningsOf(() => Testing.synth(chart))).toEqual([]);
});
