import { CASSANDRA_LIVE } from './live';
import { annotationOf, KubeObject } from '../../../core/manifests/kube-object';
import { FIXED_ANNOTATION_PREFIX } from '../../../render/builtin/annotations/member-state';
import { replicatedDataCondition, ReplicatedDataOptions } from '../../../support/model/conditions/replicated-data';
import { bitnamiFamily, singleFolderFamily, officialFamily } from '../../../support/model/data-definition';
import { ServerContainer, splitBy, SystemDefinition } from '../../../support/model/definition';
import { Settings } from '../../../support/model/read/settings';
import {
  SourcedValue,
  decidingFields,
  UncertainCondition,
  ServingCondition,
  Pool,
} from '../../../support/model/system';
import { decidingField } from '../../../support/model/words';

/** Cassandra and ScyllaDB. */
export const CASSANDRA: SystemDefinition = {
  engine: 'cassandra',
  title: 'Cassandra',
  sources: ['https://github.com/apache/cassandra/blob/trunk/doc/modules/cassandra/pages/architecture/dynamo.adoc'],
  images: /^(cassandra|cass-management-api|dse-server|scylla(db)?)$/,
  signs: {
    name: /cassandra|scylla/,
    ports: [9042],
    command: /\bcassandra -f\b/,
    variable: /^CASSANDRA_(ENDPOINT_SNITCH|NUM_TOKENS|RACK)$/,
  },
  data: {
    folders: [
      { variables: ['CASSANDRA_DATA_DIR'], pattern: /^[ \t]*data_file_directories:\s*[-[]\s*["']?([^\s"'\]]+)/m },
    ],
    families: [
      { ...officialFamily(['library/cassandra'], '/var/lib/cassandra'), user: 999 },
      singleFolderFamily("K8ssandra's image", ['k8ssandra/cass-management-api'], '/var/lib/cassandra'),
      singleFolderFamily('the image of ScyllaDB', ['scylladb/scylla'], '/var/lib/scylla', 'scylladb'),
      bitnamiFamily(['cassandra'], '/bitnami/cassandra/data'),
      bitnamiFamily(['scylladb'], '/bitnami/scylladb/data', 'scylladb'),
    ],
    firstStartVariables: /^CASSANDRA_(CLUSTER_NAME|DC|DATACENTER|RACK|NUM_TOKENS|USER|PASSWORD(_FILE)?)$/,
  },
  live: CASSANDRA_LIVE,
  peerSettings: ['seeds'],
  roleOf: () => 'server',

  design(nodes) {
    const datacenters = splitBy(nodes, ({ settings }) => settings.findVariable('dc', 'datacenter')?.value ?? '');
    const conditions = datacenters.map((pools) => {
      const [{ source, settings }] = pools;
      return keyspacesCondition(pools, rackLayout(pools, source), source, settings);
    });
    return { conditions, ...(nodes[0].image.startsWith('scylla') && SCYLLA) };
  },
};

function rackLayout(pools: readonly ServerContainer[], source: KubeObject): ReplicatedDataOptions['racks'] {
  const poolsAreRacks = new Set(pools.map((pool) => pool.settings.findVariable('rack')?.value)).size === pools.length;
  const zonesAreRacks = readFixedAnnotation(source, 'racks')?.value.includes(' ');
  if (zonesAreRacks) return 'zone';
  return poolsAreRacks ? 'pool' : undefined;
}

export const SCYLLA = { engine: 'scylladb', title: 'ScyllaDB' };

/** Returns a value that this library has recorded in an annotation. */
function readFixedAnnotation(source: KubeObject, name: string): SourcedValue<string> | undefined {
  const value = annotationOf(source, `${FIXED_ANNOTATION_PREFIX}${name}`);
  return value === undefined
    ? undefined
    : { value, field: decidingField(source, `annotation ${FIXED_ANNOTATION_PREFIX}${name}`, value) };
}

/**
 * Returns the condition for the keyspaces of one datacenter. A keyspace has no default replication factor, so it is
 * only known if this library has declared the cluster in `source`. Clients are assumed to use a quorum, unless such a
 * cluster accepts writes to one copy.
 */
export function keyspacesCondition(
  pools: readonly Pool[],
  racks: ReplicatedDataOptions['racks'],
  source?: KubeObject,
  settings?: Settings,
): ServingCondition | UncertainCondition {
  const tokenRangesCondition = (replicationFactor: number, overrides: Partial<ReplicatedDataOptions> = {}) =>
    replicatedDataCondition(pools, {
      unit: 'token range',
      copies: replicationFactor,
      requiredCopies: 'majority',
      acknowledgedBy: 'majority',
      racks,
      change: 'give each keyspace 3 copies',
      ...overrides,
    });
  const declared = source && readFixedAnnotation(source, 'replicationFactor');
  if (declared && /^\d+$/.test(declared.value)) {
    const [replicationFactor, disallowedLevels] = [
      Number(declared.value),
      settings?.get('write_consistency_levels_disallowed'),
    ];
    const fields = decidingFields(declared, disallowedLevels);
    if (replicationFactor === 1 || /\bLOCAL_ONE\b/.test(disallowedLevels?.value ?? '')) {
      return tokenRangesCondition(replicationFactor, { fields });
    }
    return {
      missingInformation: 'clients choose how many copies acknowledge a write',
      change: 'check that clients write with a quorum, then accept the finding; or declare keepsAcknowledgedWrites',
      cases: [
        {
          when: 'with ONE',
          condition: tokenRangesCondition(replicationFactor, { requiredCopies: 1, acknowledgedBy: 1, fields }),
        },
        { when: 'with QUORUM', condition: tokenRangesCondition(replicationFactor, { fields }) },
      ],
    };
  }
  return {
    missingInformation: 'clients set the copies of each keyspace',
    change: 'check that each keyspace has 3 copies and that clients use a quorum, then accept the finding',
    cases: [
      { when: 'with one copy', condition: tokenRangesCondition(1) },
      { when: 'with three and QUORUM', condition: tokenRangesCondition(3) },
    ],
  };
}
