import { AdmissionFailurePolicy, AdmissionOperation, AdmissionWebhook, MutatingWebhook } from './admission-webhook';
import { ResourceScope } from './custom-resource';
import { CONVERSION_PATH, newestServed, Resource, ResourceVersion, WebhookTarget } from './definition';
import { OperatorWebhook } from './operator-props';
import { refuse } from '../../core/guarantees/message';
import { nearest } from '../../core/guarantees/nearest';
import type * as k8s from '../../core/manifests/k8s';

/*
 * The webhook configurations, with which the API server calls the controller before it stores custom resources.
 * Source: k8s.io/api v0.36.3, admissionregistration/v1/types.go; k8s.io/kubernetes v1.36.3, pkg/apis/admissionregistration/validation/validation.go.
 */

const LONGEST_SECONDS = 30;
const DEFAULT_SECONDS = 10;
/** Each segment must be a DNS name: k8s.io/apiserver v0.36.3, pkg/util/webhook/validation.go. */
const PATH = /^(\/[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)+$/;
/**
 * The API server sets this label to the name of the namespace:
 * https://kubernetes.io/docs/reference/labels-annotations-taints/#kubernetes-io-metadata-name
 */
const NAMESPACE_NAME = 'kubernetes.io/metadata.name';
const SYSTEM = 'kube-system';

type Word = 'validate' | 'mutate';
type WebhookConfiguration = k8s.MutatingWebhookConfiguration | k8s.ValidatingWebhookConfiguration;

interface Asked {
  readonly word: Word;
  readonly declared: MutatingWebhook;
  readonly resource: Resource;
  readonly version: ResourceVersion;
  readonly path: string;
}

interface AdmissionRequest {
  /** The path of the construct. */
  readonly path: string;
  readonly resources: Resource[];
  readonly webhook: OperatorWebhook;
  readonly target: WebhookTarget;
  /** undefined: all namespaces. */
  readonly watched?: string[];
  /** The name of the configurations. */
  readonly name: string;
  readonly labels: Record<string, string>;
  readonly annotations: Record<string, string>;
}

/** Returns one configuration with all mutating webhooks, and one with all validating webhooks. A configuration without webhooks is omitted. */
export function admissionManifests(request: AdmissionRequest): WebhookConfiguration[] {
  const {
    webhook: { validating = [], mutating = [] },
    name,
    labels,
    annotations,
  } = request;
  const mutators = mutating.map((declared) => asked(request, 'mutate', declared));
  const validators = validating.map((declared) => asked(request, 'validate', declared));
  checkPaths(request, [...mutators, ...validators]);
  const configurations: WebhookConfiguration[] = [];
  if (mutators.length > 0) {
    configurations.push({
      apiVersion: 'admissionregistration.k8s.io/v1',
      kind: 'MutatingWebhookConfiguration',
      metadata: { name, labels, annotations },
      webhooks: mutators.map((each): k8s.MutatingWebhook => ({
        ...webhookOf(request, each),
        reinvocationPolicy: each.declared.reinvoked ? 'IfNeeded' : 'Never',
      })),
    });
  }
  if (validators.length > 0) {
    configurations.push({
      apiVersion: 'admissionregistration.k8s.io/v1',
      kind: 'ValidatingWebhookConfiguration',
      metadata: { name, labels, annotations },
      webhooks: validators.map((each) => webhookOf(request, each)),
    });
  }
  return configurations;
}

function asked({ path, resources }: AdmissionRequest, word: Word, declared: AdmissionWebhook): Asked {
  const what = `controller.webhook: ${word === 'mutate' ? 'mutating' : 'validating'} of ${declared.kind}`;
  const kinds = resources.map(({ kind }) => kind);
  const resource =
    resources.find(({ kind }) => kind === declared.kind) ??
    refuse({
      path,
      what,
      got: `the kind '${declared.kind}'`,
      expected: `one of ${kinds.join(', ')}`,
      change: `did you mean ${nearest(declared.kind, kinds).word}?`,
    });
  const served = resource.versions.filter((each) => each.served).map((each) => each.name);
  const named = resource.versions.find((each) => each.served && each.name === declared.version);
  const version =
    declared.version === undefined
      ? newestServed(resource)
      : (named ??
        refuse({
          path,
          what,
          got: `version '${declared.version}'`,
          expected: `one that is served: ${served.join(', ')}`,
          change: `did you mean ${nearest(declared.version, served).word}?`,
        }));
  checkTimes(path, what, declared);
  checkOperations(path, what, word, declared);
  const group = resource.group.replace(/\./g, '-');
  const answers = declared.path ?? `/${word}-${group}-${version.name}-${resource.kind.toLowerCase()}`;
  if (!PATH.test(answers)) {
    refuse({
      path,
      what: `${what}: path`,
      got: `'${answers}'`,
      expected: 'segments of lower case letters, digits and hyphens, each after a slash',
      change: "write it like '/validate-cache'",
    });
  }
  return { word, declared, resource, version, path: answers };
}

function checkTimes(path: string, what: string, { timeoutSeconds: seconds }: AdmissionWebhook): void {
  if (seconds === undefined || (Number.isInteger(seconds) && seconds >= 1 && seconds <= LONGEST_SECONDS)) return;
  refuse({
    path,
    what: `${what}: timeoutSeconds`,
    got: String(seconds),
    expected: `a whole number from 1 to ${LONGEST_SECONDS}`,
    change: `write timeoutSeconds: ${seconds > LONGEST_SECONDS ? LONGEST_SECONDS : 1}`,
  });
}

function checkOperations(path: string, what: string, word: Word, { operations }: AdmissionWebhook): void {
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
  const twice = operations.find((each, at) => operations.indexOf(each) !== at);
  if (twice !== undefined) {
    refuse({ path, what: `${what}: operations`, got: `${twice} twice`, expected: 'each once', change: 'remove one' });
  }
  if (word === 'mutate' && operations.includes(AdmissionOperation.DELETE)) {
    refuse({
      path,
      what: `${what}: operations`,
      got: 'DELETE',
      expected: 'CREATE or UPDATE, because a webhook cannot change a deleted object',
      change: 'use a validating webhook',
    });
  }
}

/** Refuses two mutating or two validating webhooks for the same version of a kind, and two webhooks with the same path. */
function checkPaths({ path, resources }: AdmissionRequest, all: Asked[]): void {
  const owners = new Map<string, string>(
    resources.some(({ converts }) => converts) ? [[CONVERSION_PATH, 'the conversion between versions']] : [],
  );
  const names = new Set<string>();
  for (const each of all) {
    const sort = each.word === 'mutate' ? 'mutating' : 'validating';
    const owner = `${sort} of ${each.resource.kind}`;
    const what = `controller.webhook: ${owner}`;
    const name = `${each.word} ${webhookName(each)}`;
    if (names.has(name)) {
      refuse({
        path,
        what,
        got: `two for ${each.version.name}`,
        expected: 'one for all operations',
        change: 'combine them',
      });
    }
    names.add(name);
    const first = owners.get(each.path);
    if (first !== undefined) {
      refuse({
        path,
        what: `${what}: path`,
        got: `'${each.path}', which ${first} also uses`,
        expected: 'a unique path, because each webhook answers differently',
        change: 'choose another path for one of them',
      });
    }
    owners.set(each.path, owner);
  }
}

/** The API server requires three or more parts, separated by dots. The name always has them, because a group contains a dot. */
function webhookName({ resource: { plural, group }, version }: Asked): string {
  return `${version.name}.${plural}.${group}`;
}

function webhookOf(request: AdmissionRequest, webhook: Asked): k8s.ValidatingWebhook {
  const {
    declared,
    resource: { group, plural, scope },
    version,
    path,
  } = webhook;
  const { service, namespaceName, port, caBundle } = request.target;
  const {
    operations = [AdmissionOperation.CREATE, AdmissionOperation.UPDATE],
    failurePolicy = AdmissionFailurePolicy.FAIL,
    timeoutSeconds = DEFAULT_SECONDS,
  } = declared;
  return {
    name: webhookName(webhook),
    admissionReviewVersions: ['v1'],
    clientConfig: { service: { name: service, namespace: namespaceName, path, port }, caBundle },
    failurePolicy,
    // the API server also calls the webhook for objects that are written in another version
    matchPolicy: 'Equivalent',
    namespaceSelector: scope === ResourceScope.CLUSTER ? undefined : namespaces(request),
    rules: [{ apiGroups: [group], apiVersions: [version.name], operations, resources: [plural], scope }],
    sideEffects: 'None',
    timeoutSeconds,
  };
}

/** By default, excludes the namespaces of the system and of the controller, so that a broken webhook can't block their repair. */
function namespaces({ watched, target: { namespaceName } }: AdmissionRequest): k8s.LabelSelector {
  const matching = watched
    ? { operator: 'In', values: [...watched].sort() }
    : { operator: 'NotIn', values: [SYSTEM, namespaceName].sort() };
  return { matchExpressions: [{ key: NAMESPACE_NAME, ...matching }] };
}
