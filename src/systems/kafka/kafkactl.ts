import { script } from './scripts';
import { refuse } from '../../core/guarantees/message';
import { TaskPlan } from '../../core/plan';
import { MIB } from '../../core/props/bytes';
import { checkedImage } from '../../core/props/image';
import { imageName, IMAGES } from '../../core/props/known-images';

/*
 * kafkactl (Apache License 2.0) is a static program, which the Job copies from its image: https://github.com/deviceinsight/kafkactl
 */

const PROGRAM = '/opt/kafkactl/kafkactl';

/** Returns the image of kafkactl, if the cluster asks for it. */
export function kafkactlImage(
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
  return checkedImage(path, 'kafkactl.image', kafkactl.image ?? imageName(IMAGES.kafkactl, imageRegistry));
}

/** Gives a task the program, if there is an image. */
export function withKafkactl(task: TaskPlan, image?: string): TaskPlan {
  if (image === undefined) return task;
  return {
    ...task,
    environment: { ...task.environment, KAFKACTL: PROGRAM },
    files: [...task.files, script('kafkactl.sh')],
    borrowed: [{ name: 'kafkactl', image, source: '/usr/local/bin/kafkactl', path: PROGRAM, bytes: 128 * MIB }],
  };
}
