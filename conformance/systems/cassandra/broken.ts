import { Defect } from '../../harness/guarantees/defect';
// Negative controls: defects of the manifests.

/** Replaces a text in the manifests. It throws an error if they don't contain it. */
function replaced(text: string, by: string): Defect {
  const quoted = (plain: string) => JSON.stringify(plain).slice(1, -1);
  return (objects) => {
    const all = JSON.stringify(objects);
    if (!all.includes(quoted(text))) {
      throw new Error(`the manifests don't contain ${text}, so this defect has no effect`);
    }
    return JSON.parse(all.split(quoted(text)).join(quoted(by)));
  };
}

/** Each member with an empty volume is its own seed, which is the default of the official image. */
export const ownSeeds: Defect = replaced('until(lambda: take_turn(service))', '[], None, []');

/** Each of these affects another experiment, so one ring has all of them. */
export const CARELESS: readonly Defect[] = [
  // the default superuser stays
  replaced('ALTER ROLE cassandra WITH SUPERUSER = false AND LOGIN = false', 'ALTER ROLE cassandra WITH LOGIN = true'),
  // clients need no TLS
  replaced('enabled: true\n  optional: false', 'enabled: true\n  optional: true'),
  // no repair is scheduled
  replaced('"full":{"enabled":true', '"full":{"enabled":false'),
  // a member with an empty volume takes its place in the ring without copying data, as a seed does, and without a
  // repair
  replaced(
    ' -Dcassandra.replace_address_first_boot=',
    ' -Dcassandra.auto_bootstrap=false -Dcassandra.allow_unsafe_replace=true -Dcassandra.replace_address_first_boot=',
  ),
  replaced('mark(UNREPAIRED)', 'pass'),
];
