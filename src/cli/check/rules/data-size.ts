import { ChangeRule } from './rule-definition';
import { dataBytes, MAX_DATA_BYTES } from '../../../core/manifests/size';
import { isUnder } from '../diff/path';
import { ChangeClass } from '../risk/change-class';

const DATA_FIELDS = ['data', 'binaryData', 'stringData'];

export const DATA_SIZE: ChangeRule = {
  id: 'change/data-size',
  class: ChangeClass.FORBIDDEN,
  proves: 'All values of a ConfigMap or a Secret have 1 MiB or less together.',
  source:
    'Kubernetes, ConfigMaps: https://kubernetes.io/docs/concepts/configuration/configmap/#motivation (the data "cannot exceed 1 MiB"); ' +
    'pkg/apis/core/types.go, MaxSecretSize: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/types.go',
  judge: ({ kind, after }, remaining) => {
    const fields = remaining.filter(
      ({ path }) => path.length === 0 || DATA_FIELDS.some((field) => isUnder(path, [field])),
    );
    if (!after || !['ConfigMap', 'Secret'].includes(kind) || fields.length === 0) return [];
    const size = dataBytes(after);
    const remedy = `its values have ${size.toLocaleString('en')} bytes, and ${MAX_DATA_BYTES.toLocaleString('en')} are allowed: split it, or put the large files into an image or a volume`;
    return size > MAX_DATA_BYTES ? fields.map((field) => ({ ...field, remedy })) : [];
  },
};
