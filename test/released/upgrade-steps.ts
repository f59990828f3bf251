// The steps of CHANGELOG.md that programs of the baseline need, as edits of their text.
import { readFileSync } from 'fs';
import { join } from 'path';
import { Program } from './programs';

export interface UpgradeStep {
  /** The bold words with which its entry in CHANGELOG.md begins. */
  readonly entry: string;
  readonly edits: readonly [was: RegExp | string, is: string][];
}

/** A step without which the programs that it edits fail. */
export interface SynthesisStep extends UpgradeStep {
  /** The names of the programs to which it applies. Default: all in which an edit finds its text. */
  readonly programs?: RegExp;
}

/** A step for the programs whose upgrade `check` stops for one of these systems. */
export interface CheckStep extends UpgradeStep {
  readonly systems: readonly string[];
}

/** An engine is written anew. The dollar signs are doubled for `replaceAll()`. */
const ETCD_ENGINE = readFileSync(join(__dirname, '../../examples/own-engine/etcd.ts'), 'utf8').split('$').join('$$');

export const SYNTHESIS_STEPS: readonly SynthesisStep[] = [
  {
    entry: '`plan`',
    edits: [
      ['db.plan.components[0].volumes?.some(({ durable }) => durable)', 'WorkloadFacts.of(db).hasPersistentStorage'],
    ],
  },
  { entry: '`IDataEngine`', edits: [[/^[^]*class Etcd implements IDataEngine[^]*$/g, ETCD_ENGINE]] },
  { entry: '`inheritsConverters`', edits: [['inheritsConverters: true, ', '']] },
  { entry: '`exclusivePool`', edits: [[', exclusivePool: true', '']] },
  {
    entry: 'A login that users with different grants share',
    programs: /^existing$/,
    edits: [
      ['ServerCa, ValkeyCluster', 'Risk, Rule, $&'],
      [
        "adoptTopics: ['payments'],",
        "$& acceptedRisks: [Risk.accept(Rule.SECURITY_LEAST_PRIVILEGE, 'one team owns both').limitedTo('login events-login')],",
      ],
    ],
  },
  {
    entry: 'The login of `admin`',
    edits: [['admin: login }', "admin: { secret: Secret.fromSecretName(chart, 'admin', 'kafka-admin') } }"]],
  },
  {
    entry: 'A store with `http://`',
    programs: /^docs\/company-rules.md:96$/,
    edits: [
      ['Warnings }', 'Risk, Rule, $&'],
      ['backup: { store }', "$&, acceptedRisks: [Risk.accept(Rule.SECURITY_ENCRYPTED, 'a service mesh')]"],
    ],
  },
  {
    entry: 'Spark in the namespace of a cluster',
    programs: /^(shop|grant-options|spark-stream)$/,
    edits: [
      [/^import .* from 'cdk8s';/gm, "import * as risks from 'cdk8s-data';\n$&"],
      [
        /^ *application: SparkApplication\./gm,
        "acceptedRisks: [risks.Risk.accept(risks.Rule.SECURITY_LEAST_PRIVILEGE, 'one team owns both').limitedTo('namespace')],$&",
      ],
    ],
  },
  {
    entry: "Retained storage on Confluent's operator",
    edits: [
      [
        /^([^]*)(operator: ConfluentOperator)/g,
        "import * as risks from 'cdk8s-data';\n$1acceptedRisks: [risks.Risk.accept(risks.Rule.DATA_INTEGRITY, 'the volumes are retained').limitedTo('storage: retain')], $2",
      ],
    ],
  },
  {
    entry: "Debezium's JDBC sink",
    programs: /^docs\/kafka\/connect.md:14$/,
    edits: [["'delete.enabled': 'true',", "$& 'truncate.enabled': 'true',"]],
  },
  {
    entry: 'Flink with `state`, without `release`',
    programs: /^grant-options$/,
    edits: [['  parallelism: 2,\n', "$&  release: '1',\n"]],
  },
];

export const CHECK_STEPS: readonly CheckStep[] = [
  {
    entry: "Raise Flink's `release`",
    systems: ['flink'],
    edits: [
      [/\brelease: '(\d+)/g, "release: '1$1"],
      [", upgrade: Savepoint.to('heap')", ''],
      ["DEPLOYMENT_NUMBER ?? '1'", "DEPLOYMENT_NUMBER ?? '2'"],
    ],
  },
  {
    entry: 'Let trainings and batch runs end',
    systems: ['jax', 'pytorch', 'single-process', 'spark', 'tensorflow'],
    edits: [
      [/\brun: '([^']*)'/g, "run: '$1b'"],
      ['run: day', 'run: `${day}b`'],
    ],
  },
  {
    entry: 'Rename your Jobs',
    systems: ['client'],
    edits: [['metadata: { name }', 'metadata: { name: `${name}-2` }']],
  },
];

export function withEdits(program: Program, steps: readonly UpgradeStep[]): Program {
  const edits = steps.flatMap((step) => step.edits);
  const edit = (source: string) => edits.reduce((text, [was, is]) => text.replaceAll(was, is), source);
  const sources = Object.entries(program.sources).map(([path, source]) => [path, edit(source)]);
  return { ...program, sources: Object.fromEntries(sources) };
}

/** Returns the program after the steps that let it synthesize. */
export function upgrade(program: Program, steps = SYNTHESIS_STEPS): Program {
  return withEdits(
    program,
    steps.filter(({ programs }) => programs?.test(program.name) ?? true),
  );
}
