import { Chart, Duration } from 'cdk8s';
import { checkNamespaceName } from './watches';
import { refuse } from '../../core/guarantees/message';
import { suggestValidSpelling } from '../../core/props/hint-code';
import { checkWholeSeconds } from '../../core/props/values';
import { VENDOR_FOLDER } from '../vendor/release';

/**
 * Options of a vendored release.
 */
export interface VendoredInstallOptions {
  /**
   * The folder with the lock file, relative to the working directory.
   * @default 'vendor'
   */
  readonly folder?: string;
  /**
   * The chart for the CustomResourceDefinitions, so that they can be applied first and are never pruned.
   * @default - the chart of the operator
   */
  readonly definitionsIn?: Chart;
}

/**
 * Options of an installation with Argo CD.
 */
export interface ArgoCdInstallOptions {
  /**
   * The namespace of Argo CD, in which the Application is created.
   * @default 'argocd'
   */
  readonly namespaceName?: string;
  /**
   * The Argo CD project of the Application.
   * @default 'default'
   */
  readonly project?: string;
}

/**
 * Options of an installation with Flux.
 */
export interface FluxInstallOptions {
  /**
   * The interval at which Flux compares the cluster with the chart. Whole seconds, 60 or more.
   * @default Duration.minutes(10)
   */
  readonly every?: Duration;
}

/** @internal */
interface InstallMethod {
  readonly vendored?: { readonly folder: string; readonly definitionsIn?: Chart };
  readonly argoCd?: { readonly namespaceName: string; readonly project: string };
  readonly flux?: { readonly everySeconds: number };
}

/**
 * How an operator is installed.
 */
export class OperatorInstall {
  /**
   * Uses a release that `npx cdk8s-data vendor <operator>@<version>` added to the repository. All objects are part of
   * the manifests, so you can review them before they are applied. Synthesis reads only the lock file and the release,
   * and fails if a file was changed.
   */
  public static vendored(options: VendoredInstallOptions = {}): OperatorInstall {
    const { folder = VENDOR_FOLDER, definitionsIn } = options;
    if (folder === '') {
      refuse({
        path: 'OperatorInstall.vendored',
        what: 'folder',
        got: 'an empty string',
        expected: 'a folder of the repository',
        change: "write folder: 'vendor'",
      });
    }
    return new OperatorInstall({ vendored: { folder, definitionsIn } });
  }

  /**
   * Uses the project's Helm chart, which Argo CD 3.1 or later renders in the cluster: an `Application`. The operator's
   * objects are not part of the manifests. The Application neither prunes nor has a finalizer, so the operator and its
   * CRDs stay when it is deleted.
   *
   * @throws if a name is not valid
   */
  public static argoCd(options: ArgoCdInstallOptions = {}): OperatorInstall {
    const path = 'OperatorInstall.argoCd';
    const { namespaceName = 'argocd', project = 'default' } = options;
    checkNamespaceName(path, 'namespaceName', namespaceName);
    if (!/^\S+$/.test(project)) {
      refuse({
        path,
        what: 'project',
        got: `'${project}'`,
        expected: 'the name of an Argo CD project',
        change: `write project: ${suggestValidSpelling(project, /^\S+$/, 'default')}, or remove it`,
      });
    }
    return new OperatorInstall({ argoCd: { namespaceName, project } });
  }

  /**
   * Uses the project's Helm chart, which Flux 2.6 or later installs: a `HelmRelease` and the source of its chart, in
   * the operator's namespace. The operator's objects are not part of the manifests. CRDs are created and updated with
   * the chart, and stay when the release is deleted.
   *
   * @throws if `every` is not a whole number of seconds, 60 or more
   */
  public static flux(options: FluxInstallOptions = {}): OperatorInstall {
    const { every = Duration.minutes(10) } = options;
    const everySeconds = checkWholeSeconds('OperatorInstall.flux', 'every', every, 'Duration.minutes(10)', 60);
    return new OperatorInstall({ flux: { everySeconds } });
  }

  private constructor(
    /** @internal */
    public readonly _method: InstallMethod,
  ) {}
}
