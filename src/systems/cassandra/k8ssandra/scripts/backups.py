# Functions for the steps of the setup Job that read the keyspaces and the store. They create Medusa's resources, and the operator does the work.
#
# Environment: CLUSTER, HOST, and that of common.py.
import collections
import re
import sys

from common import Waiting, api, cql, env

CLUSTER = env["CLUSTER"]
OWN_PODS = f"{CLUSTER}-{CLUSTER}-"
MEDUSA = "medusa.k8ssandra.io/v1alpha1"
# The name of the MedusaTask and of the MedusaRestoreJob.
NAME = f"{CLUSTER}-restore"
SYSTEM_KEYSPACES = {"system", "system_auth", "system_distributed", "system_schema", "system_traces"}

# Times in UTC with the same format can be compared as texts, so the greatest backup is the newest.
Backup = collections.namedtuple("Backup", "start name")


def request(method, kind, name="", body=None):
    return api(method, f"apis/{MEDUSA}", f"{kind.lower()}s", name, body)


def start(kind, metadata, spec):
    request("POST", kind, "", {"apiVersion": MEDUSA, "kind": kind, "metadata": metadata, "spec": {"cassandraDatacenter": CLUSTER, **spec}})
    raise Waiting(f"started a {kind} with {spec}")


# Returns None while the resource does not exist, and its status when it has finished.
def finished_status(kind):
    found = request("GET", kind, NAME)
    if found is None:
        return None
    if not found.get("status", {}).get("finishTime"):
        raise Waiting(f"the {kind} {NAME} has not finished. The log of the container medusa shows errors of the store")
    return found["status"]


# The task creates a MedusaBackup for each backup in the store. It is deleted, so that the next call reads the store again.
def read_store():
    status = finished_status("MedusaTask")
    if status is None:
        start("MedusaTask", {"name": NAME}, {"operation": "sync"})
    request("DELETE", "MedusaTask", NAME)
    if not status.get("finished"):
        raise Waiting(f"Medusa could not read the store. Give the ServiceAccount {CLUSTER}-node access, and read the log of the container medusa")


# Returns the complete backups of the pods with a prefix that began before a time.
def backups_of(pods, before):
    found = []
    for backup in request("GET", "MedusaBackup")["items"]:
        status = backup.get("status", {})
        is_of_pods = any(node["host"].startswith(pods) for node in status.get("nodes", []))
        if is_of_pods and status.get("status") == "SUCCESS" and status["startTime"] < before:
            found.append(Backup(status["startTime"], backup["metadata"]["name"]))
    return found


def read_cluster():
    return api("GET", "apis/k8ssandra.io/v1alpha1", "k8ssandraclusters", CLUSTER)


def has_keyspaces():
    try:
        rows = cql(["SELECT JSON keyspace_name FROM system_schema.keyspaces"])
    except Waiting as failure:
        # The operator sets the password after a start and after a restore, so the Job's next pods try again.
        if "password are incorrect" in str(failure):
            sys.exit(f"the Secret of {env['ADMIN']} has another password than the ring: {failure}")
        raise
    names = set(re.findall(r'"keyspace_name": "(\w+)"', rows))
    if "system" not in names:
        raise Waiting("cqlsh has not listed the keyspaces")
    return bool(names - SYSTEM_KEYSPACES)


# The beginning of the names of the backups that show that a cluster has run with `restore.before`.
def restored_prefix(before):
    return f"{CLUSTER}-restored-{re.sub('[^0-9]', '', before)}-"
