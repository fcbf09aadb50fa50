"""Users, keys and TLS of a single object store, as boto3 sees them. No change of them restarts its server."""

import boto3
import pytest
from botocore.config import Config
from botocore.exceptions import ClientError, SSLError

from tests.cluster.charts import s3_client
from tests.cluster.charts.ledger import Ledger
from tests.cluster.path.commands import SMALL, address, binding, done, first_backup, rows

pytestmark = [pytest.mark.cluster, pytest.mark.release("access")]
GIVEN = "AKeyThatWasGivenInTheValues"
VALUES = f"""
buckets: [{{name: data}}, {{name: photos}}]
users: [{{name: app, buckets: [data]}}, {{name: early}}, {{name: given, secretAccessKey: {GIVEN}}}]
"""


def answer(call, **arguments):
    try:
        call(**arguments)
    except ClientError as error:
        return error.response["Error"]["Code"]
    return "OK"


def test_users_come_and_go_and_keys_rotate_while_a_client_writes(aw, kubectl, name, tmp_path):
    (tmp_path / "values.yaml").write_text(VALUES)
    done(aw, "install", "object-store", name, *SMALL, "-f", str(tmp_path / "values.yaml"))
    assert rows(aw, name, "databases") == [["", "data"], ["", "photos"]]
    server = f"{address(kubectl, name, f'{name}-0')}:8333"

    def client(suffix=""):
        return s3_client.store(server, binding(kubectl, name, f"{name}-binding{suffix}"))

    def lists(s3, bucket="data"):
        return answer(s3.list_objects_v2, Bucket=bucket)

    main, early, given = client(), client("-early"), client("-given")
    ledger = Ledger(lambda n: given.put_object(Bucket="data", Key=f"numbers/{n}", Body=f"numbers/{n}"), 0.1, keyed=True)
    with ledger.running():
        done(aw, "users", "create", name, "viewer", "--access", "read", "--option", "buckets=photos")
        viewer = client("-viewer")
        assert (lists(viewer, "photos"), lists(viewer), lists(early)) == ("OK", "AccessDenied", "OK")
        assert answer(viewer.put_object, Bucket="photos", Key="mine", Body=b"") == "AccessDenied"
        done(aw, "users", "delete", name, "early", "--yes")
        assert lists(early) == "InvalidAccessKeyId"
        assert binding(kubectl, name, f"{name}-binding-given")["secret-access-key"] == GIVEN
        done(aw, "users", "create", name, "early")
        assert (lists(early), lists(client("-early"))) == ("SignatureDoesNotMatch", "OK")

        place = ("--cluster", "real", "--namespace", name)
        done(aw, "install", "job", "report", *place, "--bind", name, "--set", "runOnChange=never")
        assert f"{name}-binding-app-report" in kubectl("-n", name, "get", "cronjob", "report", "-o", "yaml")
        of_job = client("-app-report")
        assert (lists(of_job), lists(of_job, "photos")) == ("OK", "AccessDenied")
        for refusal in ("InvalidAccessKeyId", "SignatureDoesNotMatch"):  # the second has the first key's ID again
            done(aw, "users", "rotate", name)
            assert (lists(main), lists(client()), lists(of_job)) == (refusal, "OK", "OK")
        done(aw, "services", "uninstall", "report")
        aw.wait_for(lambda: lists(of_job) == "InvalidAccessKeyId", 180, "the key of the binding ends")
    report = ledger.report("object-store, one server: users and keys change", s3_client.numbers(client(), "data"), 0)
    assert (report.lost, report.failed) == (0, 0)
    users = [(user["name"], user["origin"], user["access"]) for user in aw.json("users", "list", name)]
    assert users[0] == ("app", "main", "write") and ("viewer", "listed", "read") in users


def test_a_new_store_has_tls_with_its_own_authority(aw, kubectl, store, forward, tmp_path):
    (tmp_path / "ca.crt").write_text(aw.run("connect", store, "--authority"))
    login = binding(kubectl, store, f"{store}-binding")
    assert login["tls-endpoint"] == f"https://{login['host']}:8334"
    with forward(store, store, 8334) as port:

        def client(**more):
            keys = {"aws_access_key_id": login["access-key-id"], "aws_secret_access_key": login["secret-access-key"]}
            once = Config(retries={"total_max_attempts": 1})
            return boto3.client(
                "s3", "us-east-1", endpoint_url=f"https://127.0.0.1:{port}", config=once, **keys, **more
            )

        trusting = client(verify=str(tmp_path / "ca.crt"))
        trusting.put_object(Bucket="data", Key="secure", Body=b"word")
        assert trusting.get_object(Bucket="data", Key="secure")["Body"].read() == b"word"
        with pytest.raises(SSLError):
            client().list_buckets()


def test_the_key_of_the_backup_storage_ends_only_once_that_has_another(aw, kubectl, store, name):
    def refusal(*command):
        return aw.run("users", *command, "--json", code=None)

    assert "The backup storage may use the key of app" in refusal("rotate", store)
    done(aw, "users", "create", store, "backups")
    login = binding(kubectl, store, f"{store}-binding-backups")
    place = ("--endpoint", login["endpoint"], "--bucket", "data", "--access-key-id", login["access-key-id"])
    aw.run("backups", "storage", "set", *place, stdin=login["secret-access-key"])
    assert "the key of backups" in refusal("delete", store, "backups", "--yes")
    done(aw, "users", "rotate", store)

    done(aw, "install", "object-store", name, *SMALL)
    first_backup(aw, name)
    s3 = s3_client.store(f"{address(kubectl, name, f'{name}-0')}:8333", binding(kubectl, name, f"{name}-binding"))
    for key in "abc":
        s3.put_object(Bucket="data", Key=key, Body=key)
    done(aw, "backups", "create", name)
    (counted,) = done(aw, "backups", "drill", name)["counted"].values()
    assert counted == "3 objects"
