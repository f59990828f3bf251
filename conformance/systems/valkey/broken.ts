// Intentional defects for the negative controls. Each removes one precaution from the manifests.
import { SERVERS } from './declaration';
import { Defect } from '../../harness/guarantees/defect';

function edited(file: string, pattern: RegExp, replacement: string): Defect {
  return (objects) =>
    objects.map((object) => {
      if (object.kind !== 'ConfigMap' || object.metadata.name !== SERVERS) {
        return object;
      }
      if (object.data[file].search(pattern) < 0) {
        throw new Error(`${file} does not contain ${pattern}`);
      }
      return { ...object, data: { ...object.data, [file]: object.data[file].replace(pattern, replacement) } };
    });
}

/** A server starts as the primary whenever the Sentinels name it, without asking its peers or the record of its data. */
export const trustsSentinels = edited('server.sh', /may_be_primary \|\| return 1/, 'return 0');

/** The Sentinels take no action during an experiment. */
export const slowSentinels = edited('sentinel.conf', /(down-after-milliseconds primary) \d+/, '$1 600000');

/** Nothing ends a busy loop of a Sentinel. */
export const noReconnect = edited('sentinel.sh', /^watch_for_busy_loop &\n/m, '');

/** A primary accepts writes without replicas, which is Valkey's default. */
export const writesAlone = edited('valkey.conf', /min-replicas-to-write \d+/, 'min-replicas-to-write 0');

/** A primary that stops asks for a failover, and accepts writes until it exits. */
export const noPause = edited('stop.sh', /^pause_writes\nwait_until 5 .*\n/m, '');

/** HAProxy leaves the clients of sessions open that it shuts down while they connect. */
export const noFilter = edited('haproxy.cfg', / +filter .*\n/g, '');

/**
 * Sessions try a stopped server again, which is HAProxy's default. So they are still connecting when it is marked as
 * down.
 */
export const retries = edited('haproxy.cfg', / {2}retries 0\n/, '');

export const noBudget: Defect = (objects) => objects.filter(({ kind }) => kind !== 'PodDisruptionBudget');
