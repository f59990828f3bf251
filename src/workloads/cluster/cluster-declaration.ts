import { PlanRequest } from './engine';
import { isLibraryEngine, LibraryEngine, RequestWithOptions } from './library-engine';
import { EngineSpec, IClusterEngine } from './own-engine/engine-spec';
import { describeEngine } from './own-engine/own-engine';
import { serversPlan } from './own-engine/servers';
import { RequestWithSpecEdits, specEdits } from './own-engine/spec-edits';
import { CLUSTER_GUARANTEES, Declaration, Edit, PropEdits } from '../../core/guarantees/declaration';
import { replicasEdits } from '../../core/guarantees/edits';
import { Fix, fix } from '../../core/guarantees/fix';
import { Rule } from '../../core/guarantees/rule';
import { codeForType } from '../../core/props/hint-code';
import { byteQuantity } from '../../render/builtin/quantity';

/* The edits of a cluster's props that the errors of rules try. */

/** Returns the parts of a cluster that its user can change. */
export function clusterDeclaration(engine: IClusterEngine | LibraryEngine, request: PlanRequest): Declaration {
  const props = [replicasEdits(request), storageEdits(request)];
  if (!isLibraryEngine(engine)) {
    return {
      request: { ...request, editSpec: (spec: EngineSpec) => spec },
      plan: (edited: RequestWithSpecEdits) => serversPlan(edited, edited.editSpec(describeEngine(engine, edited).spec)),
      guarantees: CLUSTER_GUARANTEES,
      props: [...props, ...specEdits(request, describeEngine(engine, request).spec)],
    };
  }
  return {
    request: { ...request, options: engine.options },
    plan: ({ options, ...edited }) => engine.withOptions(options).plan(edited),
    guarantees: CLUSTER_GUARANTEES,
    props: [...props, ...engine.propEdits(request)],
  };
}

/** Returns an edit of an engine's options. `change` returns the options that get another value. */
export function optionEdit<Options>(
  words: Fix,
  change: (options: Options) => Partial<Options>,
): Edit<RequestWithOptions<Options>> {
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
): PropEdits<RequestWithOptions<Options>> {
  const removal = optionEdit<Options>(fix`remove ${name}`, () => ({ [name]: undefined }) as Partial<Options>);
  return { rules, edits: options[name] ? [removal] : [] };
}

function storageEdits({ storage }: PlanRequest): PropEdits<PlanRequest> {
  const edit: Edit<PlanRequest> = {
    fix: storage.persistent
      ? fix`remove retain: false from storage`
      : fix`write storage: DataStorage.persistent(${codeForType('Size', byteQuantity(storage.bytes))!})`,
    apply: (request) => ({ ...request, storage: { ...storage, persistent: true, retain: true } }),
  };
  return { rules: [Rule.STORAGE_DURABLE, Rule.RECOVERY_PROVIDED], edits: storage.retain ? [] : [edit] };
}
