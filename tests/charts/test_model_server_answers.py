"""The real server gives the answers of the model that was trained, or 400, with pandas 2 and 3."""

from __future__ import annotations

import base64
import json
import re
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any

import httpx2 as httpx
import numpy as np
import pytest
import tritonclient.http as triton

from tests.charts.chart import REPOSITORY
from tests.support.model_processes import ModelNotServed, install, run_script, serving

pytestmark = [pytest.mark.release("upgrades"), pytest.mark.timeout(900)]  # needs the package index
LIBRARIES = ("scikit-learn", "lightgbm", "xgboost-cpu>=3.1")
TABLES = ("pipeline", "lightgbm_classifier", "lightgbm_booster", "xgboost_regressor")
MODELS = (*TABLES, "texts", "forest", "every_type", "type_hints")
INFER = "/v2/models/model/infer"
DATATYPES = {bool: "BOOL", int: "INT64", float: "FP64"}


@dataclass(frozen=True)
class ServedModel:
    """A running server, rows to send, and the local model's answers for them."""

    folder: Path
    port: int
    rows: list[Any]
    answers: list[Any]

    def post(self, body: Any, path: str = "/invocations") -> httpx.Response:
        return httpx.post(f"http://127.0.0.1:{self.port}{path}", content=json.dumps(body), timeout=60, trust_env=False)

    def predict(self, body: Any, path: str = "/invocations") -> Any:
        response = self.post(body, path)
        assert response.status_code == 200, response.text
        return response.json()["predictions"]

    def infer(self, rows: list[dict[str, Any]], **more: Any) -> dict[str, list[Any]]:
        response = self.post({**as_tensors(rows), **more}, INFER)
        assert response.status_code == 200, response.text
        return {output["name"]: output["data"] for output in response.json()["outputs"]}

    def drifted(self) -> set[str]:
        text = httpx.get(f"http://127.0.0.1:{self.port + 1}", timeout=60, trust_env=False).text
        return set(re.findall(r'model_drift_windows{feature="(.*?)".* [1-9]', text))


Serve = Callable[[str], ServedModel]


def as_tensors(rows: list[dict[str, Any]]) -> dict[str, Any]:
    """Return rows as a request of the V2 protocol, which has no base64."""
    inputs = []
    for name in rows[0]:
        data = [base64.b64decode(row[name]).decode() if name == "blob" else row[name] for row in rows]
        datatype = DATATYPES.get(next((type(value) for value in data if value is not None), str), "BYTES")
        inputs.append({"name": name, "shape": [len(rows)], "datatype": datatype, "data": data})
    return {"inputs": inputs}


def rounded(value: Any) -> Any:
    """Return a prediction without its last digits, which depend on the other rows of a matrix product."""
    return json.loads(json.dumps(value), parse_float=lambda text: float(f"{float(text):.10g}"))


@pytest.fixture(scope="module", params=["2", "3"])
def serve(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Serve]:
    """Return a function that serves a model by name. Requirements that name no pandas must get the newest."""
    folder = tmp_path_factory.mktemp("models")
    python = install(folder, *LIBRARIES, *{"2": ["pandas<3"], "3": []}[request.param])
    run_script(python, REPOSITORY / "tests/support/logged_models.py", folder, *MODELS, "broken", "texts_in_table")

    @cache
    def served(name: str) -> ServedModel:
        case = json.loads((folder / f"{name}.json").read_text())
        assert case["pandas"].startswith(request.param)
        port = servers.enter_context(serving(python, folder / name))
        return ServedModel(folder / name, port, case["rows"], case["answers"])

    with ExitStack() as servers:
        yield served


@pytest.mark.parametrize("name", MODELS)
def test_rows_get_the_local_answers_together_and_alone(serve: Serve, name: str) -> None:
    model = serve(name)
    key = "dataframe_records" if name in (*TABLES, "every_type") else "inputs"
    assert rounded(model.predict({key: model.rows})) == rounded(model.answers)
    assert rounded([model.predict({key: [row]}, INFER)[0] for row in model.rows]) == rounded(model.answers)


@pytest.mark.parametrize("name", TABLES)
def test_every_form_of_request_gets_the_same_answers(serve: Serve, name: str) -> None:
    model = serve(name)
    names = sorted(model.rows[0])
    split = {"columns": names, "data": [[row[key] for key in names] for row in model.rows]}
    columns = {key: [row[key] for row in model.rows] for key in names}
    for body in ({"dataframe_split": split}, {"inputs": columns}, {"instances": model.rows}):
        assert rounded(model.predict(body, "/v2/models/model/versions/1/invocations")) == rounded(model.answers)
    flat = rounded(np.ravel(model.answers).tolist())
    assert rounded(model.infer(model.rows)["predict"]) == flat
    assert rounded([value for row in model.rows for value in model.infer([row])["predict"]]) == flat


def test_every_type_passes_the_v2_protocol_in_and_out(serve: Serve) -> None:
    model = serve("every_type")
    for rows in (slice(None), slice(1, 2)):  # the second row has the gaps
        outputs = model.infer(model.rows[rows])
        outputs["blob"] = [base64.b64encode(text.encode()).decode() for text in outputs["blob"]]
        outputs["record"] = [json.loads(text) for text in outputs["record"]]
        outputs["numbers"] = [json.loads(text) for text in outputs["numbers"]]
        assert outputs == {name: [row[name] for row in model.answers[rows]] for name in model.answers[0]}


def test_texts_in_the_binary_format_are_texts(serve: Serve) -> None:
    model = serve("lightgbm_classifier")
    rows = {place: row for place, row in enumerate(model.rows) if None not in row.values()}
    inputs = [
        triton.InferInput(one["name"], one["shape"], one["datatype"]).set_data_from_numpy(
            np.array(one["data"], dtype=object if one["datatype"] == "BYTES" else None)
        )
        for one in as_tensors(list(rows.values()))["inputs"]
    ]
    with triton.InferenceServerClient(f"127.0.0.1:{model.port}") as client:
        labels = client.infer("model", inputs).as_numpy("predict")
    assert [label.decode() for label in labels] == [model.answers[place] for place in rows]


def test_params_reach_the_model_or_are_refused(serve: Serve) -> None:
    model = serve("every_type")
    body = {"dataframe_records": model.rows[3:4]}
    assert model.predict({**body, "params": {"factor": 3}})[0]["scaled"] == 12
    assert model.infer(model.rows[3:4], parameters={"factor": 3})["scaled"] == [12]
    assert [model.post({**body, "params": one}).status_code for one in ({"factr": 3}, {"factor": "3"}, 3)] == [400] * 3


WRONG_VALUES = {
    "text": [7, True, ["a", "b"], {"a": 1}],
    "count": [1.5, "1", True, None, 2**63],
    "small": [2**31],
    "double": ["1.5", "", True],
    "single": [1e300],
    "flag": ["false", 2, None],
    "time": [1_700_000_000, "now", "01/02/2026", "2026-01-01T00:00:00+02:00", "2026-13-01", "3000-01-01"],
    "numbers": [["1"], 1.0, None],
    "record": [{"city": 1}, {"town": "a"}, "a"],
}


def test_a_value_of_another_type_is_refused_and_not_logged(serve: Serve) -> None:
    model = serve("every_type")
    row = {**model.rows[0], "text": "canary"}
    changed = [(name, value) for name, values in WRONG_VALUES.items() for value in values]
    forms = ((lambda rows: {"dataframe_records": rows}), as_tensors)
    statuses = {
        (name, repr(value), model.post(form(rows), INFER).status_code)
        for name, value in changed
        for rows in ([{**row, name: value}], [row, {**row, name: value}])
        for form in forms
    }
    assert {one for one in statuses if one[2] != 400} == set()
    assert "canary" not in model.folder.with_suffix(".log").read_text()


@pytest.mark.parametrize(
    "body",
    [
        [], {}, {"inputs": []}, {"inputs": None}, {"inputs": [[1, 2, 3], [4]]}, {"inputs": [[1, 2, "3"]]},
        {"dataframe_records": [1]}, {"dataframe_records": []}, {"dataframe_split": {"data": [[1, 2, 3], [1]]}},
        {"dataframe_split": {"columns": 3, "data": [[1, 2, 3]]}}, {"inputs": [[1, 2, 3]], "instances": [[1, 2, 3]]},
    ],
)  # fmt: skip
def test_a_malformed_body_is_refused(serve: Serve, body: Any) -> None:
    response = serve("forest").post(body)
    assert (response.status_code, list(response.json())) == (400, ["error"])


def test_what_the_local_model_refuses_is_refused_with_its_words(serve: Serve) -> None:
    model = serve("pipeline")
    unseen, untold = (model.post({"inputs": {**model.rows[0], **change}}) for change in ({"area": 99}, {"note": None}))
    assert (unseen.status_code, untold.status_code) == (400, 400) and "unknown categories" in unseen.text


def test_one_column_of_another_name_is_not_taken_for_all(serve: Serve) -> None:
    model = serve("pipeline")
    answer = model.post({"dataframe_records": [{"typo": list(model.rows[0].values())}]})
    assert answer.status_code == 400 and "missing" in answer.text


@pytest.mark.parametrize("name", MODELS)
def test_the_request_to_try_is_one_row_that_works(serve: Serve, name: str) -> None:
    model = serve(name)
    assert len(model.predict(json.loads(model.folder.with_suffix(".example").read_text()), INFER)) == 1


def test_a_model_that_fails_on_its_example_ends_with_its_error_and_without_the_value(serve: Serve) -> None:
    with pytest.raises(ModelNotServed, match="own input example. ValueError: could not convert string") as ended:
        serve("broken")
    assert "ann@example.org" not in str(ended.value)


def test_a_model_that_takes_a_table_for_one_text_ends(serve: Serve) -> None:
    with pytest.raises(ModelNotServed, match=r"1 predictions for 3 rows\. .* list of texts"):
        serve("texts_in_table")


def test_a_forest_drifts_only_when_its_inputs_do(serve: Serve) -> None:
    model, random = serve("forest"), np.random.default_rng(1)

    def drifted_after(shift: float) -> set[str]:
        model.predict({"inputs": (random.normal(size=(500, 3)) + np.array([shift, 0, 0])).tolist()})
        return model.drifted()

    assert [drifted_after(0) for _ in range(20)] == [set()] * 20
    assert drifted_after(1) == {"input[0]", "predict[0]", "predict[1]"}
