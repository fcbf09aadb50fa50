"""Commands for single sign-on and second factors."""

from __future__ import annotations

from typing import Annotated, Any

import typer

from anywhere.cli.lib import errors, files, output
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.session import connected

app = typer.Typer(no_args_is_help=True)
Portal = Annotated[bool, typer.Option("--portal", help="For the whole portal, as an administrator.")]
Yes = Annotated[bool, typer.Option("--yes", help="Do not ask for confirmation.")]
Group = Annotated[str, typer.Argument(help="A group as the provider names it; * is everybody.")]
Where = Annotated[str, typer.Option("--in", help="With --portal: the organization in which the role applies.")]


@app.command("show")
def show(portal: Portal = False) -> None:
    """Show the provider, its mappings, the requirements and the last test."""
    client = connected()
    _print(client.get(_path(client, portal)))


@app.command("set-provider")
def set_provider(
    name: Annotated[str, typer.Argument(help="The name that people see when they sign in.")],
    issuer: Annotated[str, typer.Option(help="The issuer URL.")],
    client_id: Annotated[str, typer.Option(help="The ID of the portal's client at the provider.")],
    secret_stdin: Annotated[bool, typer.Option("--secret-stdin", help="Read its secret from standard input.")] = False,
    groups_claim: Annotated[str | None, typer.Option(help="The claim with the groups; initially `groups`.")] = None,
    scopes: Annotated[str | None, typer.Option(help="The scopes to request, separated by spaces.")] = None,
    allowed_domains: Annotated[
        str | None, typer.Option(help="The only domains whose people can sign in, separated by commas; empty: all.")
    ] = None,
    max_age_days: Annotated[int | None, typer.Option(help="How long access lasts unconfirmed; initially 7.")] = None,
    portal: Portal = False,
) -> None:
    """Add or change the OpenID Connect provider."""
    secret = files.read_password() if secret_stdin else None
    optional = _given(client_secret=secret, groups_claim=groups_claim, scopes=scopes, max_age_days=max_age_days)
    if allowed_domains is not None:
        optional["allowed_domains"] = allowed_domains.replace(",", " ").split()
    _change(portal, {"provider": {"name": name, "issuer": issuer, "client_id": client_id} | optional})


@app.command("remove-provider")
def remove_provider(portal: Portal = False, yes: Yes = False) -> None:
    """Remove the provider; accounts stay."""
    if not yes:
        output.confirm("Remove the provider", "People lose the roles, sessions and tokens that it gave them.")
    _change(portal, {"provider": None})


@app.command("map")
def map_group(
    group: Group,
    role: Annotated[str, typer.Argument(help="viewer, operator, member or owner; none removes the mapping.")],
    portal: Portal = False,
    where: Where = "",
) -> None:
    """Map a group to a role."""
    client = connected()
    slug = where or client.org.split("/")[1]

    def changed(settings: dict[str, Any]) -> dict[str, Any]:
        others = [row for row in settings["mappings"] if (row["group"], row["organization"]) != (group, slug)]
        if role != "none":
            return {"mappings": [*others, {"group": group, "organization": slug, "role": role}]}
        if others == settings["mappings"]:
            raise errors.not_found("mapping", group, "List them: anywhere authentication show")
        return {"mappings": others}

    _print(client.edit("PATCH", _path(client, portal), changed))


@app.command("require")
def require(
    sso: Annotated[bool | None, typer.Option("--sso/--no-sso", help="Only through the provider.")] = None,
    second_factor: Annotated[
        bool | None, typer.Option("--second-factor/--no-second-factor", help="In an organization.")
    ] = None,
    break_glass: Annotated[str | None, typer.Option(help="With --portal: who keeps using a password.")] = None,
    portal: Portal = False,
    yes: Yes = False,
) -> None:
    """Require single sign-on or a second factor. Your own token must meet the requirement."""
    body = _given(requires_sso=sso, requires_second_factor=second_factor, break_glass=break_glass)
    if not body:
        raise errors.nothing_to_change("--sso, --second-factor or --break-glass")
    if (sso or second_factor) and not yes:
        output.confirm("Setting the requirement", "Personal tokens that do not meet the requirement stop working.")
    _change(portal, body)


@app.command("factors")
def factors() -> None:
    """List your second factors."""
    output.listing(
        connected().get("account/security/")["factors"],
        ("NAME", "KIND", "LAST USED"),
        lambda factor: (factor["name"], factor["kind"], output.age(factor["last_used_at"])),
        "You have no second factor. Add one in the browser, under Account, Security.",
    )


@app.command("reset-factors")
def reset_factors(email: str, yes: Yes = False) -> None:
    """Remove the second factors of a person who has lost them, as an administrator."""
    if not yes:
        output.confirm("Reset the second factors", f"{email} can then sign in without a second factor.")
    connected().post("admin/authentication/recover/", {"email": email})
    output.result(None, f"{email} has no second factor now.")


@app.command("unlock")
def unlock(organization: str) -> None:
    """Stop requiring single sign-on in an organization whose provider fails, as an administrator."""
    connected().post("admin/authentication/recover/", {"organization": organization})
    output.result(None, f"{organization} no longer requires single sign-on.")


def _given(**options: Any) -> dict[str, Any]:
    return {name: value for name, value in options.items() if value is not None}


def _path(client: Client, portal: bool) -> str:
    return f"{'admin/' if portal else client.org}authentication/"


def _change(portal: bool, body: dict[str, Any]) -> None:
    client = connected()
    _print(client.save("PATCH", _path(client, portal), body))


def _print(settings: dict[str, Any]) -> None:
    provider, test = settings["provider"], settings["last_test"]
    required = {"single sign-on": settings["requires_sso"], "a second factor": settings["requires_second_factor"]}
    lines = [
        f"Provider: {provider['name']} at {provider['issuer']}" if provider else "Provider: none",
        f"Redirect URI: {settings['redirect_uri']}",
        f"Required: {', '.join(name for name, is_on in required.items() if is_on) or 'nothing'}",
        *(f"Group {row['group']}: {row['role']} of {row['organization']}" for row in settings["mappings"]),
    ]
    if provider and provider.get("allowed_domains"):
        lines.append(f"Allowed domains: {', '.join(provider['allowed_domains'])}")
    if settings["break_glass"]:
        lines.append(f"Break-glass administrator: {settings['break_glass']}")
    if provider and provider["check_problem"]:
        lines.append(f"The last check for removed people failed. {provider['check_problem']}")
    if test:
        roles = ", ".join(f"{row['role']} of {row['organization']}" for row in test["roles"])
        lines += [f"Last test: {test['email']} gets {roles or 'no role'}", *test["warnings"]]
    output.result(settings, "\n".join(lines))
