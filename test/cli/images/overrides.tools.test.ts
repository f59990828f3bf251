import { run } from '../../../src/cli/images/cli';
import { deployment, resource } from '../model/manifests';
import { Checkout } from '../repository/checkout';

let repo: Checkout;
beforeEach(() => {
  repo = new Checkout();
  repo.write('base/web.yaml', deployment('web', 'example.com/site'));
  repo.kustomization('base', { resources: ['web.yaml'] });
  for (const [stage, newTag] of Object.entries({ dev: '2.5.0', prod: '2.4.1' })) {
    repo.kustomization(stage, { resources: ['../base'], images: [{ name: 'example.com/site', newTag }] });
  }
});
afterEach(() => repo.remove());

test('lists the images of each overlay, and not those of the base', () => {
  repo.install('kustomize');
  expect(run([repo.root])).toEqual({ exitCode: 0, out: 'example.com/site:2.4.1\nexample.com/site:2.5.0\n', err: '' });
});

test('lists the image after the override of Flux', () => {
  repo.install('kustomize');
  repo.write(
    'clusters/site.yaml',
    resource('kustomize.toolkit.fluxcd.io/v1/Kustomization', 'site', {
      path: './prod',
      sourceRef: { kind: 'GitRepository', name: 'flux-system' },
      images: [{ name: 'example.com/site', newTag: '2.4.2' }],
    }),
  );
  expect(run([repo.root]).out).toBe('example.com/site:2.4.2\nexample.com/site:2.5.0\n');
});

test('without kustomize, it names the kustomizations that were not rendered', () => {
  expect(run([repo.root]).err).toContain('prod/kustomization.yaml:1: the kustomization is not rendered');
});
