import { FilePlan, TaskPlan, WorkloadPlan, ApiPermission } from '../../../core/plan';
import { COMPONENT_LABEL, currentJobConfigMapName, INSTANCE_LABEL, JOB_SELECTOR_VARIABLE } from '../names';
import { plainScriptText } from '../script-text';

/** The client for the Kubernetes API in images with bash and openssl. */
export const OPENSSL_API_SCRIPT: FilePlan = { name: 'openssl-api.sh', content: plainScriptText('openssl-api.sh') };

/** Returns a file of a task for the library's image of bash, which has no openssl. */
export function withSslClient(file: FilePlan): FilePlan {
  return file === OPENSSL_API_SCRIPT ? { ...file, content: file.content + plainScriptText('ssl-client.sh') } : file;
}

/** The additions to a task whose Job deletes the Jobs of other declarations. scripts/replace-jobs.sh has the reason. */
interface JobReplacement {
  readonly environment: Record<string, string>;
  /** The scripts for images with bash and openssl. */
  readonly files: FilePlan[];
  readonly permissions: ApiPermission[];
}

/**
 * Returns the variables, scripts and permissions with which a Job deletes the Jobs of other declarations.
 * `exclusiveTask`: a task of the Job, whose ConfigMap names the Job that was applied last.
 */
export function jobReplacement(plan: WorkloadPlan, job: string, exclusiveTask: string = job): JobReplacement {
  const configMapName = currentJobConfigMapName(plan, exclusiveTask);
  return {
    environment: {
      CURRENT_MAP: configMapName,
      [JOB_SELECTOR_VARIABLE]: `${INSTANCE_LABEL}=${plan.name},${COMPONENT_LABEL}=${job}`,
    },
    files: [OPENSSL_API_SCRIPT, { name: 'replace-jobs.sh', content: plainScriptText('replace-jobs.sh') }],
    permissions: [
      { apiGroup: '', resource: 'configmaps', verbs: ['get'], resourceNames: [configMapName] },
      // the names of earlier Jobs are unknown
      { apiGroup: 'batch', resource: 'jobs', verbs: ['delete', 'list'] },
    ],
  };
}

/**
 * Returns the fields of a task whose image may have no bash. An init container deletes the Jobs of other declarations,
 * and lets only the newest Job start its command.
 */
export function jobReplacementStep(
  plan: WorkloadPlan,
  job: string,
): JobReplacement & Pick<TaskPlan, 'initCommand' | 'exclusive'> {
  const { files, ...replacement } = jobReplacement(plan, job);
  return {
    ...replacement,
    files: files.map(withSslClient),
    initCommand: ['bash', '-c', '. /etc/task/files/replace-jobs.sh; is_current "$CURRENT_TASK"'],
    exclusive: true,
  };
}
