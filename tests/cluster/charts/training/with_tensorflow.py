"""Fits y = 2a - 3b on two workers. Each sees only one of the inputs, so neither could learn both weights alone."""

import json
import os
import time
from pathlib import Path

import tensorflow as tf

strategy = tf.distribute.MultiWorkerMirroredStrategy()
rank, checkpoint = strategy.cluster_resolver.task_id, Path("/data", os.environ["RUN_NAME"])
done, saved = json.loads(checkpoint.read_text()) if checkpoint.exists() else (0, [0.0, 0.0])
with strategy.scope():
    weights = tf.Variable(saved, aggregation=tf.VariableAggregation.MEAN)
print("starting at", done)


def descend() -> None:
    inputs = tf.random.normal((64, 2)) * tf.one_hot(rank, 2)
    with tf.GradientTape() as tape:
        loss = tf.reduce_mean((tf.linalg.matvec(inputs, weights) - tf.linalg.matvec(inputs, [2.0, -3.0])) ** 2)
    weights.assign_sub(0.2 * tape.gradient(loss, weights))


train = tf.function(lambda: strategy.run(descend), autograph=False)
for step in range(done + 1, 61):
    train()
    if rank == 0:
        checkpoint.with_suffix(".part").write_text(json.dumps([step, weights.numpy().tolist()]))
        checkpoint.with_suffix(".part").replace(checkpoint)
    print("step", step)
    time.sleep(0 if done else 2)  # time for the test to kill a worker
print("weights", *(f"{weight:.2f}" for weight in weights.numpy()))
