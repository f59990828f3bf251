import { compareThroughput, holdWhileFull } from './experiments';
import { LoadedSystem } from './loaded-system';
import { LocalCluster } from '../harness/cluster/cluster';
import { MemberSize, SIZES } from '../harness/member-size';
import { recorder } from '../harness/record';

/** Declares the tests of a system. Each size is installed once. */
export function testSizes(name: string, open: (cluster: LocalCluster, size: MemberSize) => LoadedSystem): void {
  describe.each(SIZES)('at the %s size,', (size) => {
    const record = recorder(`load-${name}`, false);
    let cluster: LocalCluster;
    let system: LoadedSystem;

    beforeAll(async () => {
      cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
      system = open(cluster, size);
      await system.install();
    });
    afterAll(async () => {
      await system?.remove();
      cluster?.api.close();
    });

    test("the throughput is compared with that of upstream's defaults", () =>
      record(`${size}-throughput`, () => compareThroughput(cluster, system)));

    test('the full servers are backed up and restarted', () =>
      record(`${size}-full`, () => holdWhileFull(cluster, system)));
  });
}
