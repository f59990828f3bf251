// The images of redis_exporter and postgres_exporter.
import { goProgramImage } from '../go-program';

export const REDIS_EXPORTER = goProgramImage({
  name: 'redis-exporter',
  folder: 'images/exporters/redis-exporter',
  module: 'github.com/oliver006/redis_exporter',
  main: '',
  repository: 'docker.io/oliver006/redis_exporter',
  path: '/redis_exporter',
  user: '59000:59000',
});

export const POSTGRES_EXPORTER = goProgramImage({
  name: 'postgres-exporter',
  folder: 'images/exporters/postgres-exporter',
  module: 'github.com/prometheus-community/postgres_exporter',
  main: '/cmd/postgres_exporter',
  repository: 'quay.io/prometheuscommunity/postgres-exporter',
  path: '/bin/postgres_exporter',
  user: '65534',
});
