// Each system is installed once, and gets its schedules one after the other.
import { clusterOfThisRun, Ground } from '../../harness/ground';
import { recorder } from '../../harness/record';
import { Stage } from '../experiment';
import { formatSchedule, selectSchedules } from '../schedule';
import { TARGETS } from '../targets';

let ground: Ground;

beforeAll(async () => {
  ground = await clusterOfThisRun();
});
afterAll(() => ground?.api.close());

for (const target of TARGETS) {
  describe(`${target.name}:`, () => {
    const record = recorder('gray-failures', true);
    let stage: Stage;

    beforeAll(async () => {
      stage = new Stage(ground.local!, target);
      await stage.install();
    });
    afterAll(() => stage?.remove());

    for (const [name, schedule] of Object.entries(selectSchedules(target, process.env))) {
      test(`${name} (${formatSchedule(schedule)})`, () => record(`${target.name}-${name}`, () => stage.run(schedule)));
    }
  });
}
