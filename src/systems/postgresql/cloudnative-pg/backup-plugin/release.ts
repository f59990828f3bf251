import { CatalogueEntry } from '../../../../operators/vendor/entry';
import { CHART_REPOSITORY } from '../release';

/**
 * The Barman Cloud plugin of CloudNativePG, which adds a container to each instance that copies backups and WAL to an
 * object store. It must run in the operator's namespace. Sources: manifest.yaml, Taskfile.yml and
 * web/docs/installation.mdx at the tag v0.15.0 of
 * https://github.com/cloudnative-pg/plugin-barman-cloud, and `kubeVersion` of its chart 0.7.0.
 */
export const BACKUP_PLUGIN: CatalogueEntry = {
  name: 'plugin-barman-cloud',
  constructName: 'CloudNativePg with backupPluginVersion',
  sources: [
    {
      since: '0.15.0',
      manifestsUrl: 'https://github.com/cloudnative-pg/plugin-barman-cloud/releases/download/v{version}/manifest.yaml',
      minKubernetesMinor: 29,
    },
  ],
  chart: {
    repository: CHART_REPOSITORY,
    name: 'plugin-barman-cloud',
    resourcePaths: ['resources'],
    fixedIdPaths: ['containerSecurityContext.runAsGroup', 'containerSecurityContext.runAsUser'],
  },
  crdNames: ['objectstores.barmancloud.cnpg.io'],
  apiVersionByCrd: { 'objectstores.barmancloud.cnpg.io': 'v1' },
  needsCertManager: true,
  namespaces: ['cnpg-system'],
  versionedImages: ['ghcr.io/cloudnative-pg/plugin-barman-cloud', 'ghcr.io/cloudnative-pg/plugin-barman-cloud-sidecar'],
  tagPrefix: 'v',
  // The release has this image in a Secret. `vendor` writes it into the Deployment, where it can be checked and moved.
  imageVariables: /^SIDECAR_IMAGE$/,
  controllers: [{ name: 'barman-cloud', mayHaveReplicas: true }],
  ports: [{ number: 9090, from: 'operator', to: 'plugin', deployments: ['barman-cloud'] }],
  chosenImagesByKind: { 'barmancloud.cnpg.io/ObjectStore': 'the sidecars that write backups' },
  deletionEffects: [
    'the CRD: every ObjectStore is deleted, and archiving fails; backups stay in the store',
    'the plugin: instances continue to archive, but the operator no longer reconciles clusters with backups, and promotes none of their standbys',
  ],
  checkedVersions: ['0.15.0'],
};
