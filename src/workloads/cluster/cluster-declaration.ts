import { IDataEngine, PlanRequest } from './engine';
import { isOwnEngine, LibraryEngine, planOfOwnEngine } from './own-engine';
import { CLUSTER_GUARANTEES, Declaration, Edit, PropEdits } from '../../core/guarantees/declaration';
import { replicasEdits } from '../../core/guarantees/edits';
import { Fix, fix } from '../../core/guarantees/fix';
import { Rule } from '../../core/guarantees/rule';

/* The edits of a cluster's props that the errors of rules try. */

/** A request together with the options of its engine. */
export interface EngineRequest<Options> extends PlanRequest {
  readonly options: Options;
}

/** Returns the parts of a cluster that its user can change. */
export function clusterDeclaration(engine: IDataEngine, request: PlanRequest): Declaration {
  const props = [replicasEdits(request), storageEdits(request)];
  if (isOwnEngine(engine)) {
    const plan = (edited: PlanRequest) => planOfOwnEngine(engine, edited);
    return { request, plan, guarantees: CLUSTER_GUARANTEES, props, hasOwnPlan: true };
  }
  const libraryEngine = engine as LibraryEngine;
  return {
    request: { ...request, options: libraryEngine.options },
    plan: ({ options, ...edited }) => libraryEngine.withOptions(options).plan(edited),
    guarantees: CLUSTER_GUARANTEES,
    props: [...props, ...libraryEngine.propEdits(request)],
  };
}

/** Returns an edit of an engine's options. `change` returns the options that get another value. */
export function optionEdit<Options>(
  words: Fix,
  change: (options: Options) => Partial<Options>,
): Edit<EngineRequest<Options>> {
  return {
    fix: words,
    apply: (request) => ({ ...request, options: { ...request.options, ...change(request.options) } }),
  };
}

/** Returns the edit that removes an option, if the option is set. */
export function removalEdits<Options>(
  options: Options,
  name: keyof Options & string,
  rules: Rule[],
): PropEdits<EngineRequest<Options>> {
  const removal = optionEdit<Options>(fix`remove ${name}`, () => ({ [name]: undefined }) as Partial<Options>);
  return { rules, edits: options[name] ? [removal] : [] };
}

function storageEdits({ storage }: PlanRequest): PropEdits<PlanRequest> {
  const edit: Edit<PlanRequest> = {
    fix: storage.persistent ? fix`remove retain: false from storage` : fix`use DataStorage.persistent() for storage`,
    apply: (request) => ({ ...request, storage: { ...storage, persistent: true, retain: true } }),
  };
  return { rules: [Rule.STORAGE_DURABLE, Rule.RECOVERY_PROVIDED], edits: storage.retain ? [] : [edit] };
}
