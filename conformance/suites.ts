// The list of all suites, and their selection by name.
import { ADVICE_SUITES } from './advice/suites';
import { ALERT_WAIT_SUITES } from './alert-waits/suites';
import { API_SUITES } from './api/suites';
import { BACKUP_SUITES } from './backups/suites';
import { CERTIFICATE_SUITES } from './certificates/suites';
import { CLUSTER_LOST_SUITES } from './cluster-lost/suites';
import { EXISTING_SUITES } from './existing/suites';
import { FIRST_INSTALL_SUITES } from './first-install/suites';
import { GITOPS_SUITES } from './gitops/suites';
import { GRANT_HISTORY_SUITES } from './grant-histories/suites';
import { GRAY_FAILURE_SUITES } from './gray-failures/suites';
import { Suite } from './harness/suite';
import { LOAD_SUITES } from './load/suites';
import { READER_SUITES } from './manifests/suites';
import { OFFICIAL_IMAGE_SUITES } from './official-images/suites';
import { OPERATOR_SUITES } from './operators/suites';
import { OWN_ENGINE_SUITES } from './own-engine/suites';
import { PERFORMANCE_SUITES } from './performance/suites';
import { SETTINGS_SUITES } from './settings/suites';
import { SHOP_SUITES } from './shop/suites';
import { STATUS_SUITES } from './status/suites';
import { STREAM_ALERT_SUITES } from './stream-alerts/suites';
import { STRICT_SUITES } from './strict/suites';
import { CASSANDRA_SUITES } from './systems/cassandra/suites';
import { FLINK_SUITES } from './systems/flink/suites';
import { KAFKA_CONNECT_SUITES } from './systems/kafka/connect/suites';
import { FOREIGN_TOPICS_SUITE } from './systems/kafka/foreign-topics/suite';
import { STRIMZI_SUITES } from './systems/kafka/strimzi/suites';
import { KAFKA_SUITES } from './systems/kafka/suites';
import { KAFKA_STREAMS_SUITES } from './systems/kafka-streams/suites';
import { POSTGRESQL_ACCESS_SUITES } from './systems/postgresql/access/suites';
import { POSTGRESQL_APPLICATION_SUITES } from './systems/postgresql/applications/suites';
import { POSTGRESQL_CLIENT_SUITES } from './systems/postgresql/clients/suites';
import { CLOUDNATIVE_PG_SUITES } from './systems/postgresql/cloudnative-pg/suites';
import { OBSTACLES_SUITE } from './systems/postgresql/obstacles/suite';
import { POSTGRESQL_PROPS_SUITES } from './systems/postgresql/props/suites';
import { POSTGRESQL_RESTORE_SUITES } from './systems/postgresql/restores/suites';
import { POSTGRESQL_SUITES } from './systems/postgresql/suites';
import { SPARK_SUITES } from './systems/spark/suites';
import { TRAINING_SUITES } from './systems/training/suites';
import { VALKEY_SUITES } from './systems/valkey/suites';
import { TAKEN_OVER_SUITES } from './taken-over/suites';
import { TASK_SUITES } from './tasks/suites';
import { UPGRADE_SUITES } from './upgrades/suites';
import { WATCHED_SUITES } from './watched/suites';

export const SUITES: readonly Suite[] = [
  ...API_SUITES,
  ...READER_SUITES,
  ...OPERATOR_SUITES,
  ...GITOPS_SUITES,
  ...KAFKA_SUITES,
  ...STRIMZI_SUITES,
  ...POSTGRESQL_SUITES,
  ...CLOUDNATIVE_PG_SUITES,
  ...POSTGRESQL_ACCESS_SUITES,
  ...POSTGRESQL_PROPS_SUITES,
  ...VALKEY_SUITES,
  ...WATCHED_SUITES,
  ...CASSANDRA_SUITES,
  ...OWN_ENGINE_SUITES,
  ...GRANT_HISTORY_SUITES,
  ...ADVICE_SUITES,
  ...SETTINGS_SUITES,
  ...FLINK_SUITES,
  ...KAFKA_STREAMS_SUITES,
  ...KAFKA_CONNECT_SUITES,
  ...SPARK_SUITES,
  ...STREAM_ALERT_SUITES,
  ...ALERT_WAIT_SUITES,
  ...TRAINING_SUITES,
  ...SHOP_SUITES,
  ...OFFICIAL_IMAGE_SUITES,
  ...EXISTING_SUITES,
  OBSTACLES_SUITE,
  FOREIGN_TOPICS_SUITE,
  ...STRICT_SUITES,
  ...FIRST_INSTALL_SUITES,
  ...TASK_SUITES,
  ...STATUS_SUITES,
  ...TAKEN_OVER_SUITES,
  ...UPGRADE_SUITES,
  ...CLUSTER_LOST_SUITES,
  ...GRAY_FAILURE_SUITES,
  ...BACKUP_SUITES,
  ...POSTGRESQL_RESTORE_SUITES,
  ...POSTGRESQL_CLIENT_SUITES,
  ...POSTGRESQL_APPLICATION_SUITES,
  ...CERTIFICATE_SUITES,
  ...PERFORMANCE_SUITES,
  ...LOAD_SUITES,
];

/** Names for groups of suites. */
export const ALL = 'all',
  SHORT = 'short',
  CHANGED = 'changed',
  UP = 'up';
/** The groups that have a suite for each system. */
const SYSTEM_GROUPS = [...new Set(SUITES.flatMap(({ group }) => group ?? []))];
const GROUPS = [...SYSTEM_GROUPS, ALL, SHORT, CHANGED, UP];

/** Returns the suite with a name, or the suites of the group with that name. */
function findSuites(word: string): Suite[] {
  return SUITES.filter(({ name, group }) => word === name || word === group);
}

/**
 * Returns the suites with these names. Without names, all suites are returned.
 * @param proven whether a long suite's proof is valid
 */
export function suitesOf(
  words: readonly string[],
  given: boolean,
  proven: (suite: string) => boolean,
): readonly Suite[] {
  const known = new Set(SUITES.map((s) => s.name));
  for (const word of words) {
    if (!GROUPS.includes(word) && !known.has(word)) {
      throw new Error(`there is no suite ${word}. Use one of these: ${[...known, ...GROUPS].join(', ')}`);
    }
  }
  if (words.includes(UP)) {
    return [...new Set(words.flatMap(findSuites))];
  }
  const ofWord = (word: string): readonly Suite[] => {
    if (word === ALL) {
      return SUITES;
    }
    if (word === SHORT) {
      return SUITES.filter((s) => !s.long);
    }
    return word === CHANGED ? changed(given, proven) : findSuites(word);
  };
  const named = [...new Set((words.length === 0 ? [ALL] : words).flatMap(ofWord))];
  const refused = given ? named.filter((s) => s.powerOverNodes) : [];
  if (refused.length > 0 && refused.length === named.length) {
    throw new Error(
      `${refused.map((s) => s.name).join(', ')}: needs control over nodes, which --kubeconfig does not give. Omit that option (Linux, root).`,
    );
  }
  for (const suite of refused) {
    console.log(`skipped: ${suite.name} needs control over nodes`);
  }
  return named.filter((s) => !refused.includes(s));
}

/** Returns the short suites and the long ones without a valid proof, except those that are part of another one. */
function changed(given: boolean, proven: (suite: string) => boolean): readonly Suite[] {
  const chosen = SUITES.filter((s) => !s.long || !proven(s.name));
  return given ? chosen : chosen.filter((s) => !chosen.some((other) => other.name === s.coveredBy));
}

/** Whether the parts of a suite can be built while others run. */
export function comesLast(suite: Suite): boolean {
  return suite.fakeNodes === true || suite.everyVersion === true;
}

export function usage(): string {
  const width = Math.max(...SUITES.map((s) => s.name.length)) + 2;
  const line = (name: string, about: string) => `  ${name.padEnd(width)}${about}`;
  return [
    'npm run conformance -- [suite ...] [--prove] [--only pattern] [--kubeconfig file] [--images folder] [--list-images]',
    '',
    ...SUITES.map((s) => line(s.name, s.about)),
    ...SYSTEM_GROUPS.map((group) =>
      line(
        group,
        findSuites(group)
          .map((s) => s.name)
          .join(', '),
      ),
    ),
    line(ALL, 'all suites; their measurements are written to docs/reference/proof.json'),
    line(SHORT, 'the suites that take a few minutes, which .ci/run runs'),
    line(CHANGED, 'all suites except long ones with a valid proof'),
    line(UP, "only a cluster, until you press Ctrl-C; it has the images of the named suites, or else Kafka's"),
    '',
    line(
      '--prove',
      'write the measurements of the suites that pass to docs/reference/proof.json; all changes must be committed',
    ),
    line('--only', 'run only the tests whose titles match this regular expression'),
    line('--kubeconfig', 'use this cluster, and skip suites that need control over its nodes'),
    line('--images', 'a folder of image archives from docker save, which replace the stand-ins with their names'),
    line('--list-images', 'print the names of the images that the suites need, and run nothing'),
  ].join('\n');
}
