import { App, Chart, Testing } from 'cdk8s';
import { hoursAgo } from './fake-cluster';
import { Platform } from '../../../src';
import { KubeObject } from '../../../src/core/manifests/kube-object';
import { readReferences } from '../../../src/core/manifests/references';
import { Fields } from '../../../src/core/manifests/value';
import { node } from '../model/running';

export const ZONES = ['zone-a', 'zone-b', 'zone-c'];

/** Returns the manifests of a program in the namespace `shop`. */
export function manifestsOf(declare: (chart: Chart) => unknown, platform: Fields = {}): KubeObject[] {
  const app = new App();
  Platform.onPrem({ zones: ZONES, kubernetesVersion: '1.34', ...platform }).applyTo(app);
  const chart = new Chart(app, 'shop', { namespace: 'shop' });
  declare(chart);
  return Testing.synth(chart);
}

export function condition(type: string, status: string = 'True', more: Fields = {}): Fields {
  return { conditions: [{ type, status, ...more }] };
}

let made = 0;

/** Returns an object as the API server stores it. */
export function stored(type: string, name: string, fields: Fields = {}, owner?: Fields): KubeObject {
  const slash = type.lastIndexOf('/');
  const ownerReferences = owner && [
    { apiVersion: owner.apiVersion, kind: owner.kind, name: owner.metadata.name, uid: owner.metadata.uid },
  ];
  const metadata = {
    namespace: 'shop',
    creationTimestamp: hoursAgo(1),
    uid: `uid-${made++}`,
    ownerReferences,
    ...fields.metadata,
    name,
  };
  return { ...fields, apiVersion: type.slice(0, slash), kind: type.slice(slash + 1), metadata };
}

/** Three nodes in three zones, and a class of network disks. */
export function site(): KubeObject[] {
  const annotations = { 'storageclass.kubernetes.io/is-default-class': 'true' };
  const disks = {
    provisioner: 'disks.example.com',
    volumeBindingMode: 'WaitForFirstConsumer',
    metadata: { annotations },
  };
  return [
    ...['a', 'b', 'c'].map((name) => node(name)),
    stored('storage.k8s.io/v1/StorageClass', 'disks', disks),
    stored('v1/Namespace', 'shop'),
  ];
}

export function readyPod(name: string, template: Fields, index: number, owner: Fields): KubeObject {
  const containerStatuses = template.spec.containers.map((one: Fields) => ({
    name: one.name,
    ready: true,
    state: { running: {} },
  }));
  const status = { phase: 'Running', ...condition('Ready'), containerStatuses };
  const spec = { ...structuredClone(template.spec), nodeName: 'abc'[index % 3] };
  return stored('v1/Pod', name, { metadata: structuredClone(template.metadata), spec, status }, owner);
}

function times(object: KubeObject): number[] {
  return [...Array(object.spec.replicas ?? 1).keys()];
}

function statefulPods(set: KubeObject): KubeObject[] {
  return times(set).flatMap((i) => {
    const pod = readyPod(`${set.metadata.name}-${i}`, set.spec.template, i, set);
    const claims = (set.spec.volumeClaimTemplates ?? []).map(({ metadata, spec }: Fields) =>
      stored('v1/PersistentVolumeClaim', `${metadata.name}-${pod.metadata.name}`, {
        metadata: { labels: set.spec.selector?.matchLabels },
        spec: { storageClassName: 'disks', ...spec },
        status: { phase: 'Bound' },
      }),
    );
    pod.spec.volumes = [
      ...(pod.spec.volumes ?? []),
      ...claims.map(({ metadata }: Fields) => ({ persistentVolumeClaim: { claimName: metadata.name } })),
    ];
    return [pod, ...claims];
  });
}

/** Returns the objects of a cluster in which manifests were applied an hour ago, and all has worked. */
export function installed(manifests: readonly KubeObject[]): KubeObject[] {
  const objects = structuredClone(manifests).flatMap((manifest): KubeObject[] => {
    const object: KubeObject = stored(`${manifest.apiVersion}/${manifest.kind}`, manifest.metadata.name, manifest);
    const { name } = object.metadata;
    switch (object.kind) {
      case 'StatefulSet':
        return [object, ...statefulPods(object)];
      case 'Deployment': {
        const owner = stored('apps/v1/ReplicaSet', `${name}-5d8f`);
        return [object, ...times(object).map((i) => readyPod(`${name}-5d8f-${i}`, object.spec.template, i, owner))];
      }
      case 'Job':
        return [{ ...object, status: condition('Complete') }];
      case 'Certificate':
        return [
          {
            ...object,
            status: { ...condition('Ready'), notAfter: '2028-03-01T00:00:00Z', renewalTime: '2028-01-01T00:00:00Z' },
          },
        ];
      default:
        return [{ ...object, ...(/Issuer|Cluster$/.test(object.kind) && { status: condition('Ready') }) }];
    }
  });
  return [...site(), ...objects];
}

/** Adds the Secrets that the objects name, and those of their Certificates. */
export function withSecrets(objects: readonly KubeObject[]): KubeObject[] {
  const secrets = new Map<string, KubeObject>();
  for (const {
    metadata: { namespace },
    spec,
  } of objects) {
    const injected = JSON.parse(spec?.cassandra?.metadata?.pods?.annotations?.['k8ssandra.io/inject-secret'] ?? '[]');
    for (const { name } of [...readReferences(spec).filter(({ kind }) => kind === 'Secret'), ...injected]) {
      secrets.set(`${namespace} ${name}`, stored('v1/Secret', name, { metadata: { namespace } }));
    }
  }
  for (const { kind, metadata } of objects) {
    if (kind === 'Secret') secrets.delete(`${metadata.namespace} ${metadata.name}`);
  }
  return [...objects, ...secrets.values()];
}

export function warning(about: Fields, reason: string, message: string): KubeObject {
  return stored('v1/Event', `event-${made}`, {
    involvedObject: { uid: about.metadata.uid },
    reason,
    message,
    lastTimestamp: hoursAgo(0),
  });
}

/** Gives the Deployment of CloudNativePG the namespace and the labels of its release. */
export function moveToDefaultPlace({ metadata, spec }: Fields): void {
  metadata.namespace = 'cnpg-system';
  spec.template.metadata = { labels: { 'app.kubernetes.io/name': 'cloudnative-pg' } };
}
