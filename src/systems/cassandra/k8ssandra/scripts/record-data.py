# Records that the cluster has keyspaces, for refuse-empty.py. The ConfigMap has no owner and no label, so it outlives the cluster's objects.
#
# Environment: RECORD (the ConfigMap's name), and that of backups.py.
from backups import has_keyspaces
from common import config_map, configure_cqlsh, env, until


def record_data():
    if config_map("GET", env["RECORD"]) is None and has_keyspaces():
        config_map("POST", "", {"metadata": {"name": env["RECORD"]}})


configure_cqlsh(env["HOST"])
until(record_data)
