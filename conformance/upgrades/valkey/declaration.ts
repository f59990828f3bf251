// The programs before and after the upgrade.
import { redisImage } from '../../images/valkey/recipe';
import { ValkeyDeclaration } from '../../systems/valkey/declaration';
import { OldRelease } from '../../systems/valkey/moving-in';
import { ValkeyVersion } from 'cdk8s-data';

export const VALKEY_8: ValkeyDeclaration = {
  namespace: 'upgrade-valkey',
  version: ValkeyVersion.V8,
  replicas: 3,
  volumes: true,
};

export const BACK_TO_8: ValkeyDeclaration = {
  ...VALKEY_8,
  namespace: 'upgrade-valkey-back',
  replicas: 1,
  crowded: true,
};

export const REDIS_VERSIONS = ['7.4.7', '8.8.0'];
export const [REDIS_7_4, REDIS_8] = REDIS_VERSIONS.map((version): OldRelease => ({
  chart: 'redis',
  image: redisImage(version),
}));

/** The cluster of step 1 in docs/valkey/README.md#migrate-from-redis. */
export const MOVE_TARGET: ValkeyDeclaration = {
  namespace: 'upgrade-redis',
  replicas: 1,
  volumes: true,
  crowded: true,
  readsOtherFormats: true,
};
