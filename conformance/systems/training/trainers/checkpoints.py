"""Writes and finds the checkpoints of a training run, for all frameworks.

CHECKPOINT_DIR            a folder that all workers share and that outlives their pods, or an address s3://bucket/prefix
CHECKPOINT_EVERY_SECONDS  the time between two checkpoints
  step-00000040/          the state of the run after 40 steps: weights and the state of the optimizer
  result.json             the result, when the run is complete

Only one worker writes. In a folder, a checkpoint is written under a name that begins with a dot, flushed, and renamed, so that an incomplete one is never used.
In an object store, a checkpoint is a single object, which appears when it is complete.
"""
import json
import os
import re
import shutil
import tempfile
import time

PLACE = os.environ["CHECKPOINT_DIR"]
EVERY = int(os.environ["CHECKPOINT_EVERY_SECONDS"])
KEPT = 3
NAME = re.compile(r"step-(\d{8})$")

last = None


class Folder:
    """Checkpoints on a shared volume."""

    def __init__(self, folder):
        self.folder = folder
        os.makedirs(folder, exist_ok=True)

    def names(self):
        return os.listdir(self.folder)

    def fetch(self, name):
        return os.path.join(self.folder, name)

    def add(self, name, write):
        part = os.path.join(self.folder, f".{name}-{os.uname().nodename}-{os.getpid()}")
        os.makedirs(part)
        write(part)
        for file in os.listdir(part):
            flush(os.path.join(part, file))
        flush(part)
        os.rename(part, self.fetch(name))
        flush(self.folder)
        for left in self.names():  # by a writer that was killed
            if left.startswith(".step-"):
                shutil.rmtree(self.fetch(left))

    def remove(self, name):
        shutil.rmtree(self.fetch(name))

    def write_result(self, text):
        file = self.fetch("result.json")
        with open(file + ".part", "w") as part:
            part.write(text)
            part.flush()
            os.fsync(part.fileno())
        os.rename(file + ".part", file)


class Bucket:
    """Checkpoints in an object store. Each checkpoint is one file."""

    def __init__(self, address):
        import boto3
        self.bucket, _, self.prefix = address.removeprefix("s3://").partition("/")
        self.client = boto3.client("s3")

    def keys(self):
        pages = self.client.get_paginator("list_objects_v2").paginate(Bucket=self.bucket, Prefix=self.prefix + "/")
        return [found["Key"] for page in pages for found in page.get("Contents", [])]

    def names(self):
        return {key[len(self.prefix) + 1:].split("/")[0] for key in self.keys()}

    def fetch(self, name):
        folder = tempfile.mkdtemp()
        for key in self.keys():
            if key.startswith(f"{self.prefix}/{name}/"):
                self.client.download_file(self.bucket, key, os.path.join(folder, os.path.basename(key)))
        return folder

    def add(self, name, write):
        with tempfile.TemporaryDirectory() as folder:
            write(folder)
            [file] = os.listdir(folder)
            self.client.upload_file(os.path.join(folder, file), self.bucket, f"{self.prefix}/{name}/{file}")

    def remove(self, name):
        for key in self.keys():
            if key.startswith(f"{self.prefix}/{name}/"):
                self.client.delete_object(Bucket=self.bucket, Key=key)

    def write_result(self, text):
        self.client.put_object(Bucket=self.bucket, Key=f"{self.prefix}/result.json", Body=text.encode())


store = Bucket(PLACE) if PLACE.startswith("s3://") else Folder(PLACE)


def name_of(step):
    return f"step-{step:08d}"


def steps():
    """Returns the steps of all checkpoints in ascending order."""
    found = (NAME.match(name) for name in store.names())
    return sorted(int(match.group(1)) for match in found if match)


def path(step):
    """Returns a folder with the files of a checkpoint."""
    return store.fetch(name_of(step))


def due():
    """Returns whether it is time for another checkpoint. The first interval begins with the first step."""
    global last
    last = last or time.monotonic()
    return time.monotonic() - last >= EVERY


def save(step, write):
    """Adds a checkpoint. `write(folder)` writes its files."""
    global last
    began = last = time.monotonic()
    if step in steps():
        return
    store.add(name_of(step), write)
    for old in steps()[:-KEPT]:
        store.remove(name_of(old))
    say("checkpoint", step=step, seconds=round(time.monotonic() - began, 3))


def finish(**result):
    store.write_result(json.dumps(result))
    say("result", **result)


def flush(name):
    handle = os.open(name, os.O_RDONLY)
    try:
        os.fsync(handle)
    finally:
        os.close(handle)


def say(event, **facts):
    """Prints an event as a line of JSON."""
    print(json.dumps({"event": event, "at": round(time.time(), 2), **facts}), flush=True)
