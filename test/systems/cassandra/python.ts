import { execFileSync } from 'node:child_process';

/** The interpreter itself. `python3` may be a version manager's shim, which takes longer to start than Python. */
export const PYTHON = execFileSync('python3', ['-c', 'import sys; print(sys.executable)'], { encoding: 'utf8' }).trim();
