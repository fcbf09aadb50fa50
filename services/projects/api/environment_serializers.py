"""The shapes of the API for copying, promoting and removing environments."""

from __future__ import annotations

import re
from typing import Any

from rest_framework import serializers

from anywhere.lib.api.serializers import In, Out
from anywhere.operations.api.serializers import OperationOut
from services.projects.rules.copied_variables import SCOPED_NAME

MOST_NAMED, MOST_VARIABLES, LONGEST_VARIABLE = 100, 200, 65_536
VARIABLES_HELP = "By NAME, for the apps that have it or else for all; or by SERVICE/NAME."


def _service_names(help_text: str) -> serializers.ListField:
    return serializers.ListField(
        child=serializers.CharField(max_length=63), default=list, max_length=MOST_NAMED, help_text=help_text
    )


def variables_field(help_text: str, *, allow_null: bool = False) -> serializers.DictField:
    """Return the field for texts by the names of variables."""
    text = serializers.CharField(
        max_length=LONGEST_VARIABLE, allow_blank=True, allow_null=allow_null, trim_whitespace=False
    )
    return serializers.DictField(child=text, default=dict, validators=[_check_variables], help_text=help_text)


def _check_variables(variables: dict[str, Any]) -> None:
    if len(variables) > MOST_VARIABLES:
        raise serializers.ValidationError(f"Give at most {MOST_VARIABLES} variables.")
    if not all(re.fullmatch(SCOPED_NAME, name) for name in variables):  # it is not repeated: it may be a pasted secret
        raise serializers.ValidationError("Name each variable NAME or SERVICE/NAME, with letters, digits and _.")


class CopyOptionsIn(In):
    """Where a copy goes, and what it gets."""

    cluster = serializers.CharField(
        max_length=63, default="", allow_blank=True, help_text="Its id or name; by default the source's."
    )
    data = serializers.BooleanField(
        default=False, help_text="Services that have backups start from the latest, except queues."
    )  # type: ignore[assignment]
    data_of = _service_names("Services that start from their latest backup in any case, also queues.")
    empty = _service_names("Services that start empty, in spite of `data`.")
    scrub = serializers.DictField(
        child=serializers.CharField(max_length=10_000),
        default=dict,
        help_text=(
            "By service, a shell command that runs in its pod before others start. If it fails, the data is deleted."
        ),
    )
    share = _service_names("Services that are not copied. The copies use their originals.")
    secrets = serializers.BooleanField(default=True, help_text="Copy the secrets that people gave, such as API keys.")
    variables = variables_field(f"Its own variables. {VARIABLES_HELP}")
    secret_variables = variables_field("Its own secrets, named like `variables`.")
    accept_credentials = serializers.BooleanField(
        default=False, help_text="Run workers and release commands also with the source's credentials."
    )
    keep_plans = serializers.BooleanField(default=False, help_text="Otherwise services get their smallest plan.")

    def validate(self, attrs: dict[str, Any]) -> dict[str, Any]:
        """Refuse a scrub without data, and options that contradict each other."""
        if both := set(attrs["data_of"]) & set(attrs["empty"]):
            raise serializers.ValidationError({"empty": f"{min(both)} cannot both get its data and start empty."})
        plain, secret = attrs["variables"], attrs["secret_variables"]
        if twice := [name for name in plain if plain[name] is not None and secret.get(name) is not None]:
            raise serializers.ValidationError({"variables": f"{twice[0]} is given both as a variable and as a secret."})
        if attrs["scrub"] and not (attrs["data"] or attrs["data_of"]):
            raise serializers.ValidationError({"scrub": "There is nothing to scrub in a copy without data."})
        return attrs


class CopyEnvironmentIn(CopyOptionsIn):
    """A new environment of the same project, with a copy of each service."""

    name = serializers.CharField(max_length=63)
    namespace = serializers.CharField(max_length=63, default="", allow_blank=True, help_text="By default PROJECT-NAME.")
    dry_run = serializers.BooleanField(default=False)


class ServiceCopyOut(Out):
    """What the copy of one service gets."""

    name = serializers.CharField()
    package = serializers.CharField()
    source_plan = serializers.CharField(allow_blank=True)
    plan = serializers.CharField(allow_blank=True)
    has_data = serializers.BooleanField()
    has_backup = serializers.BooleanField(help_text="Its data can be chosen.")
    is_queue = serializers.BooleanField(help_text="It gets its data only by `data_of`.")
    kept_variables = serializers.ListField(child=serializers.CharField(), help_text="The names of its source's.")
    credentials = serializers.ListField(
        child=serializers.CharField(), help_text="Those of them that may give access to the source's external accounts."
    )
    held = serializers.ListField(child=serializers.CharField(), help_text="What does not run because of them.")
    url = serializers.CharField(allow_blank=True)
    notes = serializers.ListField(child=serializers.CharField())


class EnvironmentCopyOut(Out):
    """The plan of a copy. The subject of its operation is the new environment; a dry run has none."""

    namespace = serializers.CharField()
    services = ServiceCopyOut(many=True)
    operation = OperationOut(allow_null=True)


class PromoteEnvironmentIn(In):
    """The environment that gets the images."""

    to = serializers.CharField(
        max_length=63, default="", allow_blank=True, help_text="Its name; by default the project's main environment."
    )
    dry_run = serializers.BooleanField(default=False)


class AppPromotionOut(Out):
    """The image of one app, before and after."""

    name = serializers.CharField(source="target.name")
    before = serializers.CharField(allow_blank=True)
    after = serializers.CharField()
    commit = serializers.CharField(source="build.commit", default="", allow_blank=True)
    message = serializers.CharField(source="build.message", default="", allow_blank=True)


class EnvironmentPromotionOut(Out):
    """The plan of a promotion. It has no operation in a dry run, or if the target runs these images."""

    to = serializers.CharField()
    apps = AppPromotionOut(many=True)
    operation = OperationOut(allow_null=True)


class RemoveEnvironmentIn(In):
    """The confirmation that the data of all services is deleted."""

    confirm = serializers.CharField(max_length=63, help_text="The name of the environment.")
