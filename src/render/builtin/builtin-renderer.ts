import { BuiltinWorkload } from './builtin-workload';
import { Renderer } from '../renderer';

/** The renderer that creates only built-in Kubernetes objects and needs no operator. */
export const BUILTIN_RENDERER: Renderer = {
  name: 'built-in objects',
  issuesCertificates: false,
  render: (scope, plan) => new BuiltinWorkload(scope, plan),
};
