import { existsSync, readdirSync } from 'fs';
import { join } from 'path';
import { App } from 'cdk8s';
import { EXAMPLES } from './snapshot';

/** The names of the examples in TypeScript. */
export const NAMES = readdirSync(EXAMPLES).filter((name) => existsSync(join(EXAMPLES, name, 'main.ts')));

/**
 * Runs an example without writing files, and returns its apps. It shares the modules of the test, so each example runs
 * only once in a test file.
 */
export function appsOf(name: string): App[] {
  const apps: App[] = [];
  const synth = jest.spyOn(App.prototype, 'synth').mockImplementation(function (this: App) {
    apps.push(this);
  });
  try {
    jest.requireActual(join(EXAMPLES, name, 'main.ts'));
  } finally {
    synth.mockRestore();
  }
  expect(apps.length).toBeGreaterThan(0);
  return apps;
}

/** Returns the pod templates in a manifest, also in custom resources, each with its JSON pointer. */
export function podTemplates(value: any, pointer = ''): { pointer: string; template: any }[] {
  if (value === null || typeof value !== 'object' || value.kind === 'CustomResourceDefinition') return [];
  if (Array.isArray(value.spec?.containers)) return [{ pointer, template: value }];
  return Object.entries(value).flatMap(([key, part]) => podTemplates(part, `${pointer}/${key}`));
}
