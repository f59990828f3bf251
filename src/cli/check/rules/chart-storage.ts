import { ChangeRule } from './rule-definition';
import { changedChartValues } from '../delivery/releases';
import { formatFieldPath } from '../diff/path';
import { ChangeClass } from '../risk/change-class';

const STORAGE_KEY = /persisten|storage|volume|pvc/i;
const IMMUTABLE_KEY = /^(size|storage|(storage|volume|requested)Size|storageClass(Name)?|class(Name)?|accessModes?)$/;

export const CHART_STORAGE: ChangeRule = {
  id: 'change/chart-storage',
  class: ChangeClass.IN_PLACE,
  proves:
    'Another size, class or access mode of storage in the values of a chart that is not rendered is reported as not judged, with a warning.',
  source:
    'Kubernetes, pkg/apis/apps/validation/validation.go, ValidateStatefulSetUpdate: ' +
    'https://github.com/kubernetes/kubernetes/blob/master/pkg/apis/apps/validation/validation.go',
  judge: (change, remaining) =>
    changedChartValues(change, remaining)
      .filter(({ path }) => IMMUTABLE_KEY.test(path.at(-1) ?? '') && path.some((key) => STORAGE_KEY.test(key)))
      .filter(({ path }) => !path.includes('ephemeral'))
      .map(({ path, field }) => ({
        ...field,
        judged: false,
        remedy:
          `if ${formatFieldPath(path)} goes into a volume claim template of a StatefulSet, the upgrade fails, because these are immutable. ` +
          'A PVC can only grow, and keeps its class. Pull the chart, and name its folder with --charts',
      })),
};
