import { hasAnnotationsTemplate } from './listeners';
import { checkPodOptions } from './pods';
import { refuse } from '../../../../core/guarantees/message';
import { refuseUnlessAccepted } from '../../../../core/guarantees/named-violations';
import { Rule } from '../../../../core/guarantees/rule';
import { ExposureType, WorkloadPlan } from '../../../../core/plan';
import { minorOf } from '../../../../core/props/version';
import { checkExposures } from '../../../../render/builtin/networking/exposed-service';

/**
 * The supported Kafka versions, from kafka-versions.yaml of each release:
 * https://github.com/strimzi/strimzi-kafka-operator/blob/1.2.0/kafka-versions.yaml
 */
const KAFKA_VERSIONS: Readonly<Record<string, readonly string[]>> = { '1.2.0': ['4.2.0', '4.2.1', '4.3.0', '4.3.1'] };

/** Rejects parts of a plan that Strimzi does not support, or does in its own way. */
export function checkPlan(path: string, version: string, plan: WorkloadPlan): void {
  if (plan.system !== 'kafka') {
    refuse({
      path,
      what: 'operator',
      got: `strimzi for ${plan.system}`,
      expected: 'kafka',
      change: 'remove operator, or use one that supports the system',
    });
  }
  const kafkaVersions = KAFKA_VERSIONS[version];
  if (kafkaVersions && !kafkaVersions.includes(plan.version)) {
    const ofSameMinor = kafkaVersions.filter((supported) => minorOf(supported) === minorOf(plan.version));
    refuse({
      path,
      what: 'version',
      got: `kafka ${plan.version}`,
      expected: `a version that strimzi ${version} supports: ${kafkaVersions.join(', ')}`,
      change: `write version: KafkaVersion.of('${ofSameMinor.at(-1) ?? kafkaVersions.at(-1)}'), or use another version of Strimzi`,
    });
  }
  checkPodOptions(path, plan.site, plan.components[0].pod);
  checkExternalAccess(path, version, plan);
  checkExposures(path, plan);
  const [option] = plan.builtinOptions ?? [];
  if (option !== undefined) {
    refuse({
      path,
      what: option,
      problem: 'it is not supported with strimzi, which generates its own',
      change: `remove ${option} or operator`,
    });
  }
  if (plan.components.some(({ draining }) => draining?.length)) {
    refuse({
      path,
      what: 'draining',
      problem:
        'it is not supported with strimzi, because Cruise Control drains brokers automatically before they are removed',
      change: 'reduce replicas, without draining',
    });
  }
  if (plan.components.some(({ drainsFirst }) => drainsFirst)) {
    refuse({
      path,
      what: 'guards.scaleIn',
      problem: 'it is not supported with strimzi, which never removes brokers that hold partitions',
      change: 'remove guards.scaleIn',
    });
  }
  if (plan.components.some(({ guardedRollout }) => guardedRollout)) {
    refuse({
      path,
      what: 'guards.rollout',
      problem: 'it is not supported with strimzi, which already delays a restart until it is safe',
      change: 'remove guards.rollout',
    });
  }
}

function checkExternalAccess(path: string, version: string, { endpoints, site }: WorkloadPlan): void {
  const place = { path, what: 'externalAccess' };
  if (endpoints.some(({ exposure }) => exposure?.type === ExposureType.ROUTE) && !site.admission?.assignsUsers) {
    refuse({
      ...place,
      problem: 'only OpenShift has Routes',
      change: 'declare Platform.openShift(), or use a load balancer or node ports',
    });
  }
  const isPrivate = endpoints.some(
    ({ exposure }) => exposure?.type === ExposureType.LOAD_BALANCER && !exposure.internet,
  );
  if (isPrivate && !hasAnnotationsTemplate(version)) {
    refuseUnlessAccepted(Rule.SECURITY_LEAST_PRIVILEGE, 'externalAccess: private load balancers', {
      ...place,
      problem: `with Strimzi ${version}, the load balancer of a broker loses its annotations while the broker is removed, so a private one can become public`,
      change: 'upgrade to Strimzi 1.1.0 or later',
    });
  }
}
