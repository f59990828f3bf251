import {
  CustomResource,
  CustomResourceVersion,
  PrinterColumn,
  PrinterColumnType,
  ResourceScope,
} from './custom-resource';
import { toOpenApi } from './open-api';
import { Schema } from './schema';
import { resolveStatusSchema } from './status';
import type * as k8s from '../../core/manifests/k8s';
import { KubeObject } from '../../core/manifests/kube-object';
import { orNone } from '../../core/plan/absent';
import { NO_PRUNE_ANNOTATIONS } from '../vendor/no-prune';

/** A version with every default filled in. */
export interface ResourceVersion {
  readonly declared: CustomResourceVersion;
  readonly name: string;
  readonly served: boolean;
  readonly storage: boolean;
  readonly spec: Schema;
  readonly status: Schema;
  readonly columns: PrinterColumn[];
}

/** A custom resource with every default filled in. */
export interface ResolvedResource {
  readonly group: string;
  readonly kind: string;
  readonly listKind: string;
  readonly plural: string;
  readonly singular: string;
  readonly shortNames: string[];
  readonly categories: string[];
  readonly scope: ResourceScope;
  readonly versions: ResourceVersion[];
  readonly hasConversionWebhook: boolean;
  /** The definition, if another program generated it. */
  readonly importedCrd?: KubeObject;
}

const DEFAULT_COLUMNS: PrinterColumn[] = [
  { name: 'Ready', type: PrinterColumnType.STRING, jsonPath: '.status.conditions[?(@.type=="Ready")].status' },
  { name: 'Age', type: PrinterColumnType.DATE, jsonPath: '.metadata.creationTimestamp' },
];

export function resolveCustomResource(path: string, group: string, declared: CustomResource): ResolvedResource {
  const singular = declared.singular ?? declared.kind.toLowerCase();
  return {
    group,
    kind: declared.kind,
    listKind: `${declared.kind}List`,
    plural: declared.plural ?? `${declared.kind.toLowerCase()}s`,
    singular,
    shortNames: declared.shortNames ?? [],
    categories: declared.categories ?? [],
    scope: declared.scope ?? ResourceScope.NAMESPACED,
    hasConversionWebhook: declared.conversionWebhook ?? false,
    versions: declared.versions.map((version) => ({
      declared: version,
      name: version.name,
      served: version.served ?? true,
      storage: version.storage ?? declared.versions.length === 1,
      spec: version.spec,
      status: resolveStatusSchema(`${path}: ${declared.kind} ${version.name}`, version.status),
      columns: version.printerColumns ?? DEFAULT_COLUMNS,
    })),
  };
}

/**
 * Returns the version in which objects are written: the storage version if it is served, otherwise the last version
 * that is served.
 */
export function preferredServedVersion({ versions }: ResolvedResource): ResourceVersion {
  const served = versions.filter((each) => each.served);
  return served.find(({ storage }) => storage) ?? served.at(-1)!;
}

/** Returns the schema of an object as rules see it. They can read only two fields of `metadata`. */
export function schemaVisibleToRules({ declared, spec, status }: ResourceVersion): Schema {
  const text = Schema.string({ optional: true });
  return Schema.object(
    {
      apiVersion: text,
      kind: text,
      metadata: Schema.object({ name: text, generateName: text }, { optional: true }),
      spec,
      status,
    },
    { rules: declared.rules },
  );
}

/** The path at which the webhook converts objects between versions, as in controller-runtime. */
export const CONVERSION_PATH = '/convert';

/** The address of the webhook for the API server. */
export interface WebhookTarget {
  readonly service: string;
  readonly namespaceName: string;
  readonly port: number;
  /** The certificate authority as PEM in Base64, if the user provides it. */
  readonly caBundle?: string;
}

/** Returns the CustomResourceDefinition. */
export function crdManifest(
  resource: ResolvedResource,
  labels: Record<string, string>,
  annotations: Record<string, string>,
  target: WebhookTarget | undefined,
): KubeObject {
  const {
    group,
    kind,
    listKind,
    plural,
    singular,
    shortNames,
    categories,
    scope,
    versions,
    hasConversionWebhook,
    importedCrd,
  } = resource;
  const conversion = hasConversionWebhook && target ? webhookConversion(target) : undefined;
  if (importedCrd) {
    const { metadata, spec } = importedCrd;
    return {
      ...importedCrd,
      metadata: {
        ...metadata,
        name: metadata.name,
        labels: { ...metadata.labels, ...labels },
        annotations: { ...metadata.annotations, ...NO_PRUNE_ANNOTATIONS, ...annotations },
      },
      spec: { ...spec, ...(conversion && { conversion }) },
    };
  }
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.${group}`, labels, annotations: { ...NO_PRUNE_ANNOTATIONS, ...annotations } },
    spec: {
      group,
      names: {
        kind,
        listKind,
        plural,
        singular,
        shortNames: orNone(shortNames),
        categories: orNone(categories),
      },
      scope,
      versions: versions.map(versionManifest),
      conversion,
    },
  } satisfies k8s.CustomResourceDefinition;
}

function webhookConversion({ service, namespaceName, port, caBundle }: WebhookTarget): k8s.CustomResourceConversion {
  return {
    strategy: 'Webhook',
    webhook: {
      clientConfig: { service: { name: service, namespace: namespaceName, path: CONVERSION_PATH, port }, caBundle },
      conversionReviewVersions: ['v1'],
    },
  };
}

function versionManifest({
  declared,
  name,
  served,
  storage,
  spec,
  status,
  columns,
}: ResourceVersion): k8s.CustomResourceDefinitionVersion {
  const { deprecationWarning, rules = [], scale, selectableFields = [] } = declared;
  const root = Schema.object({ spec, status }, { rules });
  const { properties, ...schema } = toOpenApi(root);
  return {
    name,
    served,
    storage,
    ...(deprecationWarning !== undefined && { deprecated: true, deprecationWarning }),
    schema: {
      openAPIV3Schema: {
        ...schema,
        properties: {
          ...properties,
          apiVersion: { type: 'string' },
          kind: { type: 'string' },
          metadata: { type: 'object' },
        },
      },
    },
    subresources: {
      status: {},
      scale: scale && { ...scale },
    },
    additionalPrinterColumns: orNone(
      columns.map(({ wide, description, ...column }) => ({ ...column, description, priority: wide ? 1 : undefined })),
    ),
    selectableFields: orNone(selectableFields.map((jsonPath) => ({ jsonPath }))),
  };
}
