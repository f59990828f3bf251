import { readFileSync } from 'fs';
import { join } from 'path';
import { Chart, Duration, JsonPatch, YamlOutputType } from 'cdk8s';
import { EnvValue } from 'cdk8s-plus-27';
import { Construct } from 'constructs';
import { memory, Shop, ShopEdits, ShopFolders, storage } from './shop';
import {
  Checkpoints,
  KafkaVersion,
  PyTorch,
  TrainingJob,
  ObjectStore,
  OperatorInstall,
  StrimziOperator,
  ValkeyCluster,
  ValkeyVersion,
} from '../../../../src';

let folders: ShopFolders;
beforeEach(() => {
  folders = new ShopFolders();
});
afterEach(() => folders.remove());

const report = (before: ShopEdits, after: ShopEdits, ...words: string[]) =>
  folders.change(before, after).check(...words).out;
const firstLine = (text: string) => text.split('\n')[0];
const RECORD = /^# cdk8s-data .*\n/gm;
const MORE_MEMORY = { kafka: memory(12) };
const MEMORY_LINE = /^ {2}ok +resources\.memory\.request: 8Gi -> 12Gi +rolling restart of events-broker$/m;

const FIVE_EDITS: ShopEdits = {
  kafka: { version: KafkaVersion.V4_3_1, ...memory(12), ...storage(50) },
  lacksAudit: true,
  lacksGrant: true,
};

test('the manual shows the report of three edits', () => {
  const text = report({}, { kafka: { ...storage(50), ...memory(12) }, lacksAudit: true });
  const manual = readFileSync(join(__dirname, '../../../../docs/commands/check.md'), 'utf8');
  const [, example] = /```text\n([^]*?)```/.exec(manual)!;
  for (const part of example.split('...')) expect(text).toContain(part.trimEnd());
});

describe('five edits in one commit', () => {
  test('have a line each, below the verdict, and the failing ones have code to paste', () => {
    const text = report({}, FIVE_EDITS);
    expect(text.trimEnd().split('\n').length).toBeLessThanOrEqual(16);
    expect(firstLine(text)).toBe('must not be applied unchanged: 2 of 5 changes need a fix');
    expect(text).toMatch(
      /STOP +storage: 100Gi -> 50Gi .*can't shrink.*\n +fix: .*write storage: DataStorage\.persistent\(Size\.gibibytes\(100\)\) again\n/,
    );
    expect(text).toMatch(
      /STOP +version: 4\.2\.0 -> 4\.3\.1 .*change\/version-step.*\n +fix: write metadataVersion: '4\.2'/,
    );
    expect(text).toMatch(/review +grantProduce\(web\) on topic orders removed +rolling restart of web.*\n +not judged/);
    expect(text).toMatch(MEMORY_LINE);
    expect(text).toMatch(/ok +topic audit removed +the topic and its records stay in Kafka\n/);
    expect(text).toMatch(/^Access: shop\/web loses produce on Kafka shop\/events, topic orders\.$/m);
    expect(text).toMatch(
      /^Rolling restart: .*events-broker, .*events-controller, Deployment shop\/web\. .*No downtime.*\n$/m,
    );
    expect(text).not.toMatch(/[0-9a-f]{10}|KAFKA_HEAP_OPTS/);
  });

  test('are the rows of the Markdown', () => {
    const text = report({}, FIVE_EDITS, '--markdown');
    expect(firstLine(text)).toMatch(/^### .*: must not be applied unchanged: 2 of 5 changes need a fix$/);
    expect(text.match(/^\| \S+ \| `KafkaCluster shop\/events` \|/gm)).toHaveLength(5);
    expect(text).toMatch(/\*\*STOP\*\* .* `storage: 100Gi -> 50Gi` .*\*\*fix:\*\* /);
    expect(text).toContain('Rolling restart: ');
    expect(text).not.toMatch(/[0-9a-f]{10}/);
  });

  test('are a further field of the JSON, which refers to the findings', () => {
    const { changes, ...others } = JSON.parse(report({}, FIVE_EDITS, '--json'));
    const { findings, ...change } = changes[0];
    expect(change).toEqual({ construct: 'KafkaCluster shop/events', change: 'storage: 100Gi -> 50Gi', status: 'STOP' });
    expect(findings.map((position: number) => others.findings[position].rule)).toEqual(['change/claim-templates']);
    for (const side of ['old', 'new']) folders.edit(side, (text) => text.replace(RECORD, ''));
    expect(JSON.parse(folders.check('--json').out)).toEqual({ ...others, changes: [] });
  });

  test('are objects and fields with --all, as in manifests without a record', () => {
    const text = report({}, FIVE_EDITS, '--all');
    expect(firstLine(text)).toBe('must not be applied unchanged: forbidden by Kubernetes');
    expect(text).toContain('KAFKA_HEAP_OPTS');
    for (const side of ['old', 'new']) folders.edit(side, (yaml) => yaml.replace(RECORD, ''));
    expect(folders.check().out).toBe(text);
  });
});

describe('a field that no prop explains keeps its line beside a changed prop', () => {
  const patch = (path: string, value: unknown) => ({
    more: ({ events }: Shop) => events.object('StatefulSet', 'events-broker').addJsonPatch(JsonPatch.add(path, value)),
  });
  const priority = (name: string) => patch('/spec/template/spec/priorityClassName', name);

  test.each<[string, ShopEdits, ShopEdits, string]>([
    ['a new patch', {}, priority('high'), 'spec.template.spec.priorityClassName: nothing -> high'],
    ['a changed patch', priority('low'), priority('high'), 'priorityClassName: low -> high'],
    ['a removed patch', priority('low'), {}, 'priorityClassName: low -> nothing'],
    ['a patch of a list', {}, patch('/spec/template/spec/containers/0/env/-', { name: 'TZ', value: 'UTC' }), 'env[TZ]'],
    ['a label of the chart', {}, { labels: { team: 'shop' } }, 'metadata.labels.team: nothing -> shop'],
    ["the user's own image", {}, { image: 'registry.example.com/web:2.0' }, 'image: registry.example.com/web:1.0 -> '],
  ])('%s', (_, before, after, line) => {
    const text = report(before, { ...after, ...MORE_MEMORY });
    expect(text).toContain(line);
    expect(text).toMatch(MEMORY_LINE);
    expect(text).not.toMatch(/KAFKA_HEAP_OPTS|cdk8s-data\/patched/);
  });

  test('an unchanged patch has none', () => {
    expect(firstLine(report(priority('low'), { ...priority('low'), ...MORE_MEMORY }))).toBe('can be applied: 1 change');
  });

  test("a variable of the user's workload, whose grant is removed", () => {
    const more = ({ web }: Shop) => web.containers[0].env.addVariable('MODE', EnvValue.fromValue('fast'));
    const text = report({}, { more, lacksGrant: true });
    expect(text).toMatch(/^ {4}spec\.template\.spec\.containers\[main\]\.env: nothing -> .*MODE/m);
    expect(text).not.toContain('volumeMounts');
  });

  test('an edit of the file after synthesis', () => {
    folders.change({}, MORE_MEMORY).edit('new', (text) => text.replace(/minReadySeconds: \d+/g, 'minReadySeconds: 77'));
    expect(folders.check().out).toMatch(/^StatefulSet shop\/events-broker [^]* {4}spec\.minReadySeconds: \d+ -> 77$/m);
  });

  test('a password, which the record lacks', () => {
    const password = (value: string) => ({ pods: { environment: { LDAP_PASSWORD: value } } });
    const text = report({ kafka: password('hunter2') }, { kafka: { ...password('hunter3'), ...memory(12) } });
    expect(text).toContain('env[LDAP_PASSWORD].value: (hidden) -> (hidden)');
  });
});

describe('a record that does not match its manifests improves no verdict', () => {
  const shrink = { kafka: { ...storage(50), ...memory(12) } };

  test.each<[string, (text: string) => string]>([
    ['its prop is edited', (text) => text.replace('Size.gibibytes(50)', 'Size.gibibytes(100)')],
    ['it claims an upgrade', (text) => text.replace('"library":"', '"library":"9')],
    ['its calls are removed', (text) => text.replace(/^# cdk8s-data \{"construct".*\n/gm, '')],
    ['its hashes are edited', (text) => text.replaceAll('"digest":"', '"digest":"0')],
    ['a line is damaged', (text) => text.replace('"props":{', '"props":[')],
    ['a field has another type', (text) => text.replace('"methods":["addTopic(\'audit\')"]', '"methods":7')],
    ['it has a later format', (text) => text.replace('"format":1', '"format":2')],
    ['it is removed', (text) => text.replace(RECORD, '')],
  ])('%s', (_, edit) => {
    const { exitCode, out } = folders.change({}, shrink).edit('new', edit).check();
    expect([exitCode, firstLine(out)]).toEqual([1, expect.stringMatching(/^must not be applied/)]);
    expect(out).toMatch(/forbidden by Kubernetes.*change\/claim-templates/);
    expect(out).toMatch(/^Rolling restart: StatefulSet shop\/events-broker/m);
  });

  test('it is stale, because the file was edited', () => {
    folders.change({}, MORE_MEMORY).edit('new', (text) => text.replace('storage: 100Gi', 'storage: 50Gi'));
    const { exitCode, out } = folders.check();
    expect(exitCode).toBe(1);
    expect(out).toMatch(/forbidden by Kubernetes \(change\/claim-templates\)\n.*storage: 100Gi -> 50Gi/);
  });
});

describe('an upgrade of the library', () => {
  /** Gives the previous manifests another version, and another field that the record does not show. */
  function upgrade(edits: ShopEdits): string {
    folders.change({ kafka: { pods: { environment: { OLD: '1' } } } }, edits);
    const withoutOption = (text: string) => text.replace(/"pods":\{.*?\}\},/, '');
    return folders
      .edit('old', (text) => withoutOption(text).replace(/"library":"[^"]*"/, '"library":"0.0.0-old"'))
      .check().out;
  }

  test('is one change, with its restarts', () => {
    const text = upgrade({});
    expect(firstLine(text)).toBe('can be applied: 1 change');
    expect(text).toMatch(/^cdk8s-data\n {2}ok +upgraded: 0\.0\.0-old -> \S+ +rolling restart of events-broker/m);
  });

  test('is not blamed for a prop in the same commit', () => {
    const text = upgrade({ kafka: storage(50) });
    expect(firstLine(text)).toBe('must not be applied unchanged: 1 of 2 changes needs a fix');
    expect(text).toMatch(/STOP +storage: 100Gi -> 50Gi/);
  });

  test('from a release without a record says that it includes changed props, and lists what fails', () => {
    folders.change({}, FIVE_EDITS).edit('old', (text) => text.replace(RECORD, ''));
    const { out } = folders.check();
    expect(out).toMatch(/STOP +upgraded to \S+, with any changed props/);
    for (const rule of ['claim-templates', 'version-step', 'dependency']) expect(out).toContain(`change/${rule}`);
    expect(out).toContain('KafkaTopic shop/events/audit');
  });

  test('is not assumed for objects that were read from a cluster', () => {
    const asInCluster = (text: string) => text.replace(RECORD, '').replace(/^metadata:\n/gm, '$&  uid: a\n');
    const { out } = folders.change({}, MORE_MEMORY).edit('old', asInCluster).check();
    expect(out).toContain('resources.limits.memory: 8Gi -> 12Gi');
    expect(out).not.toContain('upgraded');
  });
});

describe('the options of the command', () => {
  test('an accepted finding is shown with its reason, and passes', () => {
    const entry = {
      object: 'StatefulSet shop/events-broker',
      rule: 'change/claim-templates',
      reason: 'enlarged by hand',
    };
    const { exitCode, out } = folders
      .change({}, { kafka: storage(200) })
      .check('--accepted', folders.write('list', [entry]));
    expect(exitCode).toBe(0);
    expect(out).toMatch(/ok +storage: 100Gi -> 200Gi +forbidden by Kubernetes, accepted: enlarged by hand/);
  });

  test('--strict stops the change that is not judged', () => {
    expect(report({}, { lacksGrant: true })).toMatch(/^nothing fails, but 1 change needs a review\n/);
    expect(folders.check('--strict').out).toMatch(/^must not be applied[^]*STOP +grantProduce\(web\) .*not judged/);
  });

  test('--fail-on stops the change that restarts', () => {
    const text = report({}, MORE_MEMORY, '--fail-on', 'restart');
    expect(text).toMatch(/STOP +resources\.memory\.request: 8Gi -> 12Gi +rolling restart: --fail-on refuses it/);
  });
});

describe('other edits', () => {
  const cache = (scope: Construct, replicas = 3) =>
    new ValkeyCluster(scope, 'cache', { version: ValkeyVersion.V9, replicas, ...storage(10) });

  test('a prop of the platform is one change for all constructs', () => {
    const more = ({ chart }: Shop) => cache(chart);
    const text = report({ more }, { more, platform: { imageRegistry: 'mirror.example.com' } });
    expect(text).toMatch(
      /^can be applied: 1 change\n\nPlatform\n {2}ok +imageRegistry: not set -> 'mirror\.example\.com'/,
    );
    expect(text).toMatch(/^Rolling restart: .*cache-server.*events-broker/m);
  });

  test('an added construct is one change with its grants, and a removed one says what it deletes', () => {
    const more = ({ chart, web }: Shop) => cache(chart).grantFullAccess(web);
    expect(report({}, { more })).toMatch(
      /^.*1 change.*\n\nValkeyCluster shop\/cache\n +\w+ +added +rolling restart of web/,
    );
    expect(report({ more }, {})).toMatch(/STOP +removed +destroys data[^]*Deleted: StatefulSet shop\/cache-server/);
  });

  test('a construct that moves to another scope keeps its props', () => {
    const text = report(
      { more: ({ chart }) => cache(chart) },
      { more: ({ chart }) => cache(new Construct(chart, 'wrapper'), 5) },
    );
    expect(text).toMatch(/^ValkeyCluster shop\/wrapper\/cache\n +\w+ +replicas: 3 -> 5/m);
    expect(text).not.toMatch(/ (added|removed) /);
  });

  test('a grant of a store is listed for its workload', () => {
    const grant = (bucket: string) => ({
      more: ({ web }: Shop) =>
        ObjectStore.s3Compatible({ bucket, endpoint: 'https://s3.example.com', secretName: 'keys' }).grantRead(web),
    });
    expect(report(grant('images'), grant('photos'))).toMatch(
      /^can be applied: 1 change\n\nObjectStore for shop\/web\n +ok +grantRead\(web\), store\.bucket: 'images' -> 'photos'/,
    );
  });

  test('advice is not divided inside of parentheses, and its own code is not repeated', () => {
    const retain = (millis: string) => ({
      more: ({ events }: Shop) => events.addTopic('logs', { partitions: 1, config: { 'retention.ms': millis } }),
    });
    const text = report(retain('604800000'), retain('86400000'));
    expect(text).toMatch(/older than 1 day \(before: 7 days\) .*\n +fix: write 'retention\.ms': '604800000'/);
    expect(text).not.toContain('To undo');
    expect(text).toMatch(/^Nothing restarts\. --allow lets a rule through\. --all/m);
  });

  test('a changed argument is shown with its option', () => {
    const train = (epochs: string) => ({
      more: ({ chart }: Shop) =>
        new TrainingJob(chart, 'train', {
          framework: PyTorch.distributed({ nodes: 1 }),
          image: 'registry.example.com/train:1',
          command: ['torchrun', 'train.py', '--epochs', epochs],
          run: 'r1',
          ...memory(8),
          checkpoints: Checkpoints.claim('runs', { every: Duration.minutes(10), takes: Duration.seconds(20) }),
        }),
    });
    expect(report(train('30'), train('40'))).toContain("command: '--epochs' '30' -> '40'");
  });

  test('the values of an installed operator', () => {
    const install = (watches: string[]) => ({
      more: ({ chart }: Shop) =>
        new StrimziOperator(new Chart(chart.node.root, 'operators', { namespace: 'strimzi' }), 'strimzi', {
          install: OperatorInstall.argoCd(),
          version: '1.2.0',
          watches,
        }),
    });
    expect(report(install(['shop']), install(['shop', 'billing']))).toMatch(
      /^.* 1 change.*\n\nStrimziOperator operators\/strimzi\n +\w+ +watches: with 'billing'/,
    );
  });

  test('if nothing shows which of two edits fails, neither is called ok', () => {
    const disguise = (text: string) =>
      text.replace(/"storage":\{.*?\((\d+)\)\)"\}/, (_, size) => `"first":"'x${size}'"`);
    folders
      .change({}, { kafka: { ...storage(50), pods: { environment: { TZ: 'UTC' } } } })
      .edit('old', disguise)
      .edit('new', disguise);
    const { out } = folders.check();
    expect(out).toMatch(/STOP +one or more of \[first: .*\], \[pods\.environment\.TZ: .*\] +forbidden/);
    expect(out).not.toMatch(/^ {2}ok/m);
  });

  test('with a file for each object, the report is the same', () => {
    const app = { yamlOutputType: YamlOutputType.FOLDER_PER_CHART_FILE_PER_RESOURCE };
    const text = report({ app }, { app, ...MORE_MEMORY });
    expect([firstLine(text), text]).toEqual(['can be applied: 1 change', expect.stringMatching(MEMORY_LINE)]);
  });

  test('environments with the same edit share its line', () => {
    for (const stage of ['dev', 'prod']) folders.synthesize(`old/${stage}`).synthesize(`new/${stage}`, MORE_MEMORY);
    folders.synthesize('old/test').synthesize('new/test', { kafka: storage(50) });
    const { out } = folders.check();
    expect(out).toMatch(/^KafkaCluster shop\/events \(in test\S*\)\n {2}STOP +storage/m);
    expect(out).toMatch(/^KafkaCluster shop\/events \(in dev\S*, prod\S*\)\n {2}ok +resources/m);
  });
});

test('each of 300 changed topics has its own line with its own effect', () => {
  const topics = (partitions: number) => ({
    more: ({ events }: Shop) => {
      for (let i = 0; i < 300; i++) {
        events.addTopic(`topic-${i}`, { partitions: i === 7 ? 4 - partitions : partitions });
      }
    },
  });
  const out = report(topics(1), topics(2));
  expect(out).toMatch(/^must not be applied unchanged: 1 of 300 changes needs a fix\n/);
  expect(out).toMatch(/STOP +topic topic-7, partitions: 3 -> 2 +impossible/);
  expect(out.match(/ok +topic topic-\d+, partitions: 1 -> 2 +(records with the same key|as above)/g)).toHaveLength(299);
});
