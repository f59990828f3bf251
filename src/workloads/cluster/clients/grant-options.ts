/**
 * One file with the CA certificates of all grants of a workload.
 */
export interface CaBundleOptions {
  /** The variable that gets the path of the file, such as `NODE_EXTRA_CA_CERTS`. */
  readonly variable: string;
  /**
   * Whether the file also has the public root certificates of `scriptImage`. Variables that replace a runtime's own
   * roots need them, such as `SSL_CERT_FILE` and `REQUESTS_CA_BUNDLE`.
   * @default - only if the workload has a grant of a server with `ServerCa.publicRoots()`
   */
  readonly publicRoots?: boolean;
  /**
   * The image of the init container that writes the file. It needs bash and awk, and
   * `/etc/ssl/certs/ca-certificates.crt` for the public roots.
   * @default - docker.io/library/bash:5.2.37, from the cluster's `imageRegistry`
   */
  readonly scriptImage?: string;
}

/**
 * Options that the grants of all systems have. A grant is given to a workload of any cdk8s-plus version, an `ApiObject`
 * with a pod template, a `Helm` or an `Include`, a `StreamProcessor`, a `BatchJob` or a `TrainingJob`. Pods that
 * another tool deploys are named with `Pods.select()`: they get a user, the `secret` of the grant and network access,
 * but no files and variables.
 */
export interface GrantOptions {
  /**
   * The names of the containers that get the files and variables. Init containers can be named too. The containers of a
   * stream processor or a batch job have the names of its components, such as `driver` and `executor`.
   * @default - the containers and sidecars, but no other init containers; the main containers of a job or processor of
   * this library
   */
  readonly containers?: string[];
  /**
   * The names of the workloads in a `Helm` or an `Include` that get the grant, or patterns such as `sentry-snuba-*`
   * and `*`, which omit Helm's tests. They share one user.
   * @default - its only workload, apart from Helm's tests
   */
  readonly workloads?: string[];
  /**
   * Further variables, with placeholders: `{ DB_HOST: '{host}', DB_PASSWORD: '{password}' }`. docs/grants.md lists
   * those of each system. They replace variables of these names, and get no prefix. A value with a password comes from
   * a Secret.
   * @default - none
   */
  readonly environment?: Record<string, string>;
  /**
   * One file with the CA certificates of all grants of the workload, for runtimes that take only one.
   * @default - each grant has its own file, `trust/ca.crt`
   */
  readonly caBundle?: CaBundleOptions;
}

/**
 * A Secret with the values of a grant under other keys, for a chart that takes an `existingSecret`.
 */
export interface GrantSecretOptions {
  /**
   * Its name. It is in the namespace of the workload. If it exists, its other keys are kept, unless the cluster is in
   * another namespace.
   */
  readonly name: string;
  /**
   * Its keys, with texts in which `{host}`, `{port}`, `{username}`, `{password}`, `{database}`, `{caFile}` and `{url}`
   * are replaced: `{ 'db-password': '{password}', 'db-uri': '{url}' }`. In a URL of your own, write `{encodedUsername}`
   * and `{encodedPassword}`. Cassandra has no `{url}`, and Kafka has neither that nor `{database}`.
   */
  readonly keys: Record<string, string>;
  /**
   * The path of the CA certificate in `{url}` and `{caFile}`, for pods that mount it themselves or have it in their
   * image.
   * @default - the `caFile` of the cluster, which a grant mounts
   */
  readonly caFile?: string;
}

/**
 * Options of the grants of systems whose users have passwords.
 */
export interface PasswordGrantOptions extends GrantOptions {
  /**
   * A Secret that a Job of the cluster writes, so no password is in the manifests. It follows a changed password at the
   * next run of that Job.
   * @default - none
   */
  readonly secret?: GrantSecretOptions;
  /**
   * Whether the workload's containers get no files and variables. The grant still creates the user with its privileges,
   * its Secrets and its network policies. When a workload moves to another cluster, such a grant prepares its login
   * there, and then keeps the former login until the last old pod has stopped.
   * @default false
   */
  readonly accessOnly?: boolean;
}

/**
 * The form of a connection URL. Clients disagree about the scheme and about the parameters for TLS.
 */
export enum UrlDialect {
  /**
   * `postgresql://` as libpq, psycopg, pgx and node-postgres read it; `rediss://` without parameters, for clients that
   * get the CA certificate in another way.
   */
  STANDARD = 'standard',
  /** `jdbc:postgresql://`. */
  JDBC = 'jdbc',
  /** `postgresql+asyncpg://`, for SQLAlchemy and Alembic. asyncpg itself reads `STANDARD`. */
  ASYNCPG = 'asyncpg',
  /**
   * `postgresql://` for Prisma's own engines, which read only the first certificate of a CA file. Its driver adapter
   * for node-postgres reads `STANDARD`.
   */
  PRISMA = 'prisma',
  /** `rediss://` with the CA certificate in the parameters of redis-py, which Celery, RQ and Django's cache use. */
  REDIS_PY = 'redis-py',
}

/**
 * Options of the grants of systems that have connection URLs.
 */
export interface UrlGrantOptions extends PasswordGrantOptions {
  /**
   * The name of a variable that gets the whole URL, with the password: `DATABASE_URL`. It replaces a variable of this
   * name, and gets no prefix. The value comes from the Secret `<cluster>-<user>-url`, so the containers start when a
   * Job of the cluster has written that.
   * @default - none
   */
  readonly url?: string;
  /**
   * The form of the URL in `url` and in the keys of `secret`.
   * @default UrlDialect.STANDARD
   */
  readonly urlDialect?: UrlDialect;
  /**
   * Whether the variables and the URL are for a connection without TLS. The cluster needs `acceptsPlaintext`.
   * @default false
   */
  readonly plaintext?: boolean;
}

/**
 * Options of `DataCluster.admitPods()`.
 */
export interface AdmitPodsOptions {
  /**
   * The name of a user for the pods. Its password or certificate is in the Secret `<cluster>-<userName>-password` or
   * `<cluster>-<userName>-tls`, in the cluster's namespace.
   * @default - no user
   */
  readonly userName?: string;
  /**
   * Whether the user may only read. The engine's setup Job enforces it.
   * @default false
   */
  readonly readOnly?: boolean;
}

/**
 * Options of `DataCluster.admitClient()`.
 */
export interface AdmitClientOptions extends GrantOptions {
  /**
   * The name of the user. Workloads with the same name share its password or certificate.
   * @default - the ID of the workload
   */
  readonly userName?: string;
  /**
   * Whether the user may only read. The engine's setup Job enforces it.
   * @default false
   */
  readonly readOnly?: boolean;
  /**
   * A text in front of the names of the variables, for a workload that is a client of several clusters: `ORDERS_`.
   * @default - none
   */
  readonly variablePrefix?: string;
}
