"""Querysets compiled to SQL once per process, for the statements that every request or every operation runs.

Django builds and compiles a queryset each time it is used. For a row with its joins that takes five times as long as
the statement itself. A function with `@compiled` is called once, with a `Parameter` in place of each value:

    @compiled
    def _members(organization: Parameter) -> QuerySet[Membership]:
        return Membership.objects.filter(organization=organization)

    _members(organization.pk).first()

The values go to the database driver unchanged: pass ids, not model instances, and never None. The function cannot
branch on them. Keyword arguments reach it unchanged and select between statements, so each may only have a few values.
"""

from __future__ import annotations

import copy
import functools
from collections.abc import Callable, Hashable, Iterator, Sequence
from dataclasses import dataclass
from typing import Any, Generic, TypeVar

from django.db import connections, transaction
from django.db.models import BooleanField, Expression, F, Field, Func, QuerySet
from django.db.models.sql import UpdateQuery

Result = TypeVar("Result")


class Parameter(Expression):
    """A placeholder for a value in a compiled statement."""

    def __init__(self, position: int) -> None:
        super().__init__(output_field=Field())
        self.position = position

    def as_sql(self, compiler: Any, connection: Any) -> tuple[str, tuple[Any, ...]]:
        """Return the placeholder, with this object where its value will be."""
        return "%s", (self,)


class OneOf(Func):
    """The condition that a field has one of the values of a parameter, which is a list."""

    template, arg_joiner, output_field = "%(expressions)s)", " = ANY(", BooleanField()

    def __init__(self, field: str, values: Parameter) -> None:
        super().__init__(F(field), values)


def compiled(build: Callable[..., QuerySet[Any, Result]]) -> Callable[..., Rows[Result]]:
    """Return a function that takes the parameter values in the order of `build`'s arguments."""

    @functools.cache
    def statements(count: int, **choices: Hashable) -> _Statements:
        return _Statements(build(*map(Parameter, range(count)), **choices), count)

    @functools.wraps(build)
    def bind(*values: object, **choices: Hashable) -> Rows[Result]:
        return Rows(statements(len(values), **choices), values)

    return bind


@dataclass(frozen=True)
class Rows(Generic[Result]):
    """A compiled queryset with its values. Each method runs one statement, as that of a queryset does."""

    statements: _Statements
    values: Sequence[object]

    def __iter__(self) -> Iterator[Result]:
        return iter(self.statements.every.run(self.values))

    def first(self) -> Result | None:
        """Return the first row, None when there is none."""
        return next(iter(self.statements.first.run(self.values)), None)

    def exists(self) -> bool:
        """Return whether there is a row."""
        return bool(self.statements.any.run(self.values))

    def update(self, **fields: object) -> int:
        """Set fields to plain values, and return the number of rows."""
        return self.statements.update(tuple(fields)).run(self.values, fields)


class _Statements:
    """The statements of one queryset, each compiled when it is first used."""

    def __init__(self, rows: QuerySet[Any, Any], count: int) -> None:
        self.rows = rows
        self.update = functools.cache(functools.partial(_Update, rows, count))

    @functools.cached_property
    def every(self) -> _Select:
        return _Select(self.rows.all())

    @functools.cached_property
    def first(self) -> _Select:
        return _Select((self.rows if self.rows.ordered else self.rows.order_by("pk"))[:1])

    @functools.cached_property
    def any(self) -> _Select:
        return _Select(self.rows.order_by().values_list("pk")[:1])


class _Select:
    """A SELECT that Django runs and converts to rows, reusing an already prepared compiler."""

    def __init__(self, rows: QuerySet[Any, Any]) -> None:
        self.rows = rows
        self.compiler: Any = rows.query.get_compiler(rows.db)
        self.sql, self.params = self.compiler.as_sql()
        self.converters = self.compiler.get_converters([one[0] for one in self.compiler.select])

    def run(self, values: Sequence[object]) -> list[Any]:
        rows: Any = self.rows.all()
        compiler = copy.copy(self.compiler)
        compiler.connection = connections[rows.db]  # each thread has its own
        compiler.as_sql = lambda: (self.sql, _bind(self.params, values))
        compiler.get_converters = lambda _: self.converters
        rows.query.get_compiler = lambda *_, **__: compiler
        return list(rows)


class _Update:
    """An UPDATE of some fields, whose values follow those of the queryset."""

    def __init__(self, rows: QuerySet[Any, Any], count: int, names: Sequence[str]) -> None:
        self.model, self.alias = rows.model, rows.db
        query: Any = rows.query.chain(UpdateQuery)
        query.add_update_values({name: Parameter(count + place) for place, name in enumerate(names)})
        query.clear_select_clause()
        self.sql, self.params = query.get_compiler(self.alias).as_sql()

    def run(self, values: Sequence[object], fields: dict[str, object]) -> int:
        connection, meta = connections[self.alias], self.model._meta
        saved = [meta.get_field(name).get_db_prep_save(value, connection) for name, value in fields.items()]
        with transaction.mark_for_rollback_on_error(self.alias), connection.cursor() as cursor:
            cursor.execute(self.sql, _bind(self.params, [*values, *saved]))
            return int(cursor.rowcount)


def _bind(params: Sequence[object], values: Sequence[object]) -> list[Any]:
    return [values[one.position] if isinstance(one, Parameter) else one for one in params]
