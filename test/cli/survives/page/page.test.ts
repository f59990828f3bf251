import { createHash } from 'crypto';
import { statefulSet } from './manifests';
import { surveyManifests } from '../../../../src/cli/model/survey';
import { htmlPage } from '../../../../src/cli/survives/page/page';
import { Scenarios } from '../../../../src/cli/survives/page/scenarios';
import { readManifests } from '../../../../src/core/manifests/read/manifests';

const reportOf = (text: string) => surveyManifests(readManifests([{ name: 'all.yaml', text }]));
const pageOf = (text: string) => htmlPage(reportOf(text), 'all.yaml');

test('the same manifests give the same bytes', () => {
  expect(pageOf(statefulSet({ name: 'locks' }))).toBe(pageOf(statefulSet({ name: 'locks' })));
});

test('the policy permits only the style and the script of the page', () => {
  const page = pageOf(statefulSet({ name: 'locks' }));
  const [style, script] = [/<style>(.*?)<\/style>/s, /<script type="module">(.*?)<\/script>/s].map(
    (element) => `'sha256-${createHash('sha256').update(element.exec(page)![1]).digest('base64')}'`,
  );
  expect(/"Content-Security-Policy" content="([^"]*)"/.exec(page)![1].split('; ')).toEqual([
    "default-src 'none'",
    `style-src ${style}`,
    `script-src ${script}`,
    'img-src data:',
    "base-uri 'none'",
    "form-action 'none'",
  ]);
});

test('only several systems get an overview, and equal names in two namespaces get different ids', () => {
  expect(pageOf(statefulSet({ name: 'locks' }))).not.toContain('<table>');
  const page = pageOf(statefulSet({ name: 'locks' }) + statefulSet({ name: 'locks', namespace: 'billing' }));
  expect(page).toContain('<table>');
  const ids = [...page.matchAll(/ id="([^"]*)"/g)].map(([, id]) => id);
  expect(ids).toEqual([...new Set(ids)]);
  expect(ids).toEqual(expect.arrayContaining([...page.matchAll(/ href="#([^"]*)"/g)].map(([, id]) => id)));
});

test("a system that can't be placed has its findings and no picture", () => {
  const page = pageOf(statefulSet({ name: 'locks', replicas: 5000 }));
  expect(page).toContain('the system has more than');
  expect(page).not.toContain('class="what-if"');
});

test('workloads of no known system are listed as not judged', () => {
  const page = pageOf(
    statefulSet({ name: 'locks' }) +
      statefulSet({ name: 'store', image: 'example.com/store:1' }).replace(/etcd|2379/gi, '1'),
  );
  expect(page).toMatch(/Not judged.*StatefulSet\/store/s);
});

test('placements that differ only in their order are one picture', () => {
  const [system] = reportOf(statefulSet({ name: 'locks', replicas: 12 })).systems;
  const scenarios = new Scenarios(system);
  expect(
    scenarios.addPlacement({
      zones: system.placement.zones.map(({ name, nodes }) => ({ name, nodes: [...nodes].reverse() })),
    }),
  ).toBe(0);
  expect(scenarios.addPlacement({ zones: system.placement.zones.slice(1) })).toBe(1);
});

test('the Pods in the input decide the first picture', () => {
  const pods = ['blue', 'blue', 'green'].map(
    (nodeName, ordinal) =>
      `---\n${JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name: `locks-${ordinal}`, namespace: 'shop' }, spec: { nodeName } })}\n`,
  );
  const [, first] = pageOf(statefulSet({ name: 'locks', spread: false }) + pods.join('')).split('<div class="picture"');
  expect(first).toContain('The placement of the Pods in the input.');
  expect([...first.matchAll(/data-(?:node|member)="([^"]*)"/g)].map(([, name]) => name)).toEqual([
    'blue',
    'locks-0',
    'locks-1',
    'green',
    'locks-2',
  ]);
});
