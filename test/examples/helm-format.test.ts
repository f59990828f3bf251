import { App, Chart } from 'cdk8s';
import { appsOf, NAMES } from './programs';
import { VendoredOperator } from '../../src';
import { run } from '../../src/cli/main';
import { broom, folderWith } from '../operators/vendor/stand-ins';

// build/helm-format.ts compares with Helm itself.
test.each(NAMES)('example %s contains no text that Helm would evaluate or remove', (name) => {
  for (const app of appsOf(name)) {
    expect(
      app
        .synthYaml()
        .split('\n')
        .filter((line) => /\{\{|<no value>/.test(line)),
    ).toEqual([]);
  }
});

test('the templates in a vendored operator are not evaluated either', async () => {
  const folder = folderWith({});
  const settings = {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'messages' },
    data: { done: 'swept {{ .Count }} pods' },
  };
  await run(['vendor', 'broom@2.0.0', '--from', folderWith({ 'all.yaml': [...broom(), settings] }), '--to', folder]);
  const app = new App();
  new VendoredOperator(new Chart(app, 'broom', { namespace: 'broom' }), 'broom', {
    operatorName: 'broom',
    version: '2.0.0',
    folder,
  });
  expect(app.synthYaml()).toContain('done: "swept \\x7b{ .Count }} pods"');
});
