// The cluster for the suites: a temporary one of this run, or an existing one from --kubeconfig.
import * as fs from 'fs';
import * as os from 'os';
import * as path from 'path';
import { LocalCluster } from './cluster/cluster';
import { ZONE_LABEL } from './cluster/zones';
import { Api } from './kubernetes/api';

export interface Ground {
  readonly api: Api;
  /** Functions to break nodes. Only available if the run has its own cluster. */
  readonly local?: LocalCluster;
  readonly zones: readonly string[];
  /** Kubernetes version, such as `1.34`. */
  readonly kubernetesVersion: string;
  /** Returns a namespace for this run. */
  namespace(word: string): string;
}

/** `leastZones`: the number of zones that the suite needs. */
export async function clusterOfThisRun(leastZones = 3): Promise<Ground> {
  const folder = process.env.CONFORMANCE_RUN,
    given = process.env.CONFORMANCE_KUBECONFIG;
  const local = folder ? await LocalCluster.join(folder) : undefined;
  const api =
    local?.api ??
    (await Api.open('kubectl', given!, path.join(fs.mkdtempSync(path.join(os.tmpdir(), 'conformance-')), 'api.sock')));
  const nodes = await api.list({ apiVersion: 'v1', kind: 'Node' });
  const zones = [...new Set(nodes.map((n) => n.metadata.labels?.[ZONE_LABEL]).filter((z): z is string => !!z))].sort();
  if (zones.length < leastZones) {
    throw new Error(
      `the cluster has nodes in ${zones.length} zones (label ${ZONE_LABEL}), expected ${leastZones} or more`,
    );
  }
  if (!(await api.get('apiextensions.k8s.io/v1', 'CustomResourceDefinition', 'certificates.cert-manager.io'))) {
    throw new Error(
      'the cluster has no cert-manager (certificates.cert-manager.io), which the manifests need. Install it first.',
    );
  }
  const version = (await api.request('GET', '/version')).body;
  const kubernetesVersion = `${version.major}.${String(version.minor).replace(/\D.*/, '')}`;
  const suffix = Date.now().toString(36);
  return {
    api,
    local,
    zones: zones.slice(0, 3),
    kubernetesVersion,
    namespace: (word) => (local ? word : `conformance-${word}-${suffix}`),
  };
}

/** Checks that a fixed namespace is free, because the suite deletes it at its end. */
export async function checkUnused({ api, local }: Ground, namespace: string): Promise<void> {
  if (!local && (await api.get('v1', 'Namespace', namespace))) {
    throw new Error(
      `the cluster has a namespace ${namespace}, which this suite would overwrite and delete. Use another cluster.`,
    );
  }
}

/** A test that needs control over nodes. It is skipped on a cluster from --kubeconfig. */
export function testWithPower(title: string, run: () => Promise<unknown>): void {
  (process.env.CONFORMANCE_RUN ? test : test.skip)(title, run);
}
