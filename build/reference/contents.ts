// Selects the types and members that users need, and assigns them to pages.
import { ancestry, fqnOf, membersOf, Method, Type, Types, Value } from './assembly';

export interface Page {
  /** The file name without its ending. */
  readonly name: string;
  readonly title: string;
  /** The folders of src/ whose types it shows. */
  readonly folders: string[];
  /** Its page of the manual, below docs/. */
  readonly manual: string;
}

/** The page for the types that are in no folder of another page. */
const COMMON: Page = {
  name: 'common',
  title: 'Platforms, pods, stores and guarantees',
  folders: [],
  manual: 'concepts.md',
};

export const PAGES: Page[] = [
  { name: 'kafka', title: 'Kafka', folders: ['systems/kafka'], manual: 'kafka/README.md' },
  { name: 'postgresql', title: 'PostgreSQL', folders: ['systems/postgresql'], manual: 'postgresql/README.md' },
  { name: 'valkey', title: 'Valkey', folders: ['systems/valkey'], manual: 'valkey/README.md' },
  { name: 'cassandra', title: 'Cassandra', folders: ['systems/cassandra'], manual: 'cassandra/README.md' },
  { name: 'flink', title: 'Flink', folders: ['workloads/stream', 'systems/flink'], manual: 'flink/README.md' },
  {
    name: 'kafka-streams',
    title: 'Kafka Streams',
    folders: ['workloads/stream', 'systems/kafka-streams'],
    manual: 'kafka-streams/README.md',
  },
  {
    name: 'spark',
    title: 'Spark',
    folders: ['workloads/batch', 'workloads/stream', 'systems/spark'],
    manual: 'spark/README.md',
  },
  {
    name: 'training',
    title: 'Training',
    folders: ['workloads/training', 'systems/training'],
    manual: 'training/README.md',
  },
  { name: 'operators', title: 'Operators', folders: ['operators', 'catalogue'], manual: 'gitops.md' },
  { name: 'gitops', title: 'GitOps', folders: ['gitops'], manual: 'gitops.md' },
  COMMON,
];

/** They are in the catalogue because they import systems, and are no operators. */
const COMMON_FILES = ['src/catalogue/generated-secret.ts', 'src/catalogue/shared-user.ts'];

/** Classes for the authors of engines. */
const FOR_AUTHORS = ['DataCluster'];
/** The class through which users read parts of a plan. */
const FACTS = 'WorkloadFacts';
/** Members by which the library and cdk8s-plus read a construct. */
const PLUMBING = /^(to[A-Z]|check(Watches|Kubernetes)$)/;

/** Plans and requests are passed between the library and its engines. */
function isInternal(value?: Pick<Value, 'type'>): boolean {
  return /(Plan|Request)$/.test((value && fqnOf(value.type)) ?? '');
}

/** Returns the properties of a type that users read or write. */
export function shownProperties(types: Types, type: Type): Value[] {
  const showsPlans = type.datatype || type.name === FACTS;
  return membersOf(types, type, 'properties').filter((property) => showsPlans || !isInternal(property));
}

/** Returns the methods of a type that users call. */
export function shownMethods(types: Types, type: Type): Method[] {
  return membersOf(types, type, 'methods').filter(({ name, returns }) => !PLUMBING.test(name) && !isInternal(returns));
}

/** Returns the classes, and all types that their members lead to. */
export function shownTypes(types: Types): Type[] {
  const shown = new Set(
    Object.values(types).filter(
      ({ kind, abstract, name }) => kind === 'class' && !abstract && !FOR_AUTHORS.includes(name),
    ),
  );
  for (const type of shown) {
    const calls = [...(type.initializer ? [type.initializer] : []), ...shownMethods(types, type)];
    const passed = calls.flatMap(({ parameters = [], returns }) => [...parameters, ...(returns ? [returns] : [])]);
    const values = [...shownProperties(types, type), ...passed];
    for (const other of values.flatMap((value) => types[fqnOf(value.type) ?? ''] ?? [])) shown.add(other);
  }
  return [...shown];
}

/** Returns the pages that show a type. */
export function pagesOf({ locationInModule: { filename } }: Type): Page[] {
  if (COMMON_FILES.includes(filename)) return [COMMON];
  const pages = PAGES.filter(({ folders }) => folders.some((folder) => filename.startsWith(`src/${folder}/`)));
  return pages.length > 0 ? pages : [COMMON];
}

export function isConstruct(types: Types, type: Type): boolean {
  return ancestry(types, type).some(({ base }) => base === 'constructs.Construct' || base === 'cdk8s.Chart');
}
