import { RuleDefinition } from './rule-definition';
import { ChangeClass } from '../change-class';
import { pathText } from '../path';
import { changedValues } from '../releases';

const STORAGE = /persisten|storage|volume|pvc/i;
const FIXED = /^(size|storage|(storage|volume|requested)Size|storageClass(Name)?|class(Name)?|accessModes?)$/;

export const CHART_STORAGE: RuleDefinition = {
  id: 'change/chart-storage',
  class: ChangeClass.IN_PLACE,
  proves:
    'Another size, class or access mode of storage in the values of a chart that is not rendered is reported as not judged, with a warning.',
  source:
    'Kubernetes, pkg/apis/apps/validation/validation.go, ValidateStatefulSetUpdate: ' +
    'https://github.com/kubernetes/kubernetes/blob/master/pkg/apis/apps/validation/validation.go',
  judge: (change, open) =>
    changedValues(change, open)
      .filter(({ path }) => FIXED.test(path.at(-1) ?? '') && path.some((key) => STORAGE.test(key)))
      .filter(({ path }) => !path.includes('ephemeral'))
      .map(({ path, field }) => ({
        ...field,
        judged: false,
        todo:
          `if ${pathText(path)} goes into a volume claim template of a StatefulSet, the upgrade fails, because these are immutable. ` +
          'A PVC can only grow, and keeps its class. Pull the chart, and name its folder with --charts',
      })),
};
