import { Construct } from 'constructs';
import { DataSet } from './data-set';
import { RunFolder } from './store-locations';
import { refuse } from '../../core/guarantees/message';
import { requireChartNamespace } from '../../core/props/construct';
import { IStore, StoreRequest } from '../../core/store';

/** The store to which a job writes its output, as other jobs read it. */
class OutputStore implements IStore {
  constructor(
    public readonly writer: Construct,
    public readonly scheduled: boolean,
    private readonly output: RunFolder,
  ) {}

  public _toRequest(): StoreRequest {
    const { store, newClaimName } = this.output.location;
    if (!store.volume) return store;
    const { claimName = newClaimName, access, mountAt } = store.volume;
    return { volume: { claimName, access, mountAt } };
  }
}

/** Returns the output of a job as the data of another one. */
export function outputAsData(writer: Construct, scheduled: boolean, name: string, output?: RunFolder): DataSet {
  if (!output) {
    return refuse({
      path: writer.node.path,
      what: 'outputAs',
      problem: 'the job declares no output',
      change: "write output: SharedVolume.existing('results')",
    });
  }
  return { name, store: new OutputStore(writer, scheduled, output), folder: output.folder };
}

/** Checks the data that other jobs write. `awaited`: the jobs that have succeeded when the reader starts. */
export function checkDataFromOtherJobs(reader: Construct, data: DataSet[], awaited: Construct[]): void {
  for (const { name, store, folder } of data) {
    if (!(store instanceof OutputStore)) continue;
    const { writer } = store;
    const location = { path: reader.node.path, what: `data.${name}` };
    if (store._toRequest().volume && requireChartNamespace(writer) !== requireChartNamespace(reader)) {
      refuse({
        ...location,
        problem: `${writer.node.path} writes it to a PVC in the namespace ${requireChartNamespace(writer)}, which pods in ${requireChartNamespace(reader)} can't mount`,
        change: 'declare both jobs in the same namespace, or write the output to an object store',
      });
    }
    if (awaited.includes(writer)) continue;
    const plainData = `write data: [{ name: '${name}', store, folder: '${folder}' }] with its store`;
    if (store.scheduled) {
      const problem = `${writer.node.path} has a schedule, so the data has one folder for each start, and the newest can be incomplete`;
      refuse({
        ...location,
        problem,
        change: `run both steps in the command of the scheduled job. If this job chooses a complete folder itself, ${plainData}`,
      });
    } else {
      const problem = `the job does not wait for ${writer.node.path}, so it can read incomplete data`;
      refuse({
        ...location,
        problem,
        change: `write that job in after. If it has already ended, ${plainData}`,
      });
    }
  }
}
