"""Two customers sign up and install a managed Kafka; one breaks, and its provider repairs it from the dashboard."""

from __future__ import annotations

import json
import re
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Any

import httpx2 as httpx
import pytest
import yaml
from confluent_kafka import Consumer, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic
from playwright.sync_api import Page, expect

from anywhere.launcher.options import GATE
from tests.cluster.path.commands import forwarded
from tests.cluster.path.joining import arrivals, only_near, run
from tests.support import receivers
from tests.support.browser import Seat, chromium, seat, sign_in
from tests.support.build_sources import address_for_pods
from tests.support.command_line import CommandLine
from tests.support.portal import Portal, running_portal
from tests.support.sign_up import CUSTOMER_PASSWORD, PUBLIC_ADDRESSES_ONLY, open_sign_up, sign_up_through_mail
from tests.support.waiting import PATIENCE, wait_for

pytestmark = [pytest.mark.cluster, pytest.mark.release("providers"), pytest.mark.browser, pytest.mark.alone]
MINUTE = 60_000
RECORDS = [str(number).encode() for number in range(100)]
CRASH = [{"op": "replace", "path": "/spec/template/spec/containers/0/command", "value": ["false"]}]
REASON = "Its command was changed by hand."


@pytest.fixture
def mailbox() -> Iterator[receivers.Mailbox]:
    with receivers.mailbox() as box:
        yield box


@pytest.fixture
def open_portal(kubeconfig, mailbox) -> Iterator[Portal]:
    """Return a portal with sign-up, whose first organization offers to manage the bundled Kafka."""
    server = yaml.safe_load(Path(kubeconfig).read_text())["clusters"][0]["cluster"]["server"]
    with running_portal(is_first_start=True, ANYWHERE_HOST="0.0.0.0", **PUBLIC_ADDRESSES_ONLY) as portal:
        portal.stop()
        portal.environment |= {
            "ANYWHERE_GATE_URL": f"http://{address_for_pods()}:{portal.port + GATE}",
            "ANYWHERE_ALLOWED_HOSTS": f"127.0.0.1,localhost,{address_for_pods()}",
            "ANYWHERE_PRIVATE_CLUSTERS": server.removeprefix("https://"),
        }
        open_sign_up(portal.start(), mailbox)
        with portal.client() as client:
            offer = {"availability_targets": {"*": 99.9}}
            client.post("/api/v1/providers/anywhere/packages/kafka/management/", json=offer).raise_for_status()
            add_channel(client, "home")
        yield portal


def add_channel(client: httpx.Client, organization: str) -> None:
    channel = {"name": "on-call", "kind": "email", "settings": {"to": [f"on-call@{organization}.example.org"]}}
    response = client.post(f"/api/v1/organizations/{organization}/channels/", json=channel)
    assert response.is_success, response.text


class Customer:
    """A person who follows Kafka's link through sign-up and connecting a cluster, and installs it as managed."""

    def __init__(self, visitor: Seat, portal: Portal, mailbox, kubeconfig: dict[str, Any], folder: Path) -> None:
        folder.mkdir()
        self.name, email = folder.name, f"{folder.name}@example.org"
        self.page = page = visitor.open("/catalogue/anywhere/kafka/install?plan=small")
        self.organization = sign_up_through_mail(page, mailbox, email, self.name)
        page.get_by_label("Name", exact=True).fill("own")
        page.get_by_role("button", name="Get the command").click()
        page.context.grant_permissions(["clipboard-read", "clipboard-write"])
        page.get_by_role("button", name="Copy the command").click()
        joined = run(page.evaluate("navigator.clipboard.readText()"), kubeconfig, folder)
        assert joined.returncode == 0, joined.stderr
        page.get_by_role("checkbox", name="Managed by Anywhere").check(timeout=2 * MINUTE)
        page.get_by_label("Service name").fill(self.name)
        page.get_by_role("button", name="Install", exact=True).click(timeout=MINUTE)
        page.wait_for_url("**/operations/**")
        self.aw = CommandLine(portal, folder, email=email, password=CUSTOMER_PASSWORD)
        self.api = portal.client(email, CUSTOMER_PASSWORD)
        add_channel(self.api, self.organization)
        self.id = self.aw.json("services", "show", self.name)["id"]

    def read(self, path: str = "") -> Any:
        return self.api.get(f"/api/v1/services/{self.id}/{path}").raise_for_status().json()

    def wait_until_healthy(self) -> None:
        wait_for(lambda: self.read()["operation"]["finished_at"], "its operation ends", 400)
        assert self.read()["operation"]["state"] == "succeeded", self.read()["operation"]
        wait_for(lambda: self.read()["health"]["verdict"] == "healthy", "it is healthy", 60)

    @contextmanager
    def kafka(self) -> Iterator[dict[str, str]]:
        login = self.aw.json("connect", self.name)["credentials"]
        with forwarded(self.aw, self.name) as (_, [port]):
            yield {
                "bootstrap.servers": f"127.0.0.1:{port['port']}",
                "security.protocol": "SASL_PLAINTEXT",
                "sasl.mechanism": login["sasl-mechanism"],
                "sasl.username": login["username"],
                "sasl.password": login["password"],
            }


def write_records(customer: Customer) -> None:
    with customer.kafka() as settings:
        admin, producer = AdminClient(settings), Producer(settings)
        admin.create_topics([NewTopic("orders", 1, 1)])["orders"].result(PATIENCE)
        for record in RECORDS:
            producer.produce("orders", record)
        assert producer.flush(PATIENCE) == 0


def read_records(customer: Customer) -> list[bytes]:
    with customer.kafka() as settings:
        consumer = Consumer({**settings, "group.id": "readers", "enable.auto.commit": False})
        consumer.assign([TopicPartition("orders", 0, 0)])
        records = [message.value() for message in consumer.consume(len(RECORDS), PATIENCE)]
        consumer.close()
        return records


def mails_to(mailbox, organization: str, words: str) -> list[Any]:
    return [mail for mail in mailbox.mails if f"on-call@{organization}." in mail["To"] and words in mail["Subject"]]


def submit_dialog(page: Page, button: str, label: str, text: str) -> None:
    dialog = page.get_by_role("dialog")
    dialog.get_by_label(label).fill(text)
    dialog.get_by_role("button", name=button, exact=True).click()
    dialog.wait_for(state="detached")


def repair_from_the_dashboard(provider: Seat, customer: Customer) -> None:
    page = provider.open("/p/anywhere")
    needs = page.get_by_role("region", name="Needs attention")
    needs.get_by_role("button", name="Acknowledge").click()
    needs.get_by_role("link", name=f"{customer.name} of").click()
    page.get_by_role("button", name="Actions").click()
    page.get_by_role("menuitem", name="Retry").click()
    submit_dialog(page, "Retry", "Reason", REASON)
    customer.wait_until_healthy()


def resolve(provider: Seat, customer: Customer) -> None:
    needs = provider.open("/p/anywhere").get_by_role("region", name="Needs attention")
    needs.get_by_text("Recovered").wait_for(timeout=2 * MINUTE)
    needs.get_by_role("button", name="Resolve").click()
    submit_dialog(provider.page, "Resolve", "Message", "We have restored its command.")
    customer.page.goto(f"{provider.address}/o/{customer.organization}/services/{customer.id}")
    notice = customer.page.get_by_role("region", name="Incident:")
    expect(notice).to_contain_text(re.compile("Resolved.*We have restored its command"), timeout=MINUTE)


@pytest.mark.timeout(1500)
def test_a_provider_repairs_the_kafka_of_one_of_two_customers(
    open_portal, mailbox, kubeconfig, kubectl, name, files, tmp_path
):
    document, address = yaml.safe_load(Path(kubeconfig).read_text()), open_portal.address
    with (
        chromium() as browser,
        seat(browser, address) as first,
        seat(browser, address) as second,
        seat(browser, address) as provider,
    ):
        other = Customer(first, open_portal, mailbox, document, tmp_path / files)
        assert arrivals(open_portal) == 0
        with only_near(document) as hidden:
            broken = Customer(second, open_portal, mailbox, hidden, tmp_path / name)
        assert arrivals(open_portal) > 0, "its cluster is connected through the agent"
        other.wait_until_healthy()
        broken.wait_until_healthy()
        write_records(broken)

        kubectl("-n", name, "patch", "statefulset", name, "--type=json", "-p", json.dumps(CRASH))
        broken_at = time.monotonic()
        wait_for(
            lambda: mails_to(mailbox, broken.organization, name), "the customer is alerted", 400, longest_pause=0.2
        )
        alerted_at = time.monotonic()
        wait_for(lambda: mails_to(mailbox, "home", "Kafka"), "the provider is alerted", 30, longest_pause=0.2)
        delay = time.monotonic() - alerted_at
        sign_in(provider.open("/"))
        repair_from_the_dashboard(provider, broken)
        outage = time.monotonic() - broken_at
        assert read_records(broken) == RECORDS
        resolve(provider, broken)

    with open_portal.client() as client, closing(broken.api), closing(other.api):
        (grant,) = client.get("/api/v1/providers/anywhere/managed/", params={"name": name}).json()["results"]
        path = f"/api/v1/providers/anywhere/managed/{grant['id']}/"
        down = client.get(path).json()["availability"]["down_seconds"]
        print(f"The provider heard {delay:.0f} s later. Downtime: {down} s, of {outage:.0f} s from fault to repair.")
        assert down == broken.read()["availability"]["down_seconds"] and outage / 2 < down <= outage
        assert client.get(f"{path}logs/").json()["lines"] and client.get(f"{path}metrics/").json()["now"]["memory"]
        assert REASON in json.dumps(broken.read("timeline/"))
        assert (other.read("management/")["grant"]["incidents"], other.read()["availability"]["down_seconds"]) == (
            [],
            0,
        )
        assert mails_to(mailbox, other.organization, "") == []
        assert other.api.get(f"/api/v1/services/{broken.id}/management/").status_code == 404
        broken.api.delete(f"/api/v1/services/{broken.id}/management/").raise_for_status()
        assert client.get(path).status_code == 404
