import { Construct } from 'constructs';
import { AnyServer } from './any-server';
import { ExistingDataServerProps, IDataServer } from './data-server-options';

/**
 * A server of any system that the library has no construct for, such as OpenSearch, MongoDB or ClickHouse.
 */
export class DataServer {
  /**
   * Refers to a server that a provider, an operator or a chart runs, so that workloads can get grants. The library
   * creates nothing on it.
   */
  public static existing(scope: Construct, id: string, props: ExistingDataServerProps): IDataServer {
    return new AnyServer(scope, id, props);
  }

  private constructor() {}
}
