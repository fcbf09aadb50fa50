apiVersion: anywhere/v1
kind: Stack
name: recommender-stack
version: 1.0.2
title: Recommender stack
summary: An example that trains and serves a model.
category: machine-learning
keywords: [recommender, example, mlops, training, movielens]
license: Apache-2.0
maintainer: Anywhere
readme: |
  The whole lifecycle of a model, as an example to copy from. A job trains on film ratings, at once and then every night, and registers
  the model in MLflow. A version with an RMSE of at most 0.90 waits for your approval on the Versions tab of the model server. A small
  web app then shows its recommendations.

  ## The data and its licence

  The first run downloads [MovieLens](https://grouplens.org/datasets/movielens/) (ml-latest-small, 100,000 ratings) into the object
  store. It belongs to GroupLens at the University of Minnesota, who allow research use with credit and **no commercial use without
  their permission**: F. Maxwell Harper and Joseph A. Konstan, *The MovieLens Datasets: History and Context*, ACM TiiS 5(4), 2015.

  For your own ratings, set the variable `RATINGS_URL` of the training to a zip archive with `ratings.csv` (userId, movieId, rating)
  and `movies.csv` (movieId, title), upload both to `ratings/` in the object store, or give the training a PersistentVolumeClaim that holds them.

  ## What it needs

  Pods must reach PyPI or the mirror of your build settings: the training, the web app and the model's requirements are built in
  your cluster. Leave out the registry if your organization has one.
plans:
  - {name: small, title: Small, summary: One of each., recommended: true}
members:
  - {name: objects, package: object-store, title: Object store}
  - {name: db, package: postgresql, title: Database}
  - {name: registry, package: registry, title: Image registry, optional: true}
  - name: mlflow
    package: mlflow
    title: MLflow
    bindings:
      - {path: bindings.database, member: db}
      - {path: bindings.objectStore, member: objects}
  - name: model
    package: model-server
    title: Model server
    values:
      modelName: recommender
      promotion:
        model: recommender
        thresholds: [{metric: rmse, atMost: 0.9}]
        retraining: {job: train}
    bindings:
      - {path: bindings.mlflow, member: mlflow}
      - {path: bindings.objectStore, member: objects}
  # The code of these two is in the folder recommender-stack.
  - name: web
    package: webapp
    title: Web app
    bindings:
      - {path: bindings.model, member: model}
  - name: train
    package: job
    title: Training
    values:
      command: python train.py
      schedule: {cron: 0 3 * * *}
      runOnChange: always
      env: {RATINGS_URL: "https://files.grouplens.org/datasets/movielens/ml-latest-small.zip", GIT_PYTHON_REFRESH: quiet, MLFLOW_DISABLE_TELEMETRY: "true"}
    bindings:
      - {path: bindings.mlflow, member: mlflow}
      - {path: bindings.objectStore, member: objects}
