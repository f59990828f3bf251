// The programs of the experiments, each with the changes that a page asks for.
import { Size } from 'cdk8s';
import { Secret } from 'cdk8s-plus-27';
import { client, CLIENT, cloudNativePg, postgres, Program, System, valkey } from './shop';
import { storeIn } from '../harness/object-store';
import { DataStorage, Failure } from 'cdk8s-data';

export const BOTH: readonly System[] = ['postgresql', 'valkey'];

/** PostgreSQL with dumps, a client and a reader. */
export const dumped =
  (hasClient = true): Program =>
  (chart) => {
    const db = postgres(chart, 'db', { backup: { store: storeIn(chart.namespace!) } });
    const orders = db.addDatabase('orders');
    orders.allowRead(db.addUser('report'));
    // Its dump must not be taken for that of `orders`.
    db.addDatabase('orders_archive');
    if (hasClient) orders.grantReadWrite(client(chart, ['postgresql']));
  };

/** The same cluster in another namespace, from the backups of the first. */
export const relocated =
  (from: string): Program =>
  (chart) => {
    const restore = { store: storeIn(from), clusterName: 'db' };
    const db = postgres(chart, 'db', { restore, backup: { store: storeIn(from, 'relocated') } });
    db.addDatabase('orders').grantReadWrite(client(chart, ['postgresql']));
  };

export interface Move {
  /** The grants of the old and of the new clusters. Without one, these clusters are not declared. */
  readonly old?: 'used' | 'accessOnly' | 'none';
  readonly restored?: 'used' | 'accessOnly' | 'none';
  /** The time for `restore`. */
  readonly before?: string;
  readonly keepsOldPods?: boolean;
}

/** Old clusters, restored ones, and a client that moves between them. */
export const moved =
  (systems: readonly System[], { old, restored, before, keepsOldPods }: Move, hasBackups = true): Program =>
  (chart) => {
    const shop = client(chart, systems, keepsOldPods);
    const store = storeIn(chart.namespace!);
    for (const [suffix, grant] of [['', old] as const, ['-restored', restored] as const]) {
      if (grant === undefined) continue;
      const props = (clusterName: string) => ({
        backup: hasBackups ? { store } : undefined,
        restore: suffix && before ? { store, clusterName, before } : undefined,
      });
      const accessOnly = grant === 'accessOnly';
      const orders = postgres(chart, `db${suffix}`, props('db')).addDatabase('orders');
      if (grant !== 'none') orders.grantReadWrite(shop, { accessOnly, url: 'DATABASE_URL' });
      if (!systems.includes('valkey')) continue;
      const sessions = valkey(chart, `sessions${suffix}`, props('sessions'));
      if (grant !== 'none') sessions.grantFullAccess(shop, { accessOnly });
    }
  };

/** Both clusters, with or without their client. */
export const installed =
  (hasClient = true, idSuffix = ''): Program =>
  (chart) => {
    const orders = postgres(chart, `db${idSuffix}`, { clusterName: 'db' }).addDatabase('orders');
    const sessions = valkey(chart, `sessions${idSuffix}`, { clusterName: 'sessions' });
    if (!hasClient) return;
    const shop = client(chart, BOTH);
    orders.grantReadWrite(shop, { url: 'DATABASE_URL' });
    sessions.grantFullAccess(shop);
  };

export const SUCCESSOR = `${CLIENT}-2`;
/** The Secret of the successor in Valkey, for a change in place. Adding it restarts the server. */
export const OWN_SECRET = 'own-password';

/** The users of a rotation, and the one that the client has. */
export const rotated =
  (users: readonly string[], used: string, { keepsOldPods = false, hasOwnSecret = false } = {}): Program =>
  (chart) => {
    const shop = client(chart, BOTH, keepsOldPods);
    const [db, sessions] = [postgres(chart, 'db'), valkey(chart, 'sessions')];
    const first = users.includes(CLIENT) ? { db: db.addUser(CLIENT), sessions: sessions.addUser(CLIENT) } : undefined;
    const addSuccessors = () => ({
      db: db.addUser(SUCCESSOR, { successorOf: first?.db }),
      sessions: sessions.addUser(SUCCESSOR, {
        successorOf: first?.sessions,
        passwordSecret: hasOwnSecret ? Secret.fromSecretName(chart, OWN_SECRET, OWN_SECRET) : undefined,
      }),
    });
    const second = users.includes(SUCCESSOR) ? addSuccessors() : undefined;
    const user = (used === CLIENT ? first : second)!;
    db.addDatabase('orders').grantReadWrite(shop, { user: user.db, url: 'DATABASE_URL' });
    sessions.grantFullAccess(shop, { user: user.sessions });
  };

/** Valkey, with a size. */
export const sized =
  (replicas: number, gibibytes = 1): Program =>
  (chart) => {
    const storage = DataStorage.persistent(Size.gibibytes(gibibytes));
    const replicated = replicas > 1 && { guarantees: { survives: Failure.NODE } };
    valkey(chart, 'sessions', { replicas, storage, ...replicated }).grantFullAccess(client(chart, ['valkey']));
  };

/** PostgreSQL on CloudNativePG, and with `before` its copy. */
export const operated =
  (replicas: number, before?: string): Program =>
  (chart) => {
    const operator = cloudNativePg(chart);
    const store = storeIn(chart.namespace!);
    const guarantees = { survives: Failure.NONE, servesDuringMaintenance: false, keepsAcknowledgedWrites: false };
    const db = postgres(chart, 'db', { operator, replicas, guarantees, backup: { store } });
    const orders = db.addDatabase('orders');
    orders.allowRead(db.addUser('report'));
    orders.grantReadWrite(client(chart, ['postgresql']));
    if (before === undefined) return;
    postgres(chart, 'db-restored', { operator, restore: { store, clusterName: 'db', before } }).addDatabase('orders');
  };
