import { readClusterContents } from './contents';
import { Effect } from '../../../../core/changes/known-kind';
import { DeclaredSystem, SystemChange } from '../../../../core/changes/system-change';

export function managesExistingCluster({ workloads }: DeclaredSystem): boolean {
  return workloads.some(({ environment }) => 'RECORD' in environment);
}

export function createsAcls({ workloads }: DeclaredSystem): boolean {
  return workloads.some(({ environment }) => 'ADMIN_PRINCIPAL' in environment);
}

/**
 * Reports that the Job of an existing cluster adopts topics or begins to create ACLs, which can affect clients outside
 * of this app.
 */
export function adoptionChanges(previous: DeclaredSystem, next: DeclaredSystem): SystemChange[] {
  if (!managesExistingCluster(next)) return [];
  const { namespace, name } = next;
  const [before, after] = [readClusterContents(previous), readClusterContents(next)];
  const accessLoss = 'on a cluster that leaves topics without ACLs open, clients without a grant lose their access';
  const adopted = after.adoptedTopics
    .filter((topic) => !before.adoptedTopics.includes(topic))
    .flatMap((topic): SystemChange[] => {
      const settings = Object.keys(after.topics.get(topic)?.settings ?? {});
      const effects = [
        ...(settings.length > 0 ? [`the Job replaces its ${settings.join(', ')}, which may delete records`] : []),
        ...(createsAcls(next) ? [accessLoss] : []),
      ];
      if (effects.length === 0) return [];
      const remedy = `${effects.join('; and ')}: check the topic and its clients first, and then let this rule through`;
      return [
        {
          namespace,
          kind: 'KafkaTopic',
          name: `${name}/${topic}`,
          path: ['adopted'],
          is: true,
          effect: Effect.CLIENTS_BROKEN,
          remedy,
        },
      ];
    });
  if (!managesExistingCluster(previous) || createsAcls(previous) || !createsAcls(next)) return adopted;
  const remedy = `${accessLoss}: grant all clients of the program's topics first, and then let this rule through`;
  return [
    ...adopted,
    {
      namespace,
      kind: 'KafkaCluster',
      name,
      path: ['acls'],
      is: 'present',
      effect: Effect.CLIENTS_BROKEN,
      remedy,
    },
  ];
}
