import { describeExamplesOn, fieldsNamed, nodeLabelsOf } from './examples';
import { Platform } from '../../../src';

/*
 * Auto Mode creates no node for a label of its domain that it does not set:
 * https://docs.aws.amazon.com/eks/latest/userguide/create-node-pool.html
 */

const OWN_LABELS = /^eks\.amazonaws\.com\/(compute-type|instance-[a-z-]+)$/;
const NO_SPOT = { key: 'karpenter.sh/capacity-type', operator: 'NotIn', values: ['spot'] };
/** The custom resources with the members of a data cluster. k8ssandra-operator has no field for the affinity. */
const MEMBERS = ['Cluster', 'KafkaNodePool', 'KRaftController'];
const DATA_SYSTEMS = ['cassandra', 'kafka', 'postgresql', 'valkey'];

describeExamplesOn(
  'on EKS Auto Mode',
  Platform.eks({ region: 'eu-central-1', storageClass: 'gp3', autoMode: true }),
  ({ manifests, pods }) => {
    test('selects nodes by no label of managed node groups', () => {
      expect(
        nodeLabelsOf([manifests, pods]).filter((key) => key.startsWith('eks.amazonaws.com/') && !OWN_LABELS.test(key)),
      ).toEqual([]);
    });

    test('keeps all members with volumes off spot nodes', () => {
      const withData = manifests.filter(
        ({ kind, metadata, spec }) =>
          MEMBERS.includes(kind) ||
          (kind === 'StatefulSet' &&
            spec.volumeClaimTemplates &&
            DATA_SYSTEMS.includes(metadata.labels['app.kubernetes.io/name'])),
      );
      for (const { spec } of withData) {
        expect(fieldsNamed(/^nodeSelectorTerms$/, spec)).toEqual([
          [{ matchExpressions: expect.arrayContaining([NO_SPOT]) }],
        ]);
      }
    });
  },
);
