// A mutating webhook in the test's process. It stands in for two policies: OpenShift's constraint restricted-v2, which
// assigns the ids of each pod and rejects others, and one that sets `ndots: 1`.
import { readFileSync } from 'fs';
import { createServer, Server } from 'https';
import { AddressInfo } from 'net';
import { text } from 'stream/consumers';
import { LocalCluster } from '../harness/cluster/cluster';
import { HOST } from '../harness/cluster/network';
import { KubeObject } from '../harness/kubernetes/api';

/** The first id of a range as OpenShift gives it to a namespace. No image knows this user. */
export const ASSIGNED_ID = 1000680000;

const NAME = 'strict-pods';

export class PodWebhook {
  public static async start(cluster: LocalCluster, namespace: string): Promise<PodWebhook> {
    const { pki, api } = cluster;
    pki.sign(NAME, `/CN=${NAME}`, `subjectAltName=IP:${HOST}\nextendedKeyUsage=serverAuth`);
    const admitted: KubeObject[] = [];
    const server = createServer(
      { cert: readFileSync(pki.at(`${NAME}.crt`)), key: readFileSync(pki.at(`${NAME}.key`)) },
      (request, answer) => {
        void text(request).then((body) =>
          answer
            .setHeader('Content-Type', 'application/json')
            .end(JSON.stringify(reviewed(JSON.parse(body), admitted))),
        );
      },
    );
    await new Promise<void>((listening) => server.listen(0, HOST, listening));
    const configuration = {
      apiVersion: 'admissionregistration.k8s.io/v1',
      kind: 'MutatingWebhookConfiguration',
      metadata: { name: NAME },
      webhooks: [
        {
          name: 'pods.conformance.example.com',
          admissionReviewVersions: ['v1'],
          clientConfig: {
            url: `https://${HOST}:${(server.address() as AddressInfo).port}`,
            caBundle: readFileSync(pki.at('ca.crt'), 'base64'),
          },
          namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': namespace } },
          rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] }],
          sideEffects: 'None',
          timeoutSeconds: 30,
        },
      ],
    };
    await api.apply(configuration);
    return new PodWebhook(cluster, server, configuration, admitted);
  }

  private constructor(
    private readonly cluster: LocalCluster,
    private readonly server: Server,
    private readonly configuration: KubeObject,
    public readonly admitted: readonly KubeObject[],
  ) {}

  public async stop(): Promise<void> {
    await this.cluster.api.delete(this.configuration);
    this.server.close();
    this.server.closeAllConnections();
  }
}

function reviewed({ apiVersion, kind, request: { uid, object, dryRun } }: KubeObject, admitted: KubeObject[]): object {
  const fixed = /"(runAsUser|runAsGroup|fsGroup)":\d+/.exec(JSON.stringify(object.spec));
  if (fixed) {
    return {
      apiVersion,
      kind,
      response: {
        uid,
        allowed: false,
        status: { message: `the platform assigns the ids, but the pod has ${fixed[0]}` },
      },
    };
  }
  if (!dryRun) {
    admitted.push(object);
  }
  // Without runAsGroup, the runtime gives a user that the image lacks the group 0.
  const patch = [
    {
      op: 'add',
      path: '/spec/securityContext',
      value: { ...object.spec.securityContext, runAsUser: ASSIGNED_ID, fsGroup: ASSIGNED_ID },
    },
    { op: 'add', path: '/spec/dnsConfig', value: { options: [{ name: 'ndots', value: '1' }] } },
  ];
  return {
    apiVersion,
    kind,
    response: {
      uid,
      allowed: true,
      patchType: 'JSONPatch',
      patch: Buffer.from(JSON.stringify(patch)).toString('base64'),
    },
  };
}
