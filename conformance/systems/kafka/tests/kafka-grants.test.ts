// Users and grants change while a password Secret is broken. The variable SEED chooses another history.
import { checkUnused, clusterOfThisRun, Ground } from '../../../harness/ground';
import { Broken } from '../../../harness/guarantees/broken';
import { mustFailWith } from '../../../harness/guarantees/must-fail';
import { recorder } from '../../../harness/record';
import { NAMESPACE, SEED } from '../grants/declaration';
import { history, Step } from '../grants/history';
import { GrantsWorld } from '../grants/world';

const record = recorder('kafka-grants', true);
const mustFail = mustFailWith(record, Broken);
const [first, ...later] = history(Number(process.env.SEED ?? SEED));
let ground: Ground;
let world: GrantsWorld;

beforeAll(async () => {
  ground = await clusterOfThisRun(0);
  await checkUnused(ground, NAMESPACE);
  world = new GrantsWorld(ground.api);
});

afterAll(async () => {
  await world?.remove();
  ground?.api.close();
});

async function applyAndVerify(steps: Step[]) {
  for (const step of steps) {
    await world.apply(step);
    await world.verify(step);
  }
  return { changes: steps.length };
}

test('a broker is installed with users that have unusual passwords and long names', () =>
  record('install', async () => {
    await world.apply(first);
    await world.addHandMadeUser();
    await world.verify(first);
    return { changes: 1 };
  }));

test('a revocation that was not applied is detected', () =>
  mustFail('not-applied', /not declared: /, () => world.verify(later[0])));

test('after each step of a history, exactly the declared logins and ACLs work', () =>
  record('history', () => applyAndVerify(later)));
