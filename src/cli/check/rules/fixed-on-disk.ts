import { ChangeRule } from './rule-definition';
import { FIXED_ANNOTATION_PREFIX } from '../../../render/builtin/annotations/member-state';
import { isLibraryObject } from '../../../render/builtin/library-objects';
import { claimTemplatesOf } from '../../../support/model/read/workload';
import { differencesUnder } from '../diff/change';
import { Difference } from '../diff/difference';
import { ChangeClass } from '../risk/change-class';

/** The zones in which the library's init container lets a member start. */
const ZONES_PATH = ['spec', 'template', 'spec', 'initContainers', '[prepare]', 'env', '[ZONES]', 'value'];

export const FIXED_ON_DISK: ChangeRule = {
  id: 'change/fixed-on-disk',
  class: ChangeClass.TWO_STEPS,
  proves: 'Members with volumes keep their zones, and the values that their volumes were created with, such as a rack.',
  source:
    'Kubernetes, Running in multiple zones, Storage access for zones: https://kubernetes.io/docs/setup/best-practices/multiple-zones/#storage-access-for-zones; ' +
    'by definition of `immutableSettings` of an engine',
  judge: ({ before, after }, remaining) => {
    if (!before || !after || !isLibraryObject(before) || claimTemplatesOf(before).length === 0) return [];
    return [
      ...differencesUnder(remaining, ['metadata', 'annotations']).flatMap(judgeFixedValue),
      ...differencesUnder(remaining, ZONES_PATH).flatMap(judgeRemovedZones),
    ];
  },
};

function judgeFixedValue(field: Difference) {
  const [, , annotation = ''] = field.path;
  if (!annotation.startsWith(FIXED_ANNOTATION_PREFIX) || field.was === undefined) return [];
  const name = annotation.slice(FIXED_ANNOTATION_PREFIX.length);
  return [
    {
      ...field,
      remedy: `the volumes were created with ${name} '${field.was}', which can't change: declare it again, or create a new cluster and move the data`,
      impossible: true,
    },
  ];
}

function judgeRemovedZones(field: Difference) {
  if (typeof field.was !== 'string' || typeof field.is !== 'string') return [];
  const kept = field.is.split(' ');
  const removed = field.was.split(' ').filter((zone) => !kept.includes(zone));
  if (removed.length === 0) return [];
  return [
    {
      ...field,
      remedy: `volumes stay in their zone, and members in ${removed.join(', ')} can't start again: keep all zones on the platform until no member has its volume there`,
    },
  ];
}
