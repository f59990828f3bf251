import { AdmissionFailurePolicy, AdmissionOperation, AdmissionWebhook, MutatingWebhook } from './admission-webhook';
import { ResourceScope } from './custom-resource';
import {
  CONVERSION_PATH,
  preferredServedVersion,
  ResolvedResource,
  ResourceVersion,
  WebhookTarget,
} from './definition';
import { OperatorWebhook } from './operator-props';
import { refuse } from '../../core/guarantees/message';
import { nearestWord } from '../../core/guarantees/nearest';
import type * as k8s from '../../core/manifests/k8s';

/*
 * The webhook configurations, with which the API server calls the controller before it stores custom resources.
 * Source: k8s.io/api v0.36.3, admissionregistration/v1/types.go; k8s.io/kubernetes v1.36.3,
 * pkg/apis/admissionregistration/validation/validation.go.
 */

const MAX_TIMEOUT_SECONDS = 30;
const DEFAULT_TIMEOUT_SECONDS = 10;
/** Each segment must be a DNS name: k8s.io/apiserver v0.36.3, pkg/util/webhook/validation.go. */
const URL_PATH_PATTERN = /^(\/[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)+$/;
/**
 * The API server sets this label to the name of the namespace:
 * https://kubernetes.io/docs/reference/labels-annotations-taints/#kubernetes-io-metadata-name
 */
const NAMESPACE_NAME_LABEL = 'kubernetes.io/metadata.name';
const SYSTEM_NAMESPACE = 'kube-system';

type WebhookAction = 'validate' | 'mutate';
type WebhookConfiguration = k8s.MutatingWebhookConfiguration | k8s.ValidatingWebhookConfiguration;

interface ResolvedWebhook {
  readonly action: WebhookAction;
  readonly declared: MutatingWebhook;
  readonly resource: ResolvedResource;
  readonly version: ResourceVersion;
  readonly urlPath: string;
}

interface AdmissionInputs {
  /** The path of the construct. */
  readonly path: string;
  readonly resources: ResolvedResource[];
  readonly webhook: OperatorWebhook;
  readonly target: WebhookTarget;
  /** The watched namespaces, or undefined for all namespaces. */
  readonly watchedNamespaces?: string[];
  /** The name of the configurations. */
  readonly name: string;
  readonly labels: Record<string, string>;
  readonly annotations: Record<string, string>;
}

/**
 * Returns one configuration with all mutating webhooks, and one with all validating webhooks. A configuration without
 * webhooks is omitted.
 */
export function admissionManifests(request: AdmissionInputs): WebhookConfiguration[] {
  const {
    webhook: { validating = [], mutating = [] },
    name,
    labels,
    annotations,
  } = request;
  const mutators = mutating.map((declared) => resolveWebhook(request, 'mutate', declared));
  const validators = validating.map((declared) => resolveWebhook(request, 'validate', declared));
  checkUniqueWebhooks(request, [...mutators, ...validators]);
  const configurations: WebhookConfiguration[] = [];
  if (mutators.length > 0) {
    configurations.push({
      apiVersion: 'admissionregistration.k8s.io/v1',
      kind: 'MutatingWebhookConfiguration',
      metadata: { name, labels, annotations },
      webhooks: mutators.map((mutator): k8s.MutatingWebhook => ({
        ...webhookManifest(request, mutator),
        reinvocationPolicy: mutator.declared.reinvoked ? 'IfNeeded' : 'Never',
      })),
    });
  }
  if (validators.length > 0) {
    configurations.push({
      apiVersion: 'admissionregistration.k8s.io/v1',
      kind: 'ValidatingWebhookConfiguration',
      metadata: { name, labels, annotations },
      webhooks: validators.map((each) => webhookManifest(request, each)),
    });
  }
  return configurations;
}

function resolveWebhook(
  { path, resources }: AdmissionInputs,
  action: WebhookAction,
  declared: AdmissionWebhook,
): ResolvedWebhook {
  const what = `controller.webhook: ${action === 'mutate' ? 'mutating' : 'validating'} of ${declared.kind}`;
  const kinds = resources.map(({ kind }) => kind);
  const resource =
    resources.find(({ kind }) => kind === declared.kind) ??
    refuse({
      path,
      what,
      got: `the kind '${declared.kind}'`,
      expected: `one of ${kinds.join(', ')}`,
      change: `did you mean ${nearestWord(declared.kind, kinds).word}?`,
    });
  const served = resource.versions.filter((each) => each.served).map((each) => each.name);
  const requestedVersion = resource.versions.find((each) => each.served && each.name === declared.version);
  const version =
    declared.version === undefined
      ? preferredServedVersion(resource)
      : (requestedVersion ??
        refuse({
          path,
          what,
          got: `version '${declared.version}'`,
          expected: `one that is served: ${served.join(', ')}`,
          change: `did you mean ${nearestWord(declared.version, served).word}?`,
        }));
  checkTimeout(path, what, declared);
  checkOperations(path, what, action, declared);
  const group = resource.group.replace(/\./g, '-');
  const urlPath = declared.path ?? `/${action}-${group}-${version.name}-${resource.kind.toLowerCase()}`;
  if (!URL_PATH_PATTERN.test(urlPath)) {
    refuse({
      path,
      what: `${what}: path`,
      got: `'${urlPath}'`,
      expected: 'segments of lower case letters, digits and hyphens, each after a slash',
      change: "write it like '/validate-cache'",
    });
  }
  return { action, declared, resource, version, urlPath };
}

function checkTimeout(path: string, what: string, { timeoutSeconds: seconds }: AdmissionWebhook): void {
  if (seconds === undefined || (Number.isInteger(seconds) && seconds >= 1 && seconds <= MAX_TIMEOUT_SECONDS)) return;
  refuse({
    path,
    what: `${what}: timeoutSeconds`,
    got: String(seconds),
    expected: `a whole number from 1 to ${MAX_TIMEOUT_SECONDS}`,
    change: `write timeoutSeconds: ${seconds > MAX_TIMEOUT_SECONDS ? MAX_TIMEOUT_SECONDS : 1}`,
  });
}

function checkOperations(path: string, what: string, action: WebhookAction, { operations }: AdmissionWebhook): void {
  if (operations === undefined) return;
  if (operations.length === 0) {
    refuse({
      path,
      what: `${what}: operations`,
      got: 'none',
      expected: 'one or more',
      change: 'remove it to use CREATE and UPDATE',
    });
  }
  const duplicate = operations.find((each, at) => operations.indexOf(each) !== at);
  if (duplicate !== undefined) {
    refuse({
      path,
      what: `${what}: operations`,
      got: `${duplicate} twice`,
      expected: 'each once',
      change: 'remove one',
    });
  }
  if (action === 'mutate' && operations.includes(AdmissionOperation.DELETE)) {
    refuse({
      path,
      what: `${what}: operations`,
      got: 'DELETE',
      expected: 'CREATE or UPDATE, because a webhook cannot change a deleted object',
      change: 'use a validating webhook',
    });
  }
}

/**
 * Refuses two mutating or two validating webhooks for the same version of a kind, and two webhooks with the same path.
 */
function checkUniqueWebhooks({ path, resources }: AdmissionInputs, webhooks: ResolvedWebhook[]): void {
  const owners = new Map<string, string>(
    resources.some(({ hasConversionWebhook }) => hasConversionWebhook)
      ? [[CONVERSION_PATH, 'the conversion between versions']]
      : [],
  );
  const names = new Set<string>();
  for (const webhook of webhooks) {
    const type = webhook.action === 'mutate' ? 'mutating' : 'validating';
    const owner = `${type} of ${webhook.resource.kind}`;
    const what = `controller.webhook: ${owner}`;
    const name = `${webhook.action} ${webhookName(webhook)}`;
    if (names.has(name)) {
      refuse({
        path,
        what,
        got: `two for ${webhook.version.name}`,
        expected: 'one for all operations',
        change: 'combine them',
      });
    }
    names.add(name);
    const first = owners.get(webhook.urlPath);
    if (first !== undefined) {
      refuse({
        path,
        what: `${what}: path`,
        got: `'${webhook.urlPath}', which ${first} also uses`,
        expected: 'a unique path, because each webhook answers differently',
        change: 'choose another path for one of them',
      });
    }
    owners.set(webhook.urlPath, owner);
  }
}

/**
 * Returns the name of a webhook in its configuration. It has the three or more dot-separated parts that the API server
 * requires, because a group contains a dot.
 */
function webhookName({ resource: { plural, group }, version }: ResolvedWebhook): string {
  return `${version.name}.${plural}.${group}`;
}

function webhookManifest(request: AdmissionInputs, webhook: ResolvedWebhook): k8s.ValidatingWebhook {
  const {
    declared,
    resource: { group, plural, scope },
    version,
    urlPath,
  } = webhook;
  const { service, namespaceName, port, caBundle } = request.target;
  const {
    operations = [AdmissionOperation.CREATE, AdmissionOperation.UPDATE],
    failurePolicy = AdmissionFailurePolicy.FAIL,
    timeoutSeconds = DEFAULT_TIMEOUT_SECONDS,
  } = declared;
  return {
    name: webhookName(webhook),
    admissionReviewVersions: ['v1'],
    clientConfig: { service: { name: service, namespace: namespaceName, path: urlPath, port }, caBundle },
    failurePolicy,
    // the API server also calls the webhook for objects that are written in another version
    matchPolicy: 'Equivalent',
    namespaceSelector: scope === ResourceScope.CLUSTER ? undefined : namespaceSelector(request),
    rules: [{ apiGroups: [group], apiVersions: [version.name], operations, resources: [plural], scope }],
    sideEffects: 'None',
    timeoutSeconds,
  };
}

/**
 * Selects the watched namespaces, or else all but `kube-system` and the controller's own, so that a broken webhook
 * can't block their repair.
 */
function namespaceSelector({ watchedNamespaces, target: { namespaceName } }: AdmissionInputs): k8s.LabelSelector {
  const matching = watchedNamespaces
    ? { operator: 'In', values: [...watchedNamespaces].sort() }
    : { operator: 'NotIn', values: [SYSTEM_NAMESPACE, namespaceName].sort() };
  return { matchExpressions: [{ key: NAMESPACE_NAME_LABEL, ...matching }] };
}
