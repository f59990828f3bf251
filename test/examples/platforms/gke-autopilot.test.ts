import { containersOf, describeExamplesOn, fieldsNamed, nodeLabelsOf, sumOf } from './examples';
import { Platform } from '../../../src';

/*
 * The rules of GKE Warden, by the names in its refusals. Sources:
 * https://cloud.google.com/kubernetes-engine/docs/concepts/autopilot-resource-requests, and refusals that users quote,
 * such as in https://github.com/rancher/dashboard/issues/10564 and
 * https://github.com/GoogleCloudPlatform/click-to-deploy/issues/2504.
 */

const NODE_LABELS = [
  'cloud.google.com/compute-class',
  'cloud.google.com/gke-accelerator',
  'cloud.google.com/gke-spot',
  'kubernetes.io/arch',
  'kubernetes.io/os',
  'topology.kubernetes.io/region',
  'topology.kubernetes.io/zone',
];
/** examples/pytorch selects the machines of AWS itself. */
const DECLARED = 'node.kubernetes.io/instance-type';
const DISK = 'ephemeral-storage';
const MOST_DISK_BYTES = 10 * 2 ** 30;

const requested = (containers: any[], resource: string) =>
  sumOf(containers.map(({ resources }) => resources?.requests?.[resource]));

describeExamplesOn(
  'on GKE Autopilot',
  Platform.gke({ region: 'us-central1', autopilot: true }),
  ({ manifests, pods, warnings }) => {
    test('autogke-node-affinity-selector-limitation: selects nodes only by the allowed labels', () => {
      expect(nodeLabelsOf([manifests, pods]).filter((key) => ![...NODE_LABELS, DECLARED].includes(key))).toEqual([]);
    });

    test('autogke-pod-limit-constraints: a pod with anti-affinity requests 500 millicores', () => {
      const apart = [
        ...pods
          .filter(({ spec }) => spec.affinity?.podAntiAffinity && spec.containers[0].resources)
          .map(({ spec }) => spec.containers),
        ...manifests.filter(({ kind }) => ['Cluster', 'KafkaNodePool'].includes(kind)).map(({ spec }) => [spec]),
      ];
      expect(apart.filter((containers) => requested(containers, 'cpu') < 0.5)).toEqual([]);
    });

    test('autogke-pod-limit-constraints: a pod without accelerators requests at most 10 GiB of disk, or synthesis warns', () => {
      const large = pods.filter(
        ({ spec }) =>
          requested(spec.containers, DISK) > MOST_DISK_BYTES && requested(spec.containers, 'nvidia.com/gpu') === 0,
      );
      expect(
        warnings().includes('the platform rejects more than 10 GiB') ? [] : large.map(({ owner }) => owner),
      ).toEqual([]);
    });

    test('the request of ephemeral storage, which becomes the limit, is the limit already', () => {
      for (const { resources } of pods.flatMap(containersOf).filter((container) => container.resources)) {
        expect(resources.requests[DISK]).toBe(resources.limits[DISK] ?? 'a limit');
      }
    });

    test('autogke-no-write-mode-hostpath, autogke-disallow-privilege: uses nothing of the node', () => {
      expect(
        fieldsNamed(/^(hostPath|hostNetwork|hostPID|hostIPC|hostPort|privileged)$/, [manifests, pods]).filter(Boolean),
      ).toEqual([]);
    });
  },
);
