import { usesMutualTls } from './listeners';
import { refuse } from '../../../../core/guarantees/message';
import { ComponentPlan, WorkloadPlan } from '../../../../core/plan';
import { propertiesFile } from '../../../../core/props/properties-file';
import { withKeptTopics } from '../../server/kept-topics';

/** Prefixes of the settings that secure the Admin REST API. The engine refuses those of Kafka's own listeners. */
const RESERVED_PREFIXES = ['kafka.rest.', 'confluent.http.server.', 'confluent.metadata.server.'];

const THROTTLE_KEY = 'confluent.balancer.throttle.bytes.per.second';

const JMX_REPORTER = 'org.apache.kafka.common.metrics.JmxReporter';

/** The authorizer of built-in objects, which Confluent's examples name for ACLs with KRaft too. */
const AUTHORIZER_SETTINGS = {
  'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
  'allow.everyone.if.no.acl.found': 'false',
};

/** Returns the settings of a member as lines of a properties file. */
export function serverSettings(path: string, plan: WorkloadPlan, { settings = {} }: ComponentPlan): string[] {
  checkSettings(path, settings);
  const { rebalance } = plan;
  const throttle = rebalance &&
    !rebalance.bytesPerSecondIsDefault && { [THROTTLE_KEY]: String(rebalance.bytesPerSecond) };
  if (throttle && THROTTLE_KEY in settings) {
    refuse({
      path,
      what: `config['${THROTTLE_KEY}']`,
      problem: 'rebalance.bytesPerSecond sets it too',
      change: 'remove one of them',
    });
  }
  return propertiesFile({
    ...throttle,
    ...withKeptTopics(plan, settings),
    ...(usesMutualTls(plan) && AUTHORIZER_SETTINGS),
  })
    .split('\n')
    .slice(0, -1);
}

function checkSettings(path: string, settings: Record<string, string>): void {
  const reserved = Object.keys(settings).find((key) => RESERVED_PREFIXES.some((prefix) => key.startsWith(prefix)));
  if (reserved !== undefined) {
    refuse({
      path,
      what: `config['${reserved}']`,
      problem: 'the operator configures the Admin REST API, through which it manages topics',
      change: 'remove it',
    });
  }
  const placement = Object.keys(settings).find((key) => /^confluent\..*placement\.constraints$/.test(key));
  if (placement !== undefined) {
    refuse({
      path,
      what: `config['${placement}']`,
      problem: 'it replaces the number of copies and their zones, on which the guarantees depend',
      change: 'remove it',
    });
  }
  if ('confluent.license' in settings) {
    refuse({
      path,
      what: "config['confluent.license']",
      problem: 'it would write the licence into the manifests',
      change:
        'remove it, and write licenseSecret in ConfluentOperator, or globalLicense: true in ConfluentOperator.existing()',
    });
  }
  if ('config.providers' in settings) {
    refuse({
      path,
      what: 'config',
      problem: "a value refers to a variable, but the operator chooses the members' config providers",
      change: 'add a Secret to mountedSecrets with a patch, and refer to its file',
    });
  }
  const reporters = settings['metric.reporters'];
  if (reporters !== undefined && !reporters.includes(JMX_REPORTER)) {
    refuse({
      path,
      what: "config['metric.reporters']",
      problem: 'it disables the JMX metrics that the operator reads before it restarts a member',
      change: `add ${JMX_REPORTER} to the list`,
    });
  }
}
