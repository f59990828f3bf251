// The Prometheus server of Debian trixie, and kube-state-metrics.
import { copyFileSync, mkdtempSync, readdirSync, rmSync } from 'fs';
import { arch } from 'os';
import { join } from 'path';
import { artifact } from './cache';
import { command } from './command';
import { goProgram } from './go';

const DOWNLOAD = join(__dirname, '../../images/base/download.sh');
const KUBE_STATE_METRICS = 'k8s.io/kube-state-metrics/v2';
const SECONDS = 600;

/** Returns the path of the program. */
export async function prometheusServer(): Promise<string> {
  return join(
    await artifact({
      name: 'prometheus',
      inputs: [{ path: DOWNLOAD }, arch()],
      make: async (folder) => {
        const work = mkdtempSync(join(folder, 'work-'));
        await command('bash', [DOWNLOAD, work, 'prometheus'], { seconds: SECONDS });
        const archive = readdirSync(work).find((name) => name.startsWith('prometheus_'))!;
        await command('dpkg-deb', ['--extract', join(work, archive), join(work, 'root')], { seconds: SECONDS });
        copyFileSync(join(work, 'root/usr/bin/prometheus'), join(folder, 'prometheus'));
        rmSync(work, { recursive: true });
      },
    }),
    'prometheus',
  );
}

/** Returns the path of the program. */
export async function kubeStateMetrics(): Promise<string> {
  const name = 'kube-state-metrics';
  return join(await goProgram({ name, module: KUBE_STATE_METRICS, package: KUBE_STATE_METRICS }), name);
}
