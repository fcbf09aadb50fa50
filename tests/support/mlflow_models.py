"""Saves MLflow models that predict x0 + 10 x1, each in a folder named as its flavour: mlflow_models.py FOLDER FLAVOUR…

It runs where the libraries are: in a pod, or in a benchmark's environment.
"""

import sys

import mlflow
import numpy as np
import pandas as pd

FEATURES = 20
X = np.random.default_rng(0).normal(size=(2000, FEATURES)).astype("float32")
WEIGHTS = np.array([[1.0], [10.0]] + [[0.0]] * (FEATURES - 2), dtype="float32")


def save_sklearn(folder: str, example: object = X) -> None:
    """Save a linear regression, with a newer pandas than KServe asks for."""
    import sklearn.linear_model

    model = sklearn.linear_model.LinearRegression().fit(example, (X @ WEIGHTS).ravel())
    requirements = [f"mlflow=={mlflow.__version__}", f"scikit-learn=={sklearn.__version__}", "skops", "pandas>=3"]
    mlflow.sklearn.save_model(model, folder, input_example=example, pip_requirements=requirements)


def save_table(folder: str) -> None:
    """Save the same with named columns."""
    save_sklearn(folder, pd.DataFrame(X).add_prefix("x"))


def save_onnx(folder: str) -> None:
    """Save a matrix product."""
    from onnx import TensorProto, helper, numpy_helper

    x, y = ([helper.make_tensor_value_info(n, TensorProto.FLOAT, [None, w])] for n, w in (("x", FEATURES), ("y", 1)))
    product = helper.make_node("MatMul", ["x", "w"], ["y"])
    graph = helper.make_graph([product], "plane", x, y, [numpy_helper.from_array(WEIGHTS, "w")])
    model = helper.make_model(graph, opset_imports=[helper.make_opsetid("", 13)], ir_version=8)
    signature = mlflow.models.infer_signature(X, {"y": X @ WEIGHTS})
    mlflow.onnx.save_model(
        model, folder, signature=signature, input_example=X, pip_requirements=["onnx", "onnxruntime"]
    )


def save_keras(folder: str) -> None:
    """Save one dense layer."""
    import keras

    model = keras.Sequential([keras.Input((FEATURES,)), keras.layers.Dense(1, use_bias=False)])
    model.set_weights([WEIGHTS])
    mlflow.tensorflow.save_model(model, folder, input_example=X, pip_requirements=["tensorflow-cpu", "numpy==2.4.*"])


if __name__ == "__main__":
    savers = {"sklearn": save_sklearn, "table": save_table, "onnx": save_onnx, "keras": save_keras}
    for flavour in sys.argv[2:]:
        savers[flavour](f"{sys.argv[1]}/{flavour}")
