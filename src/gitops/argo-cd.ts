import { ApiObject, ApiObjectProps } from 'cdk8s';
import { DeployedChart, GitOpsAdapter } from './adapter';
import { argoCdHealthChecks } from './argo-cd-health';
import { ArgoCdOptions } from './argo-cd-options';
import { isEndlessJob } from './endless-jobs';
import { findUnpatchedAnnotation, isCrd, isProtectedFromDeletion } from './kinds';
import { checkGitOpsName } from './names';
import { STAGES } from './stage';
import { refuse } from '../core/guarantees/message';
import type * as k8s from '../core/manifests/k8s';
import {
  mergeSyncOptions,
  NEVER_DELETE_OPTIONS,
  SERVER_SIDE_APPLY,
  SYNC_OPTIONS,
} from '../core/manifests/sync-options';
import { lazy } from '../core/manifests/write/lazy';

const SYNC_WAVE_ANNOTATION = 'argocd.argoproj.io/sync-wave';
const IGNORE_HEALTH_ANNOTATION = 'argocd.argoproj.io/ignore-healthcheck';

/**
 * Creates an Application for each chart. Within an Application there are no sync waves. With several waves, a sync
 * waits without a time limit until each wave is healthy, and meanwhile ignores a commit that would fix the problem
 * (https://github.com/argoproj/argo-cd/issues/6055). With one wave it ends when all objects are applied
 * (https://github.com/argoproj/argo-cd/blob/v3.5.1/gitops-engine/pkg/sync/sync_context.go, Sync). Argo CD itself orders
 * objects by kind.
 */
export function argoCdAdapter(options: ArgoCdOptions): GitOpsAdapter {
  const path = 'GitOpsTool.argoCd';
  const repository = checkTextWithoutSpaces(
    path,
    'repository',
    options.repository,
    'https://git.example.com/shop/deploy.git',
  );
  const revision = checkTextWithoutSpaces(path, 'revision', options.revision ?? 'HEAD', 'main');
  const project = checkGitOpsName(path, 'project', options.project ?? 'default');
  const namespaceName = checkGitOpsName(path, 'namespaceName', options.namespaceName ?? 'argocd');
  const destination =
    options.clusterName === undefined
      ? { server: 'https://kubernetes.default.svc' }
      : { name: checkTextWithoutSpaces(path, 'clusterName', options.clusterName, 'east') };

  const application = ({ name, stage, files }: DeployedChart): ApiObjectProps => {
    const wave = STAGES.indexOf(stage) - (STAGES.length - 1);
    return {
      apiVersion: 'argoproj.io/v1alpha1',
      kind: 'Application',
      metadata: {
        name,
        namespace: namespaceName,
        ...(wave !== 0 && { annotations: { [SYNC_WAVE_ANNOTATION]: String(wave) } }),
      },
      spec: {
        destination,
        project,
        source: {
          ...(files.file !== undefined && { directory: { include: files.file } }),
          path: files.folder,
          repoURL: repository,
          targetRevision: revision,
        },
        syncPolicy: {
          automated: { ...(stage !== 'definitions' && { prune: true }), selfHeal: true },
          // By default a failed sync is not retried. This retries with the newest revision until the sync succeeds.
          // Retries of the old revision would block a fix: https://github.com/argoproj/argo-cd/issues/11494
          retry: { backoff: { duration: '10s', factor: 2, maxDuration: '3m' }, limit: -1, refresh: true },
          // another Application installs the CRDs
          syncOptions: ['SkipDryRunOnMissingResource=true'],
        },
      },
    };
  };

  return {
    namespaceName,
    takesSingleFiles: true,
    runsHooks: true,
    title: 'Argo CD',
    objects: (charts) => ({
      ...Object.fromEntries(charts.map((one) => [`application-${one.name}`, application(one)])),
      ...(options.healthChecks && { 'health-checks': healthChecksConfigMap(namespaceName, charts) }),
    }),
    annotate: (object) => {
      if (isProtectedFromDeletion(object)) {
        addSyncOptions(object, [...(isCrd(object) ? [SERVER_SIDE_APPLY] : []), ...NEVER_DELETE_OPTIONS]);
      }
      if (isEndlessJob(object) && findUnpatchedAnnotation(object, IGNORE_HEALTH_ANNOTATION) === undefined) {
        object.metadata.addAnnotation(IGNORE_HEALTH_ANNOTATION, 'true');
      }
    },
  };
}

/**
 * Returns `argocd-cm` with the health checks of the charts. Argo CD reads them only from this ConfigMap:
 * https://argo-cd.readthedocs.io/en/stable/operator-manual/health/#custom-health-checks
 */
function healthChecksConfigMap(namespaceName: string, charts: DeployedChart[]): k8s.ConfigMap {
  return {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: {
      name: 'argocd-cm',
      namespace: namespaceName,
      labels: { 'app.kubernetes.io/name': 'argocd-cm', 'app.kubernetes.io/part-of': 'argocd' },
      annotations: { [SYNC_OPTIONS]: [SERVER_SIDE_APPLY, ...NEVER_DELETE_OPTIONS].join(',') },
    },
    data: lazy(() => argoCdHealthChecks(charts.flatMap(({ health }) => health()))),
  };
}

/** Adds sync options. Options that the user set are kept. */
function addSyncOptions(object: ApiObject, options: string[]): void {
  object.metadata.addAnnotation(SYNC_OPTIONS, mergeSyncOptions(findUnpatchedAnnotation(object, SYNC_OPTIONS), options));
}

function checkTextWithoutSpaces(path: string, what: string, text: string, example: string): string {
  if (!/^\S+$/.test(text)) {
    refuse({
      path,
      what,
      got: text === undefined ? 'nothing' : `'${text}'`,
      expected: 'a text without spaces',
      change: `write ${what}: '${example}'`,
    });
  }
  return text;
}
