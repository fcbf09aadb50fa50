"""Typer's commands and groups, with names in place of Python types in their help."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from typer.core import TyperArgument, TyperCommand, TyperGroup, TyperOption

# What the value of an option is called. Any other is NUMBER, or is named like its option: `--cluster CLUSTER`.
# An option whose meaning differs from command to command has a `metavar` of its own.
VALUE_NAMES = {
    "COMMAND": "--build --export --import --install --node-command --release",
    "DOMAIN": "--app-domain --dns-domain",
    "DOMAINS": "--allowed-domains",
    "DURATION": "--expires --for --watch",
    "EMAIL": "--actor --add --break-glass --person --remove --sender",
    "FILE": "--agent-ca --ca --ca-file --correct --file --icon --input --key-file --kubeconfig --notes --output "
    "--secrets-file --settings --ssh-key --values --workflow",
    "FOLDER": "--home --save --subfolder",
    "HOST": "--auth-host --logout",
    "HOSTS": "--agent-no-proxy --no-proxy",
    "ID": "--access-key-id --client-id",
    "KEY=FILE": "--set-file",
    "KEY=JSON": "--set-json",
    "KEY=VALUE": "--label --set --set-string",
    "MEMBER": "--without",
    "MINUTES": "--down-after --overlap",
    "NAME": "--app-issuer --as --build-secret --confirm --groups-claim --organization-name --secret --storage-class "
    "--tls-secret --unset --username",
    "NAME=VALUE": "--env --variable",
    "NAMESPACE": "--into",
    "ORGANIZATION": "--customer --in --org --with",
    "PRICE": "--per-cpu-hour --per-hour --per-memory-hour --per-storage-month",
    "REGISTRY": "--image-mirror --image-registry",
    "SECONDS": "--hook-timeout --timeout",
    "SERVICE": "--bind --data-of --empty --share",
    "SIZE": "--memory --scratch --storage",
    "TEXT": "--comment --fixes --grep --message --reason --search --summary --title",
    "TIME": "--at --since --until",
    "URL": "--agent-proxy --git --log-link --maven-mirror --proxy --pypi-mirror --server",
    "VERSION": "--after --language-version",
}

# For options that other command lines have.
OPTION_HINTS = {
    "-n": "Use --namespace.",
    "-o": "For JSON, use --json.",
    "--output": "For JSON, use --json.",
    "-A": "Use --all, where the command has it.",
    "-a": "Give the name of the app as an argument.",
    "--app": "Give the name of the app as an argument.",
}


class UnknownCommand(Exception):  # noqa: N818
    """A word that names no command of the group at `path`; `words` begin with it."""

    def __init__(self, path: Sequence[str], words: Sequence[str]) -> None:
        super().__init__(words[0])
        self.path, self.words = tuple(path), list(words)


def _choices(parameter: TyperOption | TyperArgument, ctx: Any) -> str:
    """Return "[a|b]" for a parameter with a fixed set of values, else ""."""
    if not parameter.type_descriptor.is_choice:
        return ""
    return f"[{parameter.display_type(ctx).strip('<>').removeprefix('list[').removesuffix(']')}]"


class _Option(TyperOption):
    def display_type_rich(self, ctx: Any) -> str:
        """Return the name of the value."""
        option = max(self.opts, key=len)
        listed = next((name for name, options in VALUE_NAMES.items() if option in options.split()), "")
        number = "NUMBER" if self.bare_type() in ("int", "float") else ""
        return self.metavar or _choices(self, ctx) or listed or number or option[2:].upper().replace("-", "_")


class _Argument(TyperArgument):
    @property
    def display_name_raw(self) -> str:
        """Return the name in capitals."""
        return self.metavar or self.name.upper()

    def display_type_rich(self, ctx: Any) -> str:
        """Return the values to choose from, if there are any."""
        return _choices(self, ctx)

    def get_usage_pieces(self, ctx: Any) -> list[str]:
        """Return NAME, or [NAME] for an optional argument."""
        name = self.display_name_raw if self.required else f"[{self.display_name_raw}]"
        return [name if self.nargs == 1 else f"{name}..."]


def _name_values(parameters: Sequence[Any]) -> None:
    for parameter in parameters:  # Typer lets us choose the class of a command, but not that of its parameters
        parameter.__class__ = _Option if isinstance(parameter, TyperOption) else _Argument


class Command(TyperCommand):
    """A command whose help names its values."""

    def __init__(self, *arguments: Any, **settings: Any) -> None:
        super().__init__(*arguments, **settings)
        _name_values(self.params)


class Group(TyperGroup):
    """A group whose help names its values, and which leaves an unknown command to `suggestions`."""

    def __init__(self, **settings: Any) -> None:
        super().__init__(**settings)
        _name_values(self.params)

    def resolve_command(self, ctx: Any, args: list[str]) -> Any:
        """Return the name, the command and its arguments; raise UnknownCommand, except during completion."""
        if args[0] in self.commands or args[0].startswith("-") or ctx.resilient_parsing:
            return super().resolve_command(ctx, args)
        path: list[str] = []
        while ctx.parent:
            path, ctx = [ctx.info_name, *path], ctx.parent
        raise UnknownCommand(path, args)
