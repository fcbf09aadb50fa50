"""MariaDB with its own client: what the conformance suite cannot know of it."""

from collections.abc import Callable

import pytest

from tests.cluster.charts.assigned_ids import ASSIGNED, assert_runs_with_assigned_ids
from tests.cluster.charts.release import Release
from tests.cluster.charts.sizes import LESS

pytestmark = [
    pytest.mark.cluster,
    pytest.mark.release("engines"),
    pytest.mark.images("mariadb"),
    pytest.mark.usefixtures("assigned_ids"),
]
VALUES = {**LESS["mariadb"], **ASSIGNED, "tls": {"enabled": True}, "users": [{"name": "reader", "access": "read"}]}
VERBS = "bash /settings/verbs.sh"
# The view keeps the account of the first login while that is closed.
BY_HAND = """CREATE DATABASE crm; USE crm; CREATE DEFINER = clerk VIEW own AS SELECT 1;
CREATE TABLE people (name TEXT, pay TEXT); INSERT INTO people VALUES ('name', 'pay');
CREATE TABLE notes (note TEXT); INSERT INTO notes VALUES ('note'); CREATE FUNCTION rate() RETURNS TEXT RETURN 'rate';
GRANT SELECT (name) ON people TO clerk; GRANT EXECUTE ON FUNCTION rate TO clerk;
CREATE ROLE auditor; GRANT SELECT ON notes TO auditor; GRANT auditor TO clerk; SET DEFAULT ROLE auditor FOR clerk;
CREATE TABLE gone (id INT); GRANT SELECT ON gone TO clerk; DROP TABLE gone;
GRANT PROCESS ON *.* TO clerk WITH MAX_USER_CONNECTIONS 9"""
ATTEMPTS = (
    "DELETE FROM app.orders WHERE id = 0; SELECT 'write'",
    "SELECT name FROM crm.people",
    "SELECT pay FROM crm.people",
    "SELECT note FROM crm.notes",
    "SELECT crm.rate()",
)


@pytest.fixture(scope="module")
def shop(release: Callable[[str, str], Release]) -> Release:
    made = release("shop", "mariadb")
    made.bring_up(VALUES)
    sql(made, "CREATE TABLE orders (id INT PRIMARY KEY, price FLOAT); INSERT INTO orders VALUES (1, 12345.67), (2, 0)")
    sql(made, "CREATE VIEW total AS SELECT COUNT(*) FROM orders")
    return made


def shell(made: Release, script: str, *arguments: str) -> str:
    """Return the output of a script in the first server's container."""
    return made.execute(f"{made.name}-0", "bash", "-c", script, *arguments, container="mariadb")


def sql(made: Release, statements: str) -> str:
    """Return the output of statements, as the main user."""
    return shell(made, f'{VERBS} client mariadb -Ne "$0"', statements)


def test_a_reader_cannot_write(shop: Release) -> None:
    script = 'MYSQL_PWD=$1 mariadb -h "$HOST" -u reader -Ne "$0" app 2>&1 || true'
    password = shop.secret("binding-reader")["password"]
    assert shell(shop, script, "SELECT * FROM total", password).endswith("2\n")
    assert "DELETE command denied" in shell(shop, script, "DELETE FROM orders", password)


def test_an_export_counts_its_rows_and_an_import_fails_when_fewer_arrive(shop: Release) -> None:
    assert shell(shop, f"{VERBS} export 2>&1 >/tmp/dump") == "Holds at least: 2 rows\n"
    losing = f"(cat /tmp/dump; echo 'DELETE FROM app.orders LIMIT 1;') | {VERBS} import 2>&1; echo $?"
    assert shell(shop, losing) == "Only 1 of the backup's 2 rows have arrived.\n1\n"
    shell(shop, f"{VERBS} import </tmp/dump")
    assert sql(shop, "SELECT * FROM total; SELECT ROUND(MAX(price), 2) FROM orders") == "2\n12345.67\n"


def test_a_view_works_after_the_login_that_created_it_is_closed(shop: Release) -> None:
    former = shop.binding()["password"]
    VALUES.update(logins={"app": {"slot": "b"}}, auth={"loginPasswords": '{"app.b": "The-next-password"}'})
    shop.bring_up(VALUES)
    script = 'MYSQL_PWD=$1 mariadb -h "$HOST" -u "$0" -Ne "SELECT * FROM total" app 2>&1 || true'
    assert shell(shop, script, "app_b", "The-next-password").endswith("2\n")
    assert "account is locked" in shell(shop, script, "app", former)


def test_one_server_grows_to_three_of_which_an_emptied_first_one_only_joins(shop: Release) -> None:
    shell(shop, f"echo 'time_zone +05:30' | {VERBS} store-settings")
    VALUES.update(replicas=3)
    shop.bring_up(VALUES)
    assert sorted(shop.told("server").values()) == ["primary", "replica", "replica"]
    shop.api.delete_namespaced_persistent_volume_claim("data-shop-0", shop.namespace)
    shop.kill_all()
    assert "Decision: start" not in shop.log(0, "mariadb")
    assert shell(shop, "mariadb -S /tmp/mariadb.sock -u root -Ne 'SELECT * FROM app.total'") == "2\n"
    zone = ("mariadb", "-S", "/tmp/mariadb.sock", "-u", "root", "-Ne", "SELECT @@time_zone")
    assert {shop.execute(pod.metadata.name, *zone, container="mariadb") for pod in shop.pods()} == {"+05:30\n"}
    assert_runs_with_assigned_ids(shop)


def test_rotations_keep_what_was_granted_and_revoked_by_hand_and_a_new_user_gets_none_of_it(shop: Release) -> None:
    def admin(statements: str) -> str:
        return shell(shop, 'MYSQL_PWD=$(</auth/admin-password) mariadb -h "$HOST" -u admin -Ne "$0"', statements)

    def declare(access: str, **entry: str) -> None:
        users = [*VALUES["users"], {"name": "clerk", "access": access}]
        shop.bring_up({**VALUES, "users": users, "logins": {**VALUES["logins"], "clerk": entry}})

    def allowed(user: str = "clerk") -> set[str]:
        binding = shop.secret(f"binding-{user}")
        script = 'for query in "${@:2}"; do MYSQL_PWD=$1 mariadb -h "$HOST" -u "$0" -Ne "$query" 2>/dev/null; done; :'
        return set(shell(shop, script, binding["username"], binding["password"], *ATTEMPTS).split())

    declare("write")
    admin(BY_HAND)
    declare("write", slot="a", other="opening")
    declare("write", slot="b")
    assert (allowed(), allowed("reader")) == ({"write", "name", "note", "rate"}, set())
    show = ("mariadb", "-S", "/tmp/mariadb.sock", "-u", "root", "-Ne", "SHOW GRANTS FOR clerk_b")
    for pod in shop.pods():
        grants = shop.execute(pod.metadata.name, *show, container="mariadb")
        assert "MAX_USER_CONNECTIONS 9" in grants and "SET DEFAULT ROLE `auditor`" in grants

    admin("REVOKE auditor FROM clerk_b; REVOKE SELECT (name) ON crm.people FROM clerk_b")
    admin("GRANT SELECT (pay) ON crm.people TO clerk_b")
    declare("write", slot="b", other="opening")
    declare("write", slot="a")
    assert allowed() == {"write", "pay", "rate"}

    shop.bring_up(VALUES)
    declare("write")
    assert allowed() == {"write"}
    declare("read", slot="b", other="closing")
    assert allowed() == set()
