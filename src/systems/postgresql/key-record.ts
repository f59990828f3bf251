import { script } from './scripts';
import { WorkloadPlan } from '../../core/plan';
import { KeyRecord } from '../../workloads/keys/keys-task';

/** What the Job of a `GeneratedSecret` needs to know of a server. */
export interface KeyRecordServer extends Pick<KeyRecord, 'image' | 'runAsUser'> {
  /** Whether its databases may have data that was written before the program declared them. */
  readonly mayHaveData: boolean;
  readonly isReplica?: boolean;
}

export function declaredKeyRecordServer({ components, pair }: WorkloadPlan, isRestored: boolean): KeyRecordServer {
  const [{ image, runAsUser }] = components;
  return { image, runAsUser, mayHaveData: isRestored, isReplica: pair?.isPrimary === false };
}

/** Returns the record in a database. key-record.sh explains the entry. */
export function keyRecord(
  { image, runAsUser, mayHaveData, isReplica }: KeyRecordServer,
  { importFrom, adopt }: { readonly importFrom?: object; readonly adopt?: object },
  variablePrefix: string,
): KeyRecord {
  const origin = mayHaveData || importFrom !== undefined || adopt !== undefined ? 'inherited' : 'new';
  return {
    image,
    runAsUser,
    script: script('key-record.sh'),
    entry: `${variablePrefix}:${isReplica ? 'replica' : origin}`,
  };
}
