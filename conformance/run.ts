// npm run conformance -- [suite ...] [--prove] [--only pattern] [--kubeconfig file] [--images folder] [--list-images]
// Builds missing parts, starts a cluster in its own namespaces, runs the suites there, and deletes everything
// afterwards. The whole cluster runs in a process namespace, so the kernel ends it when this program ends for any
// reason. With --kubeconfig the suites run on that cluster, except those that break nodes. Suites that need no cluster
// run first.
import { spawn } from 'child_process';
import * as fs from 'fs';
import * as path from 'path';
import { gather, gatherAlone, gatherLast, missing, neededImageNames } from './gather';
import { cacheFolder } from './harness/artifacts/cache';
import { writeParts } from './harness/cluster/parts';
import { jest } from './harness/jest';
import { passedSuites } from './harness/journal';
import { collectLogs } from './harness/kept-logs';
import { newRun, removeLeftovers, removeRun } from './harness/leftovers';
import { Suite } from './harness/suite';
import { Archive, ArchivedImage, describeMissing, readArchives } from './images/archives';
import { changedSince, commitToProve } from './proof/commit';
import { updatePages } from './proof/pages';
import { proven, readProof, withOutdated, writeProof } from './proof/proof';
import { ALL, SUITES, suitesOf, UP, usage } from './suites';

/** The signal handler. Before there is a cluster, it ends the builds with this program. */
let stop: () => void = () => process.exit(130);
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
  process.on(signal, () => stop());
}

async function main(): Promise<number> {
  const args = process.argv.slice(2);
  if (args.includes('--help')) {
    console.log(usage());
    return 0;
  }
  const at = args.indexOf('--kubeconfig');
  const kubeconfig = at < 0 ? undefined : args.splice(at, 2)[1];
  if (at >= 0 && !kubeconfig) {
    throw new Error("--kubeconfig has no value. Add the path of the cluster's kubeconfig.");
  }
  if (kubeconfig && !fs.existsSync(kubeconfig)) {
    throw new Error(`--kubeconfig: the file ${kubeconfig} does not exist.`);
  }
  if (kubeconfig && args.includes('--prove')) {
    throw new Error('--prove needs the cluster that a run starts. Omit --kubeconfig, or omit --prove.');
  }
  const prove = !kubeconfig && (args.includes('--prove') || args.includes(ALL));
  if (args.includes('--only')) {
    const pattern = args.splice(args.indexOf('--only'), 2)[1];
    if (!pattern) {
      throw new Error("--only has no value. Add a part of a test's title.");
    }
    if (prove) {
      throw new Error('--only skips tests, but a proof needs all of them. Omit --only, or omit --prove and all.');
    }
    process.env.CONFORMANCE_ONLY = pattern;
  }
  const imagesFolder = takeImagesFolder(args, kubeconfig !== undefined);
  const archives = imagesFolder === undefined ? [] : readArchives(imagesFolder);
  const commit = prove ? commitToProve() : undefined;
  const words = args.filter((a) => a !== '--prove' && a !== '--list-images');
  const selected = suitesOf(words, kubeconfig !== undefined, (suite) => {
    const proof = proven(suite);
    if (proof) {
      console.log(
        `${suite}: skipped, because its inputs are unchanged since its proof of ${proof.on} at ${proof.commit}`,
      );
    }
    return proof !== undefined;
  });
  if (args.includes('--list-images')) {
    console.log((await neededImageNames(selected)).join('\n'));
    return 0;
  }
  const suites = selected.filter((suite) => {
    const lacking = describeMissing(suite, imagesFolder, archives);
    if (lacking && words.includes(suite.name)) throw new Error(lacking);
    if (lacking) console.log(`skipped: ${lacking}`);
    return !lacking;
  });
  const alone = suites.filter((s) => s.alone && !words.includes(UP)),
    clustered = suites.filter((s) => !s.alone);
  const names = words.includes(UP) ? [UP] : clustered.map((s) => s.name);

  const figures = path.join(cacheFolder(), `figures-${process.pid}`);
  process.on('exit', () => fs.rmSync(figures, { force: true }));
  process.env.CONFORMANCE_FIGURES = figures;
  let kubernetes = 'no cluster';
  try {
    await gatherAlone(alone);
    const first = await jest(alone);
    if (names.length === 0) {
      return first;
    }
    const second = kubeconfig
      ? await onGivenCluster(names, kubeconfig)
      : await onOwnCluster(names, clustered, archives, (version) => (kubernetes = version));
    return first || second;
  } finally {
    if (commit) {
      await keepProofs(figures, commit, kubernetes, archives);
    }
  }
}

/** Removes `--images` from the arguments, and returns its folder. The suites get it in a variable. */
function takeImagesFolder(args: string[], hasKubeconfig: boolean): string | undefined {
  if (!args.includes('--images')) return undefined;
  const folder = args.splice(args.indexOf('--images'), 2)[1];
  if (!folder || !fs.existsSync(folder)) {
    throw new Error('--images needs an existing folder with image archives.');
  }
  if (hasKubeconfig) {
    throw new Error('--images needs the cluster that a run starts. Omit --kubeconfig, or omit --images.');
  }
  process.env.CONFORMANCE_IMAGES = path.resolve(folder);
  return folder;
}

/** Returns the images of the archives that a suite runs. */
async function suppliedImagesOf(name: string, archives: readonly Archive[]): Promise<ArchivedImage[] | undefined> {
  const suite = SUITES.find((one) => one.name === name)!;
  if (archives.length === 0 || !suite.nodes) return undefined;
  const needed = await neededImageNames([suite]);
  const used = archives.flatMap(({ images }) => images).filter((image) => needed.includes(image.name));
  return used.length > 0 ? used : undefined;
}

/** Writes the proofs of the suites that have passed, also if others have failed or the run was interrupted. */
async function keepProofs(
  journal: string,
  commit: string,
  kubernetes: string,
  archives: readonly Archive[],
): Promise<void> {
  const passed = passedSuites(journal);
  if (passed.length === 0) {
    return;
  }
  const changed = changedSince(commit);
  if (changed.length > 0) {
    throw new Error(
      `No proof is written, because these files changed during the run: ${changed.join(', ')}. Run it again in a working tree that nothing edits.`,
    );
  }
  const withImages = await Promise.all(
    passed.map(async (one) => ({ ...one, images: await suppliedImagesOf(one.suite, archives) })),
  );
  writeProof(withImages, commit, kubernetes);
  updatePages(withOutdated(readProof()));
  console.log(`proven at ${commit}: ${passed.map(({ suite }) => suite).join(', ')}`);
}

function onGivenCluster(names: readonly string[], kubeconfig: string): Promise<number> {
  return ended(
    spawn(process.execPath, ['--import', 'tsx', path.join(__dirname, 'inside.ts'), ...names], {
      stdio: 'inherit',
      env: { ...process.env, CONFORMANCE_KUBECONFIG: path.resolve(kubeconfig) },
    }),
  );
}

/** `starts` gets the version of Kubernetes. */
async function onOwnCluster(
  names: readonly string[],
  clustered: readonly Suite[],
  archives: readonly Archive[],
  starts: (version: string) => void,
): Promise<number> {
  const lacking = missing();
  if (lacking.length > 0) {
    throw new Error(
      `this machine can't run a cluster: ${lacking.join('; ')}. Or use an existing cluster: npm run conformance -- --kubeconfig <file>`,
    );
  }
  const cache = cacheFolder();
  for (const run of removeLeftovers(cache)) {
    console.log(`removed what run ${run} had left behind`);
  }
  const parts = await gather(clustered, names.includes(UP), archives);
  starts(parts.version);
  const { run, folder } = newRun(cache);
  writeParts({ ...parts, run, folder, apiServers: {}, definitions: [], complete: false });
  // pdeathsig: if this program is killed, unshare also ends, and with it (--kill-child) the first process of the
  // namespace.
  const inner = spawn(
    'setpriv',
    [
      '--pdeathsig',
      'KILL',
      '--',
      'unshare',
      '--net',
      '--mount',
      '--pid',
      '--fork',
      '--mount-proc',
      '--kill-child',
      '--',
      'tini',
      '--',
      process.execPath,
      '--import',
      'tsx',
      path.join(__dirname, 'inside.ts'),
      ...names,
    ],
    { stdio: 'inherit', env: { ...process.env, ...parts.env, CONFORMANCE_RUN: folder } },
  );
  stop = () => inner.kill('SIGKILL'); // the rest of this function cleans up
  const end = ended(inner);
  const keepLogs = process.env.CONFORMANCE_LOGS ? collectLogs(folder, process.env.CONFORMANCE_LOGS) : undefined;
  try {
    const last = gatherLast(clustered).then((more) => writeParts({ ...parts, run, folder, ...more }));
    return await Promise.race([end, last.then(() => end)]); // a failed build ends the run
  } finally {
    inner.kill('SIGKILL');
    await end;
    keepLogs?.();
    removeRun(cache, run);
  }
}

function ended(child: ReturnType<typeof spawn>): Promise<number> {
  return new Promise((resolve, reject) => {
    child.on('error', reject);
    child.on('close', (code, signal) => resolve(signal ? 130 : (code ?? 1)));
  });
}

main().then(
  (code) => process.exit(code),
  (failed) => {
    console.error(failed instanceof Error ? failed.message : failed);
    process.exit(2);
  },
);
