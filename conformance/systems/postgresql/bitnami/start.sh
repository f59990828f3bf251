#!/usr/bin/env bash
# Starts PostgreSQL like Bitnami's image: as a user without a name, with the data in /bitnami/postgresql/data but the configuration elsewhere, with a
# password for every login, and with a user that owns its database and the schema public.
set -euo pipefail
PATH=/usr/lib/postgresql/$PG_MAJOR/bin:$PATH secrets=/opt/bitnami/postgresql/secrets

# Only the server gets a name for its user. Commands of kubectl exec have none.
echo 'postgres:x:1001:1001::/:/bin/false' >/tmp/passwd
export LD_PRELOAD=libnss_wrapper.so NSS_WRAPPER_PASSWD=/tmp/passwd NSS_WRAPPER_GROUP=/etc/group

initdb --username=postgres --pwfile=$secrets/postgres-password --auth=md5 --no-sync
postgres --single postgres <<SQL
CREATE ROLE app LOGIN CREATEDB PASSWORD '$(<$secrets/password)'
CREATE DATABASE orders OWNER app
SQL
postgres --single orders <<<'ALTER SCHEMA public OWNER TO app'
mv "$PGDATA"/{postgresql,pg_hba}.conf /tmp/
echo 'host all all all md5' >>/tmp/pg_hba.conf
exec postgres --config_file=/tmp/postgresql.conf --hba_file=/tmp/pg_hba.conf --data_directory="$PGDATA" --unix_socket_directories=/tmp
