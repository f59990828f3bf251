/*
 * The table of all images that the library uses by default or recommends. Defaults, hints, docs/reference/images.md and
 * the weekly workflow come from it. The images of the operators themselves are chosen by their releases.
 */

/** The contents of an image, according to its Dockerfile. */
interface ImageBuild {
  readonly base: string;
  /** `none` if all programs are static. */
  readonly libc: 'glibc' | 'musl' | 'none';
  /** The CPU architectures of its Linux builds. */
  readonly architectures: readonly string[];
  /** The repository on GitHub that has the Dockerfile. */
  readonly project: string;
  /** The date on which the Dockerfile was compared with the manifests. */
  readonly reviewedOn: string;
}

export interface KnownImage {
  readonly registry: string;
  readonly repository: string;
  /** `<version>` stands for a version that follows from the program. */
  readonly tag: string;
  readonly purpose: string;
  /** Whether only hints and docs name it. */
  readonly onlyRecommended?: boolean;
  /** Missing if the Dockerfile is not public. */
  readonly build?: ImageBuild;
}

/**
 * The Debian release of all images with PostgreSQL. Its C library decides the order of text in indexes, so a change
 * between images must keep it.
 */
export const POSTGRES_DEBIAN = 'trixie';

const COMMON_ARCHITECTURES = ['amd64', 'arm64'];
const OFFICIAL_ARCHITECTURES = [...COMMON_ARCHITECTURES, 'armv7', '386', 'ppc64le', 'riscv64', 's390x'];

export const IMAGES = {
  kafka: {
    registry: 'docker.io',
    repository: 'apache/kafka',
    tag: '<version>',
    purpose: "Kafka's members and Jobs; the offset check of Kafka Streams",
    build: {
      base: 'Alpine with Temurin 21 (JRE)',
      libc: 'musl',
      architectures: COMMON_ARCHITECTURES,
      project: 'apache/kafka',
      reviewedOn: '2026-12-26',
    },
  },
  bash: {
    registry: 'docker.io',
    repository: 'library/bash',
    tag: '5.2.37',
    purpose:
      "the library's own scripts, which need bash and a wget that verifies certificates; the public roots for clients",
    build: {
      base: 'Alpine 3.22',
      libc: 'musl',
      architectures: OFFICIAL_ARCHITECTURES,
      project: 'tianon/docker-bash',
      reviewedOn: '2026-12-26',
    },
  },
  postgres: {
    registry: 'docker.io',
    repository: 'library/postgres',
    tag: '<version>',
    purpose: 'PostgreSQL without an operator',
    build: {
      base: `Debian ${POSTGRES_DEBIAN}`,
      libc: 'glibc',
      architectures: OFFICIAL_ARCHITECTURES,
      project: 'docker-library/postgres',
      reviewedOn: '2026-12-26',
    },
  },
  operatedPostgres: {
    registry: 'ghcr.io',
    repository: 'cloudnative-pg/postgresql',
    tag: `<version>-standard-${POSTGRES_DEBIAN}`,
    purpose: 'PostgreSQL on CloudNativePG',
    build: {
      base: `Debian ${POSTGRES_DEBIAN}`,
      libc: 'glibc',
      architectures: COMMON_ARCHITECTURES,
      project: 'cloudnative-pg/postgres-containers',
      reviewedOn: '2026-12-26',
    },
  },
  // The default of CloudNativePG 1.30.2. It is written, so that a mirror and an upgrade of the operator don't change
  // it.
  pgbouncer: {
    registry: 'ghcr.io',
    repository: 'cloudnative-pg/pgbouncer',
    tag: '1.26.1',
    purpose: 'the pooler on CloudNativePG',
    build: {
      base: 'Debian trixie',
      libc: 'glibc',
      architectures: COMMON_ARCHITECTURES,
      project: 'cloudnative-pg/pgbouncer-containers',
      reviewedOn: '2026-12-26',
    },
  },
  kafkactl: {
    registry: 'docker.io',
    repository: 'deviceinsight/kafkactl',
    tag: 'v5.20.0',
    purpose: "a static program that Kafka's Job copies, only with `kafkactl`",
    build: {
      base: 'Ubuntu',
      libc: 'glibc',
      architectures: COMMON_ARCHITECTURES,
      project: 'deviceinsight/kafkactl',
      reviewedOn: '2026-12-28',
    },
  },
  rclone: {
    registry: 'docker.io',
    repository: 'rclone/rclone',
    tag: '1.76.0',
    purpose: 'a static program for backups, which pods copy',
    build: {
      base: 'Alpine',
      libc: 'musl',
      architectures: [...COMMON_ARCHITECTURES, 'armv7', '386'],
      project: 'rclone/rclone',
      reviewedOn: '2026-12-26',
    },
  },
  valkey: {
    registry: 'docker.io',
    repository: 'valkey/valkey',
    tag: '<version>',
    purpose: "Valkey's servers and Sentinels",
    build: {
      base: 'Debian trixie',
      libc: 'glibc',
      architectures: [...COMMON_ARCHITECTURES, 'armv7'],
      project: 'valkey-io/valkey-container',
      reviewedOn: '2026-12-26',
    },
  },
  haproxy: {
    registry: 'docker.io',
    repository: 'library/haproxy',
    tag: '3.0.26',
    purpose: "Valkey's proxy, and the Job that writes the Secrets of its grants",
    build: {
      base: 'Debian trixie',
      libc: 'glibc',
      architectures: OFFICIAL_ARCHITECTURES,
      project: 'docker-library/haproxy',
      reviewedOn: '2026-12-26',
    },
  },
  cassandra: {
    registry: 'docker.io',
    repository: 'library/cassandra',
    tag: '<version>',
    purpose: 'Cassandra without an operator, and its Jobs',
    build: {
      base: 'Debian trixie with Temurin 17 (JRE)',
      libc: 'glibc',
      architectures: [...COMMON_ARCHITECTURES, 'armv7', 'ppc64le', 's390x'],
      project: 'docker-library/cassandra',
      reviewedOn: '2026-12-26',
    },
  },
  operatedCassandra: {
    registry: 'docker.io',
    repository: 'k8ssandra/cass-management-api',
    tag: '<version>-ubi',
    purpose: 'Cassandra on k8ssandra-operator',
    build: {
      base: 'Red Hat UBI 9',
      libc: 'glibc',
      architectures: COMMON_ARCHITECTURES,
      project: 'k8ssandra/management-api-for-apache-cassandra',
      reviewedOn: '2026-12-26',
    },
  },
  jmxExporter: {
    registry: 'quay.io',
    repository: 'strimzi/kafka',
    tag: '1.2.0-kafka-4.3.1',
    purpose: 'the jar of the JMX exporter, which pods copy',
    build: {
      base: 'Red Hat UBI 9',
      libc: 'glibc',
      architectures: [...COMMON_ARCHITECTURES, 'ppc64le', 's390x'],
      project: 'strimzi/strimzi-kafka-operator',
      reviewedOn: '2026-12-26',
    },
  },
  kafkaExporter: {
    registry: 'docker.io',
    repository: 'danielqsj/kafka-exporter',
    tag: 'v1.9.0',
    purpose: "the offsets of Kafka's consumer groups, with `metrics`",
    build: {
      base: 'BusyBox',
      libc: 'none',
      architectures: [...COMMON_ARCHITECTURES, 'ppc64le', 's390x'],
      project: 'danielqsj/kafka_exporter',
      reviewedOn: '2027-01-05',
    },
  },
  postgresExporter: {
    registry: 'quay.io',
    repository: 'prometheuscommunity/postgres-exporter',
    tag: 'v0.19.0',
    purpose: 'the metrics of PostgreSQL without an operator',
    build: {
      base: 'BusyBox',
      libc: 'none',
      architectures: [...COMMON_ARCHITECTURES, 'armv7', 'ppc64le'],
      project: 'prometheus-community/postgres_exporter',
      reviewedOn: '2026-12-26',
    },
  },
  valkeyExporter: {
    registry: 'docker.io',
    repository: 'oliver006/redis_exporter',
    tag: 'v1.99.0',
    purpose: 'the metrics of Valkey',
    build: {
      base: 'scratch',
      libc: 'none',
      architectures: [...COMMON_ARCHITECTURES, 'armv7'],
      project: 'oliver006/redis_exporter',
      reviewedOn: '2026-12-26',
    },
  },
  confluentServer: {
    registry: 'docker.io',
    repository: 'confluentinc/cp-server',
    tag: '<version>.0',
    purpose: 'Kafka on Confluent for Kubernetes',
    build: {
      base: 'Red Hat UBI 9',
      libc: 'glibc',
      architectures: COMMON_ARCHITECTURES,
      project: 'confluentinc/kafka-images',
      reviewedOn: '2026-12-26',
    },
  },
  confluentInit: {
    registry: 'docker.io',
    repository: 'confluentinc/confluent-init-container',
    tag: '<version>',
    purpose: 'the init container of Confluent for Kubernetes, which is proprietary',
  },
  pgvector: {
    registry: 'docker.io',
    repository: 'pgvector/pgvector',
    tag: `0.8.7-pg<version>-${POSTGRES_DEBIAN}`,
    purpose: 'PostgreSQL with the extension vector',
    onlyRecommended: true,
    build: {
      base: `Debian ${POSTGRES_DEBIAN}`,
      libc: 'glibc',
      architectures: COMMON_ARCHITECTURES,
      project: 'pgvector/pgvector',
      reviewedOn: '2026-12-26',
    },
  },
  redis: {
    registry: 'docker.io',
    repository: 'library/redis',
    tag: '7.2.16',
    purpose: 'Redis in place of Valkey',
    onlyRecommended: true,
    build: {
      base: 'Debian bookworm',
      libc: 'glibc',
      architectures: [...COMMON_ARCHITECTURES, 'armv7', '386', 'ppc64le'],
      project: 'redis/docker-library-redis',
      reviewedOn: '2026-12-26',
    },
  },
  flink: {
    registry: 'docker.io',
    repository: 'library/flink',
    tag: '<version>-java21',
    purpose: 'the base of images with a Flink program',
    onlyRecommended: true,
    build: {
      base: 'Ubuntu with Temurin 21 (JRE)',
      libc: 'glibc',
      architectures: COMMON_ARCHITECTURES,
      project: 'apache/flink-docker',
      reviewedOn: '2026-12-26',
    },
  },
  spark: {
    registry: 'docker.io',
    repository: 'apache/spark',
    tag: '<version>',
    purpose: 'the base of images with a Spark program',
    onlyRecommended: true,
    build: {
      base: 'Ubuntu with Temurin (JDK)',
      libc: 'glibc',
      architectures: COMMON_ARCHITECTURES,
      project: 'apache/spark-docker',
      reviewedOn: '2026-12-26',
    },
  },
} satisfies Record<string, KnownImage>;

/**
 * Returns the full name of an image. `registry` replaces the image's own. `version` is needed if the tag contains one.
 */
export function imageName(image: KnownImage, registry = image.registry, version = '<version>'): string {
  return `${registry}/${image.repository}:${image.tag.split('<version>').join(version)}`;
}
