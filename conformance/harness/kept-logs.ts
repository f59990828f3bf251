// Keeps the logs of a run's cluster and of its pods.
import { spawnSync } from 'child_process';
import * as fs from 'fs';
import * as path from 'path';

const LINK_INTERVAL_MS = 2000;

/** Starts to collect the logs of a run. The returned function stops, and copies them to the destination. */
export function collectLogs(runFolder: string, destination: string): () => void {
  const logs = path.join(runFolder, 'log');
  const pods = path.join(logs, 'pods');
  fs.mkdirSync(pods, { recursive: true });
  const timer = setInterval(() => linkPodLogs(runFolder, pods), LINK_INTERVAL_MS);
  return () => {
    clearInterval(timer);
    linkPodLogs(runFolder, pods);
    fs.cpSync(logs, destination, { recursive: true });
  };
}

/**
 * The kubelet deletes the logs of deleted pods and of earlier restarts. A hard link keeps the file, with the lines that
 * are still to come.
 */
function linkPodLogs(runFolder: string, pods: string): void {
  for (const node of fs.readdirSync(runFolder).filter((name) => /^node-\d+$/.test(name))) {
    // If the kubelet deletes a file in the meantime, cp fails, but links the others.
    spawnSync('cp', ['--recursive', '--link', '--force', `${path.join(runFolder, node, 'logs')}/.`, pods]);
  }
}
