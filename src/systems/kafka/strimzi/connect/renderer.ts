import { kafkaConnect, kafkaConnector, renewalScripts } from './resources';
import { refuse } from '../../../../core/guarantees/message';
import { Duty, WorkloadPlan } from '../../../../core/plan';
import { CustomWorkload } from '../../../../operators/custom-resources/custom-workload';
import { registerManagingOperator } from '../../../../operators/install/operator-conflicts';
import { IInstalledOperator } from '../../../../render/operator/installed-operator';
import { Renderer } from '../../../../render/renderer';
import { WORKER } from '../../connect/identity';
import { WorkersRequest } from '../../connect/workers-request';
import { KafkaUser } from '../../kafka-user';
import { FREE_FIELDS } from '../free-fields';
import { STRIMZI_CLUSTER_LABEL } from '../identity';
import { metricsObjects } from '../render/metrics';
import { checkPodOptions } from '../render/pods';

/** The longest name for which Strimzi's Service `<name>-connect-api` is valid. */
const MAX_NAME_LENGTH = 63 - '-connect-api'.length;

/** Returns the labels that select the pods of a KafkaConnect. */
export function connectPodLabels(name: string): Record<string, string> {
  return { [STRIMZI_CLUSTER_LABEL]: name, 'strimzi.io/kind': 'KafkaConnect' };
}

/**
 * Returns the renderer for workers on Strimzi. Strimzi creates the network policy for the REST API and the disruption
 * PDB, applies the connectors and restarts them. `user`: the workers' user; undefined in a plaintext cluster.
 */
export function strimziConnectRenderer(
  request: WorkersRequest,
  operator: IInstalledOperator,
  user?: KafkaUser,
): Renderer {
  const { path, namespaceName, site, plugins, pods } = request;
  operator._checkUsable(path, namespaceName, site.kubernetesMinor);
  checkPodOptions(path, site, pods);
  if (plugins.length > 0) {
    refuse({
      path,
      what: 'plugins',
      problem: "Strimzi's workers can't download plugins",
      change: "build an image from Strimzi's Kafka image with them in /opt/kafka/plugins, and write image",
    });
  }
  if (request.name.length > MAX_NAME_LENGTH) {
    refuse({
      path,
      what: 'connectName',
      got: `${request.name.length} characters`,
      expected: `at most ${MAX_NAME_LENGTH}, because Strimzi derives longer names from it`,
      change: 'shorten it',
    });
  }
  const name = `strimzi ${operator.version}`;
  return {
    name,
    issuesCertificates: false,
    render: (scope, plan) => {
      registerManagingOperator(scope, operator, namespaceName);
      // Connectors refer to folders that later grants mount.
      let latestPlan = plan;
      const objects = (current: WorkloadPlan) => {
        latestPlan = current;
        return [
          kafkaConnect(request, current, connectPodLabels(plan.name), user),
          renewalScripts(current),
          ...metricsObjects(current, connectPodLabels(plan.name)),
        ];
      };
      const content: typeof kafkaConnector = (_, connector) => kafkaConnector(latestPlan, connector);
      // The workers read their certificates from the API server.
      const workers = {
        name: WORKER,
        labels: connectPodLabels(plan.name),
        peers: [connectPodLabels(plan.name)],
        usesApiServer: true,
        stores: [],
      };
      return new CustomWorkload(
        scope,
        plan,
        { name, duties: [Duty.CONTENTS], content, objects, pods: [workers], freeFields: FREE_FIELDS },
        objects(plan),
      );
    },
  };
}
