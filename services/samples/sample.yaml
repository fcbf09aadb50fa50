apiVersion: anywhere/v1
kind: App
name: web
bindings: {database: orders, cache: cache, kafka: events, model: recommender}
values:
  source:
    git: {url: "https://git.example/shop/web.git", ref: main}
  env: {SHOP_NAME: Sample shop}
  ingress: {enabled: true, host: shop.example}
---
apiVersion: anywhere/v1
kind: Service
name: orders
package: anywhere/postgresql
---
apiVersion: anywhere/v1
kind: Service
name: cache
package: anywhere/valkey
---
apiVersion: anywhere/v1
kind: Service
name: events
package: anywhere/kafka
values:
  topics:
    declared:
      - {name: clicks, partitions: 6, settings: {retention.ms: 86400000}}
      - {name: orders, partitions: 3}
      - {name: products, partitions: 3, settings: {cleanup.policy: compact}}
  users:
    - {name: analytics, access: read, topics: [clicks, orders], groups: [analytics]}
    - {name: warehouse, access: write, topics: [products], groups: [warehouse]}
---
apiVersion: anywhere/v1
kind: Service
name: clickstream
package: anywhere/spark-stream
bindings: {kafka: events, cassandra: visits, objectStore: files}
values:
  main:
    text: |
      from pyspark.sql import SparkSession

      spark = SparkSession.builder.getOrCreate()
      kafka = {
          key.removeprefix("spark.bindings."): value
          for key, value in spark.conf.getAll.items()
          if key.startswith("spark.bindings.kafka.")
      }
      clicks = (
          spark.readStream.format("kafka")
          .options(**kafka, subscribe="clicks", startingOffsets="earliest")
          .load()
          .selectExpr("from_json(CAST(value AS string), 'id long, page string') AS click")
          .select("click.*")
          .where("id IS NOT NULL")
      )


      def to_cassandra(batch, number):
          batch.write.format("org.apache.spark.sql.cassandra").options(keyspace="app", table="clicks").mode("append").save()


      clicks.writeStream.queryName("cassandra").trigger(processingTime="10 seconds").foreachBatch(to_cassandra).start()
      spark.streams.awaitAnyTermination()
---
apiVersion: anywhere/v1
kind: Service
name: visits
package: anywhere/cassandra
---
apiVersion: anywhere/v1
kind: Service
name: recommender
package: anywhere/model-server
bindings: {mlflow: mlflow, objectStore: files}
values:
  modelName: recommender
  promotion:
    model: recommender
    thresholds: [{metric: rmse, atMost: 0.9}]
---
apiVersion: anywhere/v1
kind: Service
name: mlflow
package: anywhere/mlflow
bindings: {database: experiments, objectStore: files}
---
apiVersion: anywhere/v1
kind: Service
name: experiments
package: anywhere/postgresql
---
apiVersion: anywhere/v1
kind: Service
name: files
package: anywhere/object-store
