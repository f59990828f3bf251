import { groupKindOf, objectNameOf } from '../../../../core/manifests/kube-object';
import { kafkaLive } from '../live';

export const STRIMZI_LIVE = kafkaLive({
  functions: '/mnt/cdk8s-data/start-checks/strimzi-member.sh',
  guardScript: 'strimzi-guard.sh',
  declaredUsers: (objects) =>
    objects.filter((one) => groupKindOf(one) === 'kafka.strimzi.io/KafkaUser').map((user) => objectNameOf(user).name),
});
