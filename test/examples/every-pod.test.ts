import { readdirSync, readFileSync } from 'fs';
import { join } from 'path';
import { ApiObject, JsonPatch } from 'cdk8s';
import { appsOf, NAMES, podTemplates } from './programs';
import { EXAMPLES } from './snapshot';
import { Platform, Warnings } from '../../src';
import { listImages } from '../../src/cli/images/list-images';
import { PlannedObject } from '../../src/core/manifests/write/planned-object';

const MIRROR = 'mirror.example.com/all';
const DEFAULTS = Platform.onPrem({
  imageRegistry: MIRROR,
  pods: {
    labels: { team: 'checkout' },
    annotations: { 'example.com/owner': 'checkout' },
    environment: { TZ: 'UTC' },
    secretVariables: [{ name: 'PROXY_LOGIN', secretName: 'proxy', key: 'login' }],
    mounts: [{ path: '/mnt/company', configMapName: 'company' }],
    tolerations: [{ key: 'company' }],
    imagePullSecrets: ['mirror'],
  },
})._toSite();

const { _toSite } = Platform.prototype;
Platform.prototype._toSite = function () {
  return { ..._toSite.call(this), imageRegistry: DEFAULTS.imageRegistry, pods: DEFAULTS.pods };
};

// Operators can't take all of these additions, and warn of that.
Warnings.prototype.treatAsErrors = () => {};

describe.each(NAMES)('example %s on a platform with a registry and additions to pods', (name) => {
  jest.spyOn(process.stderr, 'write').mockReturnValue(true);
  const apps = appsOf(name);
  const objects = apps
    .flatMap(({ node }) => node.findAll())
    .filter(ApiObject.isApiObject)
    .filter((object) => PlannedObject.prototype.isPrototypeOf(object));
  const manifests = objects.map((object) => object.toJson());

  test('has them in every pod template', () => {
    for (const {
      template: { metadata, spec },
    } of podTemplates(manifests)) {
      expect(metadata).toMatchObject({
        labels: { team: 'checkout' },
        annotations: { 'example.com/owner': 'checkout' },
      });
      expect(spec.tolerations).toContainEqual({ key: 'company', operator: 'Exists' });
      expect(spec.imagePullSecrets).toContainEqual({ name: 'mirror' });
      const [{ env, volumeMounts }] = spec.containers;
      expect(env).toContainEqual({ name: 'TZ', value: 'UTC' });
      expect(env).toContainEqual({ name: 'PROXY_LOGIN', valueFrom: { secretKeyRef: { name: 'proxy', key: 'login' } } });
      const mount = volumeMounts.find(({ mountPath }: any) => mountPath === '/mnt/company');
      expect(spec.volumes).toContainEqual({ name: mount.name, configMap: { name: 'company' } });
    }
  });

  test('pulls only the images that it names from elsewhere', () => {
    const others = listImages(manifests)
      .map(({ image }) => image)
      .filter((image) => !image.startsWith(`${MIRROR}/`));
    const sources = readdirSync(join(EXAMPLES, name))
      .filter((file) => file.endsWith('.ts'))
      .map((file) => readFileSync(join(EXAMPLES, name, file), 'utf8'));
    expect(others.filter((image) => !sources.join().includes(image.replace(/:[^/]*$/, '')))).toEqual([]);
  });

  test('accepts a patch that adds a label and an annotation to every object and pod template', () => {
    for (const [at, object] of objects.entries()) {
      object.metadata.addLabel('cost-centre', '7');
      object.addJsonPatch(
        ...podTemplates(manifests[at]).flatMap(({ pointer }) => [
          JsonPatch.add(`${pointer}/metadata/labels/cost-centre`, '7'),
          JsonPatch.add(`${pointer}/metadata/annotations/example.com~1note`, 'x'),
        ]),
      );
    }
    for (const app of apps) expect(() => app.synthYaml()).not.toThrow();
  });
});
