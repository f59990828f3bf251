import { Duration } from 'cdk8s';
import { Probe } from 'cdk8s-plus-27';
import { Credentials, EngineRequest, EngineSpec, IClusterEngine, PortAccess, Replication } from 'cdk8s-data';

const MEMBER = 'member';
const PORTS = { client: 2379, peer: 2380, health: 2381 };

/** etcd with a fixed number of members. Each client with a certificate of the cluster may read and write all keys. */
export class Etcd implements IClusterEngine {
  constructor(private readonly version: string) {}

  public describe(request: EngineRequest): EngineSpec {
    const urlOf = (pod: string, port: number) => `https://${request.podHost(MEMBER, pod)}:${port}`;
    const peers = request.podNames(MEMBER).map((pod) => `${pod}=${urlOf(pod, PORTS.peer)}`);
    const command = [
      'etcd',
      '--name=$(POD_NAME)',
      '--data-dir=/data/etcd',
      '--auto-compaction-retention=1h',
      `--initial-cluster=${peers.join(',')}`,
      `--initial-advertise-peer-urls=${urlOf('$(POD_NAME)', PORTS.peer)}`,
      `--advertise-client-urls=${urlOf('$(POD_NAME)', PORTS.client)}`,
      `--listen-client-urls=https://0.0.0.0:${PORTS.client}`,
      `--listen-peer-urls=https://0.0.0.0:${PORTS.peer}`,
      `--listen-metrics-urls=http://0.0.0.0:${PORTS.health}`,
      ...tlsFlags(''),
      ...tlsFlags('peer-'),
      // Peers are recognized by their common name, because the reverse DNS record of a new pod comes late.
      `--peer-cert-allowed-cn=${request.name}.${MEMBER}`,
      '--peer-skip-client-san-verification',
    ];
    // /readyz needs a quorum, so a rolling restart waits until the member has rejoined.
    const readiness = Probe.fromHttpGet('/readyz', {
      port: PORTS.health,
      periodSeconds: Duration.seconds(5),
      timeoutSeconds: Duration.seconds(5),
    });
    return {
      system: 'etcd',
      version: this.version,
      runAsUser: 1000,
      credentials: Credentials.CERTIFICATE,
      tlsPath: '/tls',
      reloadsCertificate: true, // for each connection
      statefulSets: [
        {
          name: MEMBER,
          container: { image: `gcr.io/etcd-development/etcd:v${this.version}`, command, readiness },
          ports: [
            { name: 'client', containerPort: PORTS.client, access: PortAccess.CLIENTS },
            { name: 'peer', containerPort: PORTS.peer, access: PortAccess.PEERS },
            { name: 'health', containerPort: PORTS.health, access: PortAccess.MONITORING },
          ],
          dataPath: '/data',
          replication: Replication.quorum('raft'),
          minReady: Duration.seconds(5),
          // etcd reads the list of members only with an empty volume, so `cdk8s-data check` must stop a change.
          immutableSettings: { members: peers.join(',') },
        },
      ],
    };
  }
}

function tlsFlags(prefix: string): string[] {
  return [
    `--${prefix}cert-file=/tls/tls.crt`,
    `--${prefix}key-file=/tls/tls.key`,
    `--${prefix}trusted-ca-file=/tls/ca.crt`,
    `--${prefix}client-cert-auth`,
  ];
}
