import { Construct } from 'constructs';
import { cloudAnnotation } from './builtin/annotations/declared-cloud';
import { workloadLabels } from './builtin/names';
import { addValidation } from '../core/guarantees/validation';
import {
  ACCESS_RECORD_FORMAT,
  ACCESS_RECORD_LABEL,
  AccessRecordData,
  accessRecordName,
  accessRecordPartName,
  BUCKET_SYSTEM,
  existingRecordType,
  Right,
} from '../core/manifests/access-record';
import type * as k8s from '../core/manifests/k8s';
import { lazy } from '../core/manifests/write/lazy';
import { PlainObject } from '../core/manifests/write/plain-object';
import { ObjectStoreRequest, WorkloadPlan } from '../core/plan';
import { withResolvedTokens } from '../core/props/resolve-tokens';
import { storeUrl } from '../core/store/variables';

/** The size of a part as JSON. A client-side `kubectl apply` copies it into an annotation of at most 256 KiB. */
const MAX_PART_BYTES = 192 * 1024;

/** The metadata of a record's first part. */
interface RecordMetadata {
  readonly name: string;
  readonly namespace?: string;
  readonly labels?: Record<string, string>;
  readonly annotations?: Record<string, string>;
}

/** Returns the metadata for the record of a cluster, a processor or a job. */
export function recordMetadata(plan: WorkloadPlan): RecordMetadata {
  return {
    name: accessRecordName(plan.name, plan.existing ? existingRecordType(plan.system) : plan.system),
    namespace: plan.namespaceName,
    labels: workloadLabels(plan),
    annotations: cloudAnnotation(plan.site),
  };
}

/**
 * Adds the ConfigMaps with the rights that `listRights` returns at synthesis. Further parts are added during
 * validation, which is the only hook that cdk8s calls before it collects the objects.
 */
export function addAccessRecord(
  scope: Construct,
  id: string,
  metadata: RecordMetadata,
  listRights: () => Right[],
): void {
  let parts: AccessRecordData[] | undefined;
  let objectCount = 0;
  const formatParts = () => recordParts(withResolvedTokens(scope, listRights()));
  const addPart = () => {
    const index = objectCount++;
    return new PlainObject(scope, accessRecordPartName(id, index), {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: {
        name: accessRecordPartName(metadata.name, index),
        namespace: metadata.namespace,
        labels: { ...metadata.labels, [ACCESS_RECORD_LABEL]: 'true' },
        annotations: metadata.annotations,
      },
      data: lazy(() => (parts ?? formatParts())[index]),
    } satisfies k8s.ConfigMap);
  };
  addValidation(addPart(), () => {
    parts = formatParts();
    while (objectCount < parts.length) addPart();
  });
}

/** Returns the data of the ConfigMaps. The lines are sorted, so that the order of grants changes nothing. */
function recordParts(rights: Right[]): AccessRecordData[] {
  const texts: string[] = [];
  let freeBytes = 0;
  for (const line of [...new Set(rights.map(formatLine))].sort()) {
    const bytes = Buffer.byteLength(JSON.stringify(line));
    if (bytes > freeBytes) {
      texts.push('');
      freeBytes = MAX_PART_BYTES;
    }
    texts[texts.length - 1] += line;
    freeBytes -= bytes;
  }
  const [first, ...others] = texts;
  return [
    { format: ACCESS_RECORD_FORMAT, parts: String(others.length + 1), rights: first },
    ...others.map((text) => ({ format: ACCESS_RECORD_FORMAT, rights: text })),
  ];
}

function formatLine({ system, server, user, workloads, type, name, actions, ...others }: Right): string {
  return `${JSON.stringify({ system, server, user, workloads, type, name, actions, ...others })}\n`;
}

/** Returns the right of a workload to a bucket. Its user is the Secret with the keys, or the cloud identity. */
export function bucketRight(workload: string, store: ObjectStoreRequest, writes: boolean): Right {
  const [identity] = Object.values(store.identity?.annotations ?? {});
  return {
    system: BUCKET_SYSTEM,
    server: store.endpoint,
    user: store.keys ? `Secret ${store.keys.secretName}` : identity,
    workloads: [workload],
    type: 'bucket',
    name: storeUrl(store),
    actions: writes ? ['read', 'write'] : ['read'],
    unlimited: 'bucket',
  };
}
