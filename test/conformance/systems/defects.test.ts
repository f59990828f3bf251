// The negative controls edit the text of scripts and settings, and throw if they don't find it. Without these tests,
// only a run on a cluster would show that.
import * as cassandra from '../../../conformance/systems/cassandra/broken';
import * as cassandraWorlds from '../../../conformance/systems/cassandra/declaration';
import * as flink from '../../../conformance/systems/flink/broken';
import { declare as declareFlink } from '../../../conformance/systems/flink/declaration';
import { PAIR } from '../../../conformance/systems/flink/worlds';
import { withoutLifting } from '../../../conformance/systems/kafka/broken';
import { declare as declareKafka } from '../../../conformance/systems/kafka/declaration';
import { GROWING } from '../../../conformance/systems/kafka/worlds';
import { DEFECTS } from '../../../conformance/systems/postgresql/broken';
import { declare as declarePostgres } from '../../../conformance/systems/postgresql/declaration';
import { FAULTY } from '../../../conformance/systems/postgresql/worlds';
import * as spark from '../../../conformance/systems/spark/broken';
import { declareBatch, RUNS } from '../../../conformance/systems/spark/declaration';
import * as valkey from '../../../conformance/systems/valkey/broken';
import * as valkeyWorlds from '../../../conformance/systems/valkey/declaration';

const ofEachObject = (defect: any) => (objects: any[]) => objects.map(defect);

describe.each<[string, () => any[], ((objects: any[]) => any[])[]]>([
  ['Cassandra', () => cassandraWorlds.declare(cassandraWorlds.FAULTY), [cassandra.ownSeeds, ...cassandra.CARELESS]],
  ['Flink', () => declareFlink(PAIR), Object.values(flink).map(ofEachObject)],
  ['Kafka', () => declareKafka(GROWING), [ofEachObject(withoutLifting)]],
  ['PostgreSQL', () => declarePostgres({ ...FAULTY, backup: '0 3 * * *' }), [...DEFECTS]],
  ['Spark', () => declareBatch(RUNS.plain), Object.values(spark)],
  ['Valkey', () => valkeyWorlds.declare(valkeyWorlds.CACHE), Object.values(valkey)],
])('the manifests of %s', (_, declare, defects) => {
  test.each(defects.map((defect, index) => [index, defect] as const))(
    'are changed by the defect %d',
    (_index, defect) => {
      expect(JSON.stringify(defect(declare()))).not.toBe(JSON.stringify(declare()));
    },
  );
});
