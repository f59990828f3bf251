import { operations } from './operations';
import { connections } from './render/access';
import { flinkDeployment, FlinkWay } from './render/flink-deployment';
import { FLINK_CONFIG } from './render/state-guard';
import { customJob } from '../../../operators/custom-resources/custom-workload';
import { FreeFields } from '../../../operators/custom-resources/patched-fields';
import { Renderer } from '../../../render/renderer';

const FREE_FIELDS: FreeFields = {
  FlinkDeployment: [
    'job.autoscalerResetNonce',
    'job.checkpointTriggerNonce',
    'job.savepointTriggerNonce',
    'logConfiguration',
    'restartNonce',
  ],
};

/**
 * Returns the renderer for stream processors on a version of the Flink operator. For each change, the operator stops the job and restores its state.
 */
export function flinkRenderer(way: FlinkWay): Renderer {
  const name = `flink-operator ${way.version}`;
  return {
    name,
    issuesCertificates: false,
    operations: operations(way.settings['job.autoscaler.enabled'] === 'true'),
    render: (scope, plan) =>
      customJob(scope, plan, name, (current) => flinkDeployment(scope.node.path, current, way), {
        pods: connections(plan),
        volumes: [FLINK_CONFIG.name],
        freeFields: FREE_FIELDS,
      }),
  };
}
