# Prints the permitted actions of each login as JSON. Arguments: the logins as JSON, and the keyspaces.
import json
import os
import sys

from cassandra import InvalidRequest, Unauthorized
from cassandra.auth import PlainTextAuthProvider
from cassandra.cluster import Cluster, NoHostAvailable

ATTEMPTS = {
    "read": "SELECT * FROM {keyspace}.items WHERE id = 1",
    "write": "INSERT INTO {keyspace}.items (id) VALUES (1)",
    "create": "CREATE TABLE IF NOT EXISTS {keyspace}.of_{user} (id int PRIMARY KEY)",
    "own": "INSERT INTO {keyspace}.of_{user} (id) VALUES (1)",
}


def permits(session, statement):
    try:
        session.execute(statement, timeout=120)
    except Unauthorized:
        return False
    except InvalidRequest as error:
        if "table of_" not in str(error):
            raise
        return False
    return True


def access(user, password):
    with Cluster(
        [os.environ["HOST"]],
        port=int(os.environ["CQLSH_PORT"]),
        auth_provider=PlainTextAuthProvider(user, password),
        protocol_version=4,
        connect_timeout=60,
        control_connection_timeout=60,
        schema_metadata_enabled=False,
    ) as cluster:
        try:
            session = cluster.connect()
        except NoHostAvailable as error:
            if "Bad credentials" not in str(error):
                raise
            return
        yield "login"
        for keyspace in sys.argv[2:]:
            for action, statement in ATTEMPTS.items():
                if permits(session, statement.format(keyspace=keyspace, user=user)):
                    yield f"{action} {keyspace}"


print(json.dumps([list(access(**login)) for login in json.loads(sys.argv[1])]))
