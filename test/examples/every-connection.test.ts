import { ApiObject } from 'cdk8s';
import { appsOf, NAMES, podTemplates } from './programs';
import { Platform, ServiceMesh } from '../../src';
import { PlannedObject } from '../../src/core/manifests/write/planned-object';
import { allows, mayConnect, Pod, selects } from '../render/builtin/networking/egress/policies';

const OPTIONS = { egress: {}, fullDnsNames: true, serviceMesh: ServiceMesh.ISTIO };
const { egress, fullDnsNames, serviceMesh, pods: outsideOfMesh } = Platform.onPrem(OPTIONS)._toSite();

const { _toSite } = Platform.prototype;
Platform.prototype._toSite = function () {
  const site = _toSite.call(this);
  return {
    ...site,
    egress,
    fullDnsNames,
    serviceMesh,
    pods: { ...site.pods, labels: { ...site.pods?.labels, ...outsideOfMesh!.labels } },
  };
};

/**
 * These pods run images with glibc, or the user's image for training. They keep short names among themselves, so that
 * their Jobs stay unchanged.
 */
const WITH_GLIBC = ['cassandra', 'flink', 'spark', 'valkey'];
const SHORT_NAME = /[\w.-]+\.svc(?![\w.-])/g;

interface Template extends Pod {
  readonly name: string;
  readonly spec: any;
  readonly isOurs: boolean;
}

function templatesOf(object: ApiObject): Template[] {
  const json = object.toJson();
  return podTemplates(json)
    .filter(({ template }) => template.metadata?.labels)
    .map(({ template: { metadata, spec } }) => ({
      name: `${json.kind} ${json.metadata.name}`,
      namespace: json.metadata.namespace,
      labels: metadata.labels,
      spec,
      isOurs: PlannedObject.prototype.isPrototypeOf(object) && json.kind !== 'Pooler',
    }));
}

const variablesOf = ({ spec }: Template): any[] =>
  [...(spec.initContainers ?? []), ...spec.containers].flatMap(({ env = [] }) => env);

describe.each(NAMES)('example %s with all options for the network', (name) => {
  jest.spyOn(process.stderr, 'write').mockReturnValue(true);
  const apps = appsOf(name).map(({ node }) => {
    const objects = node.findAll().filter(ApiObject.isApiObject);
    const manifests = objects.map((object) => object.toJson());
    return {
      manifests,
      policies: manifests.filter(({ kind }) => kind === 'NetworkPolicy'),
      pods: objects.flatMap(templatesOf),
    };
  });
  /** Returns the names of the library's pods with a need that their policies don't meet. */
  const lacking = (needs: (pod: Template) => boolean, ports: number[], protocol = 'TCP') =>
    apps.flatMap(({ policies, pods }) =>
      pods
        .filter(
          (pod) =>
            pod.isOurs &&
            needs(pod) &&
            !ports.some((port) => mayConnect(policies, pod, { namespace: 'storage', labels: {} }, port, protocol)),
        )
        .map((pod) => pod.name),
    );

  test('lets every pod ask DNS', () => {
    expect(lacking(() => true, [53], 'UDP')).toEqual([]);
  });

  test('lets every pod with a token reach the API server', () => {
    expect(lacking(({ spec }) => JSON.stringify(spec.volumes ?? []).includes('serviceAccountToken'), [6443])).toEqual(
      [],
    );
  });

  test('lets every pod with the keys or the client of a store reach a store', () => {
    const usesStore = (pod: Template) =>
      variablesOf(pod).some((variable) => /^(AWS_\w+|RCLONE|ENABLE_BUILT_IN_PLUGINS)$/.test(variable.name));
    expect(lacking(usesStore, [80, 443, 9000])).toEqual([]);
  });

  test('lets every pod open the connections that another pod admits from it', () => {
    const refused = apps.flatMap(({ policies, pods }) =>
      policies.flatMap((policy) =>
        pods
          .filter((to) => selects(policy, to))
          .flatMap((to) =>
            (policy.spec.ingress ?? [])
              .filter((rule: any) => rule.from?.every((peer: any) => peer.podSelector))
              .flatMap((rule: any) => {
                const ports: number[] = rule.ports?.map(({ port }: any) => port) ?? [12345];
                return pods
                  .filter(
                    (from) =>
                      allows(policy, rule.from, from) && !ports.every((port) => mayConnect(policies, from, to, port)),
                  )
                  .map((from) => `${from.name} to ${to.name}`);
              }),
          ),
      ),
    );
    expect(refused).toEqual([]);
  });

  test('gives no name that ends in .svc to a pod that may use musl', () => {
    const short = apps
      .flatMap(({ manifests, pods }) => [
        ...pods
          .filter(({ labels }) => !WITH_GLIBC.includes(labels['app.kubernetes.io/name']))
          .flatMap(variablesOf)
          .map(({ value = '' }) => value),
        ...manifests
          .filter(
            ({ kind, metadata }) =>
              kind === 'ConfigMap' && !WITH_GLIBC.includes(metadata.labels?.['app.kubernetes.io/name']),
          )
          .flatMap(({ data = {} }) =>
            Object.entries(data)
              .filter(([file]) => !file.endsWith('.sh'))
              .map(([, text]) => text),
          ),
      ])
      .flatMap((text) => String(text).match(SHORT_NAME) ?? []);
    expect(short).toEqual([]);
  });

  test('keeps every pod of the library out of the mesh', () => {
    const inside = apps.flatMap(({ pods }) =>
      pods.filter(({ isOurs, labels }) => isOurs && labels['sidecar.istio.io/inject'] !== 'false'),
    );
    expect(inside.map((pod) => pod.name)).toEqual([]);
  });
});
