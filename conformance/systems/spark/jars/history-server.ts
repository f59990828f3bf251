// Spark's history server, which reads the event logs of a job with the job's own settings for the store, and trusts the
// same authority.
import { KubeObject } from '../../../harness/kubernetes/api';
import { isReady } from '../../../harness/kubernetes/status';
import { PATIENCE_SECONDS, SparkWorld } from '../world';

const NAME = 'history',
  PORT = 18080;
/** The variables with the store's keys and with Java's trust store. */
const FOR_STORE = /^(AWS_|JDK_JAVA_OPTIONS$)/;

/** Starts the server, and returns a function that reads a path of its API. */
export async function startHistoryServer(
  { api, namespace }: SparkWorld,
  { spec }: KubeObject,
): Promise<<T>(path: string) => Promise<T>> {
  const [{ image, command, env, securityContext, volumeMounts }] = spec.containers;
  const options = (command as string[])
    .filter((word) => /^--conf=spark\.(hadoop\.|eventLog\.dir=)/.test(word))
    .map((word) => word.replace('--conf=', '-D').replace('spark.eventLog.dir', 'spark.history.fs.logDirectory'));
  await api.apply({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: NAME, namespace, labels: { app: NAME } },
    spec: {
      securityContext: spec.securityContext,
      volumes: spec.volumes,
      initContainers: spec.initContainers,
      containers: [
        {
          name: NAME,
          image,
          command: ['/opt/spark/bin/spark-class', 'org.apache.spark.deploy.history.HistoryServer'],
          env: [
            ...env.filter(({ name }: { name: string }) => FOR_STORE.test(name)),
            { name: 'SPARK_HISTORY_OPTS', value: options.join(' ') },
          ],
          volumeMounts,
          readinessProbe: { tcpSocket: { port: PORT }, periodSeconds: 1 },
          securityContext: { ...securityContext, readOnlyRootFilesystem: false },
        },
      ],
    },
  });
  await api.until(
    'the history server is Ready',
    { apiVersion: 'v1', kind: 'Pod', namespace, labels: `app=${NAME}` },
    (pods) => pods.some(isReady),
    PATIENCE_SECONDS,
  );
  const { status } = (await api.get('v1', 'Pod', NAME, namespace))!;
  return async <T>(path: string) => (await (await fetch(`http://${status.podIP}:${PORT}/api/v1/${path}`)).json()) as T;
}

export async function stopHistoryServer({ api, namespace }: SparkWorld): Promise<void> {
  await api.delete({ apiVersion: 'v1', kind: 'Pod', metadata: { name: NAME, namespace } }, { gracePeriodSeconds: 0 });
}
