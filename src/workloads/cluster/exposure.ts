import { refuse } from '../../core/guarantees/message';
import { ExposureType, ExposurePlan } from '../../core/plan';
import { isAddressRange, addressRangesCode } from '../../core/props/address-range';
import { suggestValidSpelling, stringLiteralCode } from '../../core/props/hint-code';
import { formatValue } from '../../core/props/values';

/* The options of external access that all systems share. */

/** The default range of kube-apiserver, `--service-node-port-range`. */
export const [MIN_NODE_PORT, MAX_NODE_PORT] = [30000, 32767];
/** The syntax of label and annotation keys: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/ */
const QUALIFIED_NAME = /^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$/;
/** A DNS name. Its last label is not a number, which excludes IP addresses. */
export const DNS_NAME =
  /^(?=.{1,253}$)([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?\.)*(?!\d+$)[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/;

interface ServiceOptions {
  readonly externalDns?: boolean;
  readonly annotations?: Record<string, string>;
}

interface LoadBalancerOptions extends ServiceOptions {
  readonly internet?: boolean;
  readonly allowedSourceRanges?: string[];
  readonly loadBalancerClass?: string;
}

/** Returns the name in a value that may have capitals, a scheme or a port, for a hint. */
export function extractHostName(host: unknown): string {
  return String(host ?? '')
    .toLowerCase()
    .replace(/^\w+:\/\/|:\d+$/g, '');
}

export function resolveLoadBalancer(path: string, options: LoadBalancerOptions): Omit<ExposurePlan, 'host'> {
  const { internet, allowedSourceRanges, loadBalancerClass } = options;
  checkSourceRanges(path, allowedSourceRanges);
  if (loadBalancerClass !== undefined && !QUALIFIED_NAME.test(loadBalancerClass)) {
    refuse({
      path,
      what: 'loadBalancerClass',
      got: formatValue(loadBalancerClass),
      expected: 'the name of a class, with an optional prefix',
      change: `write loadBalancerClass: ${suggestValidSpelling(loadBalancerClass, QUALIFIED_NAME, 'eks.amazonaws.com/nlb')}, or remove it`,
    });
  }
  return {
    type: ExposureType.LOAD_BALANCER,
    ...resolveCommonExposure(path, options),
    ...(internet && { internet }),
    sourceRanges: allowedSourceRanges,
    loadBalancerClass,
  };
}

export function resolveCommonExposure(
  path: string,
  { externalDns, annotations }: ServiceOptions,
): Pick<ExposurePlan, 'publishHost' | 'annotations'> {
  for (const [key, value] of Object.entries(annotations ?? {})) {
    if (!QUALIFIED_NAME.test(key)) {
      refuse({
        path,
        what: 'annotations',
        got: `${formatValue(key)}: ${formatValue(value)}`,
        expected: 'the key of an annotation',
        change: `write { ${suggestValidSpelling(key, QUALIFIED_NAME, 'example.com/team')}: ${stringLiteralCode(value)} }`,
      });
    }
  }
  return { ...(externalDns && { publishHost: true }), ...(annotations && { annotations: { ...annotations } }) };
}

function checkSourceRanges(path: string, ranges?: string[]): void {
  const invalidRange = ranges?.find((range) => !isAddressRange(range));
  if (invalidRange !== undefined || ranges?.length === 0) {
    refuse({
      path,
      what: 'allowedSourceRanges',
      got: ranges!.length === 0 ? 'no range' : formatValue(invalidRange),
      expected: 'address ranges',
      change: `write allowedSourceRanges: ${addressRangesCode(ranges, "['203.0.113.0/24']")}, or remove it to allow all`,
    });
  }
}
