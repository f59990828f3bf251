# Runs a script of the setup Job against a simulated operator. Reads a situation as JSON, and prints the requests that changed something.
import datetime, json, runpy, sys, time

world, changes = json.load(sys.stdin), []
objects = world.get('objects', {})
import common


# The operator finishes each resource that the script creates with the status in `ends`.
def api(method, group, resource, name='', body=None):
    if (method, resource) == ('POST', 'configmaps'):
        changes.append(f"create {resource} {body['metadata']['name']}")
    elif method == 'POST':
        changes.append(f"create {resource} {body['spec'].get('backup', '')}".strip())
        if 'generateName' in body['metadata']:
            objects[resource]['items'].append({'metadata': {'name': body['metadata']['generateName'] + 'new'}, 'status': world['ends'][resource]})
        else:
            objects[resource] = {'status': world['ends'][resource]}
        if resource == 'medusarestorejobs':
            world['keyspaces'] += world.get('restored', ['profiles'])
    elif method == 'DELETE':
        changes.append(f'delete {resource}')
        del objects[resource]
    else:
        return objects.get(resource)


def cql(_):
    if 'error' in world:
        raise common.Waiting(world['error'])
    return '\n'.join(json.dumps({'keyspace_name': name}) for name in world['keyspaces'])


def sleep(_):
    world['pauses'] = world.get('pauses', 4) - 1
    if world['pauses'] < 0:
        sys.exit('still waiting')


common.api, common.configure_cqlsh, time.sleep = api, lambda _: None, sleep
common.cql = cql
if 'now' in world:
    time.time = datetime.datetime.strptime(world['now'], '%Y-%m-%dT%H:%M:%S%z').timestamp
try:
    runpy.run_path(sys.argv[1])
    ending = 'done'
except SystemExit as failure:
    ending = str(failure)
print(json.dumps({'changes': changes, 'ending': ending}))
