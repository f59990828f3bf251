import { ApiObject, Chart } from 'cdk8s';
import { Construct } from 'constructs';
import { ResourceScope } from './custom-resource';
import { preferredServedVersion, ResolvedResource, ResourceVersion } from './definition';
import { Schema } from './schema';
import { typescriptModule } from './typescript';
import { validateValue, ValueError } from './validate-value';
import { formatMessage, refuse, refuseAll } from '../../core/guarantees/message';
import { nearestWord } from '../../core/guarantees/nearest';
import { addValidation } from '../../core/guarantees/validation';
import { PlannedObject } from '../../core/manifests/write/planned-object';
import { chartNamespace, resolveConstructName } from '../../core/props/construct';
import { isObjectName } from '../../core/props/object-name';

/**
 * Options of a custom resource.
 */
export interface CustomObjectOptions {
  /** The spec, as JSON. */
  readonly spec: any;
  /**
   * The name of the object.
   * @default - the construct's id
   */
  readonly objectName?: string;
  /**
   * The version of the custom resource.
   * @default - the storage version if it is served, otherwise the last version that is served
   */
  readonly version?: string;
  /**
   * Labels.
   * @default - none
   */
  readonly labels?: Record<string, string>;
  /**
   * Annotations.
   * @default - none
   */
  readonly annotations?: Record<string, string>;
}

/**
 * A kind of custom resource that an `Operator` defines.
 */
export class OperatorResource {
  /** @internal */
  public static _of(resource: ResolvedResource, path: string, watchedNamespaces?: string[]): OperatorResource {
    return new OperatorResource(resource, path, watchedNamespaces);
  }

  private constructor(
    private readonly resource: ResolvedResource,
    private readonly path: string,
    private readonly watchedNamespaces?: string[],
  ) {}

  /** The kind. */
  public get kind(): string {
    return this.resource.kind;
  }

  /** The name of the CustomResourceDefinition, such as `caches.example.com`. */
  public get definitionName(): string {
    return `${this.resource.plural}.${this.resource.group}`;
  }

  /**
   * Creates a custom resource. Its spec is validated against the schema, and written as the API server stores it: with
   * defaults, and with quantities in canonical form. CEL rules are only evaluated by the API server.
   *
   * @throws if the spec is invalid, with a line for each error that contains the path in the spec
   */
  public create(scope: Construct, id: string, options: CustomObjectOptions): ApiObject {
    const path = scope.node.path === '' ? id : `${scope.node.path}/${id}`;
    const { kind, group, scope: resourceScope } = this.resource;
    const version = this.resolveVersion(path, options.version);
    const name = resolveConstructName(scope, id, 'objectName', options.objectName);
    if (!isObjectName(name)) {
      refuse({
        path,
        what: 'name',
        got: `'${name}'`,
        expected: 'at most 253 lower case letters, digits, hyphens and dots',
        change: 'set objectName',
      });
    }
    const namespace = resourceScope === ResourceScope.CLUSTER ? undefined : this.resolveNamespace(path, scope);
    const { value, errors } = validateValue(version.spec, options.spec, 'spec');
    const problems = errors.length > 0 ? errors : validateNulls(version.spec, value, 'spec');
    refuseAll(problems.map(({ path: what, ...rest }) => formatMessage({ path, what, ...rest })));
    const object = new PlannedObject(scope, id, {
      apiVersion: `${group}/${version.name}`,
      kind,
      metadata: { name, namespace, labels: options.labels, annotations: options.annotations },
      spec: value,
    });
    addValidation(object, () => (object.patchCount === 0 ? [] : validatePatchedSpec(object, version)));
    return object;
  }

  /**
   * Returns the types of the objects for a controller in TypeScript, as the text of a module without imports.
   * @param version the version; by default the storage version
   */
  public typescript(version?: string): string {
    const found = version === undefined ? this.storageVersion : this.resolveVersion(this.path, version);
    return typescriptModule([{ resource: this.resource, version: found }]);
  }

  private get storageVersion(): ResourceVersion {
    return this.resource.versions.find(({ storage }) => storage)!;
  }

  private resolveVersion(path: string, name: string | undefined): ResourceVersion {
    if (name === undefined) return preferredServedVersion(this.resource);
    const served = this.resource.versions.filter((each) => each.served);
    const names = served.map((each) => each.name);
    return (
      served.find((each) => each.name === name) ??
      refuse({
        path,
        what: 'version',
        got: `'${name}'`,
        expected: `one that is served: ${names.join(', ')}`,
        change: `did you mean ${nearestWord(name, names).word}?`,
      })
    );
  }

  private resolveNamespace(path: string, scope: Construct): string | undefined {
    const namespace = chartNamespace(Chart.of(scope));
    if (this.watchedNamespaces && (namespace === undefined || !this.watchedNamespaces.includes(namespace))) {
      refuse({
        path,
        what: 'namespace',
        got: namespace === undefined ? 'none' : `'${namespace}', which the controller does not watch`,
        expected: `one of ${this.watchedNamespaces.join(', ')}`,
        change: namespace === undefined ? 'give the chart a namespace' : `add '${namespace}' to watchedNamespaces`,
      });
    }
    return namespace;
  }
}

function validatePatchedSpec(object: PlannedObject, version: ResourceVersion): string[] {
  return validateValue(version.spec, object.toJson().spec, 'spec').errors.map((error) =>
    formatMessage({ ...error, path: object.node.path, what: `${error.path} after a patch` }),
  );
}

/**
 * Finds nulls that would change the meaning of the value because cdk8s omits them: a field would get its default, and a
 * list would lose an item. All other valid nulls have the same meaning as a missing field.
 */
function validateNulls(schema: Schema, value: any, path: string): ValueError[] {
  const { kind, properties = {}, items, options } = schema._shape;
  if (value === null) {
    return options.default === undefined || options.default === null
      ? []
      : [omittedNullError(path, JSON.stringify(options.default))];
  }
  switch (kind) {
    case 'object':
      return Object.entries(properties).flatMap(([name, field]) =>
        name in value ? validateNulls(field, value[name], `${path}.${name}`) : [],
      );
    case 'map':
      return Object.entries(value).flatMap(([name, each]) => validateNulls(items!, each, `${path}['${name}']`));
    case 'list':
    case 'set':
    case 'mapList':
      return value.flatMap((each: any, at: number) =>
        each === null
          ? [omittedNullError(`${path}[${at}]`, 'one item fewer')]
          : validateNulls(items!, each, `${path}[${at}]`),
      );
    default:
      return [];
  }
}

function omittedNullError(path: string, effectiveValue: string): ValueError {
  return {
    path,
    got: `null, which cdk8s omits, so the API server would see ${effectiveValue}`,
    expected: 'a value',
    change: 'write one, or remove the null',
  };
}
