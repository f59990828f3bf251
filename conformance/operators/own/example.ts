// The manifests of examples/own-operator, and the path of its controller's source.
import * as fs from 'fs';
import * as os from 'os';
import * as path from 'path';
import { example, EXAMPLES } from '../../api/examples';
import { KubeObject } from '../../harness/kubernetes/api';

export const OWN_OPERATOR = 'own-operator';
export const CONTROLLER = path.join(EXAMPLES, OWN_OPERATOR, 'controller');

/** Returns the output of `cdk8s synth`. */
export function manifests(): KubeObject[] {
  const scratch = fs.mkdtempSync(path.join(os.tmpdir(), 'conformance-own-operator-'));
  try {
    return example(OWN_OPERATOR, scratch).objects;
  } finally {
    fs.rmSync(scratch, { recursive: true });
  }
}
