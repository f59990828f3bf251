// Creates docs/reference/proof.md and the page of each system from docs/reference/proof.json and the claims:
// `npm run proof`. A test compares the committed files with the output.
import { CLAIMS } from './claims';
import { Proof, SuiteProof } from './proof';
import { sectionAddress, Subject, subjectOf, SUBJECTS } from './subjects';
import { summaryTable } from './summary';
import { head, row, ruleLink } from '../../build/markdown';
import { NODE_GRACE_SECONDS } from '../harness/cluster/control-plane';
import { described } from '../harness/labels';
import { Suite } from '../harness/suite';
import { SUITES } from '../suites';

const OUTDATED = '**Out of date:** the inputs of this suite have changed since these measurements.';

/** Returns the sentences on when and how a suite ran. */
function measurement(suite: Suite, proof: SuiteProof | undefined): string {
  if (!proof) {
    return 'Not measured yet.';
  }
  const images = (proof.images ?? []).map(
    ({ name, digest, official }) =>
      ` The image \`${name}\` was ${official ? 'the official one' : 'not the official one'} (\`${digest}\`).`,
  );
  const when = `Measured on ${proof.on} at commit ${proof.commit}: ${proof.cluster}.${images.join('')}`;
  if (!proof.load) {
    return `${when} The load of the machine was not recorded.`;
  }
  const policies = suite.nodes ? ` Network policies were ${proof.policies ? 'enforced' : 'not enforced'}.` : '';
  return `${when} The load was ${proof.load.mean} on average, and at most ${proof.load.peak}.${policies}`;
}

/** Returns the texts of the pages by their paths, relative to docs/reference/. */
export function proofPages(proof: Proof): Record<string, string> {
  const subjectPages = SUBJECTS.map((subject) => [`proof/${subject.page}.md`, subjectPage(subject, proof)]);
  return { 'proof.md': firstPage(proof), ...Object.fromEntries(subjectPages) };
}

function suitesOfSubject(subject: Subject): Suite[] {
  return SUITES.filter(({ name }) => subjectOf(name) === subject && CLAIMS.some((claim) => claim.suite === name));
}

function subjectPage(subject: Subject, proof: Proof): string {
  return [
    `# Proof: ${subject.title}`,
    '',
    'Each section is a suite. [The first page](../proof.md#how-to-read-the-experiments) says how to read and repeat its experiments.',
    '',
    ...suitesOfSubject(subject).flatMap((suite) => suiteSection(suite, proof[suite.name])),
  ].join('\n');
}

function suiteSection(suite: Suite, proof: SuiteProof | undefined): string[] {
  const rows = CLAIMS.filter((claim) => claim.suite === suite.name).map(({ guarantee, rules, experiment, done }) => {
    const measured = proof?.experiments[experiment];
    return row(
      guarantee,
      rules.map((rule) => ruleLink(rule, '../rules.md')).join(', '),
      `\`${experiment}\`: ${done}`,
      measured ? described(measured.figures) || 'passed' : 'not measured yet',
    );
  });
  return [
    `## ${suite.name}`,
    '',
    `${suite.about[0].toUpperCase()}${suite.about.slice(1)}. ${measurement(suite, proof)}`,
    '',
    ...(proof?.outdated ? [OUTDATED, ''] : []),
    ...head('guarantee', 'rules', 'experiment', 'measured'),
    ...rows,
    '',
  ];
}

/** The links to a subject's suites. Each has an anchor, because decision records cite addresses like proof.md#kafka. */
function subjectRow(subject: Subject): string {
  const links = suitesOfSubject(subject).map(({ name }) => `<a id="${name}"></a>[${name}](${sectionAddress(name)})`);
  return row(`[${subject.title}](proof/${subject.page}.md)`, links.join(', '));
}

function firstPage(proof: Proof): string {
  return [
    '# Proof',
    '',
    'These events were caused on a real Kubernetes cluster while a client wrote all the time.',
    '',
    ...summaryTable(CLAIMS, proof),
    '',
    'A write counts as lost if the system acknowledged it and did not have it afterwards. The pause is the longest time without an acknowledged write; for a stream',
    'processor it is the time until it runs again. All nodes shared one small machine, so pauses depend on its load, which the section of each suite names.',
    'The suites did not all run on the same processor, and its speed can halve or double a pause, so compare different suites only roughly.',
    `Kubernetes marked a node as lost after ${NODE_GRACE_SECONDS} s instead of 40 or 50 s, so a pause that waits for this is longer in a cluster with the defaults.`,
    'A pause "until the fault ended" was ended by no failover or restart, so such a fault may need a person if it stays. "Needs a person" means that the system',
    'had not recovered after the fault, and that the runbook of an alert cured it. In `gray-failures-*`, a fault that blocks writes lasts until',
    '`status` has answered, which can be longer than its row says.',
    'See also [what was not tested](#not-tested).',
    '',
    '## All experiments',
    '',
    ...head('page', 'suites'),
    ...SUBJECTS.map(subjectRow),
    '',
    '<a id="tried-by-hand"></a>[Tried by hand](proof/by-hand.md) has the experiments that no suite repeats.',
    '',
    '## How to read the experiments',
    '',
    'On the page of a system, each row has a guarantee, the rules that derive the settings for it, an experiment and its measurements. The experiments ran on a real cluster with the',
    'synthesized manifests and the released packages of each system. In experiments with Kafka and databases, a client writes all the time, and its log of acknowledged',
    'writes is compared with the stored data. Processes are killed with SIGKILL. An experiment that begins with *control* uses manifests or a situation with an',
    'intentional defect, to show that the tests detect it. To repeat a suite, run `npm run conformance -- <suite>`.',
    '[conformance/README.md](../../conformance/README.md) lists the requirements.',
    '',
    'A proof is valid for every commit with the same [inputs](../../conformance/README.md#what-outdates-a-proof): manifests, images, experiments, tested commands and version of Kubernetes.',
    "Other proofs are marked as out of date. The load is Linux's load average of one minute,",
    "and includes the suite's own processes. `npm run proof` generates these pages from `docs/reference/proof.json`, which `npm run conformance -- all` writes; edit none of them.",
    '',
    '## Not tested',
    '',
    '- Power failures. The page cache survives a killed process, so writes that had not reached the disk were not lost. Kafka acknowledges a message when',
    '  it is in the memory of several machines; `keepsAcknowledgedWrites` does not cover several zones that lose power at the same time.',
    '- Other network plugins. The policy controller of kube-router enforces the network policies, and admits all connections from the nodes.',
    '- Slow networks, split networks except with Kafka and the databases, and clocks that differ. All nodes share one machine with one clock and one kernel.',
    '- The official images. The tests use images with the same names, users, paths and tools, assembled from packages.',
    '  [conformance/images/README.md](../../conformance/images/README.md) lists the differences.',
    '- The volumes, zones and load balancers of a cloud. Folders and labels simulate them.',
    '- GPUs, NCCL and network adapters. All trainers ran on CPUs, and devices were only numbers in the status of nodes.',
    '',
  ].join('\n');
}
