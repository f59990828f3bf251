// Tests a new patch version.
import { expected } from '../../../harness/guarantees/broken';
import { Figures, seconds } from '../../../harness/record';
import { survived } from '../judge';
import { CassandraWorld } from '../world';

/** Returns the different versions that the servers report. */
async function versions(world: CassandraWorld): Promise<string> {
  const reported = await Promise.all((await world.members()).map((pod) => world.run(pod, 'nodetool', 'version')));
  return [...new Set(reported.map((text) => /ReleaseVersion: (\S+)/.exec(text)?.[1]))].join();
}

/** Only `version` changes. Each write must find a quorum, and the setup Job must succeed with the new image. */
export async function upgrade(world: CassandraWorld, version: string): Promise<Figures> {
  const before = await versions(world);
  expected(
    before === world.declaration.version && before !== version,
    `the members run ${before} before the upgrade to ${version}`,
  );
  const figures = await survived(world, async (pods) => ({
    ready: await seconds(() => world.apply({ version }).then(() => world.settled(pods))),
  }));
  await world.setUp();
  const after = await versions(world);
  expected(after === version, `the members run ${after}, expected ${version}`);
  return figures;
}
