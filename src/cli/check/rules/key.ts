import { ChangeJudgement, ChangeRule } from './rule-definition';
import { isEncryptionKeyName } from '../../../catalogue/data-risks';
import { formatObjectName, KubeObject, objectNameOf } from '../../../core/manifests/kube-object';
import { HIDDEN_VALUE } from '../../../core/secrets/hide-secrets';
import { readDataEntries } from '../../../support/model/read/setting-sources';
import { Difference } from '../diff/difference';
import { ManifestDiff } from '../diff/manifest-diff';
import { findEncryptingReader, findStoringServer } from '../picture/keys';
import { ChangeClass } from '../risk/change-class';
import { configDataDifferences } from '../workloads/configuration';

export const KEY: ChangeRule = {
  id: 'change/key',
  class: ChangeClass.TWO_STEPS,
  proves:
    'A value that is named like a key for encrypting or signing, such as `FERNET_KEY` or `SECRET_KEY_BASE`, stays the same. ' +
    'Under Argo CD, a chart generates neither such a key nor the first password of a server with a volume.',
  source: 'Argo CD, Helm, Random Data: https://argo-cd.readthedocs.io/en/stable/user-guide/helm/#random-data',
  judge: (change, remaining, diff) => {
    const { kind, before, after } = change;
    if (!before || !after) return [];
    if (kind !== 'Secret') return remaining.flatMap(judgeVariable);
    return configDataDifferences(change, remaining).flatMap((field) =>
      before === after ? judgeRegenerated(field, after, diff) : judgeChanged(field, before, after, diff),
    );
  },
};

const KEEP_KEY =
  "keep the value, or encrypt the data again and let this rule through. If a chart generates it, create the Secret yourself, and name it in the chart's existingSecret";

function judgeVariable({ path, was, is }: Difference): ChangeJudgement[] {
  const [list, name = '', field] = path.slice(-3);
  const isReplaced = typeof was === 'string' && typeof is === 'string' && !is.includes(was);
  if (list !== 'env' || field !== 'value' || !isReplaced || !isEncryptionKeyName(name.slice(1, -1))) return [];
  return [
    {
      path,
      was: HIDDEN_VALUE,
      is: HIDDEN_VALUE,
      remedy: `data that the old key encrypted or signed can't be read: ${KEEP_KEY}`,
    },
  ];
}

function judgeChanged(field: Difference, before: KubeObject, after: KubeObject, diff: ManifestDiff): ChangeJudgement[] {
  const key = field.path[1];
  const [was, is] = [before, after].map((secret) => readDataEntries(secret).find(({ name }) => name === key)?.text);
  // a rotation lists the new key before the old one, and SOPS may encrypt the same value again
  if (!was || is === undefined || is.includes(was) || after.sops !== undefined) return [];
  const reader = findEncryptingReader(key, after, diff);
  if (!reader) return [];
  return [
    {
      ...field,
      remedy: `${formatObjectName(objectNameOf(reader))} can't read what it encrypted or signed with the old key: ${KEEP_KEY}`,
    },
  ];
}

function judgeRegenerated(field: Difference, secret: KubeObject, diff: ManifestDiff): ChangeJudgement[] {
  const reader = findEncryptingReader(field.path[1], secret, diff) ?? findStoringServer(field.path[1], secret, diff);
  if (!reader) return [];
  const remedy =
    `the chart generates it again at each sync, because lookup finds nothing under Argo CD, and the data of ${formatObjectName(objectNameOf(reader))} needs the old value: ` +
    "create the Secret yourself, and name it in the chart's existingSecret, or list its data in ignoreDifferences with RespectIgnoreDifferences=true";
  return [{ ...field, remedy }];
}
