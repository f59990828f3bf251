// The suite that follows the advice of `survives`.
import { installKafka, KAFKA_VERSION } from './kafka-programs';
import { SYSTEMS } from '../../src/catalogue/systems';
import { installRedis, REDIS_VERSION } from '../grant-histories/valkey';
import { DATABASE_VERSIONS, installDatabases } from '../harness/local-servers';
import { Suite } from '../harness/suite';

const TESTED_ENGINES = ['redis', 'postgresql', 'kafka'];

export const ADVICE_SUITES: readonly Suite[] = [
  {
    name: 'advice',
    file: 'advice/tests/advice.test.ts',
    about: 'the steps that `survives` prints keep the data of running Redis, Valkey, PostgreSQL and Kafka',
    worlds: [],
    commands: ['survives'],
    absentSystems: SYSTEMS.map(({ engine }) => engine).filter((engine) => !TESTED_ENGINES.includes(engine)),
    alone: true,
    programs: {
      install: () => Promise.all([installDatabases(), installRedis(), installKafka()]),
      versions: `${DATABASE_VERSIONS}, Redis ${REDIS_VERSION}, Kafka ${KAFKA_VERSION}`,
    },
    long: true,
  },
];
