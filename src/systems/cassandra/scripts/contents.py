# Creates the keyspaces and roles of contents.json, and removes the roles that are no longer declared.
#
# Guarantees:
# - No keyspace is dropped or altered.
# - Only roles that this Job has created are changed. They are the members of declared_users.
# - Only the newest Job makes changes. It asks the API server, because a mounted ConfigMap can be two minutes old.
# - The Jobs of other declarations are deleted first, so that a return to one of them runs it again.
#
# Environment: HOST, CURRENT_TASK (the name of this Job), CURRENT_MAP (the ConfigMap with the name of the newest), TASK_JOBS (a label selector), and that of common.py.
import json, pathlib, sys, time
from common import *

USERS = pathlib.Path(env.get('USERS_DIR', '/etc/users'))
DECLARED = 'declared_users'


def statements(declared, roles):
    yield f'CREATE ROLE IF NOT EXISTS {DECLARED}'
    for name in declared['keyspaces']:
        yield f'CREATE KEYSPACE IF NOT EXISTS "{name}" WITH {REPLICATION}'
        for group, rights in (f"'{name}_reader'", ['SELECT']), (f"'{name}_writer'", ['SELECT', 'MODIFY', 'CREATE']):
            yield f'CREATE ROLE IF NOT EXISTS {group}'
            yield from (f'GRANT {right} ON KEYSPACE "{name}" TO {group}' for right in rights)
    for user, groups in declared['users'].items():
        has, needs = roles.get(user, set()), {DECLARED, *groups}
        password = (USERS / user / 'password').read_text()
        if '\n' in password:
            sys.exit(f'the password of {user} contains a line break. Create its Secret again')
        yield f"{'ALTER' if user in roles else 'CREATE'} ROLE '{user}' WITH LOGIN = true AND PASSWORD = {literal(password)}"
        yield from (f"GRANT '{group}' TO '{user}'" for group in sorted(needs - has))
        yield from (f"REVOKE {literal(group)} FROM '{user}'" for group in sorted(has - needs))
    yield from (f'DROP ROLE {literal(user)}' for user, has in roles.items() if DECLARED in has and user not in declared['users'])
    for name, schema in declared['keyspaces'].items():
        yield from [f'USE "{name}"', *schema] if schema else []


# Without the policy, the pods of the Job would keep running.
def delete_job(name):
    api('DELETE', 'apis/batch/v1', 'jobs', f'{name}?propagationPolicy=Background')


def exit_if_superseded():
    newest = config_map('GET', env['CURRENT_MAP'])
    if newest and newest['data']['name'] != env['CURRENT_TASK']:
        print('superseded by a newer Job', flush=True)
        delete_job(env['CURRENT_TASK'])
        sys.exit()


# An apply writes the name of its Job before the Job, so a listed Job is older than this one unless this one is superseded.
def delete_other_jobs():
    for job in api('GET', 'apis/batch/v1', f"jobs?labelSelector={env['TASK_JOBS']}")['items']:
        name = job['metadata']['name']
        if name != env['CURRENT_TASK']:
            exit_if_superseded()
            delete_job(name)
            print(f'deleted the Job {name} of another declaration', flush=True)


def read_roles():
    exit_if_superseded()
    try:
        rows = cql(['CONSISTENCY QUORUM', 'SELECT JSON role, member_of FROM system_auth.roles']).splitlines()
    except Waiting as failure:
        # An operator creates the superuser after the members are Ready, so the Job's next pods try again.
        if 'password are incorrect' in str(failure):
            sys.exit(f"the Secret of {env['ADMIN']} has another password than the ring: {failure}")
        raise
    return {row['role']: set(row['member_of'] or []) for row in (json.loads(line) for line in rows if line.strip().startswith('{'))}


until(delete_other_jobs)
configure_cqlsh(env['HOST'])
for _ in range(5):
    roles = until(read_roles, 3 * PAUSE)
    try:
        cql(statements(json.loads(pathlib.Path(__file__).with_name('contents.json').read_text()), roles))
        print('everything is as declared')
        sys.exit()
    except Waiting as failure:
        print(failure, flush=True)
        time.sleep(3 * PAUSE)
sys.exit(1)
