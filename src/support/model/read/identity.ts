/*
 * Finds servers whose name or folder changes with each pod, so that a new pod does not find the data of the old one.
 */

import { Settings } from './settings';
import { podSpecOf } from './workload';
import { KubeObject } from '../../../core/manifests/kube-object';
import { at, Fields, asMaps, scalarText } from '../../../core/manifests/value';
import { SourcedValue } from '../system';
import { decidingField } from '../words';

/** The placeholders in a resolved text. */
const [POD_NAME, POD_IP, POD_UID, NODE_NAME] = ['<pod name>', '<pod IP>', '<pod UID>', '<node name>'];

const FIELD_REFERENCES: Readonly<Record<string, string>> = {
  'metadata.name': POD_NAME,
  'metadata.uid': POD_UID,
  'spec.nodeName': NODE_NAME,
  'status.podIP': POD_IP,
};

const REFERENCE = /\$\((\w+)\)|\$\{(\w+)\}|\$(\w+)/g;
/** Variables may refer to each other in a circle. */
const MAX_REFERENCE_DEPTH = 5;

/** The names and addresses that a container has. */
export class PodNames {
  public constructor(
    private readonly workload: KubeObject,
    private readonly container: Fields,
    private readonly settings: Settings,
  ) {}

  /** The host name of the pod. The controller of a StatefulSet overwrites the template's `hostname`. */
  public get hostname(): SourcedValue<string> {
    const { hostname, hostNetwork } = podSpecOf(this.workload);
    if (hostNetwork === true) return this.sourcedValue(NODE_NAME, 'spec.template.spec.hostNetwork', true);
    const fixed = this.workload.kind === 'StatefulSet' ? undefined : scalarText(hostname);
    return this.sourcedValue(fixed ?? POD_NAME, 'spec.template.spec.hostname', fixed);
  }

  public get address(): string {
    return podSpecOf(this.workload).hostNetwork === true ? NODE_NAME : POD_IP;
  }

  /** Returns a variable with its references resolved. The value of one from a Secret is its own name: `$NAME`. */
  public variable(name: string, depth: number = 0): SourcedValue<string> | undefined {
    const source = asMaps(this.container.env).find((variable) => variable.name === name)?.valueFrom;
    const path = scalarText(at(source, 'fieldRef', 'fieldPath'));
    if (path !== undefined) return this.sourcedValue(at(FIELD_REFERENCES, path) ?? `<${path}>`, `env ${name}`, path);
    const configured = this.settings.findExactVariable(name);
    if (configured) return { ...configured, value: this.resolve(configured.value, depth + 1) };
    return source && this.sourcedValue(`$${name}`, `env ${name}`, 'a reference');
  }

  /** Replaces the references of Kubernetes and of a shell, as far as their values are known. */
  public resolve(text: string, depth: number = 0): string {
    if (depth > MAX_REFERENCE_DEPTH) return text;
    return text.replace(REFERENCE, (reference, inParentheses, inBraces, plain) => {
      const name = inParentheses ?? inBraces ?? plain;
      const isHostname = name === (inParentheses === undefined ? 'HOSTNAME' : 'hostname');
      return this.variable(name, depth)?.value ?? (isHostname ? this.hostname.value : reference);
    });
  }

  /**
   * Returns the part of a resolved text that another pod may have another value for, such as `pod name`.
   *
   * @param staysOnNode whether the volume is on one node, so that the pod has its data only there anyway
   */
  public findChangingPart(text: string, staysOnNode: boolean): string | undefined {
    const changing = [POD_IP, POD_UID];
    if (!['StatefulSet', 'Pod'].includes(this.workload.kind)) changing.push(POD_NAME);
    if (!staysOnNode) changing.push(NODE_NAME);
    return changing.find((part) => text.includes(part))?.slice(1, -1);
  }

  private sourcedValue(value: string, path: string, fieldValue: unknown): SourcedValue<string> {
    return { value, field: decidingField(this.workload, path, fieldValue) };
  }
}
