import type { Size } from 'cdk8s';
import { SavepointRequest } from './savepoint';
import { FlowDatabase } from '../../core/flow/flow-database';
import { FlowServer } from '../../core/flow/flow-server';
import { refuse } from '../../core/guarantees/message';
import { MetricsRequest } from '../../core/metrics/metrics';
import {
  AcceptedRisk,
  ConfigMapMountPlan,
  FlowPlan,
  GuaranteeFacts,
  PodOptions,
  SecretMountPlan,
  SitePlan,
  VolumePlan,
} from '../../core/plan';
import { GIB, MIB } from '../../core/props/bytes';
import { StoreRequest, StoreUse } from '../../core/store/store';

/** A validated declaration with all defaults filled in. An application creates a plan from it. */
export interface StreamRequest {
  /** The construct's path, for messages. */
  readonly path: string;
  /** The processor's name. */
  readonly name: string;
  /** Its Kubernetes namespace. */
  readonly namespaceName: string;
  /** The folder to which the app writes its manifests. */
  readonly outdir: string;
  /** The number of parallel instances of the program: 1 or more. */
  readonly parallelism: number;
  /**
   * The store for its state.
   * @default - none: the state is lost with the pods
   */
  readonly state?: StoreRequest;
  /**
   * The interval between checkpoints in seconds. Only with `state`.
   * @default - no checkpoints
   */
  readonly checkpointSeconds?: number;
  /** The sources that it reads and the sinks that it writes to. */
  readonly flows: FlowPlan[];
  /** The declared clusters to which these belong. */
  readonly servers?: FlowServer[];
  /** The databases and keyspaces among them. */
  readonly databases?: FlowDatabase[];
  /** The object stores and shared volumes among them. */
  readonly stores?: StoreUse[];
  /** Secrets that its pods need to connect to them. */
  readonly secrets: SecretMountPlan[];
  /** ConfigMaps that its pods need to connect to them. */
  readonly configMaps: ConfigMapMountPlan[];
  /**
   * The release: numbers and dots, without leading zeros. The plan must then have a component whose `run` is derived
   * from it.
   */
  readonly release?: string;
  /**
   * The savepoint with which it is stopped.
   * @default - none: it continues to run
   */
  readonly upgrade?: SavepointRequest;
  /**
   * The savepoint from which this run starts.
   * @default - the last state
   */
  readonly restoreFrom?: SavepointRequest;
  /**
   * Whether it is paused. It keeps its state. The plan must then have a component with `suspended`, or with
   * `job.suspended`.
   */
  readonly suspended?: boolean;
  /** The guarantees. */
  readonly guarantees: GuaranteeFacts;
  /** The platform. */
  readonly site: SitePlan;
  /** The user's additions to the pods. */
  readonly pods?: PodOptions;
  /**
   * Registry, with an optional path, that replaces the one of the application's default images.
   * @default - the registry of the application's images
   */
  readonly imageRegistry?: string;
  /**
   * The metrics exporter and how the metrics are scraped.
   * @default - no metrics
   */
  readonly metrics?: MetricsRequest;
  /**
   * The longest time in seconds that it may be behind its sources. The plan must then have an alert with the name
   * `StreamLagging`. Only with `metrics`.
   * @default - no alert on lag
   */
  readonly maxLagSeconds?: number;
  /** Rules that may be violated. */
  readonly acceptedRisks: AcceptedRisk[];
}

/** Returns the volume for the local state of a worker. It is not retained, because that state can be read again. */
export function localStateVolume(
  path: string,
  prop: string,
  { size, storageClass }: { readonly size: Size; readonly storageClass?: string },
): Omit<VolumePlan, 'name' | 'path'> {
  const bytes = size.toKibibytes() * 1024;
  if (bytes >= GIB) return { bytes, persistent: true, retain: false, storageClass };
  const change = `write ${prop}: { size: Size.gibibytes(50) }`;
  return refuse({ path, what: `${prop}.size`, got: `${bytes / MIB} MiB`, expected: '1 GiB or more', change });
}
