# Creates the keyspaces and roles of contents.json, and removes the roles that are no longer declared.
#
# Guarantees:
# - No keyspace is dropped or altered.
# - Only users that are or were declared are changed. They are the members of declared_users. An existing role with a declared name becomes one.
# - A user has the creator's permissions on its tables only while it may write to their keyspace. Otherwise the role <user>_<keyspace>_owner keeps
#   them, also after the user was dropped, and a later grant gives that role to the user.
# - A missing or malformed password delays no revocation and no other user. Its user keeps the former password, and the
#   Job fails at the end.
# - Only the newest Job makes changes. It asks the API server, because a mounted ConfigMap can be two minutes old.
# - The Jobs of other declarations are deleted first, so that a return to one of them runs it again.
#
# Environment: HOST, CURRENT_TASK (the name of this Job), CURRENT_MAP (the ConfigMap with the name of the newest), TASK_JOBS (a label selector),
# SKIPPED_PASSWORDS (see connection-secrets.sh), and that of common.py.
import collections
import json
import os
import pathlib
import sys
import time

from common import (
    PAUSE,
    REPLICATION,
    Waiting,
    api,
    config_map,
    configure_cqlsh,
    cql,
    env,
    literal,
    until,
)

CONTENTS = json.loads(pathlib.Path(__file__).with_name("contents.json").read_text())
PASSWORDS = pathlib.Path(env.get("USERS_DIR", "/etc/users"))
DECLARED = "declared_users"
RIGHTS = {"reader": ["SELECT"], "writer": ["SELECT", "MODIFY", "CREATE"]}
ATTEMPTS = 5
# With the default pause two minutes, in which the kubelet mounts a new Secret.
MOUNT_CHECKS = 14
MISSING = "does not exist, or has no password under the key password"
QUERIES = [
    "SELECT JSON role, member_of FROM system_auth.roles",
    "SELECT JSON role, resource, permissions FROM system_auth.role_permissions",
    "SELECT JSON keyspace_name, table_name FROM system_schema.tables",
]

# The permissions that Cassandra gave to the creator of a table.
Ownership = collections.namedtuple("Ownership", "user keyspace table permissions")


# Without the policy, the pods of the Job would keep running.
def delete_job(name):
    api("DELETE", "apis/batch/v1", "jobs", f"{name}?propagationPolicy=Background")


def exit_if_superseded():
    newest = config_map("GET", env["CURRENT_MAP"])
    if newest and newest["data"]["name"] != env["CURRENT_TASK"]:
        print("superseded by a newer Job", flush=True)
        delete_job(env["CURRENT_TASK"])
        sys.exit()


# An apply writes the name of its Job before the Job, so a listed Job is older than this one unless this one is superseded.
def delete_other_jobs():
    for job in api("GET", "apis/batch/v1", f"jobs?labelSelector={env['TASK_JOBS']}")["items"]:
        name = job["metadata"]["name"]
        if name != env["CURRENT_TASK"]:
            exit_if_superseded()
            delete_job(name)
            print(f"deleted the Job {name} of another declaration", flush=True)


# Returns the rows of all queries.
def read_rows():
    exit_if_superseded()
    try:
        lines = cql(["CONSISTENCY QUORUM", *QUERIES]).splitlines()
    except Waiting as failure:
        # An operator creates the superuser after the members are Ready, so the Job's next pods try again.
        if "password are incorrect" in str(failure):
            sys.exit(f"the Secret of {env['ADMIN']} has another password than the ring: {failure}")
        raise
    return [json.loads(line) for line in lines if line.strip().startswith("{")]


# Returns each role with those that were granted to it.
def roles_in(rows):
    return {row["role"]: set(row["member_of"] or []) for row in rows if "member_of" in row}


# AUTHORIZE tells the creator of a table from a user to whom a person has granted single permissions.
def ownerships_in(rows):
    tables = {f"data/{row['keyspace_name']}/{row['table_name']}" for row in rows if "table_name" in row}
    for row in rows:
        if row.get("resource") in tables and "AUTHORIZE" in (row["permissions"] or []):
            _, keyspace, table = row["resource"].split("/")
            yield Ownership(row["role"], keyspace, table, row["permissions"])


# Keyspaces that a person has created have no role for writers, and are left alone.
def must_end(ownership, roles):
    user, writer = ownership.user, f"{ownership.keyspace}_writer"
    is_managed = user in CONTENTS["users"] or DECLARED in roles.get(user, ())
    return is_managed and writer in roles and writer not in CONTENTS["users"].get(user, ())


def owner_role(user, keyspace):
    return f"{user}_{keyspace}_owner"


def copy_to_owner_roles(ownerships):
    for user, keyspace, table, permissions in ownerships:
        owner = literal(owner_role(user, keyspace))
        yield f"CREATE ROLE IF NOT EXISTS {owner}"
        yield f'GRANT {", ".join(permissions)} ON TABLE "{keyspace}"."{table}" TO {owner}'


def create_keyspace(name):
    yield f'CREATE KEYSPACE IF NOT EXISTS "{name}" WITH {REPLICATION}'
    for kind, rights in RIGHTS.items():
        yield f"CREATE ROLE IF NOT EXISTS '{name}_{kind}'"
        for right in rights:
            yield f"GRANT {right} ON KEYSPACE \"{name}\" TO '{name}_{kind}'"


# Raises a ValueError that says what is wrong with the Secret, and contains nothing of the password.
def read_password(user):
    try:
        password = (PASSWORDS / user / "password").read_bytes().decode()
    except FileNotFoundError:
        password = ""
    except UnicodeDecodeError:
        raise ValueError("has a password that is not UTF-8") from None
    if not password:
        raise ValueError(MISSING)
    if "\n" in password or "\r" in password:
        raise ValueError("has a line break in its password")
    if "\0" in password:
        raise ValueError("has a NUL byte in its password")
    return password


# Returns the usable passwords and the problems of the others, both by user.
def read_passwords():
    passwords, problems = {}, {}
    for user in CONTENTS["users"]:
        try:
            passwords[user] = read_password(user)
        except ValueError as problem:
            problems[user] = str(problem)
    return passwords, problems


def set_up_user(user, groups, roles, password):
    owners = {owner_role(user, keyspace) for keyspace in CONTENTS["keyspaces"] if f"{keyspace}_writer" in groups}
    has = roles.get(user, set())
    needs = {DECLARED, *groups, *(owners & roles.keys())}
    verb = "ALTER" if user in roles else "CREATE"
    if password:
        yield f"{verb} ROLE '{user}' WITH LOGIN = true AND PASSWORD = {literal(password)}"
    elif user not in roles:
        yield f"CREATE ROLE '{user}'"
    for group in sorted(needs - has):
        yield f"GRANT '{group}' TO '{user}'"
    for group in sorted(has - needs):
        yield f"REVOKE {literal(group)} FROM '{user}'"


def statements(roles, ending, passwords):
    for user, keyspace, table, _ in ending:
        yield f'REVOKE ALL PERMISSIONS ON TABLE "{keyspace}"."{table}" FROM {literal(user)}'
    for user, has in roles.items():
        if DECLARED in has and user not in CONTENTS["users"]:
            yield f"DROP ROLE {literal(user)}"
    yield f"CREATE ROLE IF NOT EXISTS {DECLARED}"
    for name in CONTENTS["keyspaces"]:
        yield from create_keyspace(name)
    for user, groups in CONTENTS["users"].items():
        yield from set_up_user(user, groups, roles, passwords.get(user))
    for name, schema in CONTENTS["keyspaces"].items():
        if schema:
            yield f'USE "{name}"'
            yield from schema


def report_skipped(problems):
    with open(env.get("SKIPPED_PASSWORDS", os.devnull), "w") as skipped:
        for user, problem in problems.items():
            secret = CONTENTS["ownSecrets"].get(user) or CONTENTS["generated"][user]
            print(f"the password of {user} is unchanged: the Secret {secret} {problem}", flush=True)
            print(secret, file=skipped)


# Returns the problems of the passwords that it has skipped.
# cqlsh continues after a failed statement, so the permissions are copied in a call of their own before any is revoked.
def apply_contents():
    rows = until(read_rows, 3 * PAUSE)
    roles = roles_in(rows)
    ending = [ownership for ownership in ownerships_in(rows) if must_end(ownership, roles)]
    if ending:
        cql(copy_to_owner_roles(ending))
    passwords, problems = read_passwords()
    report_skipped(problems)
    cql(statements(roles, ending, passwords))
    for user, keyspace, table, _ in ending:
        print(f"moved the permissions of {user} on {keyspace}.{table} to the role {owner_role(user, keyspace)}")
    return problems


def apply_with_retries():
    for _ in range(ATTEMPTS):
        try:
            return apply_contents()
        except Waiting as failure:
            print(failure, flush=True)
            time.sleep(3 * PAUSE)
    sys.exit(1)


# Another Job creates the random passwords at the same time. Returns whether all that were missing have appeared.
def wait_for_generated(problems):
    files = [PASSWORDS / user / "password" for user in CONTENTS["generated"] if problems.get(user) == MISSING]
    if not files:
        return False
    print("waiting for the Secrets with random passwords", flush=True)
    for _ in range(MOUNT_CHECKS):
        time.sleep(3 * PAUSE)
        if all(file.exists() for file in files):
            return True
    return False


until(delete_other_jobs)
configure_cqlsh(env["HOST"])
skipped_users = apply_with_retries()
if wait_for_generated(skipped_users):
    skipped_users = apply_with_retries()
if skipped_users:
    sys.exit(
        f"everything is as declared except the passwords of {', '.join(skipped_users)}. "
        "Correct their Secrets; if the Job has failed, delete it and apply again."
    )
print("everything is as declared")
sys.exit()
