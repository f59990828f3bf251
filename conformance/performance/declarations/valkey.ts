// The measured cluster has the library's defaults, apart from its small size.
import { ValkeyDeclaration } from '../../systems/valkey/declaration';
import { ValkeyVersion } from 'cdk8s-data';

/** Of the images that are built here, only that of Valkey 8 has valkey-benchmark. */
export const VALKEY: ValkeyDeclaration = {
  namespace: 'performance-valkey',
  replicas: 3,
  volumes: true,
  clientVersion: ValkeyVersion.V8,
};
