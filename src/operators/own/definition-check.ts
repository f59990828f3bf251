import { PrinterColumn, PrinterColumnType } from './custom-resource';
import { ResolvedResource, ResourceVersion, schemaVisibleToRules } from './definition';
import { findNameConflict } from './names';
import { Schema, SchemaKind } from './schema';
import { validateSchema } from './schema-check';
import { findPathTarget, PathTarget } from './schema-path';
import { formatSchemaValue } from './validate-value';
import { walkSchema } from './walk';
import { formatMessage } from '../../core/guarantees/message';
import { describeVersionGap, hasKubernetes } from '../../core/platform/kubernetes-version';
import { isObjectName } from '../../core/props/object-name';

/*
 * Checks for definitions that the API server would refuse, or accept but never establish.
 * Sources: k8s.io/apiextensions-apiserver v0.36.3, pkg/apis/apiextensions/validation/validation.go,
 * pkg/apihelpers/helpers.go (protected groups).
 */

/** A label of RFC 1035. Source: k8s.io/apimachinery, pkg/util/validation. */
const DNS_LABEL = /^[a-z]([-a-z0-9]{0,61}[a-z0-9])?$/;
const MAX_NAME_LENGTH = 253;
const MAX_WARNING_BYTES = 256;
const MAX_SELECTABLE_FIELDS = 8;
/**
 * The first minor version of Kubernetes in which the feature is enabled: k8s.io/apiextensions-apiserver, pkg/features,
 * CustomResourceFieldSelectors.
 */
const MINOR_WITH_SELECTABLE_FIELDS = 31;

interface Finding {
  readonly what: string;
  readonly got: string;
  readonly expected: string;
  readonly change: string;
}

/** Returns a message for each mistake in a group and its custom resources. */
export function validateDefinitions(
  path: string,
  group: string | undefined,
  approval: string | undefined,
  allResources: ResolvedResource[],
  kubernetesMinor?: number,
): string[] {
  // only the API server checks definitions that another program generated
  const resources = allResources.filter(({ importedCrd }) => !importedCrd);
  const findings = [
    ...(resources.length > 0 || group !== undefined ? validateGroup(group ?? '', approval) : []),
    ...validateUniqueNames(allResources),
    ...resources.flatMap((resource) => validateResource(resource, kubernetesMinor)),
  ];
  return [
    ...findings.map((finding) => formatMessage({ path, ...finding })),
    ...resources.flatMap(({ kind, versions }) =>
      versions.flatMap((version) => validateSchema(schemaVisibleToRules(version), `${path}: ${kind} ${version.name}`)),
    ),
  ];
}

function validateGroup(group: string, approval: string | undefined): Finding[] {
  if (!isObjectName(group) || !group.includes('.') || group.length > MAX_NAME_LENGTH) {
    return [
      {
        what: 'group',
        got: formatSchemaValue(group),
        expected: 'a domain that you own, in lower case and with a dot',
        change: "write it like 'cache.example.com'",
      },
    ];
  }
  if (!/(^|\.)(k8s|kubernetes)\.io$/.test(group)) return [];
  if (approval !== undefined && (/^unapproved/.test(approval) || /^https?:\/\/[^/\s]+/.test(approval))) return [];
  return [
    {
      what: 'group',
      got: `${formatSchemaValue(group)}, which belongs to the Kubernetes project, ${approval === undefined ? 'without an approval' : `approved by ${formatSchemaValue(approval)}`}`,
      expected:
        "a domain that you own, or an apiApproval with the URL of the approval or a reason that begins with 'unapproved'",
      change: 'use a domain that you own',
    },
  ];
}

/** Reports kinds that are declared twice, and names that two kinds have. */
function validateUniqueNames(resources: ResolvedResource[]): Finding[] {
  const duplicate = resources.find(({ kind }, at) => resources.findIndex((other) => other.kind === kind) !== at);
  if (duplicate) {
    return [
      {
        what: 'resources',
        got: `${duplicate.kind} twice`,
        expected: 'each kind once',
        change: 'declare two versions of it, or rename one kind',
      },
    ];
  }
  return resources.flatMap((resource, at) =>
    resources.slice(0, at).flatMap((first) => {
      const name = findNameConflict(resource, first);
      return name === undefined
        ? []
        : [
            {
              what: `names of ${resource.kind}`,
              got: `${name}, which ${first.kind} has`,
              expected: 'unique names',
              change: 'rename it in one of them',
            },
          ];
    }),
  );
}

function validateResource(resource: ResolvedResource, kubernetesMinor?: number): Finding[] {
  const { group, kind, plural, singular, shortNames, categories, versions } = resource;
  const findings: Finding[] = [];
  const requireDnsLabel = (what: string, name: string) => {
    if (DNS_LABEL.test(name)) return;
    findings.push({
      what: `${what} of ${kind}`,
      got: formatSchemaValue(name),
      expected: 'at most 63 lower case letters, digits and hyphens, beginning with a letter',
      change: 'rename it',
    });
  };
  if (!/^[A-Z][A-Za-z0-9]{0,58}$/.test(kind)) {
    findings.push({
      what: 'kind',
      got: formatSchemaValue(kind),
      expected: 'at most 59 letters and digits, the first in upper case',
      change: "write it like 'Cache'",
    });
  }
  requireDnsLabel('plural', plural);
  requireDnsLabel('singular', singular);
  shortNames.forEach((name) => requireDnsLabel('short name', name));
  categories.forEach((name) => requireDnsLabel('category', name));
  if (`${plural}.${group}`.length > MAX_NAME_LENGTH) {
    findings.push({
      what: `name of ${kind}`,
      got: `${plural.length + group.length + 1} characters`,
      expected: `at most ${MAX_NAME_LENGTH}`,
      change: 'shorten the group',
    });
  }
  versions.forEach(({ name }) => requireDnsLabel('version', name));
  const duplicate = versions.find(({ name }, at) => versions.findIndex((other) => other.name === name) !== at);
  if (duplicate) {
    findings.push({
      what: `versions of ${kind}`,
      got: `${duplicate.name} twice`,
      expected: 'each name once',
      change: 'rename one',
    });
  }
  if (versions.length === 0) {
    return [
      ...findings,
      {
        what: `versions of ${kind}`,
        got: 'none',
        expected: 'one or more',
        change: "write versions: [{ name: 'v1', spec: Schema.object({ ... }) }]",
      },
    ];
  }
  const stored = versions.filter(({ storage }) => storage).map(({ name }) => name);
  if (stored.length !== 1) {
    findings.push({
      what: `versions of ${kind}`,
      got: stored.length === 0 ? 'none with storage: true' : `storage: true in ${stored.join(' and ')}`,
      expected: 'exactly one storage version',
      change:
        stored.length === 0 ? `write storage: true in ${versions.at(-1)!.name}` : `keep it only in ${stored.at(-1)}`,
    });
  }
  if (!versions.some(({ served }) => served)) {
    findings.push({
      what: `versions of ${kind}`,
      got: 'none that is served',
      expected: 'one or more',
      change: `serve ${versions.at(-1)!.name}`,
    });
  }
  return [...findings, ...versions.flatMap((version) => validateVersion(resource, version, kubernetesMinor))];
}

function validateVersion({ kind }: ResolvedResource, version: ResourceVersion, kubernetesMinor?: number): Finding[] {
  const ofVersion = `of ${kind} ${version.name}`;
  const { deprecationWarning: warning, scale, selectableFields = [] } = version.declared;
  const root = Schema.object({ spec: version.spec, status: version.status });
  const findings: Finding[] = [];
  if (version.spec._shape.kind !== 'object') {
    findings.push({
      what: `spec ${ofVersion}`,
      got: version.spec._shape.kind,
      expected: 'an object',
      change: 'write spec: Schema.object({ ... })',
    });
  }
  // control and format characters are not printable: unicode.IsPrint in Go
  if (
    warning !== undefined &&
    (warning.length === 0 || Buffer.byteLength(warning) > MAX_WARNING_BYTES || /[\p{C}\p{Zl}\p{Zp}]/u.test(warning))
  ) {
    findings.push({
      what: `deprecationWarning ${ofVersion}`,
      got: warning.length === 0 ? 'an empty one' : `${Buffer.byteLength(warning)} bytes`,
      expected: `one line of 1 to ${MAX_WARNING_BYTES} bytes with printable characters`,
      change: 'shorten or remove it',
    });
  }
  findings.push(...version.columns.flatMap((column) => validateColumn(root, column, ofVersion)));
  findings.push(...selectableFields.flatMap((path) => validateSelectableField(root, path, ofVersion)));
  const duplicate = selectableFields.find((path, at) => selectableFields.indexOf(path) !== at);
  if (duplicate !== undefined) {
    findings.push({
      what: `selectableFields ${ofVersion}`,
      got: `${duplicate} twice`,
      expected: 'each once',
      change: 'remove one',
    });
  }
  if (selectableFields.length > MAX_SELECTABLE_FIELDS) {
    findings.push({
      what: `selectableFields ${ofVersion}`,
      got: String(selectableFields.length),
      expected: `at most ${MAX_SELECTABLE_FIELDS}`,
      change: 'remove some, and use labels instead',
    });
  }
  if (selectableFields.length > 0 && !hasKubernetes({ kubernetesMinor }, MINOR_WITH_SELECTABLE_FIELDS)) {
    const { got, change } = describeVersionGap(kubernetesMinor);
    findings.push({
      what: `selectableFields ${ofVersion}`,
      got,
      expected: `1.${MINOR_WITH_SELECTABLE_FIELDS} or later, because older API servers drop these fields`,
      change: `${change}, or remove selectableFields`,
    });
  }
  if (scale) {
    findings.push(
      ...validateScalePath(root, `scale.specReplicasPath ${ofVersion}`, scale.specReplicasPath, ['.spec.'], 'integer'),
    );
    findings.push(
      ...validateScalePath(
        root,
        `scale.statusReplicasPath ${ofVersion}`,
        scale.statusReplicasPath,
        ['.status.'],
        'integer',
      ),
    );
    if (scale.labelSelectorPath !== undefined) {
      findings.push(
        ...validateScalePath(
          root,
          `scale.labelSelectorPath ${ofVersion}`,
          scale.labelSelectorPath,
          ['.spec.', '.status.'],
          'string',
        ),
      );
    }
  }
  return findings;
}

const COLUMN_KINDS: Record<PrinterColumnType, SchemaKind[] | undefined> = {
  [PrinterColumnType.INTEGER]: ['integer', 'anything'],
  [PrinterColumnType.NUMBER]: ['integer', 'number', 'anything'],
  [PrinterColumnType.BOOLEAN]: ['boolean', 'anything'],
  [PrinterColumnType.DATE]: ['string', 'anything'],
  // every kind is valid, because lists and objects are shown as JSON
  [PrinterColumnType.STRING]: undefined,
};

function validateColumn(root: Schema, { name, type, jsonPath }: PrinterColumn, ofVersion: string): Finding[] {
  const what = `printer column ${formatSchemaValue(name)} ${ofVersion}`;
  if (name === '') return [{ what, got: 'no name', expected: 'a heading for the column', change: 'set name' }];
  const target = findPathTarget(root, jsonPath);
  if (!target) return [invalidPathFinding(root, what, jsonPath, '.spec.replicas')];
  return matchesColumnType(type, target)
    ? []
    : [
        {
          what,
          got: `${target.metadataType ?? target.schema!._shape.kind} at ${jsonPath}, shown as ${type}`,
          expected:
            type === PrinterColumnType.DATE
              ? 'text with the format date-time'
              : `one of ${COLUMN_KINDS[type]!.filter((kind) => kind !== 'anything').join(', ')}, because other values are not shown`,
          change: 'change type or jsonPath',
        },
      ];
}

function matchesColumnType(type: PrinterColumnType, { schema, metadataType }: PathTarget): boolean {
  if (metadataType) {
    return (
      type === PrinterColumnType.STRING ||
      type === metadataType ||
      (type === PrinterColumnType.NUMBER && metadataType === 'integer')
    );
  }
  const { kind, limits } = schema!._shape;
  if (type === PrinterColumnType.DATE && kind === 'string') return limits.format === 'date-time';
  return COLUMN_KINDS[type]?.includes(kind) ?? true;
}

function validateSelectableField(root: Schema, path: string, ofVersion: string): Finding[] {
  const what = `selectable field ${formatSchemaValue(path)} ${ofVersion}`;
  const target = findPathTarget(root, path);
  if (target?.metadataType || path.startsWith('.metadata')) {
    return [
      {
        what,
        got: 'a field of metadata',
        expected:
          'a field of spec or status, because name and namespace are always selectable, and labels have a separate selector',
        change: 'remove it',
      },
    ];
  }
  if (!target || path.includes('[')) return [invalidPathFinding(root, what, path, '.spec.color')];
  const { kind } = target.schema!._shape;
  return ['string', 'integer', 'boolean'].includes(kind)
    ? []
    : [{ what, got: kind, expected: 'string, integer or boolean', change: 'choose another field' }];
}

function validateScalePath(root: Schema, what: string, path: string, prefixes: string[], kind: SchemaKind): Finding[] {
  const target =
    prefixes.some((prefix) => path.startsWith(prefix)) && !path.includes('[') ? findPathTarget(root, path) : undefined;
  if (!target) {
    return [
      invalidPathFinding(
        root,
        what,
        path,
        `${prefixes.at(-1)}${kind === 'string' ? 'selector' : 'replicas'}`,
        prefixes,
      ),
    ];
  }
  return target.schema!._shape.kind === kind
    ? []
    : [
        {
          what,
          got: target.schema!._shape.kind,
          expected: kind === 'string' ? 'text with a label selector, as kubectl writes it' : 'a whole number',
          change: 'choose another field',
        },
      ];
}

/** Reports a path without a suitable field, and suggests a field with the same name if there is one. */
function invalidPathFinding(
  root: Schema,
  what: string,
  path: string,
  example: string,
  prefixes: string[] = ['.'],
): Finding {
  const validPaths = walkSchema(root, '')
    .map((place) => `.${place.path}`)
    .filter((each) => prefixes.some((prefix) => each.startsWith(prefix)) && !/[[{]/.test(each) && each !== '.');
  const similarPaths = validPaths.filter((each) => each.split('.').at(-1) === path.split('.').at(-1));
  return {
    what,
    got: `${formatSchemaValue(path)}, which is not a valid path in the schema`,
    expected: `a path such as ${formatSchemaValue(example)}`,
    change: similarPaths.length > 0 ? `did you mean ${similarPaths[0]}?` : 'use the path of an existing field',
  };
}
