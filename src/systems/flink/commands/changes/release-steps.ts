import { DeclaredRun } from './declared-run';
import { ChangedField } from '../../../../core/changes/system-change';
import { stringifyJson } from '../../../../core/manifests/json-text';
import { workingFilesName } from '../../../../render/builtin/names';
import { deriveJobId, LEADER, RELEASE_VARIABLE, WORKER } from '../../identity';

/** The ends of the paths with the number of the release, and with the hash of files that are compared themselves. */
const DERIVED_FIELDS = [`.env[${RELEASE_VARIABLE}].value`, '.annotations[cdk8s-data/files]'];

/**
 * Returns a test for the changes of objects that each release makes: another Job of JobManagers, whose predecessor the
 * TaskManagers delete, and its name, number and image in the other objects.
 */
export function releaseStepTest(before: DeclaredRun, after: DeclaredRun): (field: ChangedField) => boolean {
  const { name, namespace } = after.processor;
  const [formerJob, job] = [before, after].map(leaderJobName);
  return ({ object, path, was, is }) => {
    if (object.namespace !== namespace) return false;
    if (path === '') {
      return (
        ['ConfigMap', 'Job'].includes(object.kind) &&
        [formerJob, job].flatMap((each) => [each, workingFilesName(each)]).includes(object.name)
      );
    }
    if (![`${name}-${LEADER}`, `${name}-${WORKER}`].includes(object.name)) return false;
    if (was === before.image && is === after.image) return true;
    return DERIVED_FIELDS.some((end) => path.endsWith(end)) || withoutRun(was, before) === withoutRun(is, after);
  };
}

function leaderJobName({ processor }: DeclaredRun): string {
  return processor.workloads.find(({ component }) => component === LEADER)!.name;
}

/** Returns a value as a text, without the name of the run and the ID of its job. */
function withoutRun(value: unknown, declared: DeclaredRun): string {
  const { name, namespace } = declared.processor;
  const run = leaderJobName(declared).slice(`${name}-${LEADER}-`.length);
  return stringifyJson(value ?? null)
    .split(deriveJobId(`/${namespace}/${name}.${run}`))
    .join('')
    .split(run)
    .join('');
}
