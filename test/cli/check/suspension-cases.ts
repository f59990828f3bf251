import { Case } from './cases';
import { synth } from '../../systems/kafka-streams/declare';

/* Stream processors that are suspended and resumed. */

const totals = (suspended: boolean, image = 'registry.example.com/totals:1') =>
  synth({ props: { suspended }, options: { image } }).objects;
const [RUNNING, SUSPENDED] = [totals(false), totals(true)];
const FIELDS = [
  'metadata.annotations[cdk8s-data/suspended-replicas]',
  'spec.persistentVolumeClaimRetentionPolicy.whenScaled',
  'spec.replicas',
];

export const SUSPENSION_CASES: Record<string, Case[]> = {
  'change/suspended': [
    {
      when: 'a processor is suspended',
      before: RUNNING,
      after: SUSPENDED,
      finds: FIELDS,
      says: ['all its pods stop, and their volumes are kept'],
    },
    { when: 'a processor is resumed', before: SUSPENDED, after: RUNNING, finds: FIELDS, says: ['all its pods start'] },
    {
      when: 'a suspended processor gets another image',
      before: SUSPENDED,
      after: totals(true, 'registry.example.com/totals:2'),
      finds: ['spec.template.spec.containers[worker].image'],
      says: ['applies when it is resumed'],
    },
    {
      when: 'a running processor gets another image',
      before: RUNNING,
      after: totals(false, 'registry.example.com/totals:2'),
    },
  ],
  'change/retention': [
    { when: 'a resumed processor deletes the claims of removed pods again', before: SUSPENDED, after: RUNNING },
  ],
};
