import { refuse } from '../../../core/guarantees/message';
import { TaskPlan } from '../../../core/plan';
import { MIB } from '../../../core/props/bytes';
import { checkImage } from '../../../core/props/image';
import { imageName, IMAGES } from '../../../core/props/known-images';
import { script } from '../scripts';

/*
 * kafkactl (Apache License 2.0) is a static program, which the Job copies from its image:
 * https://github.com/deviceinsight/kafkactl
 *
 * With Kafka 4.3.1's tools, 50 topics and the ACLs of 30 consumers took 84 JVMs and 164 CPU seconds. With kafkactl
 * 5.20, ten times as many took 7 JVMs and 116 CPU seconds (bench/kafka-sync).
 */

const KAFKACTL_PATH = '/opt/kafkactl/kafkactl';

/** Returns the image of kafkactl, if the prop `kafkactl` is set. */
export function resolveKafkactlImage(
  path: string,
  { kafkactl, operator }: { readonly kafkactl?: { readonly image?: string }; readonly operator?: unknown },
  imageRegistry?: string,
): string | undefined {
  if (!kafkactl) return undefined;
  if (operator) {
    refuse({
      path,
      what: 'kafkactl',
      problem: 'it speeds up the Job of a cluster on built-in objects, but here the operator creates the topics',
      change: 'remove kafkactl',
    });
  }
  return checkImage(path, 'kafkactl.image', kafkactl.image ?? imageName(IMAGES.kafkactl, imageRegistry));
}

/** Adds the kafkactl binary and its script to a task. Without an image, the task is unchanged. */
export function withKafkactl(task: TaskPlan, image?: string): TaskPlan {
  if (image === undefined) return task;
  return {
    ...task,
    environment: { ...task.environment, KAFKACTL: KAFKACTL_PATH },
    files: [...task.files, script('kafkactl.sh')],
    borrowed: [{ name: 'kafkactl', image, source: '/usr/local/bin/kafkactl', path: KAFKACTL_PATH, bytes: 128 * MIB }],
  };
}
