"""Completes the wheel and the source archive that jsii-pacmak has written to a folder. It has no option for own code.

It adds _hints.py and the command with a launcher that needs no kernel of jsii, and requires our version of Python.

python3 build/python-package/complete.py dist/python
"""

import base64
import hashlib
import io
import json
import re
import sys
import tarfile
import zipfile
from pathlib import Path

INIT = "cdk8s_data/__init__.py"
HINTS = Path(__file__).with_name("_hints.py")
LAUNCHER = Path(__file__).with_name("launcher.py")
# The files of the npm package that the commands read. The others are declarations and the bundles of the library.
COMMAND_FILE = re.compile(r"package/(package\.json|bin/.*|(?!lib/bundles/)(lib|node_modules)/.*(?<!\.d\.ts)(?<!\.map))")
PYTHON = b"3.15"
SHAPES = Path(__file__).parents[2] / "src/core/prop-check/shapes.json"


def item_types():
    """Returns the type of the items of each prop that is a list of structs, by struct."""
    structs = json.loads(SHAPES.read_text())["structs"]
    lists = {
        struct: {prop: kind[:-2] for prop, kind in props.items() if kind.endswith("[]") and kind[:-2] in structs} for struct, props in structs.items()
    }
    return {struct: props for struct, props in lists.items() if props}


CALL = f"\nfrom ._hints import add_hints as _add_hints\n\n_add_hints(globals(), {item_types()})\n".encode()


def with_hints(files):
    """Returns the contents of an archive by their paths, with the module and its call."""
    [init] = [path for path in files if path.endswith(INIT)]
    return {
        **files,
        init: files[init].removesuffix(CALL) + CALL,
        init.replace("__init__.py", HINTS.name): HINTS.read_bytes(),
    }


def with_command(files):
    """Returns the contents of an archive with the command unpacked beside the npm package, and with our launcher."""
    [package] = [path for path in files if path.endswith(".jsii.tgz")]
    [launcher] = [path for path in files if path.endswith(("/scripts/cdk8s-data", "/_jsii/bin/cdk8s-data"))]
    folder = package.rpartition("/")[0]
    with tarfile.open(fileobj=io.BytesIO(files[package])) as archive:
        command = {
            member.name.replace("package", f"{folder}/command", 1): archive.extractfile(member).read()
            for member in archive
            if member.isfile() and COMMAND_FILE.fullmatch(member.name)
        }
    # In a wheel, the first line asks pip for the path of its Python.
    first_line, _ = files[launcher].split(b"\n", 1)
    _, code = LAUNCHER.read_bytes().split(b"\n", 1)
    return {**files, **command, launcher: b"\n".join([first_line, code])}


def with_command_as_data(files):
    """Returns the contents of a source archive in which setup.py installs the files of the command."""
    [setup] = [path for path in files if re.fullmatch(r"[^/]+/setup\.py", path)]
    return {**files, setup: re.sub(rb'\.jsii\.tgz"(?!,)', rb'\g<0>, "command/**/*"', files[setup])}


def with_python_version(files):
    """Returns the contents of an archive whose metadata requires PYTHON, and names no older version."""

    def required(text):
        text = re.sub(rb"(?m)^.*Programming Language :: Python :: 3\.\d+.*\n", b"", text)
        return re.sub(rb'(Requires-Python: |"python_requires": ")>=[\d.]+', rb"\1>=" + PYTHON, text)

    return {path: required(text) if path.endswith(("/METADATA", "/PKG-INFO", "/setup.py")) else text for path, text in files.items()}


def record_line(path, content):
    digest = base64.urlsafe_b64encode(hashlib.sha256(content).digest()).rstrip(b"=").decode()
    return f"{path},sha256={digest},{len(content)}\n"


def change_wheel(file):
    with zipfile.ZipFile(file) as wheel:
        files = with_python_version(with_command(with_hints({path: wheel.read(path) for path in wheel.namelist()})))
        # An entry has the file's mode, without which pip installs the command as not executable.
        entries = {entry.filename: entry for entry in wheel.infolist()}
    [record] = [path for path in files if path.endswith(".dist-info/RECORD")]
    del files[record]
    files[record] = "".join([*(record_line(*each) for each in files.items()), f"{record},,\n"]).encode()
    with zipfile.ZipFile(file, "w", zipfile.ZIP_DEFLATED) as wheel:
        for path, content in files.items():
            wheel.writestr(entries.get(path, path), content)


def change_sources(file):
    with tarfile.open(file) as archive:
        members = [member for member in archive if member.isfile()]
        files = {member.name: archive.extractfile(member).read() for member in members}
    files = with_python_version(with_command_as_data(with_command(with_hints(files))))
    modes = {member.name: member.mode for member in members}
    with tarfile.open(file, "w:gz") as archive:
        for path, content in files.items():
            member = tarfile.TarInfo(path)
            member.size = len(content)
            member.mode = modes.get(path, member.mode)
            member.mtime = members[0].mtime
            archive.addfile(member, io.BytesIO(content))


def main(folder):
    wheels = list(folder.glob("cdk8s_data-*.whl"))
    if not wheels:
        sys.exit(f"{folder} has no wheel of cdk8s_data. Run jsii-pacmak first.")
    for wheel in wheels:
        change_wheel(wheel)
    for sources in folder.glob("cdk8s_data-*.tar.gz"):
        change_sources(sources)


if __name__ == "__main__":
    main(Path(sys.argv[1]))
