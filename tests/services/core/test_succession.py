"""Every table that points at a service says what becomes of its rows when another service is made from that one."""

from __future__ import annotations

from typing import Any

import pytest
from django.utils.module_loading import import_string

from anywhere.alerts.models import Mute
from anywhere.lib.encryption import SealedField
from anywhere.lib.inheritance import TAKEOVERS, Inheritance, Occasion
from services.core.actions import succession
from services.core.models import Service


def test_the_tables_are_found_by_key_and_by_id() -> None:
    related = {one.related_model for one in Service._meta.get_fields(include_hidden=True) if one.auto_created}
    assert related - {None} | {Mute} <= set(succession.tables())


@pytest.mark.parametrize("model", succession.tables(), ids=lambda model: model.__name__)
def test_a_table_declares_what_is_inherited(model: Any) -> None:
    declared = vars(model).get("INHERITANCE")
    assert isinstance(declared, Inheritance), "Give the model an INHERITANCE: see anywhere.lib.inheritance."
    fields = {one.name: one for one in model._meta.fields}
    assert {*declared.key, *declared.without, *declared.where} <= fields.keys()
    if declared.by:
        assert callable(import_string(declared.by))
    elif declared.occasions:
        assert declared.key or fields["service"].unique
        sealed = {name for name, one in fields.items() if isinstance(one, SealedField)}
        assert sealed <= set(declared.without), "An encrypted column opens only in its own row."


def test_a_copy_inherits_no_row_that_acts_by_itself() -> None:
    copies = set(Occasion) - {*TAKEOVERS, Occasion.MOVE_INSTALL}
    inherited = [model.__name__ for model in succession.tables() if copies & set(model.INHERITANCE.occasions)]
    # CopiedApp only starts what the copy of an app that holds nothing back would run at once.
    assert inherited == ["BackupHooks", "CopiedApp"]
