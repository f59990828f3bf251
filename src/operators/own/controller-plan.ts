import { ResolvedResource } from './definition';
import { grantWarnings } from './grants';
import { OperatorController, OperatorWebhook } from './operator-props';
import { controllerPermissions } from './permissions';
import { refuse, warn } from '../../core/guarantees/message';
import { nearestWord } from '../../core/guarantees/nearest';
import { Scrape } from '../../core/metrics';
import {
  Audience,
  CertificatePlan,
  ComponentKind,
  ComponentPlan,
  Credentials,
  Domain,
  EndpointPlan,
  EndpointRole,
  Failure,
  LossEffect,
  ApiPermission,
  PlacementPlan,
  PortPlan,
  MemberSelection,
  SitePlan,
  Takeover,
  UpdateStrategy,
  WorkloadPlan,
} from '../../core/plan';
import { checkImage } from '../../core/props/image';
import { isNamespaceName } from '../../core/props/namespace';
import { isObjectName } from '../../core/props/object-name';
import { resolveResources } from '../../core/props/resources';
import { checkWholeNumber } from '../../core/props/values';
import { MANAGED_BY_VALUE } from '../../render/builtin/names';

const COMPONENT = 'controller';
const WEBHOOK = 'webhook';
const MEBIBYTE = 1024 * 1024;
/**
 * The user in the image that kubebuilder generates: github.com/kubernetes-sigs/kubebuilder v4.15.0,
 * testdata/project-v4/Dockerfile.
 */
const DEFAULT_USER_ID = 65532;
/** The settings of the probes that kubebuilder generates. Source: config/manager/manager.yaml in the same project. */
const LIVENESS_TIMING = { periodSeconds: 20, timeoutSeconds: 1 };
const READINESS_TIMING = { periodSeconds: 10, timeoutSeconds: 1 };
const DEFAULT_CERTIFICATE_PATH = '/tmp/k8s-webhook-server/serving-certs';
/** The inputs for the plan of a controller. */
interface ControllerRequest {
  readonly path: string;
  readonly name: string;
  readonly namespaceName: string;
  readonly site: SitePlan;
  readonly resources: ResolvedResource[];
  readonly controller: OperatorController;
  /** The name of the Secret with the webhook's certificate; undefined without a webhook. */
  readonly webhookSecret?: string;
}

/** Returns the plan of a controller: interchangeable pods, of which only the leader works. */
export function controllerPlan(request: ControllerRequest): WorkloadPlan {
  const { path, name, namespaceName, site, controller } = request;
  const electsLeader = controller.leaderElection ?? true;
  const replicas = checkWholeNumber(path, 'controller.replicas', controller.replicas ?? 1, 1);
  if (!electsLeader && replicas > 1) {
    refuse({
      path,
      what: 'controller.replicas',
      got: `${replicas} without leader election`,
      expected: '1, because all pods would reconcile the same objects at once',
      change: 'enable leaderElection, or write replicas: 1',
    });
  }
  for (const warning of grantWarnings(path, controller)) warn('operator/cannot-grant', warning);
  const hasStandby = replicas > 1;
  return {
    name,
    namespaceName,
    system: name,
    version: imageTagOrDigest(controller.image),
    guarantees: {
      survives: hasStandby ? Failure.NODE : Failure.NONE,
      keepsAcknowledgedWrites: false,
      servesDuringMaintenance: hasStandby,
    },
    site,
    components: [controllerComponent(request, electsLeader, replicas)],
    groups: [
      {
        name: 'leader',
        components: [COMPONENT],
        copies: replicas,
        servesWith: 1,
        holdsState: false,
        takeover: hasStandby ? Takeover.SYSTEM : Takeover.SAME_POD,
        lossOfOne: hasStandby ? LossEffect.NOTHING : LossEffect.PAUSE,
      },
    ],
    pdbs: hasStandby ? [{ components: [COMPONENT], maxUnavailable: 1, evictsUnhealthyPods: true }] : [],
    endpoints: controller.webhook ? [webhookEndpoint()] : [],
    certificates:
      request.webhookSecret === undefined ? [] : [webhookCertificate(name, namespaceName, request.webhookSecret)],
    tasks: [],
    monitoring: {
      port: 'metrics',
      collectorNamespace: checkCollectorNamespace(path, controller.metrics?.collectorNamespace ?? 'monitoring'),
      scrape: (controller.metrics?.scrape ?? Scrape.annotations())._toPlan(),
      alerts: [],
    },
    acceptedRisks: controller.webhook ? [WEBHOOK_RISK] : [],
    conflicts: [],
  };
}

/** https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/#authenticate-apiservers */
const WEBHOOK_RISK = {
  rule: 'security/authenticated',
  reason:
    'the API server proves who it is to webhooks only where it is configured to; what the webhook answers is made of what it is asked',
};

function controllerComponent(request: ControllerRequest, electsLeader: boolean, replicas: number): ComponentPlan {
  const { path, name, controller, webhookSecret } = request;
  const { cpuMillis = 10, memoryBytes = 128 * MEBIBYTE, ...declared } = resolveResources(path, controller.resources);
  const { alivePath = '/healthz', readyPath = '/readyz' } = controller;
  const httpProbe = (httpPath: string) => ({ command: [], httpGet: { port: 'health', path: httpPath } });
  return {
    name: COMPONENT,
    kind: ComponentKind.DEPLOYMENT,
    replicas,
    image: checkImage(path, 'controller.image', controller.image),
    command: controller.command,
    runAsUser: controller.user ?? DEFAULT_USER_ID,
    resources: { ...declared, cpuMillis, memoryBytes },
    ports: resolvePorts(path, controller),
    environment: controllerEnvironment(request, electsLeader),
    secrets:
      webhookSecret === undefined
        ? []
        : [
            {
              name: 'webhook-certificate',
              secretName: webhookSecret,
              path: resolveCertificatePath(path, controller.webhook!),
            },
          ],
    permissions: [
      ...controllerPermissions({
        resources: request.resources,
        owns: controller.owns ?? [],
        watches: controller.watches ?? [],
        finalizedKinds: resolveFinalizedKinds(request),
        emitsEvents: controller.emitsEvents ?? true,
        watchedNamespaces: checkWatchedNamespaces(path, controller.watchedNamespaces),
        leaseName: electsLeader ? resolveLeaseName(path, name, controller) : undefined,
        controllerNamespace: request.namespaceName,
      }),
      ...checkPermissions(path, 'permissions', controller.permissions),
      ...resolveGrants(path, controller),
    ],
    livenessProbe: { ...httpProbe(alivePath), ...LIVENESS_TIMING },
    readinessProbe: { ...httpProbe(readyPath), ...READINESS_TIMING },
    placement: replicas > 1 ? placementRules(request.site) : undefined,
    update: { strategy: electsLeader ? UpdateStrategy.SURGE : UpdateStrategy.RECREATE },
    pod: controller.pods,
  };
}

/**
 * Returns the placement of the controller's pods, which never share a node. Different zones are only preferred, because
 * a standby pod in the same zone is better than one that can't be scheduled.
 */
function placementRules(site: SitePlan): PlacementPlan[] {
  return [
    { domain: Domain.HOST, maxPods: 1, required: true },
    ...(site.zones.length > 1 ? [{ domain: Domain.ZONE, maxPods: 1, required: false }] : []),
  ];
}

function resolvePorts(path: string, { healthPort = 8081, metrics, webhook }: OperatorController): PortPlan[] {
  const ports: PortPlan[] = [
    // probes come from the pod's node, from which network policies always allow connections
    { name: 'health', containerPort: healthPort, audience: Audience.PEERS },
    { name: 'metrics', containerPort: metrics?.port ?? 8080, audience: Audience.MONITORING },
    ...(webhook ? [{ name: WEBHOOK, containerPort: webhook.port ?? 9443, audience: Audience.OUTSIDE }] : []),
  ];
  for (const { name, containerPort } of ports) {
    if (!Number.isInteger(containerPort) || containerPort < 1 || containerPort > 65535) {
      refuse({
        path,
        what: `port ${name} of the controller`,
        got: String(containerPort),
        expected: 'a whole number from 1 to 65535',
        change: 'choose another port',
      });
    }
  }
  const clash = ports.find(
    ({ containerPort }, at) => ports.findIndex((other) => other.containerPort === containerPort) !== at,
  );
  if (clash) {
    const first = ports.find(({ containerPort }) => containerPort === clash.containerPort)!;
    refuse({
      path,
      what: `port ${clash.name} of the controller`,
      got: `${clash.containerPort}, which is also the port ${first.name}`,
      expected: 'a unique port',
      change: 'choose another port',
    });
  }
  return ports;
}

function controllerEnvironment(
  { path, name, namespaceName, controller }: ControllerRequest,
  electsLeader: boolean,
): Record<string, string> {
  const { healthPort = 8081, metrics, webhook, watchedNamespaces: watched } = controller;
  if (watched === undefined && controller.pods?.environment?.WATCH_NAMESPACE !== undefined) {
    refuse({
      path,
      what: 'environment variable WATCH_NAMESPACE of controller',
      problem: 'it must not be set, because the variable does not change the RBAC permissions',
      change: 'set watchedNamespaces',
    });
  }
  return {
    HEALTH_PORT: String(healthPort),
    LEADER_ELECTION: String(electsLeader),
    ...(electsLeader && { LEADER_ELECTION_LEASE: resolveLeaseName(path, name, controller) }),
    METRICS_PORT: String(metrics?.port ?? 8080),
    OPERATOR_NAMESPACE: namespaceName,
    ...(watched && { WATCH_NAMESPACE: watched.join() }), // the API server drops empty values
    ...(webhook && {
      WEBHOOK_CERTIFICATES: resolveCertificatePath(path, webhook),
      WEBHOOK_PORT: String(webhook.port ?? 9443),
    }),
  };
}

function resolveLeaseName(path: string, name: string, { leaseName: configured }: OperatorController): string {
  if (configured === undefined) return name;
  return isObjectName(configured)
    ? configured
    : refuse({
        path,
        what: 'controller.leaseName',
        got: `'${configured}'`,
        expected: 'an object name with lower case letters, digits, hyphens and dots',
        change: "write it like 'da1d9c86.example.com'",
      });
}

function checkCollectorNamespace(path: string, name: string): string {
  return isNamespaceName(name)
    ? name
    : refuse({
        path,
        what: 'controller.metrics.collectorNamespace',
        got: `'${name}'`,
        expected: 'the name of a namespace',
        change: "write it like 'monitoring'",
      });
}

/**
 * Returns the folder in which the webhook's certificate is mounted. It must be absolute: Kubernetes resolves a relative
 * path from the root, but the program resolves it from its working directory.
 */
function resolveCertificatePath(
  path: string,
  { certificatePath: configured = DEFAULT_CERTIFICATE_PATH }: OperatorWebhook,
): string {
  return /^\/[^:]+$/.test(configured)
    ? configured
    : refuse({
        path,
        what: 'controller.webhook.certificatePath',
        got: `'${configured}'`,
        expected: 'the absolute path of a folder',
        change: `write it like '${DEFAULT_CERTIFICATE_PATH}'`,
      });
}

function checkPermissions(path: string, prop: string, permissions: ApiPermission[] = []): ApiPermission[] {
  const withoutVerbs = permissions.find(({ verbs }) => verbs.length === 0);
  if (withoutVerbs) {
    refuse({
      path,
      what: `controller.${prop} on ${withoutVerbs.resource}`,
      got: 'no verb',
      expected: 'one or more',
      change: "write verbs: ['get'], or remove it",
    });
  }
  return permissions;
}

/**
 * Returns the permissions of `grants`. Those without a scope apply to the watched namespaces, because the controller
 * creates its Roles there.
 */
function resolveGrants(path: string, { grants, watchedNamespaces: namespaces }: OperatorController): ApiPermission[] {
  const defaultScope = namespaces ? { namespaces } : { clusterWide: true };
  return checkPermissions(path, 'grants', grants).map((permission) =>
    permission.namespaces || permission.clusterWide ? permission : { ...permission, ...defaultScope },
  );
}

function checkWatchedNamespaces(path: string, names: string[] | undefined): string[] | undefined {
  if (names === undefined) return undefined;
  const what = 'controller.watchedNamespaces';
  if (names.length === 0) {
    refuse({ path, what, got: 'none', expected: 'names of namespaces', change: 'remove it to watch all namespaces' });
  }
  const invalid = names.find((name, at) => !isNamespaceName(name) || names.indexOf(name) !== at);
  if (invalid !== undefined) {
    const isDuplicate = isNamespaceName(invalid);
    refuse({
      path,
      what,
      got: `'${invalid}'${isDuplicate ? ' twice' : ''}`,
      expected: 'names of namespaces, each once',
      change: isDuplicate ? 'remove one' : "write it like 'shop'",
    });
  }
  return names;
}

function resolveFinalizedKinds({ path, resources, controller }: ControllerRequest): string[] {
  const kinds = resources.map(({ kind }) => kind);
  for (const kind of controller.finalizes ?? []) {
    if (!kinds.includes(kind)) {
      refuse({
        path,
        what: 'controller.finalizes',
        got: `'${kind}'`,
        expected: `one of ${kinds.join(', ')}`,
        change: `did you mean ${nearestWord(kind, kinds).word}?`,
      });
    }
  }
  return controller.finalizes ?? [];
}

function webhookEndpoint(): EndpointPlan {
  return {
    name: WEBHOOK,
    suffix: WEBHOOK,
    component: COMPONENT,
    port: WEBHOOK,
    role: EndpointRole.ANY,
    selectedBy: MemberSelection.ALL,
    encrypted: true,
    credentials: Credentials.NONE,
  };
}

/**
 * Returns the webhook's server certificate. The API server calls `<service>.<namespace>.svc`:
 * https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/#service-reference
 */
function webhookCertificate(name: string, namespaceName: string, secretName: string): CertificatePlan {
  const service = webhookServiceName(name);
  return {
    name: WEBHOOK,
    secretName,
    commonName: service,
    organization: MANAGED_BY_VALUE,
    dnsNames: [`${service}.${namespaceName}.svc`, `${service}.${namespaceName}`],
  };
}

/** Returns the name of the webhook's Service and certificate. */
export function webhookServiceName(name: string): string {
  return `${name}-${WEBHOOK}`;
}

/** Returns the tag or digest of the image. */
function imageTagOrDigest(image: string): string {
  return /[:@]([^:@/]+)$/.exec(image)?.[1] ?? 'latest';
}
