// The claims of the experiments with the metrics of PostgreSQL and Valkey.
import { Claim, claim, DERIVED, POINT } from '../harness/claim';
import { Rule } from 'cdk8s-data';

const proves = claim('watched');
const ALERTS = 'alerts fire when they should';

export const WATCHED_CLAIMS: readonly Claim[] = [
  ...[
    ['postgresql', 'PostgreSQL'],
    ['valkey', 'Valkey'],
  ].flatMap(([id, system]) => [
    proves(`${id}-on`, DERIVED, [], `\`metrics\` is added to ${system} with data: all data and all Secrets stay`),
    proves(
      `${id}-healthy`,
      ALERTS,
      [],
      `Prometheus scrapes ${system}'s exporter, the kubelets and kube-state-metrics: no alert is active`,
    ),
    proves(
      `${id}-rights`,
      DERIVED,
      [Rule.SECURITY_AUTHENTICATED],
      'the login of the exporter is enough for it, and can neither read nor change data',
    ),
    proves(
      `${id}-policies`,
      DERIVED,
      [],
      "a pod in the collector's namespace reaches only the exporter, and a pod beside the cluster nothing",
    ),
    proves(`${id}-dashboard`, DERIVED, [], 'each query of the dashboard has a result'),
    proves(`${id}-connections`, ALERTS, [], 'clients open most connections, and close them'),
    proves(`${id}-setup`, ALERTS, [], 'the Job that creates databases or users fails, and the commit is reverted'),
    proves(`${id}-volume`, ALERTS, [], 'a file fills the volume'),
    proves(`${id}-no-primary`, ALERTS, [], 'all servers are lost, and come back'),
    proves(
      `${id}-backups`,
      POINT,
      [Rule.RECOVERY_PROVIDED],
      'the key of the store is wrong: a scheduled backup fails, and the last one becomes too old; a new backup ends both alerts',
    ),
    proves(
      `${id}-all`,
      ALERTS,
      [],
      `each alert of ${system} but that on certificates has fired in one of these experiments`,
    ),
  ]),
  proves('postgresql-stalled-disk', ALERTS, [], 'the disk hangs during a commit, and returns'),
  proves('postgresql-slots', DERIVED, [], 'the exporter reports the state of a replication slot'),
  proves(
    'postgresql-off',
    DERIVED,
    [Rule.SECURITY_AUTHENTICATED],
    "`metrics` is removed: the role of the exporter can't log in",
  ),
  proves(
    'valkey-memory',
    ALERTS,
    [],
    'keys fill the memory: a warning while writes succeed, and a critical alert when they fail',
  ),
  proves('valkey-behind', ALERTS, [], 'a replica stays connected, but applies no writes'),
  proves('valkey-not-answering', ALERTS, [], 'a script that has written never ends; the runbook restarts its server'),
  proves('valkey-disconnected', ALERTS, [], 'a replica is cut off; the runbook takes its pod out of the Service'),
  proves('valkey-missing', ALERTS, [], 'a pod is lost'),
];
