// The claims of the experiments with the waits of alerts.
import { Claim, claim } from '../harness/claim';

const proves = claim('alert-waits');

export const ALERT_WAIT_CLAIMS: readonly Claim[] = [
  proves(
    'consumers',
    'alerts',
    [],
    'with simulated offsets, a group that stops or never starts alerts after 15 minutes; a first record, transaction markers and deleted records do not',
  ),
  proves(
    'large',
    'alerts',
    [],
    'with simulated series, a missed backup of 4 TiB alerts before the next one, failed scrapes restart no long wait, and a new Flink job does not alert before its first checkpoint',
  ),
];
