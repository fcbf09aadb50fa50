"""The shapes of the API for users and databases."""

from __future__ import annotations

from rest_framework import serializers

from anywhere.lib.api.serializers import In, Out

LEVELS = ["read", "write", "owner", "granted"]


class NamedIn(In):
    """A user or a database."""

    name = serializers.CharField(max_length=63)


class CreateUserIn(NamedIn):
    """A new user."""

    access = serializers.ChoiceField(
        LEVELS, default="write", help_text="An owner also creates and drops tables. Granted: only what SQL grants it."
    )
    database = serializers.CharField(max_length=63, default="", allow_blank=True, help_text="By default the main one.")
    options = serializers.DictField(
        child=serializers.CharField(max_length=4000, allow_blank=True),
        required=False,
        help_text="By name, among those that the list of users offers. Commas separate the items of a list.",
    )


class CreateDatabaseIn(NamedIn):
    """A new database."""

    app = serializers.RegexField(
        r"^([a-z0-9-]{1,63}/)?[a-z0-9-]{1,63}$",
        default="",
        allow_blank=True,
        help_text="[NAMESPACE/]NAME of the app whose next binding gets it, in place of the main database.",
    )


class RotateIn(In):
    """Whose password is rotated; by default the main user's."""

    name = serializers.CharField(max_length=63, default="", allow_blank=True)
    everything = serializers.BooleanField(default=False, help_text="After a leak: all users and internal passwords.")
    overlap_minutes = serializers.IntegerField(
        min_value=0, max_value=1440, default=0, help_text="How long both passwords work, for clients that you change."
    )


class DeleteDatabaseIn(NamedIn):
    """The deletion of a database."""

    confirm = serializers.CharField(max_length=63, default="", allow_blank=True, help_text="Its name, typed again.")
    skip_backup = serializers.BooleanField(default=False)


class BoundAppOut(Out):
    """A service that logs in as a user."""

    id = serializers.UUIDField()
    name = serializers.CharField()


class ServiceUserOut(Out):
    """A user inside a service."""

    name = serializers.CharField()
    access = serializers.CharField(help_text="read, write, owner, or custom for other rights in the values.")
    database = serializers.CharField(allow_blank=True)
    options = serializers.DictField(child=serializers.CharField(allow_blank=True))
    origin = serializers.CharField(help_text="main, listed for one in the values, or binding for an app's own.")
    used_by = BoundAppOut(many=True)
    rotated_at = serializers.CharField(allow_null=True)
    restarts_servers = serializers.BooleanField(help_text="Its rotation restarts the servers.")
    is_rotating = serializers.BooleanField(help_text="Two passwords work, until a rotation has finished.")


class UserOptionOut(Out):
    """A further permission or limit that a new user can have."""

    name = serializers.CharField()
    title = serializers.CharField()
    description = serializers.CharField(allow_blank=True)


class ServiceUsersOut(Out):
    """The users of a service, the main one first."""

    refusal = serializers.CharField(allow_blank=True, help_text="Why they cannot be changed now; empty when they can.")
    results = ServiceUserOut(many=True)
    levels = serializers.ListField(child=serializers.CharField(), help_text="The access that a new one can have.")
    options = UserOptionOut(many=True)
    databases = serializers.ListField(child=serializers.CharField(), help_text="Those in the values, main one first.")
    has_topics = serializers.BooleanField(help_text="Its topics can be created, changed and deleted now.")
    after_leak = serializers.CharField(allow_blank=True, help_text="What to know when everything is rotated.")
