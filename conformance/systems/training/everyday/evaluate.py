"""Evaluates the newest checkpoint of the job before it. After a sweep, it takes the best trial. It fails if that job has no result yet."""
import glob
import json
import os

import numpy

import checkpoints
import problem

folder = os.environ["AFTER_CHECKPOINT_DIR"]
if os.path.exists(f"{folder}/ranking"):
    with open(f"{folder}/ranking") as ranking:
        folder = f"{folder}/{ranking.readline().split()[1]}"
with open(f"{folder}/result.json") as result:
    steps = json.load(result)["steps"]
weights, _ = numpy.load(max(glob.glob(f"{folder}/step-*/state.npy")))
checkpoints.finish(loss=problem.loss(weights), steps=steps, begun=0, world=1)
