import { imageFamily, OFFICIAL_IMAGE } from '../data-definition';
import { mergedSettings, SystemDefinition } from '../definition';
import { replicatedDataPart } from '../parts/replicated-data';

export const COCKROACHDB: SystemDefinition = {
  engine: 'cockroachdb',
  title: 'CockroachDB',
  sources: ['https://www.cockroachlabs.com/docs/stable/architecture/replication-layer'],
  images: /^cockroach$/,
  signs: { name: /cockroach/, ports: [26257], command: /\bcockroach start/ },
  data: {
    folders: [{ pattern: /--store[= ](?:path=)?([^\s"',]+)/ }],
    families: [imageFamily(OFFICIAL_IMAGE, ['cockroachdb/cockroach'], '/cockroach/cockroach-data')],
    firstStart: /^COCKROACH_(DATABASE|USER|PASSWORD)$/,
  },
  peers: ['join'],
  roleOf: () => 'server',

  /** A range has three replicas by default, spread over the localities. */
  design(nodes) {
    const racks = mergedSettings(nodes).find(/--locality[= ]\S*zone=/) ? 'zone' : undefined;
    return {
      parts: [
        replicatedDataPart(nodes, {
          of: 'range',
          copies: 3,
          needs: 'majority',
          acknowledgedBy: 'majority',
          racks,
          change: 'keep three replicas of each range',
        }),
      ],
    };
  },
};
