import { BuiltinWorkload } from './builtin-workload';
import { ComponentKind } from '../../core/plan';
import { Renderer } from '../renderer';

/** The renderer that creates only built-in Kubernetes objects and needs no operator. */
export const BUILTIN_RENDERER: Renderer = {
  name: 'built-in objects',
  issuesCertificates: false,
  findHoldObstacle: ({ components }) =>
    components.some(({ kind }) => kind === ComponentKind.STATEFUL_SET)
      ? undefined
      : 'only a StatefulSet can hold restarts, and the engine plans none',
  render: (scope, plan) => new BuiltinWorkload(scope, plan),
};
