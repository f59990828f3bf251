#!/usr/bin/env python
"""Runs the command cdk8s-data with Node.js. Unlike the launcher of jsii, it starts no kernel and unpacks nothing."""

import os
import shutil
import subprocess
import sys
from importlib.util import find_spec

# An import of the package would start the kernel.
command = os.path.join(os.path.dirname(find_spec("cdk8s_data").origin), "_jsii", "command", "bin", "cdk8s-data")
node = shutil.which(os.environ.get("JSII_NODE", "node"))
if node is None:
    sys.stderr.write("cdk8s-data: Node.js is not installed. Put node on the PATH, or its path into JSII_NODE\n")
    sys.exit(2)
arguments = [node, command, *sys.argv[1:]]
if os.name == "nt":  # Windows can't replace a process
    sys.exit(subprocess.call(arguments))
os.execv(node, arguments)
