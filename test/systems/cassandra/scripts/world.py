# Runs a script of a member or of the setup Job against a simulated API server, network and Cassandra. Reads a situation as JSON, and prints what happened.
import json, os, pathlib, runpy, shutil, socket, subprocess, sys, threading, time, types

folder, script = pathlib.Path(sys.argv[1]), sys.argv[2]
world = json.load(sys.stdin)
seen = {'ring': world.get('ring'), 'commands': [], 'cql': [], 'deleted': [], 'reports': {f'empty.cdk8s-data/{pod}': 'true' for pod in world.get('empty', [])}}
sys.path.insert(0, str(folder / 'files'))
import common


class Stop(BaseException):
    pass


def api(method, group, resource, name='', body=None):
    if world.get('apiDown'):
        raise OSError('no API server')
    if resource.startswith('jobs?'):
        return {'items': [{'metadata': {'name': name}} for name in world.get('jobs', [])]}
    if resource == 'jobs':
        return seen['deleted'].append(name.partition('?')[0])
    if resource != 'configmaps':
        return {'metadata': {'name': name, 'labels': {'zone': world.get('zones', {}).get(resource)}}, 'spec': {'nodeName': 'host'}}
    if name.endswith('-current'):
        return {'data': {'name': world.get('newest', os.environ['CURRENT_TASK'])}}
    if method == 'GET':
        return None if seen['ring'] is None else {'metadata': {'resourceVersion': '7', 'annotations': seen['reports']}, 'data': seen['ring']}
    if world.get('conflict') or (method == 'POST') != (seen['ring'] is None) or (method == 'PUT' and body['metadata']['resourceVersion'] != '7'):
        raise common.Waiting('409 Conflict')
    seen['ring'], seen['reports'] = body.get('data', {}), body['metadata'].get('annotations', {})


def resolve(name, _, family, kind):
    names = {os.environ.get('HOSTNAME'): ['10.1.0.9'], **world['names']}
    found = [address for address in names.get(name, []) if (':' in address) == (family == socket.AF_INET6)]
    if not found:
        raise OSError('unknown name')
    return [(family, kind, 0, '', (address, 0)) for address in found]


def connect(address, _):
    if f'{address[0]}:{address[1]}' not in world.get('listening', []):
        raise OSError('refused')
    return open(os.devnull)


def run(command, **_):
    answers = world.get('answers', {}).get(command[1] if command[0] == 'nodetool' else 'cqlsh', [''])
    answer = answers.pop(0) if len(answers) > 1 else answers[0]
    if command[0] == 'cqlsh':
        seen['cql'].append([*command[1:-1], *pathlib.Path(command[-1].partition('=')[2]).read_text().split(';\n')[:-1]])
    else:
        seen['commands'].append(' '.join(command[1:]))
    return subprocess.CompletedProcess(command, int(answer is None), answer or '', world.get('error', 'failed'))


def sleep(_):
    for name, text in world.pop('mountedLater', {}).items():
        common.write_private(folder / name, text)
    world['waited'] = world.get('waited', 0) + world.get('secondsPerPause', 0)
    seen['ring'] = {**seen['ring'], **world.pop('appearing')} if 'appearing' in world else seen['ring']
    world['pauses'] = world.get('pauses', 3) - 1
    if world['pauses'] < 0:
        raise Stop()


def stop(key, value):
    seen[key] = value
    raise Stop()


common.api, socket.getaddrinfo, socket.create_connection = api, resolve, connect
subprocess.run, time.sleep, threading.Thread.start = run, sleep, threading.Thread.run
shutil.disk_usage = lambda _: types.SimpleNamespace(free=world.get('freeMiB', 1000) * 2**20)
now = time.time
time.monotonic = lambda: world.get('waited', 0)
time.time = lambda: now() + 86400 * world.get('daysLater', 0)
os.fork, os.getppid = lambda: 0 if world.get('beside') else 1, os.getpid
os.execvpe, os.kill = lambda _, __, env: stop('server', env), lambda *_: stop('killed', True)
try:
    runpy.run_path(str(folder / 'files' / script))
except Stop:
    pass
except SystemExit as end:
    seen['exit'] = end.code or 0
print(json.dumps(seen))
