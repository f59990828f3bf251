import { parseReleaseNumber } from './release-number';
import { MAX_SAVEPOINT_NAME_LENGTH } from './savepoint-name';
import { refuse } from '../../core/guarantees/message';
import { suggestValidSpelling } from '../../core/props/hint-code';
import { formatValue } from '../../core/props/values';

/**
 * A savepoint as plain data, for applications.
 */
export interface SavepointRequest {
  /** The name of a new savepoint, or the one-time token of a `restoreFrom`. */
  readonly name: string;
  /**
   * The path of the savepoint.
   * @default - unknown at synthesis: the pods read it from a ConfigMap
   */
  readonly path?: string;
  /**
   * The name of the existing savepoint in `Savepoint.named`.
   * @default - none
   */
  readonly savepoint?: string;
  /**
   * The release whose start the run goes back to. `name` is then that release too.
   * @default - none
   */
  readonly release?: string;
  /**
   * Whether the run starts without state.
   * @default false
   */
  readonly empty?: boolean;
  /**
   * Whether an operator replaces the state of its job with the one in `path`.
   * @default false
   */
  readonly redeploy?: boolean;
}

/**
 * Options of `Savepoint.at`.
 */
export interface SavepointOptions {
  /**
   * Whether an operator cancels its job and starts it from this path, once for each name and path, also if the store
   * has later state. The operator doesn't roll such a deployment back by itself. Built-in objects always start from the
   * path.
   * @default false - an operator reads the path only when it first deploys the job
   */
  readonly redeploy?: boolean;
}

/**
 * The complete state of a stream processor at one moment, from which a changed program can continue.
 */
export class Savepoint {
  /**
   * A new savepoint, with which the processor is stopped, for `upgrade`.
   * @param name at most 12 lower-case letters, digits and hyphens; it can be used only once.
   * @throws if the name is not valid
   */
  public static to(name: string): Savepoint {
    return new Savepoint({ name: checkSavepointName('Savepoint.to', name) });
  }

  /**
   * The state that a release started from, for a rollback with `restoreFrom` and `release`. If that release was skipped
   * or never started, it is the start of the next one that did. If there is none, as in a new environment, the job
   * continues from its last state.
   * @param release the first faulty release: `1.4.2`
   * @throws if the release is not valid
   */
  public static startOfRelease(release: string): Savepoint {
    const checked = parseReleaseNumber('Savepoint.startOfRelease', release);
    return new Savepoint({ name: checked, release: checked });
  }

  /**
   * The savepoint that `Savepoint.to(name)` took, for a rollback with `restoreFrom` and `release`. If the store has a
   * run with this name, it is the state that this run started from.
   * @param name the name of the savepoint
   * @param token a one-time token that differs from the name; `restoreFrom` refuses a savepoint without one
   * @throws if one of the names is not valid
   */
  public static named(name: string, token?: string): Savepoint {
    const savepoint = checkSavepointName('Savepoint.named', name);
    if (token === undefined || token === name) return new Savepoint({ name: savepoint });
    return new Savepoint({ name: checkSavepointName('Savepoint.named', token), savepoint });
  }

  /**
   * A savepoint or a retained checkpoint with a known path, for `restoreFrom`, such as a savepoint that was taken
   * manually or by another processor.
   * @param path the path that the system reported: `s3://shop-flink/fraud/savepoints/r8/savepoint-5c8a1e-1234567890ab`
   * @param name a one-time token
   * @throws if the path or the name is not valid
   */
  public static at(path: string, name: string, options: SavepointOptions = {}): Savepoint {
    if (!/^[a-z][a-z0-9+.-]*:\/*[^\s/]\S*$/.test(path)) {
      refuse({
        path: 'Savepoint.at',
        what: 'path',
        got: formatValue(path),
        expected: 'an address with a scheme',
        change: "write 's3://shop-flink/fraud/savepoints/r8/savepoint-5c8a1e-1234567890ab'",
      });
    }
    return new Savepoint({
      name: checkSavepointName('Savepoint.at', name),
      path,
      ...(options.redeploy && { redeploy: true }),
    });
  }

  /**
   * No state, for `restoreFrom`: the run starts as a first run does. The state of earlier runs stays in the store.
   * @param name a one-time token
   * @throws if the name is not valid
   */
  public static none(name: string): Savepoint {
    return new Savepoint({ name: checkSavepointName('Savepoint.none', name), empty: true });
  }

  private constructor(private readonly request: SavepointRequest) {}

  /** Returns the savepoint as plain data. @internal */
  public _toRequest(): SavepointRequest {
    return this.request;
  }
}

/** Checks a name. It is the last part of the names of Jobs, ConfigMaps and a folder. */
function checkSavepointName(path: string, name: string): string {
  const isValid = (text: string) =>
    /^[a-z0-9]([a-z0-9-]*[a-z0-9])?$/.test(text) && text.length <= MAX_SAVEPOINT_NAME_LENGTH;
  if (isValid(name)) return name;
  return refuse({
    path,
    what: 'name',
    got: formatValue(name),
    expected: `at most ${MAX_SAVEPOINT_NAME_LENGTH} lower-case letters, digits and hyphens, beginning and ending with a letter or a digit`,
    change: `write ${suggestValidSpelling(name, isValid, 'r8')}`,
  });
}
