// Evaluates alerts with promtool, with their default waits.
import { recorder } from '../../harness/record';
import { onlyAlerts, Rules, summaryOf, tryAlerts } from '../../harness/watching/promtool';
import { OF_CONSUMERS } from '../consumers';
import { declareConsumers, declareLarge } from '../declaration';
import { OF_LARGE } from '../large';

const record = recorder('alert-waits', false);

function rulesOf(declare: typeof declareLarge): Rules {
  return { groups: declare().flatMap(({ kind, spec }) => (kind === 'PrometheusRule' ? spec.groups : [])) };
}

/** Returns one group, because the objects of a construct have groups of the same name. */
function selected(rules: Rules, prefix: string): Rules {
  const { groups } = onlyAlerts(rules, (name) => name.startsWith(prefix));
  return { groups: groups.filter((group) => group.rules.length > 0) };
}

test('a consumer group alerts when it stops while records wait', () =>
  record('consumers', () => tryAlerts([selected(rulesOf(declareConsumers), 'KafkaConsumer'), OF_CONSUMERS])));

test('the alerts of large declarations come in time', () =>
  record('large', () => {
    const rules = rulesOf(declareLarge);
    return tryAlerts(
      ...OF_LARGE.map(({ alert, labels, ...moment }) => {
        const summary = summaryOf(rules, alert).replace('{{ $labels.pod }}', labels?.pod ?? '');
        return [selected(rules, alert), [{ ...moment, firing: labels ? [{ alert, labels, summary }] : [] }]] as const;
      }),
    );
  }));
