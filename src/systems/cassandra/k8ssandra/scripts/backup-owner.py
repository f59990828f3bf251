# Keeps the backups of a cluster to one installation. Python loads this file as the module sitecustomize into Medusa's server. docs/stores.md has the format of the record.
#
# Medusa finds the backups of a member by the name of its pod, so clusters with one name would purge each other's backups in a shared folder.
#
# Guarantees:
# - No backup is written to the folder of another owner, and none is purged there.
# - The same program in another Kubernetes cluster is another owner, because the operator generates another password for Medusa there.
#   The container can't have the root CA of Kubernetes, which installation.sh uses.
# - A member takes the folder over by the rules of installation.sh. Its data is identified by its host ID, which a restore under the same name keeps.
# - Only a backup claims a folder. Nothing is purged in a folder without a record.
# - Clusters with other names can share the store's path, because each has its record in a subfolder with its name.
# - Restores and listings are not changed.
#
# The file `owner` beside this one has the owner without its installation.
import hashlib
import inspect
import pathlib
import posixpath
import sys

from folder_owner import Bucket, check_folder_owner, claim_folder

# The counts that a purge returns.
NOTHING_PURGED = (0, 0, 0, 0)


# Returns the arguments for the functions of folder_owner.
def locate(storage, config):
    name = pathlib.Path(__file__).with_name("owner").read_text()
    installation = hashlib.sha256(config.cassandra.cql_password.encode()).hexdigest()[:12]
    driver = storage.storage_driver

    # Another member may have deleted it.
    def delete(key):
        for blob in driver.list_objects(key):
            driver.delete_object(blob)

    bucket = Bucket(
        name=storage.config.bucket_name,
        list_keys=lambda prefix: [blob.name for blob in driver.list_objects(prefix)],
        write=driver.upload_blob_from_string,
        delete=delete,
    )
    cluster = name.split(".")[-1]
    return bucket, f"{storage.prefix_path}{cluster}", f"{name}.installation-{installation}"


def read_host_id(cassandra):
    with cassandra.new_session() as cql:
        return cql.session.execute("SELECT host_id FROM system.local", execution_profile="local").one().host_id


def claim_backups(bucket, folder, owner, data):
    def list_names(subfolder):
        return {posixpath.basename(key) for key in bucket.list_keys(f"{folder}/{subfolder}/")}

    history = list_names("history")
    if f"{owner}.{data}" in history:
        claim_folder(bucket, folder, owner)
        return
    for other in list_names("owners") - {owner}:
        if other.rpartition(".")[0] == owner.rpartition(".")[0] and f"{other}.{data}" in history:
            bucket.delete(f"{folder}/owners/{other}")
    claim_folder(bucket, folder, owner)
    bucket.write(f"{folder}/history/{owner}.{data}", f"{data}\n")


def guard_store():
    from medusa import backup_node, purge
    from medusa.storage import Storage

    start_backup = backup_node.start_backup
    start_purge = purge.main
    # Medusa waits for a member that is starting.
    wait_for_host_id = backup_node.get_schema_and_tokenmap.retry.wraps(read_host_id)

    def back_up_as_owner(*arguments, **options):
        given = inspect.signature(start_backup).bind(*arguments, **options).arguments
        claim_backups(*locate(given["storage"], given["config"]), wait_for_host_id(given["cassandra"]))
        return start_backup(*arguments, **options)

    # An error inside of purge.main would end the server.
    def purge_as_owner(config, *arguments, **options):
        with Storage(config=config.storage) as storage:
            is_owned = check_folder_owner(*locate(storage, config))
        return start_purge(config, *arguments, **options) if is_owned else NOTHING_PURGED

    backup_node.start_backup = back_up_as_owner
    purge.main = purge_as_owner


if getattr(sys, "orig_argv", [])[1:3] == ["-m", "medusa.service.grpc.server"]:
    guard_store()
