import { readdirSync, readFileSync } from 'fs';
import { join } from 'path';
import { compiledTypes } from '../../build/reference/assembly';
import { PAGES } from '../../build/reference/contents';
import { FOLDER, referencePages } from '../../build/reference-md';

const pages = referencePages();

test.each(Object.keys(pages))('docs/reference/api/%s is up to date: npm run generate', (file) => {
  expect(readFileSync(join(FOLDER, file), 'utf8')).toBe(pages[file]);
});

test('each system has a page, and no page is left over', () => {
  const systems = readdirSync(join(__dirname, '../../src/systems'), { withFileTypes: true }).filter(
    // Only the commands know the other systems.
    (entry) => entry.isDirectory() && entry.name !== 'others',
  );
  expect(PAGES.flatMap(({ folders }) => folders)).toEqual(
    expect.arrayContaining(systems.map(({ name }) => `systems/${name}`)),
  );
  expect(readdirSync(FOLDER).sort()).toEqual(Object.keys(pages).sort());
});

test('a page has inherited props with their defaults and inherited methods, but no plans', () => {
  const page = pages['postgresql.md'];
  expect(page).toContain('| `replicas` | number | **required** |');
  expect(page).toContain('| `pods` | [PodOptions](common.md#podoptions) |');
  expect(page).toContain('| `mode` | [PostgresPoolMode](#postgrespoolmode) | `PostgresPoolMode.SESSION` |');
  expect(page).toContain('| `object`(kind: string, name: string) | ApiObject |');
  expect(Object.values(pages).join()).not.toMatch(/WorkloadPlan|PlanRequest/);
});

test("the resources of a cluster are the system's own default", () => {
  expect(pages['postgresql.md']).toContain('| `resources` | ContainerResources | 0.5 CPU and 2048 MiB of memory |');
  expect(Object.values(pages).join()).not.toContain("the engine's defaults");
});

test('each optional prop documents its default, which the pages would otherwise show as none', () => {
  const structs = Object.values(compiledTypes()).filter(({ datatype }) => datatype);
  const undocumented = structs.flatMap(({ name, properties = [] }) =>
    properties.filter(({ optional, docs }) => optional && !docs?.default).map((prop) => `${name}.${prop.name}`),
  );
  expect(undocumented).toEqual([]);
});
