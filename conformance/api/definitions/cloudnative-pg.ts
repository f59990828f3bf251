// The CRDs of CloudNativePG and of its backup plugin, from their Go modules.
import { moduleDefinitions } from './go-module';
import { BARMAN_PLUGIN_VERSION, CLOUDNATIVE_PG_VERSION } from '../../harness/artifacts';

/** Returns the folder with the files for the kinds that this library uses. */
export function cloudNativePgDefinitions(): Promise<string> {
  return moduleDefinitions({
    name: 'cloudnative-pg-definitions',
    title: "CloudNativePG's definitions",
    module: 'github.com/cloudnative-pg/cloudnative-pg',
    version: `v${CLOUDNATIVE_PG_VERSION}`,
    files: ['clusters', 'databases', 'poolers', 'scheduledbackups'].map(
      (plural) => `config/crd/bases/postgresql.cnpg.io_${plural}.yaml`,
    ),
  });
}

/** Returns the folder with the file for ObjectStores. */
export function barmanPluginDefinitions(): Promise<string> {
  return moduleDefinitions({
    name: 'plugin-barman-cloud-definitions',
    title: "the definitions of CloudNativePG's backup plugin",
    module: 'github.com/cloudnative-pg/plugin-barman-cloud',
    version: `v${BARMAN_PLUGIN_VERSION}`,
    files: ['config/crd/bases/barmancloud.cnpg.io_objectstores.yaml'],
  });
}
