// The parts of the experiments' programs, with the names of the manual. They use only the public API of the library.
import { ApiObject, App, Chart, Size, Testing } from 'cdk8s';
import { Cpu } from 'cdk8s-plus-27';
import { CLOUDNATIVE_PG_VERSION } from '../harness/artifacts';
import { ZONES } from '../harness/cluster/zones';
import { KubeObject } from '../harness/kubernetes/api';
import { POSTGRESQL_BIN, POSTGRESQL_IMAGE } from '../images/postgresql/recipe';
import { VALKEY_IMAGE } from '../images/valkey/recipe';
import { OPERATOR_NAMESPACE } from '../systems/postgresql/cloudnative-pg/declaration';
import {
  CloudNativePg,
  DataStorage,
  Failure,
  IClusterOperator,
  Platform,
  PostgresCluster,
  PostgresClusterProps,
  PostgresVersion,
  ValkeyCluster,
  ValkeyClusterProps,
  ValkeyVersion,
} from 'cdk8s-data';

export type System = 'postgresql' | 'valkey';
/** Adds constructs to a chart. */
export type Program = (chart: Chart) => void;

/** The name of the client's Deployment, and so of its user. */
export const CLIENT = 'shop';

export const PSQL = `PGCONNECT_TIMEOUT=30 ${POSTGRESQL_BIN}/psql --no-psqlrc --quiet --no-align --tuples-only`;
export const VALKEY_CLI =
  'timeout 30 valkey-cli --tls --cacert "$VALKEY_CA_FILE" -h "$VALKEY_HOST" -p "$VALKEY_PORT" --no-auth-warning' +
  ' --user "$VALKEY_USERNAME" --pass "$VALKEY_PASSWORD"';

/** Each of these logs in, stores `$id`, and prints 1. */
const WRITERS: Record<System, { image: string; write: string }> = {
  postgresql: {
    image: POSTGRESQL_IMAGE,
    write: `${PSQL} -c 'SET client_min_messages = error; CREATE TABLE IF NOT EXISTS writes (id text)' -c "INSERT INTO writes VALUES ('$id') RETURNING 1"`,
  },
  valkey: { image: VALKEY_IMAGE, write: `${VALKEY_CLI} SADD writes "$id"` },
};

const SMALL = {
  replicas: 1,
  storage: DataStorage.persistent(Size.gibibytes(1)),
  resources: { cpu: { request: Cpu.millis(20) }, memory: { limit: Size.mebibytes(256) } },
  guarantees: { survives: Failure.NONE, servesDuringMaintenance: false },
};

export function synthesize(namespace: string, program: Program): KubeObject[] {
  const app = new App();
  Platform.onPrem({ zones: ZONES, kubernetesVersion: '1.34' }).applyTo(app);
  const chart = new Chart(app, 'shop', { namespace });
  program(chart);
  return Testing.synth(chart);
}

export function postgres(chart: Chart, id: string, props: Partial<PostgresClusterProps> = {}): PostgresCluster {
  // Backups wait for a checkpoint, which is otherwise spread over minutes.
  const config = { checkpoint_completion_target: '0' };
  return new PostgresCluster(chart, id, { ...SMALL, version: PostgresVersion.V17, config, ...props });
}

export function valkey(chart: Chart, id: string, props: Partial<ValkeyClusterProps> = {}): ValkeyCluster {
  return new ValkeyCluster(chart, id, { ...SMALL, version: ValkeyVersion.V8, ...props });
}

export function cloudNativePg({ namespace }: Chart): IClusterOperator {
  return CloudNativePg.existing({
    version: CLOUDNATIVE_PG_VERSION,
    namespaceName: OPERATOR_NAMESPACE,
    watches: [namespace!],
  });
}

/**
 * Adds a client with a container for each system, which logs in for each write, and logs the result.
 * @param keepsOldPods whether a rollout waits, as it does for new pods that start slowly
 */
export function client(chart: Chart, systems: readonly System[], keepsOldPods = false): ApiObject {
  const labels = { app: CLIENT };
  return new ApiObject(chart, CLIENT, {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: CLIENT },
    spec: {
      minReadySeconds: keepsOldPods ? 3600 : 1,
      progressDeadlineSeconds: 7200,
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: {
          securityContext: { runAsNonRoot: true, runAsUser: 1000, seccompProfile: { type: 'RuntimeDefault' } },
          containers: systems.map(writerContainer),
        },
      },
    },
  });
}

function writerContainer(system: System): object {
  const { image, write } = WRITERS[system];
  // The enforcer of NetworkPolicies admits a new pod late, whatever its grant, so the first write waits for the port.
  const script = `
    trap 'exit 0' TERM
    until timeout 3 bash -c '< /dev/tcp/${system === 'valkey' ? '$VALKEY_HOST/$VALKEY_PORT' : '$PGHOST/$PGPORT'}' 2> /dev/null; do sleep 1; done
    for ((count = 1; ; count++)); do
      id=$HOSTNAME-$count
      answer=$(${write} 2>&1)
      if [ "$answer" = 1 ]; then echo "ok $id"; else echo failed $id $answer; fi
      sleep 2
    done`;
  return {
    name: system,
    image,
    imagePullPolicy: 'IfNotPresent',
    command: ['bash', '-c', script],
    resources: { requests: { cpu: '50m' } },
    securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
  };
}
