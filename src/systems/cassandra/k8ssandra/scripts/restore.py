# Fills a cluster without keyspaces with a backup, before the setup Job creates keyspaces and roles. Medusa and the operator do the work.
#
# The resources of a restore can't be part of the manifests: the operator starts them before the cluster is ready, and again whenever a GitOps
# tool creates them again.
#
# Guarantees:
# - A cluster that has a keyspace is never changed.
# - Clients can't log in before the data is complete, because their roles are created afterwards.
# - A restarted Job continues the restore that is running.
#
# Environment: CLUSTER, SOURCE_PODS (the prefix of the pods that made the backup), BEFORE (optional; a time in UTC), HOST, and that of common.py.
import re, sys
from common import *

NAME = f"{env['CLUSTER']}-restore"
MEDUSA = 'medusa.k8ssandra.io/v1alpha1'


def status_of(kind):
    found = api('GET', f'apis/{MEDUSA}', f'{kind.lower()}s', NAME)
    return found and found.get('status', {})


def start(kind, spec):
    api('POST', f'apis/{MEDUSA}', f'{kind.lower()}s', '', {'apiVersion': MEDUSA, 'kind': kind, 'metadata': {'name': NAME}, 'spec': {'cassandraDatacenter': env['CLUSTER'], **spec}})
    raise Waiting(f'started the {kind} {NAME} with {spec}')


# A finished resource is deleted, because the operator would work on it again after its own restart.
def await_end(kind, status):
    if not status.get('finishTime'):
        raise Waiting(f'the {kind} {NAME} has not finished')
    api('DELETE', f'apis/{MEDUSA}', f'{kind.lower()}s', NAME)


def has_keyspaces():
    names = re.findall(r'"keyspace_name": "(\w+)"', cql(['SELECT JSON keyspace_name FROM system_schema.keyspaces']))
    if 'system' not in names:
        raise Waiting('cqlsh has not listed the keyspaces')
    return bool(set(names) - {'system', 'system_auth', 'system_distributed', 'system_schema', 'system_traces'})


# Returns the starts and names of the complete backups of some pods. Times in UTC with the same format can be compared as texts.
def backups_of(pods, before):
    return [
        (status['startTime'], backup['metadata']['name']) for backup in api('GET', f'apis/{MEDUSA}', 'medusabackups')['items']
        if (status := backup.get('status', {})).get('status') == 'SUCCESS' and status['startTime'] < before
        and any(node['host'].startswith(pods) for node in status.get('nodes', []))]


# Backups since the cluster was created don't count, because its own schedule may have taken one while it was empty.
def newest_backup():
    created = api('GET', 'apis/k8ssandra.io/v1alpha1', 'k8ssandraclusters', env['CLUSTER'])['metadata']['creationTimestamp']
    source, own, before = env['SOURCE_PODS'], f"{env['CLUSTER']}-" * 2, min(env.get('BEFORE', created), created)
    if not (backups := backups_of(source, before)):
        sys.exit(f'the store has no complete backup of the pods {source}* before {before}. Correct restore in the program')
    if own != source and (later := backups_of(own, created)) and max(later) > max(backups):
        sys.exit(f"an earlier cluster with this name has the newer backup {max(later)[1]}. Restore it with its clusterName and this folder as the store's path, or choose another name")
    return max(backups)[1]


def restore():
    if (job := status_of('MedusaRestoreJob')) is not None:
        await_end('MedusaRestoreJob', job)
        if job.get('message'):
            sys.exit(f"the operator refused the restore: {job['message']}. Declare the members and zones of the cluster that made the backup")
        return print('the backup is restored')
    if has_keyspaces():
        return print('nothing is restored, because the cluster has keyspaces')
    # The task creates a MedusaBackup for each backup in the store.
    if (task := status_of('MedusaTask')) is None:
        start('MedusaTask', {'operation': 'sync'})
    await_end('MedusaTask', task)
    if not task.get('finished'):
        raise Waiting('Medusa could not read the store. Read the log of the container medusa')
    start('MedusaRestoreJob', {'backup': newest_backup()})


configure_cqlsh(env['HOST'])
until(restore, 3 * PAUSE)
