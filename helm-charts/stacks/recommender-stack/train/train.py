"""Fits a matrix factorization to the ratings, measures it on a fifth that it has not seen, and registers it."""

import hashlib
import sys
import tempfile
from pathlib import Path

import mlflow
import numpy as np
import pandas as pd
from ratings import read

FACTORS, PENALTY, BIAS_PENALTY, ROUNDS = 10, 15.0, 5.0, 8


def solve(own: np.ndarray, other: np.ndarray, targets: np.ndarray, count: int) -> np.ndarray:
    """Return the bias and factors of each user, or film, that best explain its ratings given the other side."""
    features, residuals = np.column_stack([np.ones(len(other)), other[:, 1:]]), targets - other[:, 0]
    penalty, solved = np.diag([BIAS_PENALTY] + [PENALTY] * FACTORS), np.zeros((count, 1 + FACTORS))
    for position, rows in pd.Series(own).groupby(own).indices.items():
        x = features[rows]
        solved[position] = np.linalg.solve(x.T @ x + penalty, x.T @ residuals[rows])
    return solved


random = np.random.default_rng(0)
table = read("ratings.csv").merge(read("movies.csv").drop_duplicates("movieId"), on="movieId")
code = "".join(file.read_text() for file in sorted(Path(__file__).parent.glob("*.py")))
inputs = hashlib.sha256((code + table.to_csv()).encode()).hexdigest()
mlflow.set_experiment("recommender")
if len(mlflow.search_runs(filter_string=f"params.inputs = '{inputs}' and attributes.status = 'FINISHED'")):
    print("A version was already trained with these ratings and this code.")
    sys.exit()

user_ids, user = np.unique(table.userId, return_inverse=True)
_, first_rows, film = np.unique(table.movieId, return_index=True, return_inverse=True)
rating = table.rating.to_numpy(float)
# Split by a hash, so that a rating stays on its side when others are added, and versions can be compared.
test = pd.util.hash_pandas_object(table[["userId", "movieId"]], index=False).to_numpy() % 5 == 0
train, mean = ~test, rating[~test].mean()

films = random.normal(scale=0.1, size=(len(first_rows), 1 + FACTORS))
for _ in range(ROUNDS):  # alternating least squares
    users = solve(user[train], films[film[train]], rating[train] - mean, len(user_ids))
    films = solve(film[train], users[user[train]], rating[train] - mean, len(films))

predicted = mean + users[user, 0] + films[film, 0] + (users[user, 1:] * films[film, 1:]).sum(axis=1)
guesses = {"rmse": predicted.clip(rating.min(), rating.max()), "rmse_of_mean": mean}
metrics = {name: float(np.sqrt(np.mean((guess - rating)[test] ** 2))) for name, guess in guesses.items()}
print(f"{len(table)} ratings: {metrics}")

with mlflow.start_run(), tempfile.TemporaryDirectory() as folder:
    mlflow.log_params({"factors": FACTORS, "penalty": PENALTY, "ratings": len(table), "inputs": inputs})
    mlflow.log_metrics(metrics)  # what the gate's thresholds read
    learned = {"mean": mean, "top": rating.max(), "users": users, "films": films, "user": user, "film": film}
    np.savez_compressed(f"{folder}/weights.npz", ids=user_ids, titles=table.title.iloc[first_rows].tolist(), **learned)
    mlflow.pyfunc.log_model(
        name="model",
        registered_model_name="recommender",
        python_model=str(Path(__file__).with_name("recommender.py")),
        artifacts={"weights": f"{folder}/weights.npz"},
        input_example=pd.DataFrame({"user": random.choice(table.userId, 2000)}),  # what drift is measured against
        pip_requirements=[f"numpy=={np.__version__}"],
    )
