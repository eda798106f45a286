"""One Spark application. For each line, its executors shuffle all lines so far."""

import os
import sys

from pyspark.sql import SparkSession

spark = (
    SparkSession.builder.master(os.environ["MASTER"])
    .config("spark.driver.host", os.environ["SPARK_LOCAL_IP"])
    .config("spark.executor.memory", "512m")
    .config("spark.sql.shuffle.partitions", "2")
    .config("spark.ui.enabled", "false")
    .getOrCreate()
)
records = []
for line in sys.stdin:
    records.append(line.strip())
    try:
        rows = spark.sql("SELECT DISTINCT explode(?) FROM range(0, 2, 1, 2)", [records]).collect()
        print("records:", *(row[0] for row in rows))
    except Exception as error:
        print("error:", repr(error))
