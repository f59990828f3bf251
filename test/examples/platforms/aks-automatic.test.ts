import { containersOf, describeExamplesOn, fieldsNamed } from './examples';
import { Platform } from '../../../src';
import { sortedJson } from '../../../src/render/builtin/content-hash';

/* The policies of Deployment Safeguards: https://learn.microsoft.com/azure/aks/deployment-safeguards */

function selects(selector: Record<string, string>, labels: Record<string, string>): boolean {
  return Object.entries(selector).every(([key, value]) => labels[key] === value);
}

describeExamplesOn('on AKS Automatic', Platform.aks({ region: 'eastus', automatic: true }), ({ manifests, pods }) => {
  const services = manifests.filter(({ kind, spec }) => kind === 'Service' && spec.selector);
  const servers = manifests.filter(({ kind }) => ['Deployment', 'StatefulSet'].includes(kind));

  test('Services have unique selectors', () => {
    // An app for two Kubernetes clusters has the same Service twice.
    const byName = new Map(
      services.map((service) => [`${service.metadata.namespace} ${service.metadata.name}`, service]),
    );
    const selectors = [...byName.values()].map(
      ({ metadata, spec }) => `${metadata.namespace} ${sortedJson(spec.selector)}`,
    );
    expect(selectors.filter((selector, at) => selectors.indexOf(selector) !== at)).toEqual([]);
  });

  test('a Service with another selector still selects the pods of its component, and no others', () => {
    for (const { metadata, spec } of services.filter(
      (service) => service.spec.selector['app.kubernetes.io/managed-by'],
    )) {
      const { 'statefulset.kubernetes.io/pod-name': _, ...selector } = spec.selector;
      const selected = pods
        .filter((pod) => selects(selector, pod.metadata?.labels ?? {}))
        .map((pod) => sortedJson(pod.metadata.labels['app.kubernetes.io/name']));
      expect(new Set(selected)).toEqual(new Set([sortedJson(metadata.labels['app.kubernetes.io/name'])]));
    }
  });

  test('each container that the library sizes has limits, so that it gets none below its request', () => {
    const sized = pods.flatMap(containersOf).filter(({ resources }) => resources?.requests?.cpu);
    expect(sized.filter(({ resources: { limits } }) => !limits.cpu || !limits.memory)).toEqual([]);
  });

  test('workloads with several pods have anti-affinity or a topology spread', () => {
    const together = servers.filter(
      ({ spec }) =>
        spec.replicas > 1 && fieldsNamed(/^(podAntiAffinity|topologySpreadConstraints)$/, spec).length === 0,
    );
    expect(together.map(({ metadata }) => metadata.name)).toEqual([]);
  });

  // docs/platforms.md names the containers without a probe.
  test('servers have a readiness or liveness probe, except those of Spark and Kafka Streams', () => {
    const unprobed = servers
      .filter(({ metadata }) => !['kafka-streams', 'spark'].includes(metadata.labels['app.kubernetes.io/name']))
      .filter(
        ({
          spec: {
            template: {
              spec: {
                containers: [main],
              },
            },
          },
        }) => !main.readinessProbe && !main.livenessProbe,
      );
    expect(unprobed.map(({ metadata }) => metadata.name)).toEqual([]);
  });

  test('no image has the tag latest, or none', () => {
    expect(
      pods
        .flatMap(containersOf)
        .map(({ image }) => image)
        .filter((image) => image && !/:(?!latest$)[^/]+$/.test(image)),
    ).toEqual([]);
  });

  test('no object has a label of AKS, and no pod tolerates the system pool', () => {
    expect(
      fieldsNamed(/^labels$/, manifests)
        .flatMap(Object.keys)
        .filter((key) => key.startsWith('kubernetes.azure.com')),
    ).toEqual([]);
    expect(
      fieldsNamed(/^tolerations$/, manifests)
        .flat()
        .filter(({ key }) => key === undefined || key === 'CriticalAddonsOnly'),
    ).toEqual([]);
  });
});
