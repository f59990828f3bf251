import type * as k8s from '../../../core/manifests/k8s';
import { ComponentPlan, WorkloadPlan } from '../../../core/plan';
import { withoutShadowedVariables } from '../../../core/platform/defaults';
import { mergeEnvVars } from '../pods/environment';
import { containerSecurity } from '../pods/pod-security';
import { escapeDollars } from '../pods/variable-expansion';
import { plainScriptText } from '../script-text';
import { addedMounts } from '../volumes/pod-mounts';
import { sharedVolumes, temporaryMount } from '../volumes/volumes';

const NAME = 'setup';

/** Renders the init container with the user's script, if the component has one. */
export function setupContainers(
  path: string,
  { site }: WorkloadPlan,
  component: ComponentPlan,
  resources: k8s.ResourceRequirements,
): k8s.Container[] {
  const { initSetup, image, pod, shared = [], workingDir = '/tmp' } = component;
  if (initSetup === undefined) return [];
  return [
    {
      name: NAME,
      image,
      command: ['sh', '-c', escapeDollars(plainScriptText('setup.sh'))],
      env: mergeEnvVars(
        path,
        NAME,
        { HOME: '/tmp', RUN_SETUP: initSetup },
        withoutShadowedVariables(site, pod, ['HOME']),
      ),
      resources,
      securityContext: containerSecurity(),
      volumeMounts: [temporaryMount(), ...sharedVolumes(shared).mounts, ...addedMounts(pod)],
      workingDir: workingDir,
    },
  ];
}
