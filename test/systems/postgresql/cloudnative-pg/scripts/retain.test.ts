import { Sandbox } from '../../../../render/builtin/scripts/sandbox';

const CLUSTER = { apiVersion: 'postgresql.cnpg.io/v1', kind: 'Cluster', name: 'db', uid: 'new', controller: true };
const FORMER = { ...CLUSTER, uid: 'former' };
const NAMESPACE = { apiVersion: 'v1', kind: 'Namespace', name: 'shop', uid: 'of-shop' };
const RETAINED = { 'cdk8s-data/retain': 'true' };

interface State {
  readonly cluster?: object;
  /** The owners of the Service `db-rw`. */
  readonly service: object[];
  readonly claims: object[];
  readonly pods?: object[];
}

function item(name: string, owners: object[], metadata: object = {}): object {
  const ownerReferences = owners.length > 0 ? owners : undefined;
  return { metadata: { name, uid: `of-${name}`, resourceVersion: '7', ...metadata, ownerReferences } };
}

function claim(name: string, owners: object[], role = 'replica', status = 'ready'): object {
  const labels = { 'cnpg.io/instanceRole': role, 'cnpg.io/pvcRole': name.endsWith('-wal') ? 'PG_WAL' : 'PG_DATA' };
  return item(name, owners, { labels, annotations: { 'cnpg.io/pvcStatus': status } });
}

function cluster(fields: object = {}, annotations: object = RETAINED): object {
  return {
    metadata: { annotations, name: 'db', ownerReferences: [{ uid: 'of-parent' }], uid: CLUSTER.uid },
    ...fields,
  };
}

let pod: Sandbox;
beforeEach(() => {
  pod = new Sandbox({ CLUSTER: 'db', PAUSE_SECONDS: '0', API_PAUSE_SECONDS: '0' });
  pod.environment.API_DIR = pod.path('account');
  pod.write('account/token', 'token');
  pod.write('account/namespace', 'shop');
});
afterEach(() => pod.remove());

/** Runs the script against an API server that shows the next state each time that the Cluster is read. */
function run(states: State[], environment: Record<string, string> = {}, patchStatus = 200) {
  states.forEach((state, i) => {
    const lists = { services: [item('db-rw', state.service)], persistentvolumeclaims: state.claims, pods: state.pods };
    for (const [name, items = []] of Object.entries(lists)) {
      pod.write(`api/${i + 1}/${name}`, JSON.stringify({ metadata: { resourceVersion: '9' }, items }));
    }
    pod.write(`api/${i + 1}/db`, JSON.stringify(state.cluster ?? cluster()));
    pod.write(`api/${i + 1}/shop`, JSON.stringify(item('shop', [])));
  });
  pod.write('api/reads', '');
  pod.write('api/changes', '');
  pod.command('bin/openssl', {
    run: `
      cd '${pod.path('api')}'
      read -r method path _
      name=\${path%\\?*} name=\${name##*/}
      if [ "$method" != GET ]; then
        echo "$method $name $(tail -n 1)" >> changes
        printf 'HTTP/1.0 ${patchStatus} Status\\r\\n\\r\\n'
        exit
      fi
      [ "$name" != db ] || echo >> reads
      reads=$(wc -l < reads)
      if ((reads > ${states.length})); then printf 'HTTP/1.0 403 The test has no further state\\r\\n\\r\\n'; exit; fi
      printf 'HTTP/1.0 200 OK\\r\\n\\r\\n'
      cat "$((reads > 0 ? reads : 1))/$name"`,
  });
  const folders = ['render/builtin/scripts', 'systems/postgresql/cloudnative-pg/scripts'];
  const { code, out } = pod.runBeside(folders, 'retain.sh', environment);
  const changes = [...pod.read('api/changes').matchAll(/^(\w+) (\S+) (.*)$/gm)].map(([, method, name, body]) => {
    const { ownerReferences, labels } = JSON.parse(body).metadata ?? {};
    return method === 'DELETE' ? [name, 'deleted'] : [name, ownerReferences ?? labels ?? 'touched'];
  });
  return { code, out, changes };
}

const BOTH = [CLUSTER, NAMESPACE];

describe('a running cluster', () => {
  test('keeps its Service first, and then the PVCs that have data, with any other owner', () => {
    const other = { apiVersion: 'v1', kind: 'ConfigMap', name: 'other', uid: 'of-other' };
    const claims = [
      claim('db-1', [CLUSTER, other], 'primary'),
      claim('db-2', BOTH),
      claim('db-3', [CLUSTER], 'replica', 'initializing'),
    ];
    expect(run([{ service: [CLUSTER], claims }])).toMatchObject({
      code: 0,
      changes: [
        ['db-rw', BOTH],
        ['db-1', [CLUSTER, other, NAMESPACE]],
      ],
    });
  });

  test('keeps nothing of a first installation that has failed', () => {
    const claims = [claim('db-1', [CLUSTER], 'replica', 'initializing')];
    expect(run([{ service: [CLUSTER], claims }])).toMatchObject({ code: 0, changes: [] });
  });

  test('has a Job that waits for all instances', () => {
    const first = [claim('db-1', BOTH, 'primary'), claim('db-1-wal', BOTH, 'primary')];
    const states = [first, [...first, claim('db-2', [CLUSTER])]].map((claims) => ({ service: BOTH, claims }));
    expect(run(states, { INSTANCES: '2' })).toMatchObject({ code: 0, changes: [['db-2', BOTH]] });
  });

  test('keeps no PVC while its Service has changed', () => {
    const { changes, out } = run([{ service: [CLUSTER], claims: [claim('db-1', [CLUSTER])] }], {}, 409);
    expect(changes).toEqual([['db-rw', BOTH]]);
    expect(out).toContain('waiting');
  });

  test('loses the second owner with retain: false', () => {
    expect(run([{ cluster: cluster({}, {}), service: BOTH, claims: [claim('db-1', BOTH)] }]).changes).toEqual([
      ['db-1', [CLUSTER]],
      ['db-rw', [CLUSTER]],
    ]);
  });
});

describe('a Cluster that is created again', () => {
  const service = [NAMESPACE];
  const left = [claim('db-1', [NAMESPACE]), claim('db-2', [NAMESPACE], 'primary')];

  test('gets all PVCs before the Service, and keeps them again', () => {
    const adopted = { service: [CLUSTER], claims: [claim('db-1', [CLUSTER]), claim('db-2', [CLUSTER], 'primary')] };
    const halfAdopted = { ...adopted, claims: [adopted.claims[0], claim('db-2', [], 'primary')] };
    expect(run([{ service, claims: left }, halfAdopted, adopted])).toMatchObject({
      code: 0,
      changes: [
        ...['db-1', 'db-2', 'db-rw'].map((name) => [name, []]),
        ['db-r', 'touched'],
        ...['db-rw', 'db-1', 'db-2'].map((name) => [name, BOTH]),
      ],
    });
  });

  test.each<[string, State]>([
    ['the former Cluster still owns a PVC', { service, claims: [left[1], claim('db-1', [FORMER, NAMESPACE])] }],
    ['a former instance still runs', { service, claims: left, pods: [item('db-1', [FORMER])] }],
  ])('waits while %s', (_, state) => {
    expect(run([state])).toMatchObject({ code: 0, changes: [], out: expect.stringContaining('waiting') });
  });

  test.each([
    ['only a standby', [left[0]], 'former primary'],
    ["only the primary's WAL", [left[0], claim('db-2-wal', [NAMESPACE], 'primary')], 'former primary'],
    ['two primaries', [claim('db-1', [NAMESPACE], 'primary'), left[1]], 'former primary'],
    ['no PVC', [], 'kubectl -n shop delete service db-rw'],
  ])('is refused with %s', (_, claims, reason) => {
    expect(run([{ service, claims }])).toMatchObject({ code: 1, changes: [], out: expect.stringContaining(reason) });
  });

  test('starts from a backup only if no PVC is left', () => {
    const restoring = cluster({ spec: { bootstrap: { recovery: {} } } });
    expect(run([{ cluster: restoring, service, claims: [] }]).changes[0]).toEqual(['db-rw', 'deleted']);
    expect(run([{ cluster: restoring, service, claims: [left[0]] }])).toMatchObject({ code: 1, changes: [] });
  });

  test('does not start from a volume snapshot, which may be older than its lost data', () => {
    const restoring = cluster({
      spec: { bootstrap: { recovery: { volumeSnapshots: { storage: { name: 'db-1' } } } } },
    });
    expect(run([{ cluster: restoring, service, claims: [] }])).toMatchObject({
      code: 1,
      out: expect.stringContaining('may be newer than restore.snapshot'),
      changes: [],
    });
  });

  test('never gets a PVC as the primary that the operator has initialized, because the Service was deleted', () => {
    const started = cluster({ status: { targetPrimary: 'db-1' } });
    expect(run([{ cluster: started, service: [CLUSTER], claims: left }])).toMatchObject({
      code: 1,
      out: expect.stringContaining('pgdata_'),
      changes: [
        ['db-rw', BOTH],
        ['db-1', { 'cnpg.io/instanceRole': null, 'role': null }],
      ],
    });
  });
});
