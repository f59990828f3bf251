import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { ApiObject, App, AppProps, Chart, Size, Yaml, YamlOutputType } from 'cdk8s';
import * as fc from 'fast-check';
import { parse } from 'yaml';
import { AzureDiskClass, DataStorage, KafkaCluster, KafkaVersion, Metrics, Scrape } from '../../../../src';
import { markForeignTemplate } from '../../../../src/core/manifests/write/foreign-templates';
import { runWithSafeQuoting } from '../../../../src/core/manifests/write/yaml-quoting';

const written = (document: unknown) => runWithSafeQuoting(() => Yaml.stringify(document));

/** Strings, and the values that kubectl's parser (sigs.k8s.io/yaml 1.6.0) reads if cdk8s 2.70 writes them. */
const RECORDED: readonly [string, unknown][] = [
  ['0o022', 18],
  ['0O7', 7],
  ['-0o7', -7],
  ['+0o7', 7],
  ['0XFF', 255],
  ['-_0X5ab', -1451],
  ['0B1', 1],
  ['1e1_0', 1e10],
  ['8e9_', 8e9],
  ['+_550', 550],
  ['-_0405', -261],
  ['\u0085', ' '],
  ['\u2028', null],
  ['\x7f', 'control characters are not allowed'],
];

/** Strings that cdk8s itself quotes. */
const QUOTED = [
  'on',
  'No',
  'y',
  'null',
  '~',
  '',
  '1e3',
  '1_000',
  '0777',
  '08',
  '0b1',
  '0xff',
  '.inf',
  '.NaN',
  '12:30:45',
  '2001-01-01',
];

/** Strings with a special meaning in other parsers. For example, PyYAML refuses `=`. */
const INDICATORS = ['=', '<<'];

test.each([...RECORDED.map(([text]) => text), ...INDICATORS, ...QUOTED])(
  '%j is quoted, as a value and as a key',
  (text) => {
    for (const yaml of [written([text]), written({ [text]: 1 })]) expect(yaml).toMatch(/^(- )?"[ -~]*"(: 1)?\n$/);
    for (const version of ['1.1', '1.2'] as const) {
      expect(parse(written([text]), { version })).toEqual([text]);
      expect(parse(written({ [text]: 1 }), { version })).toEqual({ [text]: 1 });
    }
  },
);

test('no parser reads a string without quotes as a number', async () => {
  const numeric = fc.string({ unit: fc.constantFrom(...'0123456789_+-.:eExXoObBaFfTZ pPnNyi'), maxLength: 9 });
  let plain = 0;
  await fc.assert(
    fc.property(numeric, (text) => {
      const yaml = written({ text });
      for (const version of ['1.1', '1.2'] as const) expect(parse(yaml, { version })).toEqual({ text });
      // parsers skip underscores after the first character
      const digits = text.replace(/(?<!^)_/g, '').replace(/^[-+]/, '');
      if (yaml !== `text: ${text}\n` || !/^[.\d]/.test(digits)) return;
      plain += 1;
      expect(Number(digits)).toBeNaN();
    }),
    { numRuns: 5000, seed: 7 },
  );
  expect(plain).toBeGreaterThan(500);
});

test('other values are written as by cdk8s: shared objects, strings of several lines and plain words', () => {
  const shared = { a: 'x' };
  expect(
    written({
      one: shared,
      two: shared,
      text: 'a\nb\n',
      version: '4.3.1',
      size: '10Gi',
      zone: '0x',
      template: '{{ .Values.zone }}',
    }),
  ).toBe(
    'one: &a1\n  a: x\ntwo: *a1\ntext: |\n  a\n  b\nversion: 4.3.1\nsize: 10Gi\nzone: 0x\ntemplate: "{{ .Values.zone }}"\n',
  );
});

test.each(['{{ $value }} brokers', '{{{ a }}}', 'a\n  {{ b }}\n\n\tc "\\n" {{\n', ' {{\n {{', '\n{{\n\n'])(
  'the template %j of another program is written without {{',
  (text) => {
    const nested = [{ texts: [markForeignTemplate(text)], [text]: text }];
    const yaml = written(nested);
    expect(yaml).not.toContain('{{');
    expect(parse(yaml)).toEqual(nested);
  },
);

describe('an app with a cluster', () => {
  const app = new App();
  for (const [namespace, scrape] of [
    ['orders', Scrape.podMonitor()],
    ['shop', Scrape.annotations()],
  ] as const) {
    new KafkaCluster(new Chart(app, namespace, { namespace }), 'events', {
      version: KafkaVersion.V4_3_1,
      replicas: 3,
      storage: DataStorage.persistent(Size.gibibytes(10)),
      metrics: Metrics.jmxExporter({ image: 'registry.example.com/jmx-exporter-agent:1.6.0', dashboard: true, scrape }),
    });
  }
  new ApiObject(new Chart(app, 'other'), 'umask', { apiVersion: 'v1', kind: 'ConfigMap', data: { UMASK: '0o022' } });
  const yaml = app.synthYaml();

  test('has quoted strings in all of its objects', () => {
    expect(yaml).toContain('UMASK: "0o022"\n');
  });

  test('can be used as a Helm chart, because alerts and dashboards contain no {{', () => {
    expect(yaml).toContain('summary: "\\x7b{ $value }} active controllers are seen');
    expect(yaml).not.toContain('{{');
  });
});

describe('two apps in one process', () => {
  const PLAIN = 'UMASK: 0o022\n',
    KEPT = 'UMASK: "0o022"\n';

  function appWithUmask(props: AppProps = {}): { app: App; chart: Chart } {
    const app = new App(props);
    const chart = new Chart(app, 'shop');
    new ApiObject(chart, 'umask', { apiVersion: 'v1', kind: 'ConfigMap', data: { UMASK: '0o022' } });
    return { app, chart };
  }

  test('the app without a construct of this library is written by cdk8s alone', () => {
    const [ours, other] = [appWithUmask(), appWithUmask()];
    new AzureDiskClass(ours.chart, 'disks');
    expect(ours.app.synthYaml()).toContain(KEPT);
    expect(other.app.synthYaml()).toContain(PLAIN);
    expect(Yaml.stringify({ UMASK: '0o022' })).toBe(PLAIN);
  });

  test('a synthesis that fails leaves the writer of cdk8s in place', () => {
    const { app, chart } = appWithUmask();
    new AzureDiskClass(chart, 'disks');
    chart.node.addValidation({ validate: () => ['invalid'] });
    expect(() => app.synthYaml()).toThrow('invalid');
    expect(Yaml.stringify({ UMASK: '0o022' })).toBe(PLAIN);
  });

  const outputTypes = [
    'FILE_PER_APP',
    'FILE_PER_CHART',
    'FILE_PER_RESOURCE',
    'FOLDER_PER_CHART_FILE_PER_RESOURCE',
  ] as const;
  test.each(outputTypes)(
    'texts are kept with %s, also if synth is called through the prototype as jsii does',
    (outputType) => {
      const outdir = mkdtempSync(join(tmpdir(), 'cdk8s-data-'));
      const { app, chart } = appWithUmask({ outdir, yamlOutputType: YamlOutputType[outputType] });
      new AzureDiskClass(chart, 'disks');
      App.prototype.synth.call(app);
      const files = readdirSync(outdir, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.yaml'));
      const yaml = files.map((file) => readFileSync(join(outdir, file), 'utf8')).join('');
      rmSync(outdir, { recursive: true });
      expect(yaml).toContain(KEPT);
    },
  );
});
