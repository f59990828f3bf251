# Starts a member of the ring, and reports when it is Ready.
#
# The ConfigMap $RING has an entry `<state> <rack> <address>` for each pod that has begun to join. Each pod writes only its own entry, and the API
# server rejects a write if the ConfigMap has changed since it was read. The entries tell a pod with an empty volume what it is.
#
# Guarantees:
# - Only one pod founds the ring, when all pods have reported an empty volume, or most of them for five minutes. No other joins before the default superuser is disabled and system_auth is replicated.
# - A pod with an empty volume is never a seed, because a seed joins without data.
# - New members join one at a time, and no rack gets ahead of another by more than one member. Cassandra's token allocation needs that.
# - A member that lost its volume replaces itself, and is Ready when a repair has made it complete.
# - A member with data needs neither the API server nor another member to start, unless it was down for ten days. It waits while its volume is full.
#
# Environment: RING, HEADLESS, RACKS (separated by blanks), ZONE_LABEL and READS_NODE (with several racks), HEAP, DIRECT_MEMORY, SERVER_OPTIONS, and that of common.py.
import collections, contextlib, itertools, os, pathlib, re, shutil, signal, socket, subprocess, sys, threading, time
from common import *

POD = env['HOSTNAME']
DOMAIN = env['HEADLESS'].partition('.')[2]
RACKS = env['RACKS'].split()
FILES, CONF, READY = pathlib.Path(__file__).parent, HOME / 'conf', HOME / 'ready'
# These files are on the volume, so their names must never change. JOINED contains the rack, and is touched while the member serves.
JOINED, UNREPAIRED, LEFT = (pathlib.Path(env.get('DATA_DIR', '/var/lib/cassandra'), name) for name in ('joined', 'unrepaired', 'decommissioned'))
# The ConfigMap lacks the cluster's labels, because a GitOps tool would prune it.
LABELS = {'app.kubernetes.io/managed-by': 'cdk8s-data'}
# The prefix of the annotations of $RING with which pods report an empty volume.
EMPTY = 'empty.cdk8s-data/'
PATIENCE_SECONDS = 300
# The size of one segment of the commit log.
START_MIB = 32
STARTED = time.monotonic()
Entry = collections.namedtuple('Entry', 'state rack address')


def read_ring():
    found = config_map('GET', env['RING']) or {}
    for pod, text in found.get('data', {}).items():
        if not re.fullmatch(r'(joining|member|replacing) \S+ [\da-f.:]+\s*', text):
            raise Waiting(f"{pod} in the ConfigMap {env['RING']} must be `<state> <rack> <address>`")
    return found.get('metadata'), {pod: Entry(*text.split()) for pod, text in found.get('data', {}).items()}


def write_entry(metadata, ring, entry):
    data = {pod: ' '.join(each) for pod, each in {**ring, POD: entry}.items() if each}
    if metadata is None:
        config_map('POST', '', {'metadata': {'name': env['RING'], 'labels': LABELS}, 'data': data})
    elif ring.get(POD) != entry:
        config_map('PUT', env['RING'], {'metadata': metadata, 'data': data})


# Returns the IPv4 addresses of a name, or its IPv6 addresses if it has none.
def addresses(name, families=(socket.AF_INET, socket.AF_INET6)):
    for family in families:
        with contextlib.suppress(OSError):
            return [address for *_, (address, *_) in socket.getaddrinfo(name, None, family, socket.SOCK_STREAM)]
    return []


def family_of(address):
    return socket.AF_INET6 if ':' in address else socket.AF_INET


def service_address():
    for address in addresses(f'{POD}.{DOMAIN}'):
        return address
    raise Waiting(f'the Service {POD} has no address. It is in the manifests; kubectl scale does not create it')


# In a cluster with both families, the pod has two addresses, and the Service forwards only to that of its own family.
def pod_address_behind(service):
    for address in addresses(POD, [family_of(service)]):
        return address
    raise Waiting(f'this pod has no address of the same family as that of its Service, {service}')


def listens(address, port=9042):
    with contextlib.suppress(OSError), socket.create_connection((address, port), 5):
        return True
    return False


def mark(path):
    with open(path.with_suffix('.new'), 'w') as file:
        print(RACK, file=file, flush=True)
        os.fsync(file)
    os.replace(file.name, path)


# Kubernetes copies the usual zone label from the node to the pod since version 1.35.
def zone():
    pod = api('GET', 'api/v1', 'pods', POD)
    labelled = api('GET', 'api/v1', 'nodes', pod['spec']['nodeName']) if env.get('READS_NODE') else pod
    found = labelled['metadata'].get('labels', {}).get(env['ZONE_LABEL'])
    if found not in RACKS:
        raise Waiting(f"the label {env['ZONE_LABEL']} of {labelled['metadata']['name']} is {found}, but must be one of {env['RACKS']}")
    return found


# Each declared member has a Service.
def declared_pods():
    names = (f"{POD.rpartition('-')[0]}-{ordinal}" for ordinal in itertools.count())
    return list(itertools.takewhile(lambda name: addresses(f'{name}.{DOMAIN}'), names))


# A pod that has not started may have the data of a ring whose record was lost. The wait is limited, so that a missing zone does not block an install.
def check_volumes_are_empty(metadata):
    reports = (metadata or {}).get('annotations', {})
    if EMPTY + POD not in reports:
        reports = {**reports, EMPTY + POD: 'true'}
        if metadata is None:
            config_map('POST', '', {'metadata': {'name': env['RING'], 'labels': LABELS, 'annotations': reports}})
        else:
            config_map('PUT', env['RING'], {'metadata': {**metadata, 'annotations': reports}})
    pods = declared_pods()
    silent = [pod for pod in pods if EMPTY + pod not in reports]
    is_overdue = time.monotonic() - STARTED > PATIENCE_SECONDS
    if silent and not (is_overdue and 2 * len(silent) < len(pods)):
        raise Waiting(f"{', '.join(silent)} has not started, and may have the data of a ring. No ring is founded before most pods have reported an empty volume")


# Takes the turn of a pod with an empty volume. Returns its seeds (none for the founder), the address that it replaces, and those of members that are down.
def take_turn(address):
    metadata, ring = read_ring()
    if not ring:
        check_volumes_are_empty(metadata)
        metadata, ring = read_ring()
    own, others = ring.get(POD), {pod: entry for pod, entry in ring.items() if pod != POD}
    lost = own and own.state != 'joining'
    # A new member needs all others, so a replacement must not wait for it.
    for pod, entry in others.items():
        if entry.state == 'replacing' or (entry.state == 'joining' and not lost):
            raise Waiting(f'{pod} is {entry.state}, and members join one at a time')
    serving = {pod: entry.address for pod, entry in sorted(others.items()) if entry.state == 'member' and listens(entry.address)}
    seeds = list(serving.values())[:3]
    if lost:
        if own.rack != RACK:
            raise Waiting(f'the lost volume was in {own.rack}, but the new one is in {RACK}. Delete the claim data-{POD} and this pod')
        if not serving:
            raise Waiting(f"the volume is empty, and no other member serves. If all data was deleted on purpose, delete the ConfigMap {env['RING']}")
        mark(UNREPAIRED)
        write_entry(metadata, ring, own._replace(state='replacing'))
        return seeds, own.address, [entry.address for pod, entry in others.items() if pod not in serving]
    if len(serving) < len(others):
        raise Waiting(f"a new member needs all others, but {', '.join(sorted(others.keys() - serving.keys()))} does not serve")
    sizes = collections.Counter(entry.rack for entry in others.values())
    if behind := [rack for rack in RACKS if sizes[rack] < sizes[RACK]]:
        raise Waiting(f"a member in {', '.join(behind)} must join first")
    write_entry(metadata, ring, Entry('joining', RACK, address))
    if not others:
        # If the ConfigMap was lost, members with data write their entries again.
        time.sleep(5 * PAUSE)
        if list(read_ring()[1]) != [POD] or any(listens(other, 7000) for other in addresses(env['HEADLESS'])):
            raise Waiting('other members exist, so this pod must not found a ring')
    return seeds, None, []


def nodetool(*arguments, timeout=120):
    return subprocess.run(['nodetool', *arguments], capture_output=True, text=True, timeout=timeout)


def mode():
    return ''.join(re.findall(r'^Mode: (\w+)', until(lambda: nodetool('netstats')).stdout, re.M))


# The last statement ends all logins until a second member has joined. Later members copy the roles when they join, so no repair is needed.
def secure():
    if 'system_auth -> Replication class: NetworkTopologyStrategy' not in nodetool('describecluster').stdout:
        with contextlib.suppress(Waiting):
            cql([f"CREATE ROLE {env['ADMIN']} WITH SUPERUSER = true AND LOGIN = true AND PASSWORD = {literal(ADMIN_PASSWORD.read_text())}"], '-ucassandra', '-pcassandra')
        cql(['ALTER ROLE cassandra WITH SUPERUSER = false AND LOGIN = false', *(f'ALTER KEYSPACE system_{name} WITH {REPLICATION}' for name in ('traces', 'distributed'))])
        cql([f'ALTER KEYSPACE system_auth WITH {REPLICATION}'])


# A replacement copies each range from one other member, which may lack writes that the lost volume had acknowledged.
def become_ready():
    while UNREPAIRED.exists():
        print('repairing, because the volume was replaced', flush=True)
        if (done := nodetool('repair', '--full', timeout=None)).returncode:
            print('the repair failed and is repeated:', done.stderr.strip().partition('\n')[0], flush=True)
            time.sleep(10 * PAUSE)
        else:
            UNREPAIRED.unlink()
    # The others need this time to see that the member is back, and to send it the writes that it missed. A drain ignores minReadySeconds.
    time.sleep(10 * PAUSE if env['COPIES'] != '1' else 0)
    READY.touch()


# Cassandra reads key and certificates from one file, and looks for changes every ten minutes.
def renew_keystore():
    text, keystore = (TLS / 'tls.key').read_text() + (TLS / 'tls.crt').read_text(), HOME / 'keystore.pem'
    if not keystore.exists() or keystore.read_text() != text:
        write_private(keystore, text)


def upkeep(server, address, service):
    renew_keystore()
    if listens('127.0.0.1'):
        JOINED.touch()
        write_entry(*read_ring(), Entry('member', RACK, address))
    elif not LEFT.exists() and mode() == 'DECOMMISSIONED':
        write_entry(*read_ring(), None)
        mark(LEFT)
    if address == service != service_address():
        print('restarting, because the address of the Service has changed', flush=True)
        os.kill(server, signal.SIGTERM)


# Runs beside the server. The server stays alive if its bootstrap fails, so it is restarted then.
def accompany(server, address, service, founds):
    for tries in itertools.count(1):
        time.sleep(PAUSE / 3)
        state = mode() if listens('127.0.0.1') or tries % 120 == 0 else None
        if state == 'NORMAL':
            break
        if state == 'JOINING_FAILED':
            os.kill(server, signal.SIGTERM)
    if founds:
        until(secure)
    if not JOINED.exists():
        mark(JOINED)
    threading.Thread(target=become_ready, daemon=True).start()
    while os.getppid() == server:
        until(lambda: upkeep(server, address, service))
        time.sleep(10 * PAUSE)


# The others forget deletions after gc_grace_seconds. Cassandra's own check would refuse each restart if one table has a short value.
def check_absence():
    if env['COPIES'] != '1' and time.time() - JOINED.stat().st_mtime > 10 * 86400:
        raise Waiting(f'this member was down for over ten days, and would bring deleted rows back. If the others ran meanwhile, delete the claim data-{POD} and this pod. Otherwise touch {JOINED}')


# A full volume tears the last write of the commit log. Cassandra skips such a write only in its newest segment, and each start adds a segment.
# So the server must not start before it has the space to finish the replay. A segment of zeros was created on a full volume, and has no writes.
def prepare_commit_log():
    volume = JOINED.parent
    if shutil.disk_usage(volume).free < START_MIB * 2**20:
        raise Waiting(f'the volume has less than {START_MIB} MiB free. Enlarge it, or delete snapshots in {volume}/data')
    for segment in volume.glob('commitlog/CommitLog-*.log'):
        with open(segment, 'rb') as file:
            is_blank = not any(block.strip(b'\0') for block in iter(lambda: file.read(2**16), b''))
        if is_blank:
            print(f'deleting {segment.name}, which contains only zeros', flush=True)
            segment.unlink()


# /tmp lasts as long as the pod, also through a reboot. So a held pod doesn't get the changes of the ConfigMap.
def read_own_settings():
    kept = pathlib.Path(env.get('KEPT_DIR', '/tmp'), 'kept-cassandra.yaml')
    if not kept.exists() or kept.stat().st_size == 0:
        write_private(kept, (FILES / 'cassandra.yaml').read_text())
    return kept.read_text()


def start():
    settings = read_own_settings()
    if LEFT.exists():
        sys.exit(f'this member was decommissioned. Lower replicas, or delete the claim data-{POD} and this pod to let it join again')
    address = service = until(service_address)
    pod_address, options, founds = until(lambda: pod_address_behind(service)), env['SERVER_OPTIONS'], False
    if family_of(service) == socket.AF_INET6:
        # The image limits Java to IPv4.
        options += ' -Djava.net.preferIPv4Stack=false'
    if JOINED.exists():
        seeds = [service, *(seed for ordinal in range(3) for seed in addresses(f"{POD.rpartition('-')[0]}-{ordinal}.{DOMAIN}"))]
        with contextlib.suppress(Exception):
            metadata, ring = read_ring()
            write_entry(metadata, ring, ring.get(POD, Entry('member', RACK, service)))
        until(check_absence)
        until(prepare_commit_log)
    else:
        seeds, replaced, down = until(lambda: take_turn(service))
        seeds, founds = seeds or [service], not seeds
        print('founding the ring' if founds else f'replacing {replaced}' if replaced else 'joining the ring', flush=True)
        if replaced:
            # A replacement with the old address gets no writes meanwhile, and can't be repeated if it fails (CASSANDRA-19580). So the member uses
            # the address of its pod until its next restart.
            address = pod_address if replaced == service else service
            options += f' -Dcassandra.replace_address_first_boot={replaced}'
            # It would wait for the old schema of another lost member, which nobody has.
            options += f" -Dcassandra.skip_schema_check_for_endpoints={','.join(down)}" if down else ''
    shutil.copytree(env.get('IMAGE_CONF', '/etc/cassandra'), CONF, dirs_exist_ok=True)
    shutil.copyfile(FILES / 'logback.xml', CONF / 'logback.xml')
    (CONF / 'cassandra-rackdc.properties').write_text(f"dc={env['DATACENTER']}\nrack={RACK}\n")
    (CONF / 'cassandra.yaml').write_text(settings
        + f"listen_address: '{pod_address}'\nbroadcast_address: '{address}'\nbroadcast_rpc_address: '{address}'\n"
        + f"seed_provider: [{{class_name: org.apache.cassandra.locator.SimpleSeedProvider, parameters: [{{seeds: '{','.join(dict.fromkeys(seeds))}'}}]}}]\n")
    renew_keystore()
    configure_cqlsh('127.0.0.1')
    server = os.getpid()
    if os.fork() == 0:
        return accompany(server, address, service, founds)
    # nodetool reads these variables too, so only the server gets them.
    os.execvpe('cassandra', ['cassandra', '-f'], {
        **env, 'CASSANDRA_CONF': str(CONF), 'MAX_HEAP_SIZE': env['HEAP'], 'MAX_DIRECT_MEMORY_SIZE': env['DIRECT_MEMORY'], 'JVM_EXTRA_OPTS': options})


# Process 1 ignores signals that have no handler.
signal.signal(signal.SIGTERM, lambda *_: sys.exit())
READY.unlink(missing_ok=True)
RACK = JOINED.read_text().strip() if JOINED.exists() else until(zone) if len(RACKS) > 1 else RACKS[0]
start()
