# An application with Cassandra's driver. The address, the login and TLS come from the variables of its grant alone.
#
# Without an argument, it inserts two or three numbered rows a second with the grant's consistency (LOCAL_QUORUM), and prints these lines:
#   <microseconds since 1970> acknowledged <row>
#   <microseconds since 1970> ERROR: <message of the driver>
# With a request in JSON (see client.ts), it runs one statement and prints {"rows": ...} or {"error": ...}.
import itertools, json, os, signal, ssl, sys, time
from cassandra import ConsistencyLevel
from cassandra.auth import PlainTextAuthProvider
from cassandra.cluster import EXEC_PROFILE_DEFAULT, Cluster, ExecutionProfile
from cassandra.policies import ConstantReconnectionPolicy, DCAwareRoundRobinPolicy, WhiteListRoundRobinPolicy

env = os.environ
CONTACT_POINTS = env['CASSANDRA_CONTACT_POINTS'].split(',')


def cluster_of(request, timeout):
    only = request.get('member')
    tls = {} if request.get('plaintext') else {
        'ssl_context': ssl.create_default_context(cafile=env['CASSANDRA_CA_FILE']), 'ssl_options': {'server_hostname': CONTACT_POINTS[0]}}
    profile = ExecutionProfile(
        load_balancing_policy=WhiteListRoundRobinPolicy([only]) if only else DCAwareRoundRobinPolicy(env['CASSANDRA_LOCAL_DATACENTER']),
        consistency_level=ConsistencyLevel.ONE if only else ConsistencyLevel.name_to_value[env['CASSANDRA_CONSISTENCY']], request_timeout=timeout)
    return Cluster(
        [only] if only else CONTACT_POINTS, int(env['CASSANDRA_PORT']), protocol_version=5, execution_profiles={EXEC_PROFILE_DEFAULT: profile},
        auth_provider=PlainTextAuthProvider(*request.get('login', (env['CASSANDRA_USERNAME'], env['CASSANDRA_PASSWORD']))),
        reconnection_policy=ConstantReconnectionPolicy(2, None), connect_timeout=20, control_connection_timeout=20,
        idle_heartbeat_interval=5, idle_heartbeat_timeout=10, schema_metadata_enabled=False, token_metadata_enabled=False, **tls)


def say(text):
    print(time.time_ns() // 1000, ' '.join(text.split()), flush=True)


# Connects again after 30 s without an acknowledged row, as an application does whose liveness probe fails.
def write():
    rows = (f"{env['HOSTNAME'].rpartition('-')[2]}-{start}-{n}" for start in [int(time.time())] for n in itertools.count())
    while True:
        try:
            with cluster_of({}, 5) as cluster:
                session, last = cluster.connect(env['CASSANDRA_KEYSPACE']), time.time()
                while time.time() < last + 30:
                    try:
                        session.execute('INSERT INTO witness (id) VALUES (%s)', [row := next(rows)])
                        say(f'acknowledged {row}')
                        last = time.time()
                    except Exception as error:
                        say(f'ERROR: {error!r}')
                    time.sleep(0.4)
        except Exception as error:
            say(f'ERROR: {error!r}')
            time.sleep(5)


def answer(request):
    try:
        with cluster_of(request, 60) as cluster:
            return {'rows': [row._asdict() for row in cluster.connect().execute(request['cql'])]}
    except Exception as error:
        return {'error': repr(error)}


signal.signal(signal.SIGTERM, lambda *_: os._exit(0))
if len(sys.argv) > 1:
    print(json.dumps(answer(json.loads(sys.argv[1])), default=str))
else:
    write()
