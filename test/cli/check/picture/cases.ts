import { annotated, archiving, claim, cluster, db, inNamespace, mounting, policy, reading, secret, web } from './shop';
import { deployment } from '../../model/manifests';
import { deployedByArgoCd } from '../../repository/owners';
import { Case } from '../cases';

/** Returns the last of several manifests that one Application deploys. */
const deployedLast = (...objects: any[]) => deployedByArgoCd(objects).slice(-1);

const keptWithApplication = { 'argocd.argoproj.io/sync-options': 'Delete=false' };

const keyChange = (variable: string, was: object, is: object) => ({
  before: [web(reading(variable, 'key')), secret('keys', was)],
  after: [web(reading(variable, 'key')), secret('keys', is)],
});
const hook = { 'argocd.argoproj.io/hook': 'PreSync' };
const server = (name: string, claimName: string) => inNamespace(deployment(name, 'postgres:17.5', mounting(claimName)));

export const PICTURE_CASES: Record<string, Case[]> = {
  'change/dependency': [
    {
      when: 'a policy isolates an existing cluster',
      before: [cluster()],
      after: [cluster(), policy('deny')],
      finds: [''],
      says: ['Cluster shop/orders'],
    },
    { when: 'a cluster is added with its policy', before: [], after: [cluster(), policy('deny')] },
    { when: 'a policy isolates only pods without data', before: [web()], after: [web(), policy('deny')] },
  ],
  'change/shared-archive': [
    {
      when: 'a cluster is copied into another namespace',
      before: [archiving('orders')],
      after: [archiving('orders'), inNamespace(archiving('orders'), 'staging')],
      finds: [''],
      says: ['Cluster shop/orders archives to the same folder'],
    },
    {
      when: 'the copy has its own serverName',
      before: [archiving('orders')],
      after: [archiving('orders'), inNamespace(archiving('orders', { serverName: 'staging' }), 'staging')],
    },
    ...[{ endpointURL: 'http://minio:9000' }, { destinationPath: 's3://${BUCKET}' }].map((store) => ({
      when: `${JSON.stringify(store)} may be another place for the copy`,
      before: [archiving('orders', store)],
      after: [archiving('orders', store), inNamespace(archiving('orders', store), 'staging')],
    })),
  ],
  'change/duplicate': [
    {
      when: 'an owner gets a second manifest of an object',
      before: deployedLast(web()),
      after: deployedLast(web(), web({ replicas: 2 })),
      finds: ['spec.replicas'],
      says: ['Application argocd/root has another manifest'],
    },
    {
      when: 'both manifests are equal',
      before: deployedLast(web()),
      after: deployedLast(web({ replicas: 2 }), web({ replicas: 2 })),
    },
  ],
  'change/kept': [
    {
      when: 'a claim that Argo CD keeps is removed with its Application',
      before: deployedLast(annotated(claim('files'), keptWithApplication)),
      after: [],
      finds: [''],
      says: ['keeps it in the cluster'],
    },
    { when: 'a claim without an annotation is removed', before: deployedLast(claim('files')), after: [] },
    ...[
      { 'helm.sh/resource-policy': 'keep' },
      { 'argocd.argoproj.io/sync-options': 'Delete=false,Prune=false' },
      { 'kustomize.toolkit.fluxcd.io/prune': 'disabled' },
    ].map((annotations) => ({
      when: `a claim with ${JSON.stringify(annotations)} and no owner is removed`,
      before: [annotated(claim('files'), annotations)],
      after: [],
    })),
    {
      when: 'a StatefulSet is kept, and a new one replaces it without its data',
      before: deployedLast(annotated(db(), keptWithApplication)),
      after: [{ ...db(), metadata: { name: 'main', namespace: 'shop' } }],
    },
  ],
  'change/key': [
    {
      when: 'a key for encryption gets another value',
      ...keyChange('APP_FERNET_KEY', { key: 'one' }, { key: 'two' }),
      finds: ['stringData.key'],
      says: ['Deployment shop/web', 'GeneratedSecret', 'existingSecret'],
    },
    {
      when: 'a key in a variable gets another value',
      before: [web({ env: { SECRET_KEY_BASE: 'one' } })],
      after: [web({ env: { SECRET_KEY_BASE: 'two' } })],
      finds: ['spec.template.spec.containers[main].env[SECRET_KEY_BASE].value'],
    },
    { when: 'a rotation keeps the old key', ...keyChange('APP_FERNET_KEY', { key: 'one' }, { key: 'two,one' }) },
    { when: 'the login of a bucket changes', ...keyChange('S3_SECRET_KEY', { key: 'one' }, { key: 'two' }) },
    { when: 'a password changes', ...keyChange('SMTP_PASSWORD', { key: 'one' }, { key: 'two' }) },
  ],
  'change/replaced-state': [
    {
      when: 'a PVC becomes a hook',
      before: [claim('files')],
      after: [annotated(claim('files'), hook)],
      finds: ['metadata.annotations[argocd.argoproj.io/hook]'],
    },
    {
      when: 'the PVC of a server is added as a hook',
      before: [],
      after: [annotated(claim('files'), hook), server('db', 'files')],
      finds: [''],
    },
    { when: 'a PVC that no server mounts is added as a hook', before: [], after: [annotated(claim('files'), hook)] },
  ],
  'change/removed-state': [
    {
      when: 'the only server of a PVC is removed',
      before: [claim('files'), server('db', 'files')],
      after: [claim('files')],
      finds: [''],
      says: ['its data stays in PersistentVolumeClaim shop/files'],
    },
    {
      when: 'the server of a PVC gets another name',
      before: [claim('files'), server('db', 'files')],
      after: [claim('files'), server('main', 'files')],
    },
    {
      when: 'a cluster with an annotation that no owner obeys is removed',
      before: [annotated(cluster(), { 'argocd.argoproj.io/sync-options': 'Prune=false' })],
      after: [],
      finds: [''],
      says: ['kubectl apply --prune deletes it'],
    },
  ],
  'change/durability': [
    {
      when: 'an added server has its data beside its volume',
      before: [],
      after: [db({}, 'postgres:18.1')],
      finds: ['survives.rolling-restart'],
    },
    { when: 'an added server has its data on its volume', before: [], after: [db()] },
    { when: 'a cache is added', before: [], after: [deployment('cache', 'redis:7.4')] },
  ],
};
