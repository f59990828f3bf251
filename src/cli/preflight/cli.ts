import { checkNamespaces, checkPermissions } from './access';
import { checkKinds, checkOperators, checkVersion } from './api';
import { readClusterFacts, readPreflightFacts } from './collect';
import { PreflightCheck, PreflightFacts, PreflightFinding, PreflightOutcome } from './finding';
import { checkNodes } from './nodes';
import { suggestPlatform } from './platform';
import { checkPodSecurity } from './pod-security';
import { checkQuotas } from './quotas';
import { checkIssuers, checkSecrets } from './references';
import { ManifestRequirements, readRequirements } from './requirements';
import { checkSnapshots } from './snapshots';
import { checkStorage } from './storage';
import { checkZones } from './zones';
import { formatCount } from '../../core/guarantees/words';
import { EXISTING_LABEL } from '../../core/manifests/existing';
import { KubeObject, labelOf } from '../../core/manifests/kube-object';
import { groupByKeys } from '../../core/manifests/lookups';
import { readInput } from '../../core/manifests/read/folder';
import { readManifests, TEMPLATE_NOTE } from '../../core/manifests/read/manifests';
import { formatShortList } from '../../support/model/words';
import { CLUSTER_OPTIONS, Host, resolveClusterTarget, processHost } from '../cluster/host';
import { Kubectl } from '../cluster/kubectl';
import { parseCommandLine, refuse } from '../command/arguments';
import { VerdictPatterns } from '../command/color';
import { EXCLUDE_OPTION } from '../command/inputs';
import { joinBlocks } from '../command/lines';
import { printableJson } from '../command/printable';
import { CommandResult } from '../command/result';
import { textTable } from '../command/table';
import { exclusionTest } from '../repository/exclusion';

/**
 * The version of the format of `--json`. It changes only if programs that read the former one would misread the new
 * one.
 */
const FORMAT_VERSION = 1;

const OPTIONS = { ...CLUSTER_OPTIONS, ...EXCLUDE_OPTION, strict: {}, json: {} };

const OUTCOME_LABELS: Readonly<Record<PreflightOutcome, string>> = {
  passed: 'ok',
  warning: 'warning',
  unknown: 'unknown',
  failed: 'FAILED',
};

export const VERDICTS: VerdictPatterns = {
  good: /^(ok|passed)\b/gm,
  doubtful: /^(warning|unknown|nothing failed, but there are doubts)\b/gm,
  bad: /^(FAILED|failed)\b/gm,
};

/** Runs the command `preflight` with its arguments. */
export async function run(args: string[], host: Host = processHost()): Promise<CommandResult> {
  const { options, positionals } = parseCommandLine('preflight', OPTIONS, args);
  const target = resolveClusterTarget(options);
  const objects = positionals.length > 0 ? readRenderedObjects([...new Set(positionals)], options.exclude) : undefined;
  const kubectl = await Kubectl.open(host.kubectl, target);
  const { context } = kubectl;
  const answer = (exitCode: number, fields: object, ...blocks: string[][]): CommandResult => {
    const json = () => printableJson({ format: FORMAT_VERSION, context, ...fields });
    return { exitCode, out: options.json ? json() : joinBlocks(blocks), err: '' };
  };
  const cluster = await readClusterFacts(kubectl);
  if (!objects) {
    const { line, remarks } = suggestPlatform(cluster);
    return answer(0, { platform: line, remarks }, [
      ...[`context ${context}`, ...remarks].map((one) => `// ${one}`),
      line,
    ]);
  }
  const requirements = readRequirements(objects, target.namespace ?? kubectl.defaultNamespace);
  const results = runPreflightChecks(requirements, await readPreflightFacts(kubectl, cluster, requirements));
  const passed = results.every(({ outcome }) => (options.strict ? outcome === 'passed' : outcome !== 'failed'));
  const notChecked = uncheckedAspects(requirements);
  return answer(
    passed ? 0 : 1,
    { passed, results, notChecked },
    [`context ${context}, ${formatCount(objects.length, 'object')}`],
    resultLines(results),
    [`not checked: ${notChecked.join(', ')}`, describeConclusion(results, passed)],
  );
}

function readRenderedObjects(inputs: readonly string[], exclude: readonly string[] = []): KubeObject[] {
  const { objects, notes } = readManifests(
    inputs.flatMap((input) => readInput(input, 'manifests', exclusionTest(exclude, [input]))),
  );
  const template = notes.find(({ text }) => text === TEMPLATE_NOTE);
  if (template || objects.length === 0) {
    const got = template ? `the template ${template.file}` : `no Kubernetes object in ${inputs.join(', ')}`;
    refuse(got, 'rendered manifests', 'run cdk8s synth or helm template first');
  }
  return objects;
}

function resultLines(results: readonly PreflightResult[]): string[] {
  const rows = textTable(results.map(({ outcome, check }) => [OUTCOME_LABELS[outcome], check, '']));
  return results.flatMap(({ text, objects = [], fix }, i) => [
    rows[i] + text,
    ...(objects.length > 0 ? [`    in ${formatShortList(objects)}`] : []),
    ...(fix === undefined ? [] : [`    -> ${fix}`]),
  ]);
}

function describeConclusion(results: readonly PreflightResult[], passed: boolean): string {
  const countOutcome = (outcome: PreflightOutcome) => results.filter((result) => result.outcome === outcome).length;
  const counts = [
    ...(countOutcome('failed') > 0 ? [formatCount(countOutcome('failed'), 'failure')] : []),
    ...(countOutcome('warning') > 0 ? [formatCount(countOutcome('warning'), 'warning')] : []),
    ...(countOutcome('unknown') > 0 ? [`${countOutcome('unknown')} unknown`] : []),
  ].join(', ');
  if (!passed) return `failed: ${counts}`;
  return counts === '' ? 'passed' : `nothing failed, but there are doubts: ${counts}; --strict fails on them`;
}

const CHECKS: Readonly<Record<string, PreflightCheck>> = {
  'version': checkVersion,
  'kinds': checkKinds,
  'operators': checkOperators,
  'namespaces': checkNamespaces,
  'permissions': checkPermissions,
  'storage': checkStorage,
  'snapshots': checkSnapshots,
  'zones': checkZones,
  'nodes': checkNodes,
  'quotas': checkQuotas,
  'pod-security': checkPodSecurity,
  'secrets': checkSecrets,
  'issuers': checkIssuers,
};

interface PreflightResult extends PreflightFinding {
  readonly check: string;
}

/** Runs all checks. Findings that differ only in their objects are joined. */
function runPreflightChecks(requirements: ManifestRequirements, facts: PreflightFacts): PreflightResult[] {
  return Object.entries(CHECKS).flatMap(([check, runCheck]) =>
    [...groupByKeys(runCheck(requirements, facts), ({ outcome, text }) => [`${outcome} ${text}`]).values()].map(
      (duplicates) => ({
        check,
        ...duplicates[0],
        objects: [...new Set(duplicates.flatMap(({ objects = [] }) => objects))],
      }),
    ),
  );
}

/** Returns the aspects of the manifests that can't be checked with requests to the API server. */
function uncheckedAspects({ inventory }: ManifestRequirements): string[] {
  const existing = inventory.ofKind('ConfigMap').filter((one) => labelOf(one, EXISTING_LABEL) === 'true');
  return [
    'the keys and values in Secrets',
    'images',
    'admission webhooks',
    ...(inventory.ofKind('networking.k8s.io/NetworkPolicy').length > 0 ? ['whether NetworkPolicies are enforced'] : []),
    ...existing.map(({ data }) => `the existing system ${data?.name} at ${data?.address}`),
  ];
}
