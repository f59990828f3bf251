import {
  BROKER,
  BROKER_ID_OFFSET,
  checkClusterId,
  deriveClusterId,
  CONTROLLER,
  CONTROLLER_ID_OFFSET,
} from './identity';
import { checkExternalAccess, externalDnsNames } from './kafka-external-access';
import { KafkaOptions } from './kafka-options';
import { OLDEST_METADATA } from './kafka-version';
import { agentSetup, monitoring } from './monitoring/watching';
import { OPERATIONS } from './operations';
import { checkAddedListeners, listenerEndpoints, listenerPort } from './server/added-listeners';
import { recordMounts } from './server/empty-volumes';
import { checkKafkaImage } from './server/image';
import { clientEndpoints, QUORUM_LISTENER } from './server/listeners';
import { ResolvedCluster, memberComponent, MemberGroup } from './server/members';
import { BROKER_DEFAULTS, CONTROLLER_DEFAULTS, memberResources } from './server/memory';
import { ADMIN_CERTIFICATE, certificatePrincipal } from './server/subjects';
import { connectionSettings, warnOfConnectionLimit } from './settings/connection-limit';
import { configTask } from './settings/live-settings';
import { kafkaPropEdits } from './settings/prop-edits';
import {
  declaredReplication,
  derivedReplication,
  Replication,
  replicationConflicts,
  replicationSettings,
} from './settings/replication';
import { checkBrokerConfig, commonSettings, providerSettings, RACK_SETTINGS } from './settings/settings';
import { resolveDrainingBrokers, rebalanceTask, resolveRebalanceSpeed } from './setup/rebalance';
import { featuresTask, initializedTask } from './setup/tasks';
import { refuse } from '../../core/guarantees/message';
import { withJmxExporter } from '../../core/metrics/jmx-exporter';
import {
  PdbPlan,
  CertificatePlan,
  Domain,
  Failure,
  GroupPlan,
  LossEffect,
  Takeover,
  WorkloadPlan,
} from '../../core/plan';
import { withoutUndefined } from '../../core/plan/absent';
import { GIB } from '../../core/props/bytes';
import { checkImage } from '../../core/props/image';
import { imageName, IMAGES } from '../../core/props/known-images';
import { resolveResources } from '../../core/props/resources';
import { checkWholeNumber } from '../../core/props/values';
import { majorOf } from '../../core/props/version';
import { serviceDnsNames } from '../../render/builtin/names';
import { clusterCertificate } from '../../workloads/cluster/clients/credentials';
import { storageOf } from '../../workloads/cluster/data-storage';
import { PlanRequest, StorageRequest } from '../../workloads/cluster/engine';
import { LibraryEngine } from '../../workloads/cluster/library-engine';
import { memberAddresses, memberDnsNames } from '../../workloads/cluster/members/addresses';

/** Options that only affect the files of the members and the Jobs of this library. */
const BUILTIN_OPTIONS = ['image', 'clusterId', 'memberSubjects'] as const;
const CONTROLLER_OPTIONS = ['controllers', 'controllerStorage', 'controllerResources'] as const;
/** The most members of one kind, because the node IDs of controllers start at 1000. */
const MAX_MEMBERS = CONTROLLER_ID_OFFSET - BROKER_ID_OFFSET;

/**
 * Apache Kafka in KRaft mode: brokers that store partitions, and a quorum of controllers that stores the metadata.
 */
export class KafkaEngine implements LibraryEngine<KafkaOptions> {
  public readonly isOfLibrary = true;

  constructor(public readonly options: KafkaOptions) {}

  public withOptions(options: KafkaOptions): KafkaEngine {
    return new KafkaEngine(options);
  }

  public propEdits(request: PlanRequest) {
    return kafkaPropEdits(request, this.options);
  }

  public plan(request: PlanRequest): WorkloadPlan {
    const { options } = this;
    const combined = options.combined ?? false;
    if (combined) checkCombined(request.path, options);
    this.checkExternalAccessProp(request);
    checkAddedListeners(request, options);
    const config = checkBrokerConfig(request.path, options.version, options.config, request.operatorName);
    const derived = derivedReplication(request.replicas);
    const replication = declaredReplication(derived, config);
    const certificates = this.certificates(request, combined);
    checkMemberSubjects(request, options, certificates);
    const cluster = this.resolveCluster(request, certificates, combined);
    if (request.operatorName === undefined) checkKafkaImage(request.path, cluster.image, options.version);
    const resources = memberResources(request, 'resources', request.resources, BROKER_DEFAULTS, options.heap);
    warnOfConnectionLimit(request.path, resources.heapBytes!, config);
    const settings = {
      ...commonSettings(),
      ...replicationSettings(derived),
      ...(request.site.zones.length > 1 && RACK_SETTINGS),
      ...providerSettings(config),
      ...config,
    };
    const brokerSettings = { ...connectionSettings(resources.heapBytes!), ...settings };
    const draining = this.drainingBrokers(request, combined);
    const members = this.resolveMembers(request, settings, { settings: brokerSettings, resources, draining }, combined);
    const taskContext = { ...request, image: cluster.image, plaintext: cluster.plaintext };
    const rebalanceSpeed = resolveRebalanceSpeed(request.path, options.rebalance);
    const tasks = [
      configTask(taskContext, brokerSettings),
      featuresTask(taskContext, cluster.metadataVersion),
      rebalanceTask(taskContext, request.replicas, draining, rebalanceSpeed),
      ...(members.some((group) => recordMounts(request, group).length > 0)
        ? [initializedTask(taskContext, request.operatorName)]
        : []),
    ];
    const { metrics } = request;
    const builtinOptions = BUILTIN_OPTIONS.filter((option) => options[option] !== undefined);
    return {
      name: request.name,
      namespaceName: request.namespaceName,
      system: 'kafka',
      version: options.version.version,
      stateVersion: cluster.metadataVersion,
      ...(!options.version.proven && { unproven: `kafka ${options.version.minor}` }),
      guarantees: request.guarantees,
      site: request.site,
      components: members
        .map((member) => memberComponent(cluster, member))
        .map((planned) =>
          metrics ? withJmxExporter(planned, request, metrics, agentSetup(planned, request)) : planned,
        ),
      groups: replicationGroups(members, replication, request),
      pdbs: podDisruptionBudgets(members),
      endpoints: [
        ...clientEndpoints(cluster.plaintext, options.externalAccess),
        ...(options.addedListeners ?? []).flatMap(listenerEndpoints),
      ],
      certificates,
      tasks: tasks.map((task) => ({ ...task, ...withoutUndefined({ pod: request.pods }) })),
      rebalance: rebalanceSpeed,
      commonFiles: BROKER,
      ...(metrics && { monitoring: monitoring(members, request, metrics) }),
      ...(builtinOptions.length > 0 && { builtinOptions }),
      operations: OPERATIONS,
      acceptedRisks: request.acceptedRisks,
      conflicts: replicationConflicts(derived, request.guarantees, request.replicas, config, {
        zones: request.site.zones.length,
      }),
    };
  }

  /** Returns the image of members and Jobs. */
  public image(imageRegistry?: string): string {
    const { image, version } = this.options;
    return image ?? imageName(IMAGES.kafka, imageRegistry, version.version);
  }

  private resolveCluster(request: PlanRequest, certificates: CertificatePlan[], combined: boolean): ResolvedCluster {
    const { options } = this;
    const quorumComponent = combined ? BROKER : CONTROLLER;
    const voterCount = combined ? this.resolveBrokerCount(request) : this.resolveControllerCount(request);
    const { clusterId } = options;
    return {
      request,
      image: checkImage(
        request.path,
        options.image === undefined ? 'imageRegistry' : 'image',
        this.image(request.imageRegistry),
      ),
      clusterId:
        clusterId === undefined
          ? deriveClusterId(request.namespaceName, request.name)
          : checkClusterId(request.path, clusterId),
      metadataVersion: this.resolveMetadataVersion(request.path),
      plaintext: options.plaintext ?? false,
      superUsers: certificates.map((c) => this.superUserPrincipal(c)),
      bootstrapControllers: memberAddresses(request, quorumComponent, voterCount, QUORUM_LISTENER.portNumber),
      externalAccess: options.externalAccess,
      addedPorts: (options.addedListeners ?? []).map(listenerPort),
    };
  }

  private checkExternalAccessProp(request: PlanRequest): void {
    const { externalAccess, plaintext } = this.options;
    const { path, secretNames } = request;
    if (externalAccess === undefined) return;
    checkExternalAccess(path, externalAccess, this.resolveBrokerCount(request), secretNames === undefined);
    if (plaintext) {
      refuse({
        path,
        what: 'externalAccess',
        problem: 'plaintext: true would let clients from outside connect without encryption or authentication',
        change: 'remove plaintext or externalAccess',
      });
    }
  }

  private resolveMembers(
    request: PlanRequest,
    settings: Record<string, string>,
    ofBrokers: Pick<MemberGroup, 'settings' | 'resources' | 'draining'>,
    combined: boolean,
  ): MemberGroup[] {
    const { options } = this;
    const controllers: MemberGroup = {
      name: CONTROLLER,
      roles: ['controller'],
      replicas: combined ? 1 : this.resolveControllerCount(request),
      storage: this.controllerStorage(request),
      resources: memberResources(
        request,
        'controllerResources',
        resolveResources(request.path, options.controllerResources, 'controllerResources'),
        CONTROLLER_DEFAULTS,
      ),
      settings,
    };
    const brokers: MemberGroup = {
      name: BROKER,
      roles: combined ? ['broker', 'controller'] : ['broker'],
      replicas: this.resolveBrokerCount(request),
      storage: combined ? this.checkQuorumStorage(request, 'storage', request.storage) : request.storage,
      ...ofBrokers,
    };
    return combined ? [brokers] : [controllers, brokers];
  }

  private drainingBrokers(request: PlanRequest, combined: boolean): number[] {
    const draining = resolveDrainingBrokers(request.path, request.replicas, this.options.draining);
    if (combined && draining.length > 0) {
      refuse({
        path: request.path,
        what: 'draining',
        problem: "with combined: true brokers can't be drained, because the library can't remove them from the quorum",
        change: 'keep the brokers, or move to a cluster without combined',
      });
    }
    return draining;
  }

  private resolveBrokerCount(request: PlanRequest): number {
    if (request.replicas > MAX_MEMBERS) {
      refuse({
        path: request.path,
        what: 'replicas',
        got: String(request.replicas),
        expected: 'at most 1000 brokers, because the node IDs from 1000 on belong to controllers',
        change: 'use a second cluster',
      });
    }
    return request.replicas;
  }

  private resolveControllerCount(request: PlanRequest): number {
    const count = this.options.controllers;
    if (count === undefined) {
      return request.guarantees.survives === Failure.NONE && !request.guarantees.servesDuringMaintenance ? 1 : 3;
    }
    if (count > MAX_MEMBERS) {
      refuse({
        path: request.path,
        what: 'controllers',
        got: String(count),
        expected: `at most ${MAX_MEMBERS}`,
        change: 'write controllers: 3, or 5 to tolerate the loss of two',
      });
    }
    return checkWholeNumber(request.path, 'controllers', count, 1, 3);
  }

  /**
   * Returns the storage of each controller. It is persistent even if that of the brokers is not, because without its
   * metadata the cluster is lost.
   */
  private controllerStorage(request: PlanRequest): StorageRequest {
    const { controllerStorage } = this.options;
    if (controllerStorage) {
      return this.checkQuorumStorage(
        request,
        'controllerStorage',
        storageOf(request.path, controllerStorage._toRequest()),
      );
    }
    const { bytes, persistent, ...rest } = request.storage;
    return { ...rest, persistent: true, retain: persistent ? rest.retain : true, bytes: Math.min(10 * GIB, bytes) };
  }

  /**
   * Refuses ephemeral storage for the members of the quorum. A member stores on its disk that it has bootstrapped the
   * quorum, so a quorum whose disks are all empty would never start again.
   */
  private checkQuorumStorage(request: PlanRequest, what: string, storage: StorageRequest): StorageRequest {
    if (!storage.persistent) {
      refuse({
        path: request.path,
        what,
        problem: "controllers can't use ephemeral storage, because a quorum with empty disks does not start again",
        change: `write ${what}: DataStorage.persistent(Size.gibibytes(5))`,
      });
    }
    return storage;
  }

  private resolveMetadataVersion(path: string): string {
    const { version, metadataVersion } = this.options;
    if (metadataVersion === undefined) return version.minor;
    if (!/^[1-9]\d*\.(0|[1-9]\d*)$/.test(metadataVersion)) {
      refuse({
        path,
        what: 'metadataVersion',
        got: `'${metadataVersion}'`,
        expected: 'major.minor',
        change: `write metadataVersion: '${/[1-9]\d*\.(0|[1-9]\d*)/.exec(metadataVersion)?.[0] ?? version.minor}'`,
      });
    }
    if (!version.speaks(metadataVersion)) {
      refuse({
        path,
        what: 'metadataVersion',
        got: `'${metadataVersion}'`,
        expected: `${OLDEST_METADATA}, the oldest version with which controllers can join automatically, or 4.0 to ${version.minor}, the version of the binaries`,
        change:
          majorOf(metadataVersion) < 4
            ? 'raise it on the existing cluster first'
            : 'raise version first, and metadataVersion in a later commit',
      });
    }
    return metadataVersion;
  }

  private certificates(request: PlanRequest, combined: boolean): CertificatePlan[] {
    if (this.options.plaintext) return [];
    const { name, namespaceName, site } = request;
    const superUserCertificate = (holder: string, dnsNames: string[]) => ({
      ...clusterCertificate(request, holder, dnsNames),
      logsInAs: 'a super user',
    });
    const { externalAccess } = this.options;
    const external = externalAccess ? externalDnsNames(externalAccess, request.replicas) : [];
    return [
      ...(combined ? [] : [superUserCertificate(CONTROLLER, memberDnsNames(request, CONTROLLER, site))]),
      superUserCertificate(BROKER, [
        name,
        `${name}.${namespaceName}`,
        ...serviceDnsNames(`${name}.${namespaceName}.svc`, site),
        ...memberDnsNames(request, BROKER, site),
        ...external,
      ]),
      superUserCertificate(ADMIN_CERTIFICATE, []),
    ];
  }

  private superUserPrincipal(certificate: CertificatePlan): string {
    const subject = this.options.memberSubjects?.[certificate.name];
    return subject === undefined ? certificatePrincipal(certificate) : `User:${subject}`;
  }
}

/** Refuses the options of dedicated controllers. */
function checkCombined(path: string, options: KafkaOptions): void {
  const what = CONTROLLER_OPTIONS.find((option) => options[option] !== undefined);
  if (what === undefined) return;
  refuse({ path, what, problem: 'with combined: true the brokers are the controllers', change: `remove ${what}` });
}

/** Refuses subjects that no certificate of a member has. The renderers of operators refuse all. */
function checkMemberSubjects(
  { path, secretNames, operatorName }: PlanRequest,
  { memberSubjects = {} }: KafkaOptions,
  certificates: CertificatePlan[],
): void {
  if (operatorName !== undefined) return;
  const names = certificates.map(({ name }) => name);
  for (const name of Object.keys(memberSubjects)) {
    const place = { path, what: `memberSubjects['${name}']`, change: 'remove it' };
    if (!names.includes(name)) {
      refuse({ ...place, problem: `the cluster has no such certificate, only ${names.join(', ') || 'plaintext'}` });
    }
    if (secretNames === undefined) {
      refuse({ ...place, problem: 'without Certificates.secrets() the library chooses the subject' });
    }
  }
}

/** Describes for the rules how the metadata quorum and the partitions are replicated. */
function replicationGroups(members: MemberGroup[], replication: Replication, request: PlanRequest): GroupPlan[] {
  const voters = members.find((m) => m.roles.includes('controller'))!;
  const majority = Math.floor(voters.replicas / 2) + 1;
  const overZones = request.site.zones.length > 1 ? { spreadOver: Domain.ZONE } : {};
  const common = { takeover: Takeover.SYSTEM, lossOfOne: LossEffect.NOTHING, holdsState: true };
  return [
    {
      ...common,
      name: 'quorum',
      components: [voters.name],
      copies: voters.replicas,
      servesWith: majority,
      acknowledgedBy: majority,
      votes: true,
    },
    {
      ...common,
      name: 'partitions',
      components: [BROKER],
      copies: replication.factor,
      servesWith: replication.minInSync,
      acknowledgedBy: replication.minInSync,
      electsStale: replication.uncleanElection,
      ...overZones,
    },
  ];
}

/**
 * Returns the PDBs with which brokers and controllers are evicted one at a time: each eviction waits until the
 * previous member is in sync again. A single member has no PDB.
 */
function podDisruptionBudgets(members: MemberGroup[]): PdbPlan[] {
  return members.filter((m) => m.replicas > 1).map((m) => ({ components: [m.name], maxUnavailable: 1 }));
}
