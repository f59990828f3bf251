import { IConstruct } from 'constructs';
import { inProgramLanguage } from './python';
import { checkReason } from './reason';
import {
  ACKNOWLEDGEMENT_METADATA,
  AS_ERRORS_METADATA,
  findAcknowledgement,
  LoggedAcknowledgement,
  LoggedWarning,
  readMetadata,
  trackWarnings,
  WARNING_METADATA,
} from './warning-log';

/** A warning that the library has reported. */
export interface ReportedWarning {
  /** The kind of the warning, such as `config/unknown`. */
  readonly id: string;
  /** The path of its construct. It is empty for the app. */
  readonly path: string;
  /** The problem and the fix. The wording may change. */
  readonly message: string;
  /**
   * The reason with which it is acknowledged.
   * @default - it is not acknowledged
   */
  readonly reason?: string;
}

/** A call of `Warnings.acknowledge()`. */
export interface WarningAcknowledgement {
  /** The ID of the warnings. */
  readonly id: string;
  /** The path of the scope to which it applies. It is empty for the app. */
  readonly path: string;
  /** Why the warnings are acceptable. */
  readonly reason: string;
}

/**
 * The library's warnings for an app, a chart or another construct, and for all constructs in it.
 * docs/reference/warnings.md lists their IDs.
 */
export class Warnings {
  /** Returns the warnings of a scope. */
  public static of(scope: IConstruct): Warnings {
    trackWarnings(scope);
    return new Warnings(scope);
  }

  private constructor(private readonly scope: IConstruct) {}

  /** The warnings so far, including acknowledged ones. Synthesis finds many of them, so read this after it. */
  public get all(): ReportedWarning[] {
    return this.scope.node.findAll().flatMap((construct) =>
      readMetadata<LoggedWarning>(construct, WARNING_METADATA).map((warning) => ({
        id: warning.id,
        message: inProgramLanguage(warning.message),
        path: construct.node.path,
        reason: findAcknowledgement(construct, warning.id)?.reason,
      })),
    );
  }

  /** The acknowledgements of this scope, of the scopes around it, and of the constructs in it. */
  public get acknowledgements(): WarningAcknowledgement[] {
    const { node } = this.scope;
    return [...node.scopes.slice(0, -1), ...node.findAll()].flatMap((construct) =>
      readMetadata<LoggedAcknowledgement>(construct, ACKNOWLEDGEMENT_METADATA).map((acknowledgement) => ({
        ...acknowledgement,
        path: construct.node.path,
      })),
    );
  }

  /** Makes synthesis fail with each warning that is not acknowledged, instead of printing it. */
  public treatAsErrors(): void {
    this.scope.node.addMetadata(AS_ERRORS_METADATA, true);
  }

  /**
   * Accepts the warnings with an ID. They are no errors, and are not printed after this call. A constructor prints its
   * warnings at once, so acknowledge those on the chart before you create the construct. A warning about a value, such
   * as a platform or a store, belongs to the app.
   *
   * @param id the ID in brackets at the end of the warning, such as `config/unknown`. An ID that no warning
   * has is without effect
   * @param reason why the warning is acceptable, for reviewers of the program; at least 10 characters
   */
  public acknowledge(id: string, reason: string): void {
    const place = { path: this.scope.node.path || 'app', what: `acknowledge('${id}')` };
    const change = "explain why the warning is acceptable, such as 'the mesh encrypts this connection'";
    this.scope.node.addMetadata(ACKNOWLEDGEMENT_METADATA, { id, reason: checkReason({ ...place, change }, reason) });
  }
}
