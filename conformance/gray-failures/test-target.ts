import { Stage } from './experiment';
import { formatSchedule, selectSchedules } from './schedule';
import { Target } from './target';
import { clusterOfThisRun, Ground } from '../harness/ground';
import { recorder } from '../harness/record';

/** Declares the tests of a system. It is installed once, and gets its schedules one after the other. */
export function testTarget(target: Target): void {
  describe(`${target.name}:`, () => {
    const record = recorder(`gray-failures-${target.name}`, true);
    let ground: Ground;
    let stage: Stage;

    beforeAll(async () => {
      ground = await clusterOfThisRun();
      stage = new Stage(ground.local!, target);
      await stage.install();
    });
    afterAll(async () => {
      await stage?.remove();
      ground?.api.close();
    });

    for (const [name, schedule] of Object.entries(selectSchedules(target, process.env))) {
      test(`${name} (${formatSchedule(schedule)})`, () => record(`${target.name}-${name}`, () => stage.run(schedule)));
    }
  });
}
