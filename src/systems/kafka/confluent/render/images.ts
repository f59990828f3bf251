import { refuse } from '../../../../core/guarantees/message';
import { WorkloadPlan } from '../../../../core/plan';
import { imageName, IMAGES } from '../../../../core/props/known-images';
import { hasUndeployedValue } from '../../../../core/props/tokens';
import { minorOf } from '../../../../core/props/version';
import { CONFLUENT_PLATFORM_RELEASES, findKafkaRelease } from '../release';

/** Returns the release of the plan's Kafka, such as `4.3`. */
export function kafkaRelease({ version }: WorkloadPlan): string {
  return minorOf(version);
}

/** Rejects versions of Kafka without a known Confluent Platform, and images that contain another version. */
export function checkConfluentVersion(path: string, plan: WorkloadPlan): void {
  const release = kafkaRelease(plan);
  if (CONFLUENT_PLATFORM_RELEASES[release] === undefined) {
    const known = Object.entries(CONFLUENT_PLATFORM_RELEASES)
      .map(([kafka, platform]) => `${kafka} (${platform})`)
      .join(', ');
    refuse({
      path,
      what: 'version',
      got: `kafka ${plan.version}`,
      expected: `a release with a known Confluent Platform: ${known}`,
      change: 'write version: KafkaVersion.V4_3_1',
    });
  }
  const image = declaredImage(plan);
  if (image === undefined || hasUndeployedValue(image) || findKafkaRelease(image) === release) return;
  refuse({
    path,
    what: 'image',
    got: `'${image}'`,
    expected: `Confluent Server ${CONFLUENT_PLATFORM_RELEASES[release]}, which contains Kafka ${release}`,
    change: `write image: '${imageName(IMAGES.confluentServer, undefined, CONFLUENT_PLATFORM_RELEASES[release])}', with your registry and patch number, or remove image`,
  });
}

/** Returns the images of the members. The tag of the init container is the operator's version. */
export function memberImages(
  plan: WorkloadPlan,
  operatorVersion: string,
): { readonly application: string; readonly init: string } {
  const registry = findImageRegistry(plan);
  return {
    application:
      declaredImage(plan) ??
      imageName(IMAGES.confluentServer, registry, CONFLUENT_PLATFORM_RELEASES[kafkaRelease(plan)]),
    init: imageName(IMAGES.confluentInit, registry, operatorVersion),
  };
}

/** Returns the image of the Job, whose scripts need the paths and the output of Apache Kafka's tools. */
export function toolsImage(plan: WorkloadPlan): string {
  return imageName(IMAGES.kafka, findImageRegistry(plan), plan.version);
}

function declaredImage({ builtinOptions, components }: WorkloadPlan): string | undefined {
  return builtinOptions?.includes('image') ? components[0].image : undefined;
}

/** The registry of the declared image, or otherwise of the image that the engine chose. */
function findImageRegistry({ components: [{ image }] }: WorkloadPlan): string | undefined {
  return /^(.+)\/(confluentinc\/cp-server|apache\/kafka):[^/]+$/.exec(image)?.[1];
}
