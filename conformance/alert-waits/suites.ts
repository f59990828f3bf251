// The suite of the alerts that wait for long, or that read the offsets of consumer groups.
import { declareConsumers, declareLarge } from './declaration';
import { Suite } from '../harness/suite';

export const ALERT_WAIT_SUITES: readonly Suite[] = [
  {
    name: 'alert-waits',
    file: 'alert-waits/tests/alert-waits.test.ts',
    about: 'a stopped consumer group alerts after 15 minutes, and the alerts of large declarations come in time',
    worlds: [],
    declared: () => [...declareConsumers(), ...declareLarge()],
    alone: true,
    long: true, // because of its builds
  },
];
