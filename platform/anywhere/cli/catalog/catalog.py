"""Commands for the catalogue."""

from __future__ import annotations

from contextlib import suppress
from typing import Annotated
from urllib.parse import quote

import typer
from rich.text import Text

from anywhere.cli.catalog import authoring, corrections, releases
from anywhere.cli.lib import errors, output, prices
from anywhere.cli.lib.client import Client, package_address, reference_of
from anywhere.cli.lib.completion import PackageName
from anywhere.cli.lib.management import terms_text
from anywhere.cli.lib.session import connected

PACKAGES = "catalog/packages/"
app = typer.Typer(no_args_is_help=True)
for command in (releases.offer, releases.deprecate, releases.withdraw, releases.promote, releases.notes):
    app.command(command.__name__)(command)
app.command("security-update")(releases.security_update)
app.command("correct")(corrections.correct)
app.command("new")(authoring.new)
app.command("generate")(authoring.generate)


BADGES = {"curated": "curated", "verified": "verified publisher", "signed": "signed", "deprecated": "deprecated"}


@app.command("search")
def search(
    text: Annotated[str, typer.Argument(help="What to search for; typos are tolerated.")] = "",
    category: Annotated[str, typer.Option(help="Filter by category.")] = "",
    badge: Annotated[list[str] | None, typer.Option(help=f"Only with this badge: {', '.join(BADGES)}.")] = None,
) -> None:
    """Search the catalogue, or list it. Packages with the same name share a row: `publishers` lists them."""
    answer = connected().get(PACKAGES, q=text, category=category, badge=badge or [], grouped="true", limit=200)
    if output.options.json:
        output.document(answer["results"])
        return
    rows = [
        (_name(p), p["version"], p["category"], p["publishers"], _size(p) + _badges(p) + p["summary"] + _tested(p))
        for p in answer["results"]
    ]
    meant = answer.get("did_you_mean")
    if meant and rows:
        output.err.print(Text(f"Results for {meant}, the closest match to {text}."))
    output.table(("PACKAGE", "VERSION", "CATEGORY", "PROVIDERS", "DESCRIPTION"), rows, f"No package matches {text}.")
    if answer["next"]:
        output.err.print("These are the first 200. Search for more words to see others.")


@app.command("publishers")
def publishers(name: Annotated[str, typer.Argument(help="A package name, such as postgresql.")]) -> None:
    """List the packages with a given name: your organizations' and curated ones first, deprecated ones last."""
    found = connected().pages(PACKAGES, name=name)
    if output.options.json:
        output.document(found)
        return
    rows = [(_name(p, in_full=True), p["version"], p["provider"]["name"], _badges(p) + p["summary"]) for p in found]
    output.table(("PACKAGE", "VERSION", "PROVIDER", "DESCRIPTION"), rows, f"No package is called {name}.")


@app.command("downloads")
def downloads(
    packages: Annotated[list[str] | None, typer.Argument(help="By default all bundled packages.")] = None,
    cluster: Annotated[str, typer.Option(help="Also show each image's name in this cluster's mirror.")] = "",
) -> None:
    """List what a cluster's mirrors need: images, Python packages and jars. Each line begins with its kind."""
    client = connected()
    where = {"cluster": client.cluster(cluster)["id"]} if cluster else {}
    found = client.get("catalog/downloads/", package=packages or [], **where)["results"]
    if cluster and any(download["kind"] == "image" and not download["target"] for download in found):
        fix = f"anywhere clusters change {cluster} --image-mirror REGISTRY"
        output.err.print(Text(f"Warning: {cluster} has no image mirror. Set one with: {fix}", "yellow"))
    if output.options.json:
        output.document(found)
        return
    for download in found:
        hashes = [f"sha256:{digest}" for digest in download["sha256"]]
        words = [download["kind"], download["source"], download["target"], *hashes]
        line = " ".join(filter(None, words)) + (f"  # {download['note']}" if download["note"] else "")
        output.out.print(Text(line), soft_wrap=True)


def _name(card: dict, *, in_full: bool = False) -> str:
    """Return the name to install the package by, prefixed with its provider if the bare name may be ambiguous."""
    is_clear = card["provider"]["slug"] == "anywhere" or not (in_full or card["publishers"] > 1)
    return card["name"] if is_clear else f"{card['provider']['slug']}/{card['name']}"


def _badges(card: dict) -> str:
    successor = f", use {card['successor']}" if card["successor"] else ""
    shown = ", ".join(BADGES[badge] for badge in card["badges"])
    return f"[{shown}{successor}] " if shown else ""


@app.command("verify")
def verify(
    provider: Annotated[str, typer.Argument(help="The short name of the provider.")],
    stop: Annotated[bool, typer.Option("--stop", help="Remove the verification.")] = False,
) -> None:
    """Mark a provider as a verified publisher. For portal administrators."""
    found = connected().save("POST", f"providers/{quote(provider, safe='')}/verification/", {"verified": not stop})
    if output.options.json:
        output.document(found)
    else:
        status = "a verified publisher" if found["verified"] else "not a verified publisher any more"
        output.out.print(Text(f"{found['name']} is {status}."))


@app.command("show")
def show(
    package: PackageName,
    version: Annotated[str, typer.Option(help="An older version.")] = "",
    readme: Annotated[bool, typer.Option("--readme", help="Print its README instead, as Markdown.")] = False,
) -> None:
    """Show a package: versions, plans, what it creates and needs."""
    client = connected()
    found = client.package(package, version)
    if output.options.json:
        output.document(found)
        return
    if readme:
        output.out.print(Text(found["readme_markdown"] or "It has no README."), soft_wrap=True)
        return
    output.out.print(Text.assemble((found["title"], "bold"), f" {found['version']}  {found['license'] or ''}"))
    output.out.print(Text(f"Provider: {found['provider']['name']} ({found['provider']['slug']})"))
    output.out.print(found["summary"])
    rows = [
        (p["name"] + (" *" if p.get("recommended") else ""), _request(p, "cpu"), _request(p, "memory"),
         _request(p, "storage"), p.get("summary", ""))
        for p in found["plans"]
    ]  # fmt: skip
    output.table(("PLAN", "CPU", "MEMORY", "STORAGE", ""), rows, "It has no plans.")
    prices.of_plans(client, reference_of(found), version)
    _show_offer(client, reference_of(found))
    for member in found["members"]:
        bound = f", bound to {', '.join(member['bound_to'])}" if member["bound_to"] else ""
        output.out.print(f"Installs {member['title']}: {member['package']} {member['version']}{bound}")
    if capabilities := found.get("capabilities"):
        managed = [(row["title"], row["state"].replace("_", " "), row["detail"]) for row in capabilities]
        output.table(("CAPABILITY", "MANAGED", ""), managed, "")
    if result := found.get("conformance"):
        _show_conformance(result)
    if found["creates"]:
        output.out.print("Creates: " + "; ".join(found["creates"]))
    output.out.print(Text("Versions: " + ", ".join(releases.version_text(version) for version in found["versions"])))


def _show_offer(client: Client, package: str) -> None:
    with suppress(errors.CliError):  # an older portal has no managed services
        if (offer := client.get(f"{package_address(package)}management/"))["is_offered"]:
            output.out.print(Text(f"You can install it with --managed. {terms_text(offer)}"), soft_wrap=True)


def _show_conformance(result: dict) -> None:
    tested = f"Tested by its provider on the plan {result['plan']} on {result['tested_at'][:10]}"
    output.out.print(Text(" ".join([f"{tested}: {_promises(result) or 'no guarantee'}.", *result["caveats"]])))
    rows = [
        (one["title"], one["outcome"].replace("_", " "), one["acknowledged"], one["lost"],
         "" if one["pause_seconds"] is None else f"{one['pause_seconds']} s", one["detail"])
        for one in result["checks"]
    ]  # fmt: skip
    output.table(("CHECK", "OUTCOME", "ACKNOWLEDGED", "LOST", "LONGEST PAUSE", ""), rows, "")


def _promises(result: dict) -> str:
    return ", ".join(result["promises"]).lower()


def _tested(card: dict) -> str:
    result = card.get("conformance")
    if not result:
        return ""
    promised = (
        [f"Tested by its provider on the plan {result['plan']}: {_promises(result)}."] if result["promises"] else []
    )
    return " ".join(["", *promised, *result["caveats"]])


def _listed(package: dict) -> None:
    labels = {
        "public": "It is visible to everybody.",
        "requested": "It is visible to its organization, and to everybody once a portal administrator approves.",
        "organization": "It is visible only to its organization.",
    }  # fmt: skip
    if output.options.json:
        output.document(package)
    else:
        message = f" {package['message']}" if package.get("message") else ""
        output.out.print(Text(f"{package['name']}: {labels[package['listing']]}{message}"), soft_wrap=True)


@app.command("share")
def share(
    package: PackageName,
    organization: Annotated[
        str, typer.Option("--with", help="Offer it only to this organization, which has to accept it.")
    ] = "",
    stop: Annotated[bool, typer.Option("--stop", help="With --with: stop sharing.")] = False,
) -> None:
    """Ask for a package of your organization to be listed for everybody, or share it with one organization."""
    client, address = connected(), package_address(package)
    if not organization:
        _listed(client.post(f"{address}share/"))
    elif stop:
        client.call("DELETE", f"{address}organizations/{quote(organization, safe='')}/")
        output.out.print(f"The share has ended. If {organization} has ever installed {package}, it keeps access to it.")
    else:
        offer = client.post(f"{address}organizations/", {"organization": organization})
        sentences = {
            "pending": f"{package} is offered to {organization}. An owner there has to accept it.",
            "accepted": f"{organization} has accepted {package}.",
            "declined": f"{organization} has declined {package}. An owner there can still accept it.",
        }
        output.result(offer, sentences[offer.get("state", "accepted")])  # earlier portals need no acceptance


@app.command("requests")
def requests() -> None:
    """List the packages that wait for approval. For portal administrators."""
    found = connected().pages("catalog/requests/")
    if output.options.json:
        output.document(found)
        return
    rows = [(p["name"], p["version"], p["organization"], p["provider"]["name"], p["summary"]) for p in found]
    output.table(("PACKAGE", "VERSION", "ORGANIZATION", "PROVIDER", ""), rows, "No package waits for approval.")


@app.command("approve")
def approve(package: PackageName) -> None:
    """List a package for everybody. For portal administrators."""
    _listed(connected().post(f"{package_address(package)}approve/"))


@app.command("decline")
def decline(
    package: PackageName, message: Annotated[str, typer.Option(help="The reason, which its provider sees.")] = ""
) -> None:
    """Decline or revoke the public listing of a package. For portal administrators."""
    _listed(connected().post(f"{package_address(package)}decline/", {"message": message}))


def _size(card: dict) -> str:
    return f"[{len(card['members'])} services] " if card["kind"] == "stack" else ""


def _request(plan: dict, key: str) -> str:
    value = (plan.get("requests") or {}).get(key)
    if not value:
        return ""
    return f"{value:g} cores" if key == "cpu" else f"{value / 2**30:g} GiB"
