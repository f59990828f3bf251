// The description of a suite, with its requirements.
import { KubeObject } from './kubernetes/api';
import { SuiteImage } from '../images/suite-image';
import type { KafkaDeclaration } from '../systems/kafka/declaration';

/** The image with a Flink program. */
export type FlinkJob = 'counting:1' | 'counting:2' | 'totals:1';

/** The frameworks and training operators. */
export type TrainingPart = 'pytorch' | 'tensorflow' | 'training-operator' | 'jobset' | 'trainer' | 'kueue';

export interface Suite {
  readonly name: string;
  /** A name that selects it on the command line, together with the same suites of the other systems. */
  readonly group?: string;
  /** The file with its tests, or a folder of such files. */
  readonly file: string;
  readonly about: string;
  /** The Kafka clusters that it uses. Its proof depends on one of their manifests. */
  readonly worlds: readonly KafkaDeclaration[];
  /** The example that it uses, if that includes a program. Its proof depends on both. */
  readonly example?: string;
  /** Whether it applies the manifests of all examples. Its proof depends on them. */
  readonly examples?: boolean;
  /** Other objects that it applies. */
  readonly declared?: () => readonly KubeObject[];
  /** The images that its pods run, unless another property implies them. */
  readonly images?: readonly SuiteImage[];
  /** The names of images and the URLs of files that no package registry has. The folder of `--images` has them. */
  readonly supplied?: { readonly images: readonly string[]; readonly files: readonly string[] };
  /** Functions that download files into the cache before the cluster starts, which has no access to the internet. */
  readonly downloads?: readonly (() => Promise<string>)[];
  /** The commands of the CLI that it tests. Its proof depends on their sources. */
  readonly commands?: readonly string[];
  /** Systems that it does not run. Its proof ignores the files of those commands that are named after them. */
  readonly absentSystems?: readonly string[];
  /** Files and folders on which its proof depends although its tests don't import them, relative to conformance/. */
  readonly sources?: readonly string[];
  /** The Flink programs that its pods run. */
  readonly jobs?: readonly FlinkJob[];
  /** Whether its pods run Kafka, if it has no worlds. */
  readonly kafka?: boolean;
  /** Whether it kills processes, stops nodes or empties disks, which needs a separate cluster. */
  readonly powerOverNodes?: boolean;
  /** Whether it needs real nodes and images. */
  readonly nodes?: boolean;
  /** Whether it needs fake nodes. */
  readonly fakeNodes?: boolean;
  /** Whether it needs the exporter's image and promtool. */
  readonly metrics?: boolean;
  /** Whether it needs promtool alone. */
  readonly alerts?: boolean;
  /** Whether it needs a Prometheus server and kube-state-metrics. */
  readonly prometheus?: boolean;
  /** Whether it needs an object store. */
  readonly objectStore?: boolean;
  /** Whether it needs Argo CD. */
  readonly argoCd?: boolean;
  /** Whether it needs Flux. */
  readonly flux?: boolean;
  /** The images of frameworks and the training operators that it needs. */
  readonly training?: readonly TrainingPart[];
  /** Whether it needs no cluster. */
  readonly alone?: boolean;
  /** The programs of such a suite. Default: promtool and the JMX exporter. */
  readonly programs?: { readonly install: () => Promise<unknown>; readonly versions: string };
  /** Whether it needs the API servers of all versions. */
  readonly everyVersion?: boolean;
  /** The suite that includes this one. */
  readonly coveredBy?: string;
  /** Whether it or its builds take long. `.ci/run` omits these suites. */
  readonly long?: boolean;
}
