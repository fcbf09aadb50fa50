"""The model as it is served: for each user, the ten films with the best predicted rating that they have not rated."""

import mlflow
import numpy as np
import pandas as pd


class FilmRecommender(mlflow.pyfunc.PythonModel):
    """Column 0 of `users` and `films` is a bias, the others are factors."""

    def load_context(self, context: mlflow.pyfunc.PythonModelContext) -> None:
        self.weights = weights = dict(np.load(context.artifacts["weights"]))
        self.users = dict(zip(weights["ids"], weights["users"], strict=True))
        self.rated = pd.Series(weights["film"]).groupby(weights["ids"][weights["user"]]).agg(list).to_dict()

    def predict(self, context: object, model_input: pd.DataFrame) -> dict[str, np.ndarray]:
        films, ratings, titles = self.weights["films"], [], []
        for user_id in model_input["user"]:
            user = self.users.get(user_id, np.zeros(films.shape[1]))  # a new user gets what most people like
            scores = self.weights["mean"] + user[0] + films[:, 0] + films[:, 1:] @ user[1:]
            scores[self.rated.get(user_id, [])] = 0
            best = np.argsort(-scores)[:10]
            ratings.append(scores[best].clip(max=self.weights["top"]))
            titles.append(self.weights["titles"][best])
        return {"rating": np.array(ratings), "title": np.array(titles)}


mlflow.models.set_model(FilmRecommender())
