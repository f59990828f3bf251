import { Acl } from './acls';
import { DeclaredSystem } from '../../../../core/changes/system-change';
import { KafkaSettings } from '../../settings/retention';

interface DeclaredTopic {
  readonly partitions: number;
  readonly replicas: number;
  readonly settings: KafkaSettings;
}

/** The topics, users and settings of a cluster, as its Jobs and brokers receive them. */
export interface ClusterContents {
  readonly topics: Map<string, DeclaredTopic>;
  /** The ACLs of each principal. */
  readonly aclsByPrincipal: Map<string, Acl[]>;
  readonly revokedPrincipals: string[];
  /** Whether the Job marks its users, so that a later Job revokes the removed ones. Up to release 260261f6 none did. */
  readonly marksUsers: boolean;
  /** The topics of an existing cluster that the Job treats as its own. */
  readonly adoptedTopics: string[];
  /** Settings that apply to every topic without its own setting. */
  readonly brokerSettings: KafkaSettings;
}

/**
 * Reads the topics, ACLs and broker settings of a cluster from `server.properties` and from the Job variables that
 * tasks.ts and live-settings.ts write. In release 7a4735d several Jobs had these variables.
 */
export function readClusterContents({ workloads, files }: DeclaredSystem): ClusterContents {
  // a long list is in ConfigMaps, under the name of its variable
  const sources = workloads.flatMap(({ environment, configMaps }) => [
    environment,
    ...configMaps.map((name) => files[name] ?? {}),
  ]);
  const readRecords = (variable: string) => sources.flatMap((source) => nonEmptyLines(source[variable]));
  const aclsByPrincipal = new Map<string, Acl[]>(readRecords('PRINCIPALS').map((principal) => [principal, []]));
  for (const record of readRecords('ACLS')) {
    // a principal may contain spaces
    const [, operation, type, pattern, name, principal] = /^(\S+) (\S+) (\S+) (\S+) (.+)$/.exec(record) ?? [];
    if (principal !== undefined) {
      aclsByPrincipal.set(principal, [
        ...(aclsByPrincipal.get(principal) ?? []),
        { operation, type, name, prefixed: pattern === 'PREFIXED' },
      ]);
    }
  }
  // In release 7a4735d the file of the controllers had the same name.
  const brokerProperties = Object.values(files)
    .map((file) => nonEmptyLines(file['server.properties']))
    .filter((lines) => !lines.includes('process.roles=controller'))
    .flat();
  return {
    topics: new Map(
      readRecords('TOPICS').map((record) => {
        const [name, partitions, replicas, ...settings] = record.split(' ');
        return [
          name,
          { partitions: Number(partitions), replicas: Number(replicas), settings: parseSettings(settings) },
        ];
      }),
    ),
    aclsByPrincipal,
    revokedPrincipals: readRecords('REVOKED'),
    marksUsers: readRecords('MARK_GROUP').length > 0,
    adoptedTopics: readRecords('ADOPTED_TOPICS'),
    brokerSettings: parseSettings([...brokerProperties, ...readRecords('SETTINGS')]),
  };
}

function nonEmptyLines(text = ''): string[] {
  return text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '');
}

function parseSettings(pairs: string[]): KafkaSettings {
  return Object.fromEntries(pairs.map((pair) => [pair.split('=')[0], pair.slice(pair.indexOf('=') + 1)]));
}
