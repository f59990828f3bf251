import { replicatedDataCondition } from '../../../support/model/conditions/replicated-data';
import { singleFolderFamily, OFFICIAL_IMAGE } from '../../../support/model/data-definition';
import { mergedSettings, SystemDefinition } from '../../../support/model/definition';

export const COCKROACHDB: SystemDefinition = {
  engine: 'cockroachdb',
  title: 'CockroachDB',
  sources: ['https://www.cockroachlabs.com/docs/stable/architecture/replication-layer'],
  images: /^cockroach$/,
  signs: { name: /cockroach/, ports: [26257], command: /\bcockroach start/ },
  data: {
    folders: [{ pattern: /--store[= ](?:path=)?([^\s"',]+)/ }],
    families: [singleFolderFamily(OFFICIAL_IMAGE, ['cockroachdb/cockroach'], '/cockroach/cockroach-data')],
    firstStartVariables: /^COCKROACH_(DATABASE|USER|PASSWORD)$/,
  },
  peerSettings: ['join'],
  roleOf: () => 'server',

  /** A range has three replicas by default, spread over the localities. */
  design(nodes) {
    const racks = mergedSettings(nodes).findMatch(/--locality[= ]\S*zone=/) ? 'zone' : undefined;
    return {
      conditions: [
        replicatedDataCondition(nodes, {
          unit: 'range',
          copies: 3,
          requiredCopies: 'majority',
          acknowledgedBy: 'majority',
          racks,
          change: 'keep three replicas of each range',
        }),
      ],
    };
  },
};
