// Measures the load of the machine, on which all times of a suite depend.
import * as os from 'os';

/** The load average of one minute, which includes the suite's own processes. */
export interface Load {
  readonly mean: number;
  readonly peak: number;
}

/** The interval at which Linux computes the load average. */
const SAMPLE_MS = 5000;

/** Starts to sample the load. The returned function stops that, and returns the result. */
export function sampleLoad(read: () => number = () => os.loadavg()[0]): () => Load {
  const samples = [read()];
  const timer = setInterval(() => samples.push(read()), SAMPLE_MS).unref();
  return () => {
    clearInterval(timer);
    samples.push(read());
    const rounded = (load: number) => Math.round(load * 10) / 10;
    return {
      mean: rounded(samples.reduce((sum, load) => sum + load) / samples.length),
      peak: rounded(Math.max(...samples)),
    };
  };
}
