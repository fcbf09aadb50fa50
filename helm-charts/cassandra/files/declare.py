"""Makes the ring match /auth/declarations. It drops users, and never a keyspace. It may be interrupted and repeated.

A user is a role, and also its own first login. Its second login is a member of it, so what people have granted to the
user outlasts a rotation. What the second login has of its own moves to the user when the first one opens again.
A user's access is its membership in the role anywhere.ACCESS.KEYSPACE.
"""

from __future__ import annotations

import os
import secrets
import sys
import time
from dataclasses import dataclass, field
from pathlib import Path

import cql
from cql import CqlConnection, CqlError, identifier, literal

AUTH = Path("/auth")
REGISTER = "anywhere.declared"  # has the permission DROP on each login that was declared: no other role is dropped
PERMISSIONS = {"read": "SELECT", "write": "SELECT, MODIFY", "owner": "ALL PERMISSIONS"}
CACHE_SECONDS = 2  # for which a server remembers roles and permissions
PASSWORD_SECONDS = 6  # a server refuses to change a password twice within five
MAX_REFUSALS = 20  # a new ring has no role at all for some seconds


@dataclass
class DeclaredUser:
    """A user with the password of each login that must work."""

    name: str
    access: str
    keyspace: str
    passwords: dict[str, str] = field(default_factory=dict)

    @property
    def logins(self) -> tuple[str, str]:
        """Return the names of both logins."""
        return self.name, f"{self.name}_b"


def read_declarations() -> tuple[list[str], list[DeclaredUser]]:
    """Return the keyspaces and the users, each with the main one first."""
    keyspaces: list[str] = []
    users: dict[str, DeclaredUser] = {}
    for kind, name, *words in map(str.split, (AUTH / "declarations").read_text().splitlines()):
        if kind == "database":
            keyspaces.append(name)
        else:
            password, user, access, keyspace = words
            users.setdefault(user, DeclaredUser(user, access, keyspace)).passwords[name] = password
    return keyspaces, list(users.values())


def replication_factor() -> int:
    """Return three, or the number of servers if that is lower."""
    return min(3, int(Path("/settings/nodes").read_text()))


def replication() -> str:
    """Return the clause for a keyspace of this ring."""
    datacenter = literal(os.environ["DATACENTER"])
    return f"WITH replication = {{'class': 'NetworkTopologyStrategy', {datacenter}: {replication_factor()}}}"


def accepts(host: str, login: str, password: str) -> bool:
    """Return whether a login works."""
    try:
        with CqlConnection(host, login, password):
            return True
    except CqlError as error:
        if not error.is_login_refused:
            raise
        return False


def initialize_ring(host: str, password: str) -> None:
    """Create the superuser of a new ring, replicate the roles, and write it again so that every replica has it."""
    superuser = f"admin WITH SUPERUSER = true AND LOGIN = true AND PASSWORD = {literal(password)}"
    with CqlConnection(host, "cassandra", "cassandra") as ring:
        joined = min(len(cql.listening_servers()), 1 + len(ring.execute("SELECT JSON peer FROM system.peers")))
        if joined < replication_factor():
            raise ConnectionError(f"{joined} of {replication_factor()} servers have joined.")
        ring.execute(f"CREATE ROLE IF NOT EXISTS {superuser}")
        for name in ("system_auth", "system_distributed", "system_traces"):
            [row] = ring.execute(f"SELECT JSON replication FROM system_schema.keyspaces WHERE keyspace_name = '{name}'")
            if row["replication"]["class"].endswith("SimpleStrategy"):
                ring.execute(f"ALTER KEYSPACE {name} {replication()}")
        time.sleep(PASSWORD_SECONDS)
        ring.execute(f"ALTER ROLE {superuser}")


def connect_superuser(host: str) -> CqlConnection:
    """Return a connection of admin, after giving it the password of the Secret."""
    password = (AUTH / "admin-password").read_text()
    if accepts(host, "cassandra", "cassandra"):
        initialize_ring(host, password)
    elif not accepts(host, "admin", password):
        for former in (AUTH / "former-admin-passwords").read_text().split():
            if accepts(host, "admin", former):
                with CqlConnection(host, "admin", former) as ring:
                    ring.execute(f"ALTER ROLE admin WITH PASSWORD = {literal(password)}")
                time.sleep(CACHE_SECONDS)
                break
    return CqlConnection(host, "admin", password)


class RoleReconciler:
    """One pass over the declarations, on one server."""

    def __init__(self, host: str, ring: CqlConnection) -> None:
        self.host, self.execute = host, ring.execute
        rows = self.execute("SELECT JSON role, can_login, is_superuser, member_of FROM system_auth.roles")
        self.roles = {row["role"]: row for row in rows}
        self.registered = {resource.removeprefix("roles/") for resource in self._permissions(REGISTER)}

    def apply(self, keyspaces: list[str], users: list[DeclaredUser]) -> None:
        """Drop the users that have left the list, then create and correct the rest."""
        main = users[0]
        if "cassandra" not in self.roles:  # in a new ring only one replica has it, which a quorum may miss
            self._create("cassandra")
            self._alter("cassandra", "false", secrets.token_hex(16))
        self._close("cassandra")
        for login in sorted(self.registered - {login for user in users for login in user.logins}):
            self.execute(f"DROP ROLE IF EXISTS {literal(login)}")
        self._create(REGISTER)
        for keyspace in keyspaces:
            self.execute(f"CREATE KEYSPACE IF NOT EXISTS {identifier(keyspace)} {replication()}")
            for access in PERMISSIONS:
                self._grant(access, keyspace, f"anywhere.{access}.{keyspace}")
        # The owners of the main keyspace, such as bound apps, also have what people have granted to the main user.
        self._grant("owner", main.keyspace, main.name)
        self._join(f"anywhere.owner.{main.keyspace}", main.name)
        has_other_owners = any((user.access, user.keyspace) == ("owner", main.keyspace) for user in users[1:])
        for user in users:
            self._register(user.name)
            if user is not main:
                self._set_access(user)
            if user.name in user.passwords and user.logins[1] in self.registered:
                self._move_permissions(user)
                self._move_roles(user, is_inherited=user is main and has_other_owners)
            self._set_logins(user)

    def _permissions(self, role: str) -> dict[str, list[str]]:
        rows = self.execute(f"SELECT JSON * FROM system_auth.role_permissions WHERE role = {literal(role)}")
        return {row["resource"]: row["permissions"] for row in rows if row["permissions"]}

    def _create(self, role: str) -> None:
        if role not in self.roles:
            self.execute(f"CREATE ROLE IF NOT EXISTS {literal(role)}")
            self.roles[role] = {"can_login": False, "is_superuser": False, "member_of": None}

    def _register(self, login: str) -> None:
        self._create(login)
        if login not in self.registered:
            self.execute(f"GRANT DROP ON ROLE {literal(login)} TO {literal(REGISTER)}")

    def _grant(self, access: str, keyspace: str, role: str) -> None:
        self._create(role)
        self.execute(f"GRANT {PERMISSIONS[access]} ON KEYSPACE {identifier(keyspace)} TO {literal(role)}")

    def _join(self, member: str, group: str) -> None:
        try:
            self.execute(f"GRANT {literal(group)} TO {literal(member)}")
        except CqlError as error:
            if str(error) != f"{member} is a member of {group}":
                raise

    def _set_access(self, user: DeclaredUser) -> None:
        wanted = f"anywhere.{user.access}.{user.keyspace}"
        self._join(user.name, wanted)
        for group in self.roles[user.name]["member_of"] or ():
            if group != wanted and group.startswith("anywhere."):
                if group.startswith("anywhere.owner."):
                    self._disown(user, group.removeprefix("anywhere.owner."))
                self.execute(f"REVOKE {literal(group)} FROM {literal(user.name)}")

    def _disown(self, user: DeclaredUser, keyspace: str) -> None:
        """Revoke what a former owner has in a keyspace: Cassandra gives all permissions on a table to its creator."""
        for login in self.registered.intersection(user.logins):
            for resource in self._permissions(login):
                if resource.split("/")[:2] == ["data", keyspace]:
                    self._revoke_all(login, resource)

    def _revoke_all(self, role: str, resource: str) -> None:
        where = f"role = {literal(role)} AND resource = {literal(resource)}"
        self.execute(f"DELETE FROM system_auth.role_permissions WHERE {where}")

    def _move_permissions(self, user: DeclaredUser) -> None:
        """Move the second login's permissions to its user. A copy would bring back what is later revoked there."""
        own, role = self._permissions(user.name), literal(user.name)
        for resource, permissions in self._permissions(user.logins[1]).items():
            if missing := ", ".join(literal(name) for name in permissions if name not in own.get(resource, ())):
                self.execute(
                    "INSERT INTO system_auth.resource_role_permissons_index (resource, role) "
                    f"VALUES ({literal(resource)}, {role})"
                )
                self.execute(
                    f"UPDATE system_auth.role_permissions SET permissions = permissions + {{{missing}}} "
                    f"WHERE role = {role} AND resource = {literal(resource)}"
                )
            self._revoke_all(user.logins[1], resource)

    def _move_roles(self, user: DeclaredUser, *, is_inherited: bool) -> None:
        """Move the second login's roles to its user. One that other users would inherit ends with the login."""
        second = user.logins[1]
        for group in set(self.roles.get(second, {}).get("member_of") or ()) - {user.name}:
            if not (is_inherited or group.startswith("anywhere.")):
                self._join(user.name, group)
            elif second in user.passwords:
                continue
            else:
                print(f"Warning: The role {group} ends with the login {second}.", file=sys.stderr)
            self.execute(f"REVOKE {literal(group)} FROM {literal(second)}")

    def _set_logins(self, user: DeclaredUser) -> None:
        for login, password in user.passwords.items():
            if login != user.name:
                if login not in self.registered and self.roles.get(login, {}).get("can_login"):
                    sys.exit(f"The role {login} was created by CQL. Drop it: rotating {user.name} needs its name.")
                self._register(login)
                self._join(login, user.name)
            role = self.roles[login]
            if role["is_superuser"] or not (role["can_login"] and accepts(self.host, login, password)):
                self._alter(login, "true", password)
        for login in user.logins:
            if login not in user.passwords and login in {user.name, *self.registered}:
                self._close(login)

    def _close(self, login: str) -> None:
        if self.roles.get(login, {}).get("can_login"):
            self._alter(login, "false", secrets.token_hex(16))

    def _alter(self, login: str, can_login: str, password: str) -> None:
        options = f"SUPERUSER = false AND LOGIN = {can_login} AND PASSWORD = {literal(password)}"
        self.execute(f"ALTER ROLE {literal(login)} WITH {options}")


def main() -> None:
    """Try the servers in turn until one has applied everything. Fail when a statement is refused for good."""
    attempt, refusals, reported = 0, 0, ""
    while True:
        try:
            if not (hosts := cql.listening_servers()):
                raise ConnectionError("No server takes clients.")
            host = hosts[attempt % len(hosts)]
            with connect_superuser(host) as ring:
                RoleReconciler(host, ring).apply(*read_declarations())
            break
        except (CqlError, OSError) as error:
            code = error.code if isinstance(error, CqlError) else None
            if code == cql.SYNTAX_ERROR:  # its text may quote a password
                sys.exit("Cassandra cannot parse a statement for the users and keyspaces.")
            # Just after the roles were replicated, a server may miss one for a moment.
            if code in (cql.INVALID, cql.BAD_CONFIGURATION) and "doesn't exist" not in str(error):
                sys.exit(f"Cassandra refuses the users and keyspaces: {error}")
            refusals = refusals + 1 if isinstance(error, CqlError) and error.is_login_refused else 0
            if refusals > MAX_REFUSALS:
                sys.exit("Cassandra refuses admin-password of the Secret NAME-auth. Put the current password there.")
            if str(error) != reported:
                print(f"Waiting: {error}", file=sys.stderr)
            attempt, reported = attempt + 1, str(error)
            time.sleep(3)
    time.sleep(CACHE_SECONDS)
    print("The users and keyspaces are as declared.")


if __name__ == "__main__":
    main()
