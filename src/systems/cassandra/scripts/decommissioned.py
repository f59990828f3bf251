# Fails while a pod that is declared as decommissioned is still a member of the ring. It changes nothing.
#
# A member removes its line from the record within a minute after `nodetool decommission` has ended. The Job's next pods try again.
#
# Environment: DECOMMISSIONED (pods, separated by blanks), RING, and that of common.py.
import sys

from common import config_map, env, until

record = until(lambda: config_map("GET", env["RING"])) or {}
members = record.get("data", {})
remaining = [pod for pod in env["DECOMMISSIONED"].split() if pod in members]

if not members:
    sys.exit(f"the ConfigMap {env['RING']} lists no members, so it is unknown which of them own data. Do not lower replicas")
if remaining:
    sys.exit(
        f"declared as decommissioned, but still in the ring with data: {', '.join(remaining)}. Do not lower replicas. "
        "Remove decommissioned, and follow docs/cassandra/README.md#decommission-members"
    )
print(f"no longer in the ring: {env['DECOMMISSIONED']}")
