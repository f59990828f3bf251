"""Shuffles 200,000 numbers, waits for an order of the test, and then writes the count and the sum for each key.

    shuffle.py FOLDER

The order is a file <FOLDER>/<driver's host name>.<order>:
  go      write the result to <FOLDER>/<driver's host name>/
  stall   the same, but tasks hang on the first two executors
  fail    raise an error
Each event is one line of JSON on the standard output.
"""
import json
import socket
import sys
import time

from pyspark import SparkContext

ROWS, KEYS, MAP_TASKS, REDUCE_TASKS = 200_000, 101, 8, 2
folder, driver = sys.argv[1], socket.gethostname()
context = SparkContext()
mapped = context.accumulator(0)


def report(event, **more):
    print(json.dumps({"event": event, "driver": driver, **more}), flush=True)


def executors():
    return len(context._jsc.sc().statusTracker().getExecutorInfos()) - 1  # without the driver


def keyed(numbers):
    mapped.add(1)
    time.sleep(1)  # so that a second executor gets tasks, too
    return ((n * n % KEYS, n) for n in numbers)


def summed(pairs, stall):
    if stall and socket.gethostname().endswith(("-exec-1", "-exec-2")):
        print(json.dumps({"event": "stalled"}), file=sys.stderr, flush=True)
        time.sleep(3600)
    totals = {}
    for key, n in pairs:
        count, total = totals.get(key, (0, 0))
        totals[key] = count + 1, total + n
    return (f"{key} {count} {total}" for key, (count, total) in totals.items())


def next_order():
    path = context._jvm.org.apache.hadoop.fs.Path
    files = path(folder).getFileSystem(context._jsc.hadoopConfiguration())
    pattern = path(f"{folder}/{driver}.*")
    while not (found := files.globStatus(pattern)):
        time.sleep(2)
    return found[0].getPath().getName().split(".")[-1]


while executors() < int(context.getConf().get("spark.executor.instances", "0")):
    time.sleep(1)
shuffled = context.range(ROWS, numSlices=MAP_TASKS).mapPartitions(keyed).partitionBy(REDUCE_TASKS)
shuffled.count()
report("shuffled")
order = next_order()
if order == "fail":
    raise RuntimeError("the test ordered a failure")
# This job reads the shuffle files of the first one. Spark repeats the map tasks whose files are lost.
shuffled.mapPartitions(lambda pairs: summed(pairs, order == "stall")).saveAsTextFile(f"{folder}/{driver}")
report("written", repeated=mapped.value - MAP_TASKS)
context.stop()
