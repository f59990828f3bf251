// Installs the Prometheus operator with the manifests of its release, and a Prometheus server. As in
// kube-prometheus-stack, the operator serves the webhooks.
import { mkdtempSync, readFileSync, rmSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { App, Chart, Yaml } from 'cdk8s';
import { ALL_SYSTEMS, COLLECTOR, RELEASE_LABEL, SERVERS } from './declaration';
import { run } from '../../../src/cli/main';
import { LocalCluster } from '../../harness/cluster/cluster';
import { KubeObject } from '../../harness/kubernetes/api';
import { namespaceOf, removeAtOnce } from '../../harness/kubernetes/namespace';
import { isReady } from '../../harness/kubernetes/status';
import { PrometheusApi } from '../../harness/watching/prometheus-api';
import { PROMETHEUS_OPERATOR_VERSION, prometheusOperatorManifests } from '../../images/prometheus-operator/recipe';
import { PrometheusDefinitions } from 'cdk8s-data';

/** Longer than the kubelet needs to update the configuration in the pod of Prometheus. */
export const PATIENCE_SECONDS = 300;

const OPERATOR = 'prometheus-operator';
const SERVER = 'prometheus';
const PORT = 8080;
const TLS_FOLDER = '/etc/tls/private';
const NAMESPACES = [COLLECTOR, SERVERS, ALL_SYSTEMS];
const WATCHED = { matchExpressions: [{ key: 'kubernetes.io/metadata.name', operator: 'In', values: NAMESPACES }] };

export class InstalledPrometheus {
  /** The objects of `PrometheusDefinitions`. */
  public definitions: KubeObject[] = [];
  public prometheus!: PrometheusApi;
  private others: KubeObject[] = [];

  public constructor(public readonly cluster: LocalCluster) {}

  public async install(): Promise<void> {
    const { api } = this.cluster;
    const folder = await prometheusOperatorManifests();
    const bundle: KubeObject[] = Yaml.load(join(folder, 'bundle.yaml'));
    const [role]: KubeObject[] = Yaml.load(join(folder, 'prometheus-cluster-role.yaml'));
    this.definitions = await vendorDefinitions(bundle.filter(isDefinition));
    this.others = [
      this.certificate(),
      ...bundle.filter((object) => !isDefinition(object)).map(adapt),
      this.webhook('MutatingWebhookConfiguration', 'mutate'),
      this.webhook('ValidatingWebhookConfiguration', 'validate'),
      ...server(role),
    ];
    await api.applyAll([...NAMESPACES.map(namespaceOf), ...this.definitions, ...this.others]);
    const [pod] = await api.until(
      'Prometheus is Ready',
      { apiVersion: 'v1', kind: 'Pod', namespace: COLLECTOR, labels: `prometheus=${SERVER}` },
      (pods) => pods.some(isReady),
      PATIENCE_SECONDS,
    );
    this.prometheus = new PrometheusApi(`${pod.status.podIP}:9090`);
  }

  /** Also removes the CRDs, because the suite `api` has CRDs with the same names. */
  public async remove(): Promise<void> {
    const { api } = this.cluster;
    for (const object of [...this.others, ...this.definitions].filter(({ metadata }) => !metadata.namespace)) {
      await api.delete(object);
    }
    await Promise.all(NAMESPACES.map((name) => removeAtOnce(api, name, [], PATIENCE_SECONDS)));
  }

  private certificate(): KubeObject {
    const { pki } = this.cluster;
    pki.sign(OPERATOR, `/CN=${OPERATOR}`, `subjectAltName=DNS:${OPERATOR}.${COLLECTOR}.svc`);
    const read = (ending: string) => readFileSync(pki.at(`${OPERATOR}.${ending}`), 'base64');
    return {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: OPERATOR, namespace: COLLECTOR },
      data: { 'tls.crt': read('crt'), 'tls.key': read('key') },
    };
  }

  private webhook(kind: string, action: string): KubeObject {
    const service = { name: OPERATOR, namespace: COLLECTOR, port: PORT, path: `/admission-prometheusrules/${action}` };
    return {
      apiVersion: 'admissionregistration.k8s.io/v1',
      kind,
      metadata: { name: OPERATOR },
      webhooks: [
        {
          name: `prometheusrule${action}.monitoring.coreos.com`,
          admissionReviewVersions: ['v1'],
          clientConfig: { service, caBundle: readFileSync(this.cluster.pki.at('ca.crt'), 'base64') },
          namespaceSelector: WATCHED,
          rules: [
            {
              apiGroups: ['monitoring.coreos.com'],
              apiVersions: ['*'],
              operations: ['CREATE', 'UPDATE'],
              resources: ['prometheusrules'],
            },
          ],
          sideEffects: 'None',
          timeoutSeconds: 30,
        },
      ],
    };
  }
}

function isDefinition({ kind }: KubeObject): boolean {
  return kind === 'CustomResourceDefinition';
}

/** Stores the CRDs with `cdk8s-data vendor`, and returns the objects of the construct. */
async function vendorDefinitions(definitions: KubeObject[]): Promise<KubeObject[]> {
  const scratch = mkdtempSync(join(tmpdir(), 'conformance-vendor-'));
  const folder = join(scratch, 'vendor');
  const release = join(scratch, 'crds.yaml');
  try {
    Yaml.save(release, definitions);
    const version = PROMETHEUS_OPERATOR_VERSION;
    const { exitCode, err } = await run(['vendor', `${OPERATOR}@${version}`, '--from', release, '--to', folder]);
    if (exitCode !== 0) {
      throw new Error(err);
    }
    const chart = new Chart(new App(), 'definitions');
    new PrometheusDefinitions(chart, 'prometheus', { version, folder });
    return chart.toJson();
  } finally {
    rmSync(scratch, { recursive: true });
  }
}

/** Moves an object of the release to the namespace of the suite, and lets the operator serve TLS. */
function adapt(released: KubeObject): KubeObject {
  const object = JSON.parse(JSON.stringify(released).replaceAll('"namespace":"default"', `"namespace":"${COLLECTOR}"`));
  if (object.kind === 'Deployment') {
    const pod = object.spec.template.spec;
    const [container] = pod.containers;
    // The suite scrapes no kubelet, so the operator need not write their Service to kube-system.
    const args = container.args.filter((arg: string) => !arg.startsWith('--kubelet'));
    container.args = [...args, '--web.enable-tls'];
    container.volumeMounts = [{ name: 'tls', mountPath: TLS_FOLDER }];
    pod.volumes = [{ name: 'tls', secret: { secretName: OPERATOR } }];
  }
  if (object.kind === 'Service') {
    delete object.spec.clusterIP; // the API server can't call a headless Service
  }
  return object;
}

function server(role: KubeObject): KubeObject[] {
  const metadata = { name: SERVER, namespace: COLLECTOR };
  return [
    role,
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata },
    {
      apiVersion: role.apiVersion,
      kind: 'ClusterRoleBinding',
      metadata: { name: SERVER },
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: role.kind, name: role.metadata.name },
      subjects: [{ kind: 'ServiceAccount', ...metadata }],
    },
    {
      apiVersion: 'monitoring.coreos.com/v1',
      kind: 'Prometheus',
      metadata,
      spec: {
        serviceAccountName: SERVER,
        securityContext: { runAsNonRoot: true, seccompProfile: { type: 'RuntimeDefault' } },
        evaluationInterval: '10s',
        podMonitorNamespaceSelector: WATCHED,
        podMonitorSelector: { matchLabels: RELEASE_LABEL },
        ruleNamespaceSelector: WATCHED,
        ruleSelector: { matchLabels: RELEASE_LABEL },
      },
    },
  ];
}
