import { ChangeJudgement, ChangeRule } from './rule-definition';
import { findUpgradeValidator } from '../../../catalogue/upgrades';
import { UpgradeProblem } from '../../../core/changes/transition';
import { formatProblemAndFix } from '../../../core/guarantees/message';
import { chartServerChanges } from '../delivery/chart-servers';
import { differencesUnder } from '../diff/change';
import { Difference } from '../diff/difference';
import { ChangeClass } from '../risk/change-class';
import { unsupportedVersionSteps } from '../servers/operator-databases';
import { versionObjections } from '../servers/server-images';
import { containerDifferences, ServerChange, serverChanges } from '../servers/servers';
import { readSoftwareVersions, stateVersionDifferences, versionDifferences } from '../systems/versions';

export const VERSION_STEP: ChangeRule = {
  id: 'change/version-step',
  class: ChangeClass.TWO_STEPS,
  proves:
    'The version of a system changes only in steps that it supports. The version of its stored data is raised separately from the binaries. Neither ' +
    "is lowered if the system can't go back, also by a patch version. This also applies to databases with volumes in other workloads, by the name and tag of their image, to such images in the values of a chart, and to the resources of known operators.",
  source:
    'Kafka, Upgrading: https://kafka.apache.org/43/getting-started/upgrade/ (to 4.x from 3.3 on, the binaries first, then the metadata version; back only where no metadata changed); ' +
    'PostgreSQL, Upgrading a PostgreSQL Cluster: https://www.postgresql.org/docs/current/upgrading.html; MySQL, Upgrade Paths: https://dev.mysql.com/doc/refman/8.4/en/upgrade-paths.html; ' +
    'MariaDB, Downgrading: https://mariadb.com/docs/server/server-management/install-and-upgrade-mariadb/downgrading-between-major-versions-of-mariadb; ' +
    'MongoDB, Upgrade a Replica Set to 8.0: https://www.mongodb.com/docs/manual/release-notes/8.0-upgrade-replica-set/; ' +
    'Elastic, Upgrade from 7.17: https://www.elastic.co/docs/deploy-manage/upgrade/deployment-or-cluster/upgrade-717; ' +
    'OpenSearch, Rolling upgrade: https://docs.opensearch.org/3.8/migrate-or-upgrade/rolling-upgrade/; etcd, Upgrading: https://etcd.io/docs/v3.6/upgrades/upgrading-etcd/; ' +
    'CockroachDB, Upgrade: https://cockroachlabs.com/docs/stable/upgrade-cockroach-version; Redpanda, Upgrade: https://docs.redpanda.com/current/upgrade/rolling-upgrade; ' +
    'Consul, Upgrade instructions: https://developer.hashicorp.com/consul/docs/upgrade/instructions; ' +
    'RabbitMQ, Upgrading: https://www.rabbitmq.com/docs/upgrade; Redis, RDB_VERSION: https://github.com/redis/redis/blob/unstable/src/rdb.h',
  judge: (change, remaining, diff) => {
    const { before, after } = change;
    if (!before || !after) return [];
    const steps = [
      ...unsupportedVersionSteps(before, after).flatMap(({ path, problems }) =>
        judgeObjections(differencesUnder(remaining, path), problems),
      ),
      ...serverChanges(before, after, diff)
        .filter(readsExistingData)
        .flatMap((servers) =>
          judgeObjections(containerDifferences(servers, remaining, ['image']), versionObjections(servers)),
        ),
      ...chartServerChanges(change, remaining).flatMap(({ servers, field }) =>
        judgeObjections([field], versionObjections(servers)),
      ),
    ];
    const [from, to] = [before, after].map(readSoftwareVersions);
    if (!from || !to) return steps;
    const fields = [...versionDifferences(after, remaining), ...stateVersionDifferences(after, remaining)];
    const objections = fields.length > 0 ? (findUpgradeValidator(to.system)?.(from, to) ?? []) : [];
    return [...steps, ...judgeObjections(fields, objections)];
  },
};

/**
 * Whether the new version gets data that the previous one wrote. A server without a volume starts empty, but in a
 * StatefulSet it gets the data of the other members.
 */
function readsExistingData({ previous: { pool } }: ServerChange): boolean {
  return pool.storage.value !== 'pod' || (pool.source.kind === 'StatefulSet' && pool.replicas > 1);
}

function judgeObjections(fields: Difference[], objections: UpgradeProblem[]): ChangeJudgement[] {
  const remedy = objections.map(formatProblemAndFix).join('. ');
  const impossible = objections.some((objection) => objection.impossible);
  return objections.length === 0 ? [] : fields.map((field) => ({ ...field, remedy, impossible }));
}
