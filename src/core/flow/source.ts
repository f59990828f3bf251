import { ISource } from './ends';
import { checkExternalName } from './external';
import { FlowClient, FlowConnection } from './flow-client';
import { FlowDirection, FlowEnd } from '../plan';

/**
 * Options of an external source.
 */
export interface ExternalSourceOptions {
  /**
   * Whether the source can be read again from a saved position. Logs can; sockets and some queues can't.
   * @default true
   */
  readonly replayable?: boolean;
}

/**
 * A source that is not declared in this program. The program that reads it configures the address and the credentials
 * itself. The declaration is only used to check the delivery guarantee.
 */
export class Source implements ISource {
  /**
   * Declares an external source.
   * @throws if the name is not valid
   */
  public static external(name: string, options: ExternalSourceOptions = {}): Source {
    return new Source(checkExternalName('Source.external', name), options.replayable ?? true);
  }

  public readonly flowName: string;

  private constructor(
    name: string,
    private readonly replayable: boolean,
  ) {
    this.flowName = name;
  }

  /** @internal */
  public _connectSource(_client: FlowClient): FlowConnection {
    const end = this.replayable ? FlowEnd.REPLAYABLE : FlowEnd.PLAIN;
    return { flow: { name: this.flowName, direction: FlowDirection.IN, end }, secrets: [], configMaps: [] };
  }
}
