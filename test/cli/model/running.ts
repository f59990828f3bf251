import { NODE, resource, ZONE } from './manifests';
import { KubeObject } from '../../../src/core/manifests/kube-object';
import { Fields } from '../../../src/core/manifests/value';

/** A Node with the zone `zone-<name>`. */
export function node(name: string, zone: string | null = `zone-${name}`, ready: string = 'True'): KubeObject {
  return {
    ...resource('v1/Node', name, {}, { labels: { [NODE]: name, ...(zone !== null && { [ZONE]: zone }) } }),
    status: { conditions: [{ type: 'Ready', status: ready }], allocatable: { cpu: '4', memory: '16Gi' } },
  };
}

export const NODES = ['a', 'b', 'c'].map((name) => node(name));

export function pod(name: string, nodeName?: string, isReady: boolean = true, metadata: Fields = {}): KubeObject {
  return {
    ...resource('v1/Pod', name, { nodeName }, metadata),
    status: {
      phase: nodeName === undefined ? 'Pending' : 'Running',
      conditions: [{ type: 'Ready', status: isReady ? 'True' : 'False' }],
    },
  };
}

/**
 * The pods of a StatefulSet, with a letter for the node of each. A capital letter is a pod that is not Ready, and `-`
 * one without a node.
 */
export function pods(name: string, nodes: string): KubeObject[] {
  return [...nodes].map((letter, i) =>
    pod(`${name}-${i}`, letter === '-' ? undefined : letter.toLowerCase(), /[a-z]/.test(letter)),
  );
}

/** Returns the object as `kubectl get` prints it. */
export function exported(object: KubeObject, status?: Fields): KubeObject {
  return { ...object, metadata: { ...object.metadata, uid: 'some-uid' }, status };
}
