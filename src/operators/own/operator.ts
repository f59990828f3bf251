import { ApiObject, Chart } from 'cdk8s';
import { Construct } from 'constructs';
import { admissionManifests } from './admission';
import { controllerPlan, webhookServiceName } from './controller-plan';
import { ResourceScope } from './custom-resource';
import { crdManifest, ResolvedResource, resolveCustomResource, WebhookTarget } from './definition';
import { validateDefinitions } from './definition-check';
import { registerResourceNames } from './names';
import { OperatorProps, OperatorWebhook } from './operator-props';
import { OperatorResource } from './operator-resource';
import { readDefinitions } from './read-definitions';
import { Certificates, secretNameForCertificate } from '../../core/certificates/certificates';
import { WorkloadCertificates } from '../../core/certificates/workload-certificates';
import { fixedDeclaration } from '../../core/guarantees/declaration';
import { refuse, refuseAll, warn } from '../../core/guarantees/message';
import { nearestWord } from '../../core/guarantees/nearest';
import { addValidation } from '../../core/guarantees/validation';
import { verifyPlan } from '../../core/guarantees/verify';
import type * as k8s from '../../core/manifests/k8s';
import { UsageError } from '../../core/manifests/read/usage-error';
import { PlannedObject } from '../../core/manifests/write/planned-object';
import { WorkloadPlan } from '../../core/plan';
import { withoutUndefined } from '../../core/plan/absent';
import { withPlatformDefaults } from '../../core/platform/defaults';
import { Platform } from '../../core/platform/platform';
import { chartNamespace, resolveConstructName } from '../../core/props/construct';
import { withResolvedTokens } from '../../core/props/resolve-tokens';
import { BuiltinWorkload } from '../../render/builtin/builtin-workload';
import { workloadLabels } from '../../render/builtin/names';
import { policyRule } from '../../render/builtin/rbac/role';
import { withPodOptions } from '../../render/pod-options';
import { validateObjectSizes } from '../../render/size-limits';
import { addUniqueNameValidation } from '../../render/unique-names';

/*
 * The RBAC permissions of users. Kubernetes adds these rules to its roles view, edit and admin, each of which includes
 * the previous one:
 * https://kubernetes.io/docs/reference/access-authn-authz/rbac/#user-facing-roles
 * As with built-in kinds, none of these roles may write a status.
 */
const VERBS_BY_ROLE: Record<string, string[]> = {
  view: ['get', 'list', 'watch'],
  edit: ['create', 'delete', 'patch', 'update'],
  // this verb deletes all objects of a namespace in one call, so only the administrators of the namespace get it
  admin: ['deletecollection'],
};

const SCALE_VERBS: Record<string, string[]> = { view: ['get'], edit: ['patch', 'update'], admin: [] };

/** Returns the ClusterRoles that extend `view`, `edit` and `admin` to the namespaced custom resources. */
function userRoles(prefix: string, labels: Record<string, string>, resources: ResolvedResource[]): k8s.ClusterRole[] {
  const namespaced = resources.filter(({ scope }) => scope === ResourceScope.NAMESPACED);
  if (namespaced.length === 0) return [];
  return Object.entries(VERBS_BY_ROLE).map(([role, verbs]): k8s.ClusterRole => ({
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind: 'ClusterRole',
    metadata: {
      name: `${prefix}:${role}`,
      labels: { ...labels, [`rbac.authorization.k8s.io/aggregate-to-${role}`]: 'true' },
    },
    rules: namespaced.flatMap((resource) => {
      const { group: apiGroup, plural } = resource;
      return [policyRule({ apiGroup, resource: plural, verbs }), ...scaleRules(resource, role)];
    }),
  }));
}

/** Returns the rules for the subresource `scale`, through which users read and change the number of pods. */
function scaleRules({ group: apiGroup, plural, versions }: ResolvedResource, role: string): k8s.PolicyRule[] {
  if (!versions.some(({ declared }) => declared.scale)) return [];
  const verbs = SCALE_VERBS[role];
  return verbs.length > 0 ? [policyRule({ apiGroup, resource: `${plural}/scale`, verbs })] : [];
}

/** k8s.io/api, apiextensions/v1, KubeAPIApprovedAnnotation. */
const API_APPROVED_ANNOTATION = 'api-approved.kubernetes.io';
/** https://cert-manager.io/docs/concepts/ca-injector/ */
const INJECT_FROM_CERTIFICATE = 'cert-manager.io/inject-ca-from';
const INJECT_FROM_SECRET = 'cert-manager.io/inject-ca-from-secret';

/** Reads the definitions that other programs generated. Error messages begin with the construct's path. */
function readGeneratedCrds(path: string, files: string[]): ResolvedResource[] {
  try {
    return readDefinitions(files, 'definitions');
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return refuse({ ...error.parts, path, what: `${error.parts.path}: ${error.parts.what}` });
  }
}

/**
 * An optional tool for a custom operator: its CustomResourceDefinitions (CRDs), and the Deployment of the controller
 * that reconciles them, with only the RBAC permissions that it needs. You provide the program of the controller.
 */
export class Operator extends Construct {
  /** The name of the operator, from which the names of all objects except the CRDs are derived. */
  public readonly operatorName: string;
  /** The Kubernetes namespace of the controller. */
  public readonly namespaceName: string;
  private readonly workloadPlan: WorkloadPlan;
  private readonly resources: ResolvedResource[];
  private readonly resolvedWatches?: string[];
  private readonly workload: BuiltinWorkload;
  private readonly clusterObjects: PlannedObject[] = [];
  private readonly certificates?: WorkloadCertificates;

  /**
   * @throws if the props are invalid. The message contains the construct's path, the problem and a fix. Invalid CRDs
   * are reported with a line for each mistake
   */
  constructor(scope: Construct, id: string, props: OperatorProps) {
    super(scope, id);
    const path = this.node.path;
    const { controller, group } = props;
    const { webhook } = controller;
    this.operatorName = resolveConstructName(scope, id, 'operatorName', props.operatorName);
    this.namespaceName =
      chartNamespace(Chart.of(this)) ??
      refuse({
        path,
        what: 'namespace',
        got: 'none',
        expected: 'a namespace of the chart, because names and RBAC rules contain it',
        change: `write new Chart(app, '${Chart.of(this).node.id}', { namespace: '${id}' })`,
      });
    const site = Platform.of(this)._toSite();
    this.resources = [
      ...(props.resources ?? []).map((resource) => resolveCustomResource(path, group ?? '', resource)),
      ...(props.definitions === undefined ? [] : readGeneratedCrds(path, props.definitions)),
    ].map((resource) => ({
      ...resource,
      hasConversionWebhook: resource.hasConversionWebhook || (webhook?.converting?.includes(resource.kind) ?? false),
    }));
    this.resolvedWatches = controller.watchedNamespaces;
    this.checkResources(props, site.kubernetesMinor);

    const certificates = webhook && (webhook.certificates ?? Certificates.selfSigned());
    const planned = withResolvedTokens(
      this,
      controllerPlan({
        path,
        name: this.operatorName,
        namespaceName: this.namespaceName,
        site,
        resources: this.resources,
        controller: withPlatformDefaults(path, site, controller),
        webhookSecret: certificates && secretNameForCertificate(certificates, this.operatorName, 'webhook'),
      }),
    );
    this.workloadPlan = withPodOptions(path, planned);
    const labels = workloadLabels(this.workloadPlan);
    const annotations = withoutUndefined({
      [API_APPROVED_ANNOTATION]: props.apiApproval,
    });
    const target = webhook && this.webhookTarget(webhook);
    const caAnnotations = webhook && certificates ? this.caInjectionAnnotations(webhook, certificates) : {};
    for (const resource of this.resources) {
      const manifest = crdManifest(
        resource,
        labels,
        { ...annotations, ...(resource.hasConversionWebhook && caAnnotations) },
        target,
      );
      this.clusterObjects.push(
        new PlannedObject(props.definitionsIn ?? this, `${this.operatorName}-definition-${resource.plural}`, manifest),
      );
    }
    if (certificates) {
      this.certificates = new WorkloadCertificates(this, 'certificates', {
        workloadName: this.operatorName,
        namespaceName: this.namespaceName,
        certificates,
        plans: this.workloadPlan.certificates,
        labels,
      });
    }
    this.workload = new BuiltinWorkload(this, this.workloadPlan);
    if (props.userRoles ?? true) {
      for (const manifest of userRoles(`${this.namespaceName}:${this.operatorName}`, labels, this.resources)) {
        this.clusterObjects.push(new PlannedObject(this, `${manifest.kind}-${manifest.metadata!.name}`, manifest));
      }
    }
    if (webhook && target) {
      const name = `${this.namespaceName}.${this.operatorName}`;
      const request = {
        path,
        resources: this.resources,
        webhook,
        target,
        watchedNamespaces: this.resolvedWatches,
        name,
        labels,
        annotations: caAnnotations,
      };
      for (const manifest of admissionManifests(request)) {
        this.clusterObjects.push(new PlannedObject(this, `${manifest.kind}-${name}`, manifest));
      }
    }
    addUniqueNameValidation(this);
    addValidation(this, () => this.validateObjects());
  }

  /** The plan of the controller, as plain data. @internal */
  public get _plan(): WorkloadPlan {
    return this.workloadPlan;
  }

  /**
   * Returns a kind of custom resource that the operator defines.
   * @throws if the operator does not define this kind
   */
  public resource(kind: string): OperatorResource {
    const kinds = this.resources.map((each) => each.kind);
    const found =
      this.resources.find((each) => each.kind === kind) ??
      refuse({
        path: this.node.path,
        what: 'resource',
        got: `'${kind}'`,
        expected: `one of ${kinds.join(', ')}`,
        change: `did you mean ${nearestWord(kind, kinds).word}?`,
      });
    return OperatorResource._of(found, this.node.path, this.resolvedWatches);
  }

  /**
   * Returns an object of the operator, so that it can be patched.
   * @throws if there is no such object, with a list of the existing ones
   */
  public object(kind: string, name: string): ApiObject {
    const certificate = this.certificates?.node
      .findAll()
      .find((each) => ApiObject.isApiObject(each) && each.kind === kind && each.name === name);
    return (
      this.clusterObjects.find((each) => each.kind === kind && each.name === name) ??
      (certificate as ApiObject) ??
      this.workload.object(kind, name)
    );
  }

  private checkResources({ group, apiApproval, controller }: OperatorProps, kubernetesMinor?: number): void {
    const path = this.node.path;
    if (this.resources.length === 0) {
      refuse({ path, what: 'resources', got: 'none', expected: 'one custom resource or more', change: 'declare one' });
    }
    const kinds = this.resources.map(({ kind }) => kind);
    const unknownKind = controller.webhook?.converting?.find((kind) => !kinds.includes(kind));
    if (unknownKind !== undefined) {
      refuse({
        path,
        what: 'controller.webhook.converting',
        got: `'${unknownKind}'`,
        expected: `one of ${kinds.join(', ')}`,
        change: `did you mean ${nearestWord(unknownKind, kinds).word}?`,
      });
    }
    refuseAll(validateDefinitions(path, group, apiApproval, this.resources, kubernetesMinor));
    registerResourceNames(this, this.resources);
    const converting = this.resources.find(({ hasConversionWebhook }) => hasConversionWebhook);
    if (converting && !controller.webhook) {
      refuse({
        path,
        what: `conversionWebhook of ${converting.kind}`,
        got: 'true with a controller without a webhook',
        expected: 'a webhook of the controller that converts objects',
        change: 'write controller: { webhook: {} }',
      });
    }
  }

  private webhookTarget({ port = 9443, caBundle }: OperatorWebhook): WebhookTarget {
    if (caBundle !== undefined && !/-----BEGIN CERTIFICATE-----/.test(Buffer.from(caBundle, 'base64').toString())) {
      refuse({
        path: this.node.path,
        what: 'controller.webhook.caBundle',
        got: caBundle.startsWith('-----') ? 'PEM without Base64' : 'text that is not PEM in Base64',
        expected: 'certificates as PEM, in Base64',
        change: 'encode the file: base64 -w0 ca.crt',
      });
    }
    return { service: webhookServiceName(this.operatorName), namespaceName: this.namespaceName, port, caBundle };
  }

  /** Returns the annotation with which cert-manager writes the certificate authority of the webhook. */
  private caInjectionAnnotations({ caBundle }: OperatorWebhook, certificates: Certificates): Record<string, string> {
    if (caBundle !== undefined) return {};
    return certificates._secrets
      ? { [INJECT_FROM_SECRET]: `${this.namespaceName}/${certificates._secrets.webhook}` }
      : { [INJECT_FROM_CERTIFICATE]: `${this.namespaceName}/${webhookServiceName(this.operatorName)}` };
  }

  /** Checks the rendered objects against the rules, including patches. */
  private validateObjects(): string[] {
    const { path } = this.node;
    const sizes = validateObjectSizes(this);
    for (const warning of sizes.warnings) warn('object/too-large', warning);
    const unpatched = this.workloadPlan;
    const declaration = { ...fixedDeclaration(unpatched), acceptsRisks: false };
    return [...verifyPlan(this.workload.readBack(), path, { declaration, unpatched }).errors, ...sizes.errors];
  }
}
