import { replicatedDataCondition } from '../../support/model/conditions/replicated-data';
import { bitnamiFamily, OFFICIAL_IMAGE } from '../../support/model/data-definition';
import { ServerPool, SystemDefinition } from '../../support/model/definition';
import { moreOf, SystemSteps } from '../../support/model/procedure';
import { claimTemplatesOf } from '../../support/model/read/workload';
import { decidingFields, ServingCondition } from '../../support/model/system';
import { SettingsTable } from '../../support/settings/table';
import { SystemSupport } from '../../support/system-support';

const MINIO: SystemDefinition = {
  engine: 'minio',
  title: 'MinIO',
  sources: [
    'https://github.com/minio/minio/blob/master/docs/erasure/storage-class/README.md',
    'https://github.com/minio/minio/blob/master/docs/distributed/DESIGN.md',
  ],
  images: /^minio$/,
  signs: { name: /minio/, ports: [9000], command: /\bminio server\b/ },
  data: {
    folders: [{ variables: ['MINIO_DATA_DIR'], pattern: /(?:^|\s)server\s+(\/[^\s{"']*)(?=[\s"']|$)/ }],
    families: [
      { name: OFFICIAL_IMAGE, repositories: ['minio/minio'], layout: { folders: [], volumes: ['/data'] } },
      bitnamiFamily(['minio'], '/bitnami/minio/data'),
    ],
  },
  roleOf: ({ command }) => (/\bgateway\b/.test(command) ? undefined : 'server'),
  design: (servers) => ({ conditions: servers.map(erasureSetCondition) }),
};

const MAX_DRIVES_PER_SET = 16;

/**
 * Returns the condition for the erasure sets of a pool. A set has up to 16 drives, evenly from the servers. Data is
 * lost with more drives than its parity. Writes need the drives for data, and one more if half of the set is parity.
 */
function erasureSetCondition(pool: ServerPool): ServingCondition {
  const { replicas, settings, source } = pool;
  const drives = replicas * Math.max(1, claimTemplatesOf(source).length);
  const sizes = Array.from({ length: MAX_DRIVES_PER_SET }, (_, i) => MAX_DRIVES_PER_SET - i);
  const size = sizes.find((n) => drives % n === 0 && (n % replicas === 0 || replicas % n === 0)) ?? 1;
  const storageClass = settings.findVariable('storage.class.standard');
  const parity = Number(/^EC:(\d+)$/.exec(storageClass?.value ?? '')?.[1] ?? Math.min(4, Math.floor(size / 2)));
  const servers = Math.min(replicas, size);
  const serversFor = (spare: number) => Math.floor(spare / (size / servers));
  const requiredCopies = servers - serversFor(parity * 2 === size ? parity - 1 : parity);
  return replicatedDataCondition([pool], {
    unit: 'erasure set',
    copies: servers,
    requiredCopies,
    acknowledgedBy: serversFor(parity) + 1,
    change: 'run 6 servers or more, so that objects have enough parity',
    fields: decidingFields(storageClass),
  });
}

const MINIO_SETTINGS: SettingsTable = {
  manual: 'https://github.com/minio/minio/blob/master/docs/config/README.md',
  program: /^(minio|server)$/,
  prefix: /^minio\./,
  folders: 'data_dir',
  rules: [],
  harmless: `
    quiet json browser browser_* console-address prometheus_* update api_requests_max api_requests_deadline
    scanner_speed logger_webhook_*`,
};

/** Source: https://github.com/minio/minio/discussions/12114 */
const MINIO_STEPS: SystemSteps = {
  copyTool: 'mc mirror',
  procedures: [{ clause: moreOf('servers'), replacesBecause: "the servers of a pool can't be changed" }],
};

export const MINIO_SUPPORT: SystemSupport = {
  server: {
    model: MINIO,
    settings: MINIO_SETTINGS,
    steps: MINIO_STEPS,
    features: { inAllVersions: 'storage.class.standard' },
  },
  software: {
    minio: {
      // its releases have dates in place of numbers
      patchDowngrade: { outcome: 'unknown', source: 'https://github.com/minio/minio/releases' },
    },
  },
};
