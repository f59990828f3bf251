// The claims of the experiments with operators.
import { Claim, claim, DERIVED, SERVES, SURVIVES_NODE } from '../harness/claim';
import { Rule } from 'cdk8s-data';

const operators = claim('operators');
const own = claim('own-operator');
const prometheus = claim('prometheus-operator');

export const OPERATOR_CLAIMS: readonly Claim[] = [
  operators(
    'install',
    DERIVED,
    [],
    'a vendored release is accepted with strict field validation; it is a stand-in with the structure of the real release',
  ),
  operators(
    'change',
    DERIVED,
    [],
    'the operator watches another namespace: its permissions are added there, and no CRD changes',
  ),
  operators('narrow', DERIVED, [], 'the operator stops watching a namespace: its permissions there are deleted'),
  operators('remove', DERIVED, [], 'the operator is removed: the CRDs and their custom resources remain'),

  own(
    'install',
    DERIVED,
    [],
    'the CRD, the permissions and two controllers of the example are installed: a Cache becomes Ready, and so do its pods',
  ),
  own('second-apply', DERIVED, [], 'a second apply of the operator and of the Cache changes nothing'),
  own('change', DERIVED, [], 'the number of pods changes, then the memory, which replaces the pods'),
  own('scale', DERIVED, [], '`kubectl scale` changes the number of pods of the Cache'),
  own(
    'meddle',
    DERIVED,
    [],
    'another client scales the Deployment to zero and deletes the Service: the controller restores both',
  ),
  own(
    'kill-leader',
    SURVIVES_NODE,
    [Rule.AVAILABILITY_SINGLE_POINT],
    'the leader is killed, its pod is deleted, and the Cache changes: another controller applies the change when the lease has expired',
  ),
  own(
    'stop-leader',
    SERVES,
    [Rule.DISRUPTION_BUDGET],
    'the leader is stopped, as in a node drain: it releases the lease',
  ),
  own(
    'no-right',
    DERIVED,
    [],
    'control: without one of its permissions, the controller applies nothing and reports the reason in the status; with the permission it continues',
  ),
  own(
    'refuse',
    DERIVED,
    [],
    'the webhook of the controller rejects a Cache that has the name of an existing Deployment',
  ),
  own(
    'silence',
    DERIVED,
    [],
    'control: while no controller runs, new Caches are rejected in the watched namespace and accepted in all others',
  ),
  own('remove', DERIVED, [], 'the Cache is deleted, and with it its Deployment, Service and pods'),

  prometheus(
    'install',
    DERIVED,
    [],
    'the operator starts a Prometheus server, with the CRDs of `PrometheusDefinitions`; its webhook refuses an invalid rule',
  ),
  prometheus(
    'all-systems',
    DERIVED,
    [],
    'the webhook admits the rules of all systems, with and without their operators; Prometheus evaluates each rule, and has a job for each PodMonitor',
  ),
  prometheus(
    'other-collector',
    DERIVED,
    [],
    'control: `collectorNamespace` names another namespace, and Prometheus finds the exporters but does not reach them',
  ),
  prometheus(
    'scraped',
    DERIVED,
    [],
    'Prometheus scrapes PostgreSQL and Valkey through their NetworkPolicies, and no alert is active',
  ),
  prometheus('second-apply', DERIVED, [], 'a second apply changes nothing, with cert-manager and the mutating webhook'),
  prometheus(
    'no-primary',
    DERIVED,
    [],
    'both servers are stopped: their alerts fire after the declared waiting time, and end when the servers are back',
  ),
];
