import { family, OFFICIAL } from '../data-definition';
import { settingsOf, SystemDefinition } from '../definition';
import { copies } from '../parts/copies';

export const COCKROACHDB: SystemDefinition = {
  engine: 'cockroachdb',
  title: 'CockroachDB',
  sources: ['https://www.cockroachlabs.com/docs/stable/architecture/replication-layer'],
  images: /^cockroach$/,
  signs: { name: /cockroach/, ports: [26257], command: /\bcockroach start/ },
  data: {
    folders: [{ written: /--store[= ](?:path=)?([^\s"',]+)/ }],
    families: [family(OFFICIAL, ['cockroachdb/cockroach'], '/cockroach/cockroach-data')],
    firstStart: /^COCKROACH_(DATABASE|USER|PASSWORD)$/,
  },
  peers: ['join'],
  roleOf: () => 'server',

  /** A range has three replicas by default, spread over the localities. */
  design(nodes) {
    const racks = settingsOf(nodes).find(/--locality[= ]\S*zone=/) ? 'zone' : undefined;
    return {
      parts: [
        copies(nodes, {
          of: 'range',
          copies: 3,
          needs: 'majority',
          written: 'majority',
          racks,
          change: 'keep three replicas of each range',
        }),
      ],
    };
  },
};
