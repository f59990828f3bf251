import { groupKindOf, objectNameOf } from '../../../../core/manifests/kube-object';
import { START_CHECKS_FOLDER } from '../../identity';
import { MEMBER_FUNCTIONS } from '../../strimzi/identity';
import { kafkaLive } from '../live';

export const STRIMZI_LIVE = kafkaLive({
  functions: `${START_CHECKS_FOLDER}/${MEMBER_FUNCTIONS}`,
  guardScript: 'strimzi-guard.sh',
  declaredUsers: (objects) =>
    objects.filter((one) => groupKindOf(one) === 'kafka.strimzi.io/KafkaUser').map((user) => objectNameOf(user).name),
});
