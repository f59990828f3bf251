"""JAX, data parallel, with one process in each pod. It reports its progress as metrics, and its loss as the score of a trial."""
import argparse
import os
import pathlib
import sys
import time

import jax
import numpy
from jax.experimental import multihost_utils
from jax.sharding import NamedSharding, PartitionSpec
from prometheus_client import Gauge, start_http_server

import checkpoints
import problem

parser = argparse.ArgumentParser()
parser.add_argument("--rate", type=float, default=problem.RATE)
parser.add_argument("--hang", type=int, help="the step at which the last process hangs, unless it continues from a checkpoint")
ARGUMENTS = parser.parse_args()
RATE = ARGUMENTS.rate
if RATE < 0:
    sys.exit("the rate is negative")

STEP = Gauge("training_step", "The number of completed steps")
LOSS = Gauge("training_loss", "The loss after the last step")
SAVED = Gauge("training_checkpoint_step", "The step of the newest checkpoint")
if "METRICS_PORT" in os.environ:
    start_http_server(int(os.environ["METRICS_PORT"]))

jax.config.update("jax_enable_x64", True)
checkpoints.say("joining")
jax.distributed.initialize(
    num_processes=int(os.environ["JAX_NUM_PROCESSES"]), process_id=int(os.environ["JAX_PROCESS_ID"]),
    cluster_detection_method="deactivate", heartbeat_timeout_seconds=30)
rank, world = jax.process_index(), jax.process_count()
by_rows = NamedSharding(jax.sharding.Mesh(jax.devices(), ("points",)), PartitionSpec("points"))


@jax.jit
def gradient(weights, x, y):
    """The mean is over the points of all processes, so JAX adds the collective operation."""
    return jax.grad(lambda w: ((x @ w - y) ** 2).mean())(weights)


def save(step, state):
    if rank == 0:
        checkpoints.save(step, lambda folder: numpy.save(os.path.join(folder, "state.npy"), state))
        SAVED.set(step)


def train():
    begun = int(multihost_utils.broadcast_one_to_all(max(checkpoints.steps(), default=0)))
    weights, velocity = numpy.load(os.path.join(checkpoints.path(begun), "state.npy")) if begun else numpy.zeros((2, problem.WIDTH, 1))
    checkpoints.say("training", start=begun)
    for step in range(begun, problem.STEPS):
        if step == ARGUMENTS.hang and rank == world - 1 and not begun:
            checkpoints.say("hanging")
            time.sleep(3600)
        x, y = (jax.make_array_from_process_local_data(by_rows, part) for part in problem.batch(step, rank, world))
        velocity = problem.MOMENTUM * velocity + numpy.asarray(gradient(weights, x, y))
        weights = weights - RATE * velocity
        time.sleep(problem.STEP_SECONDS)
        STEP.set(step + 1)
        LOSS.set(problem.loss(weights))
        if "PROGRESS_FILE" in os.environ:
            pathlib.Path(os.environ["PROGRESS_FILE"]).touch()
        # JAX handles SIGTERM, and all processes get True after the same step.
        stopping = multihost_utils.reached_preemption_sync_point(step)
        if stopping or checkpoints.due() or step + 1 == problem.STEPS:
            save(step + 1, [weights, velocity])
        if stopping:
            checkpoints.say("stopped", step=step + 1)
            sys.exit(143)
    if rank == 0:
        checkpoints.finish(loss=problem.loss(weights), steps=problem.STEPS, begun=begun, world=world)
    if "TRIAL_SCORE_FILE" in os.environ:
        with open(os.environ["TRIAL_SCORE_FILE"], "w") as score:
            score.write(repr(problem.loss(weights)))


train()
