"""The table of commands. Only the one that is called is loaded: all together take longer than most requests."""

from __future__ import annotations

import re
from copy import copy
from functools import cache
from importlib import import_module
from typing import Annotated, Any

import typer
from typer.models import CommandInfo

from anywhere import __version__
from anywhere.cli.lib import environment_options, output
from anywhere.cli.parsing import Command, Group, UnknownCommand

# A function or a group in this package, and its line in the list of commands. A command of a group follows that group.
SECTIONS = {
    "Everyday commands": {
        "list": ("services.services.list_services", "List the services."),
        "status": ("projects.status.status", "Show the services, health, URLs and previews of a project."),
        "deploy": ("apps.deploy.deploy", "Deploy an app from a folder, a git repository or an image."),
        "logs": ("observing.logs.logs", "Print the logs of all containers of a service."),
        "env": ("apps.env.app", "List, set and remove the variables of an app or a job."),
        "run": ("connecting.console.run", "Run a command in a new pod of an app."),
        "console": ("connecting.console.console", "Open a console of a service, such as psql, or a shell."),
        "connect": ("connecting.connect.connect", "Show how to connect to a service, or forward a local port to it."),
        "open": ("connecting.pages.open_page", "Open the web UI of a service, and print its URL."),
        "scale": ("services.services.scale", "Set the number of replicas of a service."),
        "restart": ("services.services.restart", "Restart the pods of a service, one after another."),
        "rollback": ("services.services.rollback", "Undo the last deployment or change."),
        "install": ("services.install.install", "Install a package or a stack."),
        "uninstall": ("services.services.uninstall", "Uninstall a service or a stack; its data is retained."),
        "help": ("commands.show_help", "List all commands, or show the help of one."),
    },
    "Projects": {
        "projects": ("projects.projects.app", "Group the services that belong together."),
        "environments": ("projects.environments.app", "Copy, promote and remove the environments of a project."),
        "previews": ("projects.previews.app", "Create a preview environment for each pull request."),
        "link": ("projects.linking.link", "Link this folder to an environment, for the commands run in it."),
        "unlink": ("projects.linking.unlink", "Remove this folder's link to an environment."),
        "apply": ("services.sets.apply", "Make services, apps and stacks match YAML files."),
        "diff": ("services.sets.diff", "Show what apply would do."),
    },
    "Services and apps": {
        "services": ("services.services.app", "List, change, scale, restart, suspend and move services."),
        "services connect": ("connecting.connect.connect", ""),
        "services public": ("connecting.public.public", ""),
        "services move": ("data.move.move", ""),
        "services management": ("services.management.app", "Let its provider manage a service, within your limits."),
        "stacks": ("services.stacks.app", "Manage stacks: several services installed as one."),
        "deployments": ("apps.deployments.app", "See the builds of an app, roll back, and deploy on push."),
        "runs": ("apps.runs.app", "Run a job or an app's cron entry now, and read the run history."),
        "models": ("apps.model_versions.app", "Approve and promote the versions of a model, and see their drift."),
        "copies": ("services.copies.app", "Run a stateless service on several clusters."),
        "policies": ("services.policies.app", "Set up autoscaling, schedules and password rotation."),
        "healing": ("services.healing.app", "Detect and revert drift, and repair stuck pods."),
        "support": ("services.support.app", "Ask the provider of a package for support with a service."),
    },
    "Data": {
        "backups": ("data.backups.app", "Create, schedule, test and restore backups."),
        "backups storage": ("data.backup_storage.app", "Set the S3 bucket for the organization's backups."),
        "users": ("data.users.app", "Create the users inside a service, and rotate their passwords."),
        "databases": ("data.users.databases_app", "List, create and delete the databases inside a service."),
        "topics": ("data.topics.app", "Manage Kafka's topics, see their records and reset offsets."),
        "standbys": ("data.standbys.app", "Keep a standby of a database on another cluster, and promote it."),
        "import": ("data.imports.app", "Import an external database or a dump file."),
        "volumes": ("data.volumes.app", "Manage the retained volumes of uninstalled services."),
    },
    "Health and history": {
        "attention": ("observing.attention.app", "List what needs attention: failures, approvals, protection gaps."),
        "alerts": ("observing.alerts.app", "List the open alerts; acknowledge and mute them."),
        "alerts channels": ("observing.channels.app", ""),
        "metrics": ("observing.metrics.metrics", "Show the metrics of a service, now or over time."),
        "report": ("observing.reports.report", "Show running queries, locks, consumer lag or a slow log."),
        "timeline": ("observing.timeline.timeline", "Show what happened to a service, oldest first."),
        "operations": ("observing.operations.app", "List, watch and cancel operations."),
        "audit": ("people.audit.audit", "Show the audit trail of the organization, newest first."),
        "usage": ("services.usage.usage", "Show the usage of a month and what it costs."),
        "statement": ("catalog.statements.statement", "Show a month's costs and availability with a provider."),
    },
    "Clusters": {
        "clusters": ("clusters.clusters.app", "Connect and manage Kubernetes clusters."),
        "releases": ("clusters.helm_releases.app", "List and adopt the existing Helm releases of a cluster."),
        "shares": ("clusters.shares.app", "Offer namespaces of a cluster to other organizations, with quotas."),
        "approvals": ("people.approvals.app", "Require approval on a cluster, and approve requests."),
    },
    "Catalogue and publishing": {
        "catalog": ("catalog.catalog.app", "Search the catalogue of packages, and maintain your own."),
        "catalog shares": ("catalog.shares.app", "Accept or decline the packages that other organizations share."),
        "catalog public": ("catalog.public.list_public", ""),
        "repositories": ("catalog.repositories.app", "Import packages from Helm repositories and OCI registries."),
        "publish": ("catalog.publish.publish", "Publish a chart and print the findings by file and line."),
        "providers": ("catalog.providers.app", "Create providers, and support and manage their customers' services."),
        "providers managed": ("catalog.managed.app", "Offer to manage your customers' services, and operate them."),
        "providers incidents": ("catalog.incidents.app", "Acknowledge and resolve incidents of managed services."),
        "providers support": ("catalog.support_requests.app", "Read and answer your customers' support requests."),
        "rollouts": ("catalog.rollouts.app", "Roll out a version to services in stages."),
        "prices": ("services.usage.prices_app", "See and set what the plans of packages cost."),
    },
    "Account and organization": {
        "login": ("people.auth.login", "Sign in through a browser on this or any other machine."),
        "logout": ("people.auth.logout", "Revoke the token and remove it from this machine."),
        "whoami": ("people.auth.whoami", "Show the signed-in account, its server and its organization."),
        "account": ("people.auth.account", "Show or change your name and time zone."),
        "sign-up": ("people.links.sign_up", "Create an account and an organization of your own."),
        "reset-password": ("people.links.reset_password", "Choose a new password with a reset link."),
        "tokens": ("people.tokens.app", "List, create and revoke your API tokens."),
        "organizations": (
            "people.organizations.app",
            "Manage your organizations, their members and invitations.",
        ),
        "organizations join": ("people.links.join", ""),
        "teams": ("people.teams.app", "Give a role to a group of members."),
        "service-accounts": (
            "people.service_accounts.app",
            "Give programs and CI jobs their own, limited access. For owners.",
        ),
        "authentication": ("people.sign_on.app", "Set up single sign-on, and require it or a second factor."),
    },
    "The portal": {
        "up": ("portal.up.up", "Run Anywhere on this machine until Ctrl-C."),
        "admin": ("portal.administration.app", "Administer the portal."),
        "admin people": ("portal.administration.people_app", "Manage all user accounts."),
        "admin organizations": ("portal.administration.organizations_app", "Manage all organizations."),
        "admin mail": ("portal.mail.app", "Set the SMTP server for invitations, password resets and alerts."),
        "admin sign-up": ("portal.sign_up.app", "Let people sign up, or invite them to an organization of their own."),
        "admin audit": ("people.audit.portal_audit", ""),
        "admin status": ("portal.status.status", ""),
        "api": ("api.api", "Send a request to the REST API and print the response."),
    },
}
COMMANDS = {path: entry for section in SECTIONS.values() for path, entry in section.items()}
HIDDEN = {"services connect"}  # earlier names, which keep working; a group marks its own with `hidden=True`
SHOWN = {  # by `anywhere --help`; `anywhere help` lists all
    "Get started": ("up", "login", "whoami", "catalog", "install", "deploy"),
    "Use a service": ("list", "status", "connect", "console", "open", "logs", "metrics"),
    "Change a service": ("env", "scale", "restart", "rollback", "uninstall", "apply"),
    "More": ("services", "backups", "projects", "clusters", "alerts", "help"),
}
HELP_OPTIONS = ["--help", "-h"]


class _ByTask(Group):
    """The program, whose help lists the commands by task."""

    lists_all = False

    def format_commands(self, ctx: Any, formatter: Any) -> None:
        """Write a section for each task."""
        sections = SECTIONS if self.lists_all else SHOWN
        names = {heading: [path for path in section if " " not in path] for heading, section in sections.items()}
        width = max(len(name) for section in names.values() for name in section)
        for heading, section in names.items():
            with formatter.section(heading):
                formatter.write_dl([(name.ljust(width), COMMANDS[name][1]) for name in section])

    def format_epilog(self, ctx: Any, formatter: Any) -> None:
        """Write where to find more; the variables only with the whole list."""
        if self.lists_all:
            super().format_epilog(ctx, formatter)
        formatter.write_paragraph()
        more = "" if self.lists_all else "`anywhere help` lists all commands. "
        formatter.write_text(f"{more}`anywhere help COMMAND` shows a command's options.")


def application(command: str = "", subcommand: str = "") -> typer.Typer:
    """Return the program with this command alone, or with all if none is named.

    The options that end the program at once need only the table, so no command is loaded for them.
    """
    app = typer.Typer(
        name="anywhere", cls=_ByTask, no_args_is_help=True, add_completion=True, pretty_exceptions_enable=False,
        rich_markup_mode=None,  # Rich's panels take twice the time, and show a type for each flag
        context_settings={"help_option_names": HELP_OPTIONS},
        help="Install and manage open-source services on your own Kubernetes clusters.",
        epilog="ANYWHERE_SERVER, ANYWHERE_TOKEN and ANYWHERE_ORGANIZATION replace `anywhere login`; "
        "ANYWHERE_CONFIG names the file that it writes. ANYWHERE_PROJECT and ANYWHERE_ENVIRONMENT replace "
        "`anywhere link`.",
    )  # fmt: skip
    app.callback()(common)
    groups = {"": app}
    for path in [path for path in COMMANDS if command in ("", "--", path.split()[0])]:
        (group, _, name), (place, summary) = path.rpartition(" "), COMMANDS[path]
        module, attribute = place.rsplit(".", 1)
        found = getattr(import_module(f"anywhere.cli.{module}"), attribute)
        if isinstance(found, typer.Typer):
            called = [one for one in found.registered_commands if (path, one.name) == (command, subcommand)]
            groups[path] = copy(found)
            groups[path].registered_commands = [_completed(one) for one in called or found.registered_commands]
            groups[path].registered_groups = []  # the table adds them, to this copy
            cls = found.info.cls if isinstance(found.info.cls, type) else Group
            groups[group].add_typer(groups[path], name=name, cls=cls, help=summary or found.info.help)
        else:
            info = CommandInfo(name, callback=found, short_help=summary, hidden=path in HIDDEN)
            groups[group].registered_commands.append(_completed(info))
    return app


def _completed(command: CommandInfo) -> CommandInfo:
    """Return the command with the options for environments, and with a whole sentence for its group's list."""
    assert command.callback
    done = copy(command)
    done.cls, done.callback = Command, environment_options.added_to(command.callback)
    done.name = command.name or typer.main.get_command_name(command.callback.__name__)
    done.short_help = command.short_help or _first_sentence(command.help or command.callback.__doc__)
    return done


def _first_sentence(text: str | None) -> str:
    return " ".join(re.split(r"(?<=\.)\s", text or "", maxsplit=1)[0].split())


@cache
def subcommands(path: tuple[str, ...]) -> dict[str, str]:
    """Return the commands of a group with their summaries, without earlier names; none for any other path."""
    if not path:
        return {name: summary for name, (_, summary) in COMMANDS.items() if " " not in name}
    group = _loaded(path[0])
    for word in path:
        inner = next((one.typer_instance for one in group.registered_groups if one.name == word), None)
        if inner is None:
            return {}
        group = inner
    commands = {str(one.name): one.short_help or "" for one in group.registered_commands if not one.hidden}
    return commands | {str(one.name): one.help or "" for one in group.registered_groups}


_loaded = cache(application)


def show_help(
    context: typer.Context,
    command: Annotated[list[str] | None, typer.Argument(help="A command, such as: backups restore")] = None,
) -> None:
    """List all commands, or show the help of one."""
    words = command or []
    shown: Any = typer.main.get_command(application(*(words[:2] or ["--help"])))
    shown.lists_all = True
    inner = typer.Context(shown, info_name=context.find_root().info_name, help_option_names=HELP_OPTIONS)
    for place, word in enumerate(words):
        if not isinstance(shown, Group):
            break
        if word not in shown.commands:
            raise UnknownCommand(words[:place], words[place:])
        shown = shown.commands[word]
        inner = typer.Context(shown, parent=inner, info_name=word)
    typer.echo(shown.get_help(inner))


def _version(wanted: bool) -> None:
    if wanted:
        typer.echo(f"anywhere {__version__}")
        raise typer.Exit


def common(
    org: Annotated[str, typer.Option(help="The organization, if you belong to several.")] = "",
    server: Annotated[str, typer.Option(help="The portal; by default the one you signed in to.")] = "",
    json: Annotated[
        bool, typer.Option("--json", help="Print JSON, as the REST API returns it; allowed anywhere in the command.")
    ] = False,
    version: Annotated[
        bool, typer.Option("--version", callback=_version, is_eager=True, help="Print the version.")
    ] = False,
) -> None:
    """Read the global options."""
    output.options.org, output.options.server = org, server
