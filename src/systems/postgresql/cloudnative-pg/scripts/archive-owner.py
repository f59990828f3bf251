# Keeps the folder of a WAL archive to one cluster. Python loads this file as the module sitecustomize into each program of Barman in the plugin's sidecar.
# docs/stores.md has the format of the record.
#
# The plugin itself only checks that a new cluster has an empty archive. It applies the retention policy even if that check has failed, and it skips the
# check for a running cluster that gets a store: internal/cnpgi/instance/retention.go, and reconcileCheckWalArchiveFile of the operator.
#
# Guarantees:
# - No WAL file and no base backup is written to the folder of another owner, and none is deleted there.
# - The owner includes PostgreSQL's system identifier, so it differs from a cluster with the same name and namespace in another Kubernetes cluster.
# - Only the upload of a WAL file claims a folder, so a new cluster can't take one that the plugin has refused. Nothing expires in a folder without a record.
# - Restores, and all other programs that only read, are not changed.
#
# Environment: FOLDER_OWNER (the owner without the identifier), PGDATA.
import io
import os
import posixpath
import sys

from folder_owner import Bucket, OtherOwner, check_folder_owner, claim_folder

PROGRAM = os.path.basename(sys.argv[0])
ARCHIVE = "barman-cloud-wal-archive"
BACKUP = "barman-cloud-backup"
EXPIRE = "barman-cloud-backup-delete"


# The identifier is the first field of ControlFileData: src/include/catalog/pg_control.h of PostgreSQL.
def read_owner():
    with open(os.path.join(os.environ["PGDATA"], "global", "pg_control"), "rb") as control_file:
        identifier = int.from_bytes(control_file.read(8), sys.byteorder, signed=True)
    return f"{os.environ['FOLDER_OWNER']}.{identifier}"


# During a major upgrade, the old server can upload its last WAL files to the folder of the new version, whose data gets another identifier.
def is_folder_of_this_version(server_name):
    with open(os.path.join(os.environ["PGDATA"], "PG_VERSION")) as version_file:
        return server_name.endswith(f"-{version_file.read().strip()}")


def exit_unless_owner(store, server_name):
    bucket = Bucket(
        name=store.bucket_name,
        list_keys=store.list_bucket,
        write=lambda key, text: store.upload_fileobj(io.BytesIO(text.encode()), key),
        delete=lambda key: store.delete_objects([key]),
    )
    place = (bucket, posixpath.join(store.path, server_name), read_owner())
    try:
        if PROGRAM == ARCHIVE and is_folder_of_this_version(server_name):
            claim_folder(*place)
        elif not check_folder_owner(*place) and PROGRAM == EXPIRE:
            sys.exit(0)
    except OtherOwner as refusal:
        sys.exit(f"error: {refusal}")


# The first backup of a new cluster waits in pg_backup_start until the store is accessible, so the store must not be read earlier.
# Barman uploads the backup's description with this method before any data, and again at the end.
def guard_uploads(store_class, server_name):
    upload = store_class.upload_fileobj

    def upload_as_owner(store, *arguments, **options):
        exit_unless_owner(store, server_name)
        return upload(store, *arguments, **options)

    store_class.upload_fileobj = upload_as_owner


# Each program gets its client of the store from this function, after it has parsed its arguments.
def guard_store():
    from barman import cloud_providers

    connect = cloud_providers.get_cloud_interface

    def connect_as_owner(config):
        store = connect(config)
        if PROGRAM == BACKUP:
            guard_uploads(type(store), config.server_name)
        else:
            exit_unless_owner(store, config.server_name)
        return store

    cloud_providers.get_cloud_interface = connect_as_owner


if PROGRAM in (ARCHIVE, BACKUP, EXPIRE):
    guard_store()
