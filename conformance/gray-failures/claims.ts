// The claims of the suites `gray-failures-*`, one for each schedule that they run by default.
import { FaultName } from './faults';
import { eachFaultAlone, formatSchedule, Schedule, selectSchedules } from './schedule';
import { Target } from './target';
import { TARGETS } from './targets';
import { Claim, claim } from '../harness/claim';

const GUARANTEE = 'recovery from faults';

/** The faults that get a row in the first table of the proof. Other suites have the rows of crashes. */
const EVENTS: { readonly [fault in FaultName]?: (role: string) => string } = {
  'frozen-process': (role) => `a ${role} is frozen`,
  'hung-disk': (role) => `the disk of a ${role} hangs`,
  'full-disk': (role) => `the disk of a ${role} is full`,
  'partition': (role) => `a ${role} is cut off from all pods`,
  'partition-from-peers': (role) => `a ${role} is cut off from its peers only`,
  'one-way-partition': (role) => `a ${role} can't connect to other members`,
  'no-dns': () => 'the members reach no DNS server',
  'no-api-server': () => 'the members reach no API server',
};

function describeEvent({ steps: [{ fault, role, until }] }: Schedule): string | undefined {
  const event = EVENTS[fault];
  return event && `${event(role)} for ${until} s`;
}

function claimsOfTarget(target: Target): Claim[] {
  const alone = eachFaultAlone(target.roles);
  return Object.entries(selectSchedules(target)).map(([name, schedule]) =>
    claim(`gray-failures-${target.name}`, target.system)(
      `${target.name}-${name}`,
      GUARANTEE,
      [],
      `\`${formatSchedule(schedule)}\``,
      name in alone ? describeEvent(schedule) : target.events?.[name],
    ),
  );
}

export const GRAY_FAILURE_CLAIMS: readonly Claim[] = TARGETS.flatMap(claimsOfTarget);
