"""Counts the records of a topic in blocks of 100 offsets, and writes each change of a block to another topic.

    blocks.py CLUSTER SOURCE_TOPIC SINK_TOPIC

A result is `<partition> <block> <count> <last offset> <sum of offsets> <start time of the driver>`. Its key is the block, so a repeated
result does no harm. After each committed micro-batch, a line of JSON on the standard output has the next offset of each partition.
"""
import json
import os
import sys
import time

from pyspark.sql import SparkSession

BLOCK = 100
cluster, source, sink = sys.argv[1:]
started = int(time.time())
spark = SparkSession.builder.getOrCreate()


def options(client):
    """Returns the settings of a Kafka client as options of Spark's connector."""
    properties = spark._jvm.java.util.Properties()
    properties.load(spark._jvm.java.io.FileReader(f"/etc/kafka/{cluster}/config/{client}.properties"))
    return {f"kafka.{key}": value for key, value in properties.items()}


records = spark.readStream.format("kafka").options(**options("consumer"), subscribe=source, startingOffsets="earliest").load()
records.createTempView("records")
blocks = spark.sql(f"""
    SELECT key, concat_ws(' ', key, records, last, total, {started}) AS value
    FROM (
      SELECT concat_ws(' ', partition, offset DIV {BLOCK}) AS key, count(*) AS records, max(offset) AS last, sum(offset) AS total
      FROM records GROUP BY 1
    )
""")
query = (
    blocks.writeStream.queryName("blocks").outputMode("update").format("kafka").options(**options("producer"), topic=sink)
    .trigger(processingTime=f"{os.environ['CHECKPOINT_EVERY_SECONDS']} seconds").start()
)

reported = None
while not query.awaitTermination(1):
    progress = query.lastProgress
    if progress and progress.numInputRows > 0 and progress.batchId != reported:
        reported = progress.batchId
        ends = json.loads(progress.json)["sources"][0]["endOffset"][source]
        print(json.dumps({"event": "committed", "started": started, "batch": reported, "ends": ends}), flush=True)
