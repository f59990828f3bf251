import { ApiObject, App, Chart, Testing } from 'cdk8s';
import { Construct } from 'constructs';
import * as fc from 'fast-check';
import { addValidation } from '../../../../src/core/guarantees/validation';
import { oncePerSynthesis, synthWithSingleValidation } from '../../../../src/core/manifests/write/single-validation';
import { enableSafeYamlQuoting } from '../../../../src/core/manifests/write/yaml-quoting';

const configMap = (scope: Construct, id: string) => new ApiObject(scope, id, { apiVersion: 'v1', kind: 'ConfigMap' });

function validationsWith(charts: number): number {
  const app = Testing.app();
  enableSafeYamlQuoting(app);
  for (let i = 0; i < charts; i++) configMap(new Chart(app, `chart-${i}`), 'settings');
  const validate = jest.fn(() => []);
  app.node.addValidation({ validate });
  app.synth();
  return validate.mock.calls.length;
}

test('an app with many charts is validated as often as one with a single chart', () => {
  expect(validationsWith(20)).toBe(validationsWith(1));
});

test('charts, nested charts and dependencies give the same text as with cdk8s alone', async () => {
  const below = fc.nat(100);
  const [scopesOfObjects, pairs] = [
    fc.array(below, { minLength: 2, maxLength: 9 }),
    fc.array(fc.tuple(below, below), { maxLength: 4 }),
  ];
  await fc.assert(
    fc.property(scopesOfObjects, pairs, (parents, dependencies) => {
      const outcome = (synthesize: (app: App) => string) => {
        const app = new App();
        const [first, second] = [new Chart(app, 'first'), new Chart(app, 'second')];
        const scopes = [first, second, new Chart(second, 'nested'), new Construct(second, 'group')];
        const constructs = [
          ...parents.map((parent, i) => configMap(scopes[parent % scopes.length], `object-${i}`)),
          ...scopes,
        ];
        for (const [from, to] of dependencies) {
          constructs[from % constructs.length].node.addDependency(constructs[to % constructs.length]);
        }
        try {
          return synthesize(app);
        } catch (error) {
          return (error as Error).message;
        }
      };
      expect(outcome((app) => synthWithSingleValidation(app, () => app.synthYaml()))).toBe(
        outcome((app) => app.synthYaml()),
      );
    }),
    { seed: 1, numRuns: 200 },
  );
});

test('a chart that is converted after the synthesis, or belongs to another app, is validated', () => {
  const [own, other] = [new Chart(new App(), 'own'), new Chart(new App(), 'other')];
  other.node.addValidation({ validate: () => ['wrong'] });
  synthWithSingleValidation(own.node.root as App, () => {
    own.toJson();
    expect(() => other.toJson()).toThrow('wrong');
  });
  own.node.addValidation({ validate: () => ['late'] });
  expect(() => own.toJson()).toThrow('late');
});

test('a slow check runs once in each synthesis, and at each validation outside of one', () => {
  const app = Testing.app();
  enableSafeYamlQuoting(app);
  configMap(new Chart(app, 'chart'), 'settings');
  const check = jest.fn();
  addValidation(app, oncePerSynthesis(check));

  app.synth();
  expect(check).toHaveBeenCalledTimes(1);
  app.synthYaml();
  expect(check).toHaveBeenCalledTimes(2);
  app.node.validate();
  app.node.validate();
  expect(check).toHaveBeenCalledTimes(4);
});
