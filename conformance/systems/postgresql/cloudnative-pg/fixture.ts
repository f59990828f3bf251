// The setup and the teardown of a test file that runs on CloudNativePG.
import { Declaration } from './declaration';
import { InstalledCloudNativePg } from './operator';
import { CloudNativePgWorld } from './world';
import { LocalCluster } from '../../../harness/cluster/cluster';

/** Create it at the top of a test file. Its fields are set before the file's own hooks run. */
export class OperatorFixture {
  public cluster!: LocalCluster;
  public operator!: InstalledCloudNativePg;
  private readonly teardowns: (() => Promise<unknown>)[] = [];

  /** `watches`: the namespaces for which the operator is installed. Without them, a test installs it. */
  public constructor(watches?: string[]) {
    beforeAll(async () => {
      this.cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
      this.operator = new InstalledCloudNativePg(this.cluster.api);
      if (watches) {
        await this.operator.install(watches);
      }
    });
    afterAll(async () => {
      await Promise.all(this.teardowns.map((teardown) => teardown()));
      await this.operator?.remove();
      this.cluster?.api.close();
    });
  }

  /** Returns a world that is removed after the last test. */
  public addWorld(declaration: Declaration): CloudNativePgWorld {
    const world = new CloudNativePgWorld(this.cluster, declaration);
    this.addTeardown(() => world.remove());
    return world;
  }

  /** Adds a step that runs after the last test, while the operator still exists. */
  public addTeardown(teardown: () => Promise<unknown>): void {
    this.teardowns.push(teardown);
  }
}
