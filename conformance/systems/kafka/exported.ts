// Runs the released JMX exporter in a JVM with simulated MBeans of Kafka, and returns its series.
import { writeFileSync } from 'fs';
import { join } from 'path';
import { MBean } from './mbeans';
import { command } from '../../harness/artifacts/command';
import { exporterJar } from '../../harness/watching/exporter';

const SECONDS = 600;

/**
 * Returns the sorted series, without those about the exporter itself: `name{label="value"} 1`. Integers have no decimal
 * point.
 */
export async function exported(folder: string, rules: string, beans: readonly MBean[]): Promise<string[]> {
  const [rulesFile, beansFile] = ['exporter.yaml', 'beans.txt'].map((name) => join(folder, name));
  writeFileSync(rulesFile, rules);
  writeFileSync(
    beansFile,
    beans
      .map(({ name, attributes }) =>
        [name, ...Object.entries(attributes).map(([key, value]) => `${key}=${value}`)].join('|'),
      )
      .join('\n'),
  );
  const out = await command(
    'java',
    ['-XX:TieredStopAtLevel=1', '-cp', await exporterJar(), join(__dirname, 'Exporter.java'), rulesFile, beansFile],
    { seconds: SECONDS },
  );
  return out
    .split('\n')
    .filter((line) => line && !line.startsWith('#') && !line.startsWith('jmx_'))
    .map(plain)
    .sort();
}

function plain(line: string): string {
  const at = line.lastIndexOf(' ');
  return `${line.slice(0, at)} ${Number(line.slice(at + 1))}`;
}
