"""Shows a user's recommendations. The binding to the model server sets MODEL_URL and MODEL_NAME."""

import os

import requests
from flask import Flask, render_template, request

INFER = f"{os.environ['MODEL_URL']}/v2/models/{os.environ['MODEL_NAME']}/infer"
app = Flask(__name__, template_folder=".")


@app.get("/")
def recommendations() -> tuple[str, int]:
    """Ask the model, in the V2 protocol."""
    user = request.args.get("user", 1, type=int)
    body = {"inputs": [{"name": "user", "shape": [1], "datatype": "INT64", "data": [user]}]}
    try:
        answer = requests.post(INFER, json=body, timeout=10).json()
    except requests.RequestException:
        answer = {"error": "The model server does not respond."}
    if "outputs" not in answer:
        return render_template("page.html", user=user, problem=answer.get("error", "The model failed.")), 503
    outputs = {output["name"]: output["data"] for output in answer["outputs"]}
    films = zip(outputs["title"], outputs["rating"], strict=True)
    return render_template("page.html", user=user, films=films, version=answer["model_version"]), 200
