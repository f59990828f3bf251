import { warn } from '../../core/guarantees/message';
import { IStore, StoreRequest } from '../../core/store';

/**
 * Returns the store of a processor's state. Its mount path can't be chosen, because checkpoints refer to their files by
 * absolute paths.
 */
export function resolveStateStore(path: string, state: IStore): StoreRequest {
  const store = state._toRequest();
  if (store.volume?.mountAt === undefined) return store;
  const { mountAt, ...volume } = store.volume;
  warn('stream/state-mount-ignored', {
    path,
    what: 'state',
    problem: `mountAt: '${mountAt}' has no effect here, because the state has a fixed path`,
    change: 'declare the volume of state without mountAt',
  });
  return { volume };
}
