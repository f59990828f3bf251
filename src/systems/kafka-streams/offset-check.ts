import { join } from 'path';
import { FILES_PATH } from './identity';
import { KafkaStreamsOptions } from './kafka-streams-options';
import { FlowServer } from '../../core/flow/flow-server';
import { acceptsRisk, refuseUnlessAccepted } from '../../core/guarantees/named-violations';
import { Rule } from '../../core/guarantees/rule';
import { ComponentPlan } from '../../core/plan';
import { checkImage } from '../../core/props/image';
import { imageName, IMAGES } from '../../core/props/known-images';
import { strippedScriptReader } from '../../core/script/script-folder';
import { StreamRequest } from '../../workloads/stream/stream-request';

const readScript = strippedScriptReader(join(__dirname, 'scripts'));

/** The name of the accepted risk that removes the check. */
const RISK = 'offset check';
const SCRIPT = 'check-offsets.sh';
/** The version of the tools. It doesn't follow the brokers, so that their upgrade restarts no program. */
const TOOLS_VERSION = '4.3.1';
/** The settings of a connection whose values begin with the name of a class. */
const CONNECTION_CLASS = /^(sasl|ssl|security)\.(.*\.class|jaas\.config|providers)$/;
const AVAILABLE_CLASS = /^(org\.apache\.kafka\.|\$\{)/;

/** Adds the init container that refuses a program with state but without offsets. */
export function withOffsetCheck(
  component: ComponentPlan,
  { path, imageRegistry }: StreamRequest,
  { kafkaImage }: KafkaStreamsOptions,
  server?: FlowServer,
): ComponentPlan {
  const { settings = {}, files = [] } = component;
  if (acceptsRisk(Rule.DATA_INTEGRITY, path, RISK)) return component;
  const ownClass = Object.keys(settings).find(
    (key) => CONNECTION_CLASS.test(key) && !AVAILABLE_CLASS.test(settings[key]),
  );
  if (ownClass !== undefined && kafkaImage === undefined) {
    refuseUnlessAccepted(Rule.DATA_INTEGRITY, RISK, {
      path,
      what: 'kafkaImage',
      problem: `Kafka's image lacks the class in ${ownClass}, so the pods can't check their offsets. If those expire, the program adds its input to its stores again`,
      change: 'write kafkaImage with an image that has the class in /opt/kafka/libs',
    });
  }
  const topics = Object.keys(server?.partitions ?? {}).sort();
  return {
    ...component,
    files: [...files, { name: SCRIPT, content: readScript(SCRIPT), rolls: false }],
    initStep: {
      image: checkImage(path, 'kafkaImage', kafkaImage ?? imageName(IMAGES.kafka, imageRegistry, TOOLS_VERSION)),
      // The shell interprets no character of these names.
      script: `bash ${FILES_PATH}/${SCRIPT} ${[settings['application.id'], ...topics].join(' ')}\n`,
      environment: {},
      sharedVariables: '.',
    },
  };
}
