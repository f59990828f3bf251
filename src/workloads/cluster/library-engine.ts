import { PlanRequest } from './engine';
import { IClusterEngine } from './own-engine/engine-spec';
import { PropEdits } from '../../core/guarantees/declaration';
import { WorkloadPlan } from '../../core/plan';

/** A request together with the options of its engine. */
export interface RequestWithOptions<Options> extends PlanRequest {
  readonly options: Options;
}

/**
 * An engine of this library. Unlike a user's, it writes the whole plan, and the commands have a model of its system.
 */
export interface LibraryEngine<Options = any> {
  readonly isOfLibrary: true;
  readonly options: Options;
  /**
   * Returns the plan for a declaration, and always the same for the same request.
   * @throws if the system does not support the declaration
   */
  plan(request: PlanRequest): WorkloadPlan;
  /** Returns the same engine with other options. */
  withOptions(options: Options): LibraryEngine<Options>;
  /** Returns the edits of its options that the errors of rules try. */
  propEdits(request: PlanRequest): PropEdits<RequestWithOptions<Options>>[];
}

/** Lets a construct pass its engine in the props of `DataCluster`, which tells the two kinds apart again. */
export function asClusterEngine(engine: LibraryEngine): IClusterEngine {
  return engine as unknown as IClusterEngine;
}

export function isLibraryEngine(engine: IClusterEngine | LibraryEngine): engine is LibraryEngine {
  return 'isOfLibrary' in engine;
}
