import { releasedPath } from './releases';

/** Runs a released program in the same way as the CLI of cdk8s. Each program runs only once in a test file. */
export function synth(commit: string, name: string, outdir: string): void {
  process.env.CDK8S_OUTDIR = outdir;
  try {
    jest.requireActual(releasedPath(commit, 'programs', name, 'main.ts'));
  } finally {
    delete process.env.CDK8S_OUTDIR;
  }
}
