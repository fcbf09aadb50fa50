"""Reads and writes using the job's bindings, in one process and without executors."""

from pyspark.sql import SparkSession

spark = SparkSession.builder.getOrCreate()
numbers = spark.range(1000).selectExpr("id", "id % 7 AS rest")
place = "/scratch/anywhere-test"
bucket = spark.conf.get("spark.bindings.object-store.bucket", "")
if bucket:
    place = f"s3a://{bucket}/anywhere-test"
numbers.write.mode("overwrite").parquet(place)
assert spark.read.parquet(place).groupBy("rest").count().count() == 7
print("Spark passed the write and read test.")
spark.stop()
