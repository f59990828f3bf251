// Installs Strimzi as users do: `cdk8s-data vendor` stores its release, and the construct installs it.
import { mkdtempSync, rmSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { App, Chart, Testing } from 'cdk8s';
import { OPERATOR_NAMESPACE, RELEASE_FILE, STRIMZI_VERSION } from './release';
import { run } from '../../../../src/cli/main';
import { KubeObject } from '../../../harness/kubernetes/api';
import { OperatorInstall, Platform, StrimziOperator } from 'cdk8s-data';

export async function operatorManifests(watches: string[]): Promise<KubeObject[]> {
  const folder = mkdtempSync(join(tmpdir(), 'conformance-vendor-'));
  try {
    const from = join(process.env.CONFORMANCE_IMAGES!, RELEASE_FILE);
    const { exitCode, err } = await run(['vendor', `strimzi@${STRIMZI_VERSION}`, '--from', from, '--to', folder]);
    if (exitCode !== 0) throw new Error(err);
    const chart = new Chart(new App(), 'operators', { namespace: OPERATOR_NAMESPACE });
    new StrimziOperator(chart, 'strimzi', {
      version: STRIMZI_VERSION,
      install: OperatorInstall.vendored({ folder }),
      platform: Platform.onPrem({ kubernetesVersion: '1.34' }),
      // On two cores, Java's optimizing compiler (C2) delays each start.
      pods: { environment: { JAVA_TOOL_OPTIONS: '-XX:TieredStopAtLevel=1' } },
      watches,
    });
    return Testing.synth(chart);
  } finally {
    rmSync(folder, { recursive: true });
  }
}
