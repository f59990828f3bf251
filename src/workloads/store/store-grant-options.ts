import { GrantOptions } from '../cluster/clients/grant-options';

/**
 * Options of the grant of a bucket.
 */
export interface StoreGrantOptions extends GrantOptions {
  /**
   * The beginning of the names of the `BUCKET_` variables: `UPLOADS_` gives `UPLOADS_BUCKET_NAME`. A workload with two
   * stores needs it for one of them. The variables of the SDKs get no prefix.
   * @default - none
   */
  readonly variablePrefix?: string;
}
