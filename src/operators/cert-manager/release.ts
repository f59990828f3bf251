import { CatalogueEntry } from '../vendor/entry';

/**
 * cert-manager 1.20.0 and later, whose chart has a single registry setting for all images.
 * Sources: deploy/charts/cert-manager and deploy/crds at the tags v1.20.0 and v1.21.1 of
 * https://github.com/cert-manager/cert-manager, and make/manifests.mk, which renders the manifests of a release from
 * the chart.
 */
export const CERT_MANAGER: CatalogueEntry = {
  name: 'cert-manager',
  constructName: 'CertManager',
  sources: [
    {
      since: '1.20.0',
      manifestsUrl: 'https://github.com/cert-manager/cert-manager/releases/download/v{version}/cert-manager.yaml',
      minKubernetesMinor: 22,
    },
  ],
  chart: {
    repository: 'oci://quay.io/jetstack/charts',
    name: 'cert-manager',
    versionPrefix: 'v',
    resourcePaths: ['resources', 'webhook.resources', 'cainjector.resources', 'startupapicheck.resources'],
  },
  crdNames: [
    'certificaterequests.cert-manager.io',
    'certificates.cert-manager.io',
    'challenges.acme.cert-manager.io',
    'clusterissuers.cert-manager.io',
    'issuers.cert-manager.io',
    'orders.acme.cert-manager.io',
  ],
  apiVersionByCrd: { 'certificates.cert-manager.io': 'v1', 'issuers.cert-manager.io': 'v1' },
  // by default the leader is elected in kube-system, to which managed clusters may deny access. While this
  // release replaces one that elects its leader there, there are two leaders for a moment.
  namespaces: ['cert-manager', 'kube-system'],
  namespaceArguments: ['--leader-election-namespace'],
  versionedImages: [
    'quay.io/jetstack/cert-manager-acmesolver',
    'quay.io/jetstack/cert-manager-cainjector',
    'quay.io/jetstack/cert-manager-controller',
    'quay.io/jetstack/cert-manager-webhook',
  ],
  tagPrefix: 'v',
  imageArguments: ['--acme-http01-solver-image'],
  controllers: [
    { name: 'cert-manager', mayHaveReplicas: true },
    { name: 'cert-manager-cainjector', mayHaveReplicas: true },
    { name: 'cert-manager-webhook', mayHaveReplicas: true },
  ],
  // also 9403 and 6080, which the kubelet uses for probes
  ports: [
    { number: 10250, from: 'API server', to: 'cert-manager-webhook', deployments: ['cert-manager-webhook'] },
    {
      number: 9402,
      from: 'monitoring',
      to: 'all three: metrics',
      deployments: ['cert-manager', 'cert-manager-cainjector', 'cert-manager-webhook'],
    },
  ],
  deletionEffects: [
    'a CRD: every Certificate and Issuer is deleted; Secrets stay unless cert-manager runs with --enable-certificate-owner-ref',
    'only the webhook server: no resource of cert-manager can be created or changed',
  ],
  checkedVersions: ['1.21.1'],
  testedVersions: ['1.18.2'],
};
