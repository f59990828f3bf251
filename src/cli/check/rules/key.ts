import { ChangeJudgement, ChangeRule } from './rule-definition';
import { isEncryptionKeyName } from '../../../catalogue/data-risks';
import { ABANDONED_VARIABLE } from '../../../core/manifests/generated-keys';
import { stringifyJson } from '../../../core/manifests/json-text';
import { formatObjectName, KubeObject, objectNameOf } from '../../../core/manifests/kube-object';
import { at } from '../../../core/manifests/value';
import { HIDDEN_VALUE } from '../../../core/secrets/hide-secrets';
import { readDataEntries } from '../../../support/model/read/setting-sources';
import { isKeysJob } from '../../model/read/generated-secrets';
import { Difference } from '../diff/difference';
import { ManifestDiff } from '../diff/manifest-diff';
import { findReplacedKeys, ReplacedKey } from '../picture/generated-keys';
import { findEncryptingReader, findStoringServer } from '../picture/keys';
import { ChangeClass } from '../risk/change-class';
import { configDataDifferences } from '../workloads/configuration';

export const KEY: ChangeRule = {
  id: 'change/key',
  class: ChangeClass.TWO_STEPS,
  proves:
    'A value that is named like a key for encrypting or signing, such as `FERNET_KEY` or `SECRET_KEY_BASE`, stays the same. ' +
    'So does a key of a `GeneratedSecret`. ' +
    'Under Argo CD, a chart generates neither such a key nor the first password of a server with a volume.',
  source: 'Argo CD, Helm, Random Data: https://argo-cd.readthedocs.io/en/stable/user-guide/helm/#random-data',
  judge: (change, remaining, diff) => {
    const { kind, before, after } = change;
    if (!before || !after) return [];
    if (isKeysJob(after)) return remaining.flatMap(judgeAbandoned);
    if (kind !== 'Secret') {
      const replaced = findReplacedKeys(before, after, diff);
      return remaining.flatMap((field) => [...judgeReplaced(field, replaced), ...judgeVariable(field)]);
    }
    return configDataDifferences(change, remaining).flatMap((field) =>
      before === after ? judgeRegenerated(field, after, diff) : judgeChanged(field, before, after, diff),
    );
  },
};

const KEEP_KEY =
  "keep the value, or encrypt the data again and let this rule through. If a chart generates it, copy the value into a GeneratedSecret, and name that in the chart's existingSecret";

function judgeAbandoned(field: Difference): ChangeJudgement[] {
  const [was, is] = [field.was, field.is].map((value) => String(at(value, 'value') ?? value ?? '').split(' '));
  const isAdded = field.is !== undefined && is.some((fingerprint) => !was.includes(fingerprint));
  if (!field.path.includes(`[${ABANDONED_VARIABLE}]`) || !isAdded) return [];
  const remedy = `data that needs an abandoned key can't be read: restore that key instead, or let this rule through`;
  return [{ ...field, remedy }];
}

/** The former value is hidden, because it may be the key. */
function judgeReplaced({ path, was }: Difference, replaced: ReplacedKey[]): ChangeJudgement[] {
  const key = replaced.find(({ name }) => path.includes(`[${name}]`) || stringifyJson([was]).includes(`"${name}"`));
  return key ? [{ path, was: HIDDEN_VALUE, is: HIDDEN_VALUE, remedy: key.remedy }] : [];
}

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
    "copy the value into a GeneratedSecret, and name that in the chart's existingSecret, or list its data in ignoreDifferences with RespectIgnoreDifferences=true";
  return [{ ...field, remedy }];
}
