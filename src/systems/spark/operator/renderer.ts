import { BATCH_OPERATIONS, STREAM_OPERATIONS } from './operations';
import { sparkObjects } from './render/objects';
import { customJobWorkload } from '../../../operators/custom-resources/custom-workload';
import { FreeFields } from '../../../operators/custom-resources/field-decisions';
import { Renderer } from '../../../render/renderer';

const FREE_SPEC_FIELDS = ['batchScheduler', 'batchSchedulerOptions', 'deps'];
const FREE_FIELDS: FreeFields = {
  SparkApplication: { free: FREE_SPEC_FIELDS },
  ScheduledSparkApplication: { free: FREE_SPEC_FIELDS.map((field) => `template.${field}`) },
};

/** Returns the renderer for a version of the Spark operator. `usesVolcano`: whether the operator creates PodGroups. */
export function sparkRenderer(version: string, usesVolcano: boolean): Renderer {
  const name = `spark-operator ${version}`;
  return {
    name,
    issuesCertificates: false,
    operationsOf: ({ components }) => (components.some(({ job }) => job) ? BATCH_OPERATIONS : STREAM_OPERATIONS),
    render: (scope, plan) =>
      customJobWorkload(scope, plan, name, (current) => sparkObjects(scope.node.path, current, usesVolcano), {
        freeFields: FREE_FIELDS,
      }),
  };
}
