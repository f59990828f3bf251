// The machine on which all workflows run.
import { github } from 'projen';

/** `ubuntu-latest` would change the versions of bash, Python and Chrome without a commit. */
export const RUNS_ON = ['ubuntu-24.04'];

/** Installs micromamba, which build/with-tools.sh needs. */
export const SETUP_MICROMAMBA: github.workflows.JobStep = { uses: 'mamba-org/setup-micromamba@v2' };
